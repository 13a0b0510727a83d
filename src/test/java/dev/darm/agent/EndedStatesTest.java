package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Answers on what somebody no longer does, also where the cache has the old one. */
class EndedStatesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Where does Mila live?    | Mila lives in Celle.              | Mila moved from Celle to Gotha.
            What does Mila drink?    | Mila drinks coffee every morning. | Mila stopped drinking coffee.
            What does Mila love?     | Mila loves green olives.          | Mila hates green olives.
            Which proxy do we use?   | The proxy is Lark.                | We replaced Lark with Wren as the proxy.
            Who owns the cold store? | Mila owns the cold store.         | Tom took over the cold store from Mila.
            Where does Mila live?    | Mila lives in a flat in Oslo.     | Mila lives in Bergen.
            Which Python does Egret support? | Egret only supports Python 3.11. | Egret only supports Python 3.12.
            What is the timeout?     | The timeout is 10 seconds.        | The timeout is 30 seconds, which also applies to retries.
            Who owns the cold store? | Mila owns the cold store.         | Tom owns the cold store.
            Which package manager does Oven use? | Oven uses npm as its package manager. | Oven now uses pnpm instead of npm.
            Which database does Kiln use? | Kiln uses SQLite as its database. | Kiln switched from SQLite to MySQL because of the load.
            Where does Vera work?    | Vera works at Nordlicht.          | Vera left Nordlicht and now works at Brandung.
            Is Vera vegetarian?      | Vera is vegetarian.               | Vera had a steak for dinner and is no longer vegetarian.
            Where is the choir meeting? | The choir meeting is in room 12. | The choir meeting is now room 14.
            Is PR 77 open?           | PR 77 is open.                    | PR 77 is merged.
            What is the timeout of Oven? | The timeout of Oven is 30 seconds. | The timeout of Oven was raised to 60 seconds.
            What does the relay run on? | The relay runs on Linux.       | The relay now runs on Windows.
            When does choir take place? | Choir takes place on Tuesdays. | Choir takes place on Fridays.
            Who is the treasurer?    | The treasurer is Ada Brandt.      | Ada resigned as treasurer in May.
            Who is the webmaster?    | Webmaster is Carl Dunne.          | Carl stepped down as webmaster.
            Who is the secretary?    | The secretary is Jon Berg.        | Eva Lind was elected secretary.
            Who is the safety officer? | Olga Reif is the safety officer. | Ben Falk succeeds Olga Reif as safety officer.
            How is the newsletter sent? | The newsletter is sent with Lark. | The newsletter is sent with Wren, not Lark.
            How is the site deployed? | The site is deployed with Lark.  | Correction: the site is deployed with Wren Pages, not Lark.
            What is the shop database? | The shop database is Lark.      | The shop database is not Lark but Wren.
            What is the gate code?   | The gate code is 4471.            | The gate code 4471 was wrong.
            Who is allergic to nuts? | Edwin is allergic to nuts.        | Colm is allergic to nuts, not Edwin.
            When was the boiler serviced? | The boiler was serviced in June. | Turns out the boiler was never serviced.
            When is the dentist appointment? | The dentist appointment is on Tuesday. | Sorry, dentist is Thursday, not Tuesday.
            Who owns the cold store? | Mila owns the cold store.         | Mila handed the cold store over to Tom.
            Who is the treasurer of the choir? | Hanna Roe is the treasurer of the choir. | Colin Marsh took over from Hanna Roe as treasurer.
            """)
    void whatEndedAStateIsTheAnswer(String question, String before, String now) throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            agent.learn("march.md", "# 2025-03-02\n\n" + before + "\n\nJonas repairs accordions.");
            assertThat(agent.ask(question).text()).endsWith(before);

            agent.learn("june.md", "# 2025-06-09\n\n" + now);
            Answer answer = agent.ask(question);

            assertThat(answer.text()).endsWith(now);
            assertThat(answer.before()).map(Answer.Near::text).hasValue(before);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Correction: the harvest party is on 19 October, not 12 October. | Old Mill
            The harvest party has been moved to 19 October.                 | Old Mill
            The harvest party has been moved to Lindau on 19 October.       | Lindau
            """)
    void anotherDayLeavesThePlace(String later, String place) throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            agent.learn(
                    "march.md",
                    "# 2025-03-02\n\nThe harvest party is on 12 October at the Old Mill.\n\nJonas repairs accordions.");
            agent.learn("june.md", "# 2025-06-09\n\n" + later);
            Answer where = agent.ask("Where is the harvest party?");

            assertThat(where.text()).contains(place);
            assertThat(where.toString()).contains(later);
            assertThat(agent.ask("When is the harvest party?").text()).endsWith(later);
        }
    }

    @Test
    void nobodyIsSentToWhatWasCalledOff() throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            agent.learn("march.md", "# 2025-03-02\n\nThe harvest party is on 12 October at the Old Mill.");
            agent.learn("june.md", "# 2025-06-09\n\nThe harvest party on 12 October is cancelled.");
            Answer where = agent.ask("Where is the harvest party?");

            assertThat(where.text()).doesNotContain("Old Mill");
            assertThat(where.toString()).contains("is cancelled");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            How much does Pia owe Rolf?        | Pia owes Rolf 20 euros.            | Rolf owes Pia 35 euros.
            When does Lotte take her pills?    | Lotte takes her pills at 8:00.     | Lotte takes her pills at 20:00 too.
            Which port is open on the router?  | Port 25 is open on the router.     | Port 993 is also open on the router.
            Which Python does Egret support?   | Egret supports Python 3.11.        | Egret supports Python 3.12.
            Where does Runa work?              | Runa works at Kolm.                | Runa works at night.
            Where does Ivar live?              | Ivar lives in Bergen.              | Ivar lives in a small flat.
            What does Vera take every morning? | Vera takes 10 mg of iron every morning. | Vera takes 50 mg of zinc every morning.
            What is Vera allergic to?          | Vera has been allergic to nuts since 2010. | Vera has been allergic to penicillin since 2020.
            Which Python does Egret support?   | Egret supports Python 3.11.        | Egret now supports Python 3.12.
            On which port does Oven listen?    | Oven listens on port 8080 in development. | Oven listens on port 443 in production.
            What is the log level?             | The log level is debug in development. | The log level is now warn in production.
            What was Vera's weight?            | Vera's weight was 64 kg in May.    | Vera's weight was 70 kg in January.
            What does the ticket cost?         | The ticket costs 8 euros for adults. | The ticket costs 5 euros for children.
            Is Vera vegetarian?                | Vera is vegetarian.                | Vera's brother had a steak and is no longer vegetarian.
            Where does Vera work?              | Vera works at Nordlicht.           | Vera left Nordlicht at five to catch a train.
            What does Oven use as its cache?   | Oven uses Redis as its cache.      | Oven uses Kafka instead of Redis as its queue.
            What is ticket 12 blocked by?      | Ticket 12 is blocked by ticket 30. | Ticket 12 is blocked by ticket 31.
            Who is the treasurer?              | The treasurer is Ada Brandt.       | Ben resigned as treasurer.
            Who is the treasurer?              | The treasurer is Ada Brandt.       | Ada resigned as secretary.
            Who is the treasurer?              | The treasurer is Ada Brandt.       | Ben Falk was elected treasurer of the choir.
            Who is the treasurer?              | The treasurer is Ada Brandt.       | Ben Falk was elected deputy treasurer.
            How is the newsletter sent?        | The newsletter is sent with Lark.  | The invoices are sent with Wren, not Lark.
            Which port does the server use?    | The server uses port 443.          | The test server uses port 8080, not 443.
            What is Vera allergic to?          | Vera is allergic to penicillin.    | Vera is allergic to nuts, not just penicillin.
            Who is the treasurer?              | The treasurer is Ada Brandt.       | Ben Falk was elected treasurer in 2009.
            Who manages the budget?            | Olga manages the budget.           | Olga handed the budget to the auditor for review.
            Is Timo allergic to shellfish?     | Timo is allergic to peanuts and shellfish. | Timo is allergic to walnuts, not peanuts.
            Who is the coach?                  | The coach is Ada Brandt.           | Ben Falk was appointed coach at Leeds.
            """)
    void whatIsTrueBesideAStateDoesNotEndIt(String question, String before, String now) throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            agent.learn("march.md", "# 2025-03-02\n\n" + before + "\n\nJonas repairs accordions.");
            agent.learn("june.md", "# 2025-06-09\n\n" + now);

            Answer answer = agent.ask(question);

            assertThat(answer.before()).isEmpty();
            assertThat(answer.toString()).contains(before);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Is Bodo allergic to peanuts? | Is Lotte allergic to peanuts? | Lotte is allergic to peanuts. | Bodo is 4 years old.
            Is Sean Daly allergic to nuts? | Is Tom Healy allergic to nuts? | Tom Healy is allergic to nuts. | Sean Daly has epilepsy.
            is sean daly allergic to nuts | is tom healy allergic to nuts | Tom Healy is allergic to nuts. | Sean Daly has epilepsy.
            Is Sean allergic to nuts? | Is Tom allergic to nuts? | Tom Healy is allergic to nuts. | Sean Daly has epilepsy.
            Is Sean Daly allergic to nuts? | Is Tom Daly allergic to nuts? | Tom Daly is allergic to nuts. | Sean Daly has epilepsy.
            What did Dr Fenn prescribe? | What did Dr Fenner prescribe? | Dr. Fenner prescribed amoxicillin. | Dr Fenn's office is on Mill Street.
            What am I allergic to? | What is my sister allergic to? | My sister is allergic to shellfish. | The shop closes at six.
            What is my blood type? | What is my husband's blood type? | My husband's blood type is O negative. | The shop closes at six.
            How much does the Voltra X200 Pro weigh? | How much does the Voltra X200 weigh? | The Voltra X200 weighs 1.2 kg. | The Voltra X200 Pro has a 90 Wh battery.
            What interest does the Norbank checking account pay? | What interest does the Norbank savings account pay? | The Norbank savings account pays 3.1% interest. | The Norbank checking account has a fee.
            What car does Ivo Kessler drive? | What car does Ivo drive? | Ivo drives a green Skoda. | Ivo Brandt is a dentist.\\n\\nIvo Kessler is our accountant.
            Who does Bruno report to? | Who does Tilda report to? | Tilda reports to Bruno. | The shop closes at six.
            Who reports to Tilda? | Who reports to Bruno? | Tilda reports to Bruno. | The shop closes at six.
            Which server does Ibis back up? | Which server does Heron back up? | The server Heron backs up the server Ibis. | The shop closes at six.
            What does the server Ibis back up? | What does the server Heron back up? | The server Heron backs up the server Ibis. | The shop closes at six.
            Which service calls Hop? | Which service calls Ivy? | The service Hop calls the service Ivy. | The shop closes at six.
            Which server backs up the server Heron? | Which server backs up the server Ibis? | Heron backs up the server Ibis. | The shop closes at six.
            How much does Freya owe Jonas? | How much does Jonas owe Freya? | Jonas owes Freya 200 euros. | The shop closes at six.
            Who hired Noemi? | Who hired Ravi? | Ravi was hired by Noemi. | The shop closes at six.
            Who is Maud's mother? | Who is Eli's mother? | Maud is Eli's mother. | The shop closes at six.
            On which port does the Oven API listen in staging? | On which port does the Oven API listen in production? | The Oven API listens on port 443 in production. | Staging is rebuilt at night.
            """)
    void whatHoldsOfAnotherPersonOrCaseIsNoAnswer(String other, String own, String said, String beside)
            throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            agent.learn("notes.md", said + " " + beside.translateEscapes() + "\n\nJonas repairs accordions.");

            assertThat(agent.ask(other).abstained()).isTrue();
            assertThat(agent.ask(own).text()).isEqualTo(said);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Which town does Robert Lang live in?      | Rob Lang lives in the town of Celle. | Robert Lang repairs clocks.
            Which command starts Redis?               | Redis starts with the command `serve`. | The till is new.
            Which port does Redis use?                | Lumen and Redis use the port 6379. | The till is new.
            When does the shop open?                  | We open the shop at 8.         | The till is new.
            Who manages payroll?                      | The payroll manager is Dana Weiss. | The till is new.
            What time does the shop close on Saturdays? | We close the shop at 6 pm on Saturdays. | The till is new.
            What is the range of the Deco M5?         | The Deco M5 max range is 100 metres. | The Deco M5 is a router.
            Who is the editor?                        | The editor is Ada Brandt.      | Tom Vik became editor after the war.
            What is the alarm PIN?                    | The alarm PIN is 9021.         | I got the alarm PIN wrong, so the siren went off.
            Who did Ada marry?                        | Bruno married Ada in Celle.    | The till is new.
            """)
    void anotherFormOfANameOrASentenceStillAnswers(String question, String said, String beside) throws IOException {
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            agent.learn("notes.md", said + "\n\n" + beside + "\n\nJonas repairs accordions.");

            assertThat(agent.ask(question).text()).isEqualTo(said);
        }
    }
}
