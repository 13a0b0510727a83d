package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Question;
import dev.darm.memory.recall.Tier;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules that keep a claim from being the answer whatever its score, and where they yield to the reranker. */
class RulesOfWordsTest {

    @Test
    void theDefaultOfAnotherOptionIsNotShownBesideTheAnswer() {
        SourceRef page = new SourceRef("wick.txt", 1, Hash.ZERO);
        List<Ranker.Ranked> ranked = Stream.of("Flame: 15", "Soot: 30")
                .map(one -> one.split(": "))
                .map(one -> Corpus.candidate(
                        Tier.LTM, one[0], "The value of this option is capped to " + one[1] + ".", page))
                .map(one -> new Ranker.Ranked(one, 0))
                .toList();

        assertThat(Revision.of(Question.of("To which value is the flame capped?"), ranked)
                        .also())
                .isEmpty();
        assertThat(Revision.of(Question.of("To which value is it capped?"), ranked)
                        .also())
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    Who is the chair?      | Vice Chair - Ivo Marsh: Looks after the house.                  | true
                    Who is the chair?      | Ivo Marsh is vice-chair.                                        | true
                    Who is the chair?      | Ada Holm is chair, and Ivo Marsh vice chair.                    | false
                    Who is the chair?      | Ada Holm is the service chair.                                  | false
                    Who is the vice chair? | Vice Chair - Ivo Marsh: Looks after the house.                  | false
                    Who is the treasurer?  | 5.2 Treasurer: The Treasurer shall keep the books of the Club.  | true
                    Who is the treasurer?  | Treasurer (Ada Holm): The Treasurer shall keep the books.       | false
                    Who is the chair?      | The Chair shall initially be the President of the Club.         | false
                    Who is the maintainer? | The Home Assistant maintainer is Ada Holm.                      | false
                    Who is the treasurer?  | (d) The treasurer shall receive all money of the Club.          | true
                    Who is the treasurer?  | The Treasurer shall be Ada Holm.                                | false
                    """)
    void neitherADeputyNorADutyTellsWhoHasARole(String asked, String claim, boolean beside) {
        assertThat(Fit.of(Question.of(asked)).tellsOnlyOfTheRole(claim)).isEqualTo(beside);
    }

    @ParameterizedTest
    @CsvSource({"0.8, 0.3", "0.97, 0"})
    void judgesWhoDisagreeCastNoDoubtOnWhatAllThatWasReadMakesSure(double support, double telling) {
        Candidate claim = Corpus.candidate(Tier.LTM, "", "The pump is red.", new SourceRef("a.md", 1, Hash.ZERO));
        var found = new Extraction.Supported(claim, support, support, Optional.empty(), List.of(), List.of(), 0.3);

        assertThat(found.tellingDisagreement()).isEqualTo(telling);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    What does the relay for the pump cost? | The pump needs the relay KX40.  | MISSING
                    What does the relay for the pump cost? | The relay is 4.50 euros.        | THERE
                    Was kostet das Relais?                 | Das Relais liegt im Schuppen.   | MISSING
                    What does the entry cost?              | The entry is free.              | THERE
                    What did the board say about the cost? | It is too high.                 | ANY
                    What does the cost include?            | The cost includes the cleaning. | ANY
                    What does the entry cost cover?        | It covers the cleaning.         | ANY
                    """)
    void whatAThingCostsIsANumber(String asked, String claim, Kinds.Finding finding) {
        assertThat(Fit.of(Question.of(asked)).kind(claim)).isEqualTo(finding);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    Does Ivo prefer tabs or spaces?     | Ivo prefers tabs for indentation. | Ivo prefers spaces for indentation. | also
                    Does Ivo prefer light or dark mode? | Ivo prefers dark mode.            | Ivo prefers light mode.             | also
                    Does the shop use Lark or Wren?     | The shop uses Lark.               | The shop now uses Wren.             | instead
                    Does Ada or Ben live in Gotha?      | Ada lives in Gotha.               | Ben now lives in Gotha.             | also
                    Does Ivo prefer tabs or spaces?     | Ivo prefers tabs.                 | Mila prefers spaces.                | not
                    Does Ivo prefer tabs?               | Ivo prefers tabs.                 | Ivo prefers short answers.          | not
                    """)
    void ofTwoThingsThatAQuestionOffersTheLaterIsNotHidden(String asked, String older, String newer, String shown) {
        Candidate first = Corpus.candidate(Tier.LTM, "2026-03-01", older, new SourceRef("a.md", 1, Hash.ZERO));
        Candidate second = Corpus.candidate(Tier.LTM, "2026-04-01", newer, new SourceRef("b.md", 1, Hash.ZERO));

        Revision revision =
                Revision.of(Question.of(asked), List.of(new Ranker.Ranked(first, 1), new Ranker.Ranked(second, 0)));

        assertThat(revision.latest()).isEqualTo(shown.equals("instead") ? second : first);
        assertThat(revision.also().contains(second)).isEqualTo(shown.equals("also"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    Can I go in without a key?            | The side door is open all day.          | 0.75 | true
                    What if I have no key?                | The side door is open all day.          | 0.75 | true
                    What do I need to get in without a key? | The side door is open all day.        | 0.75 | true
                    Can I go in without a key?            | The side door is open all day.          | 0.6  | false
                    Which doors are not locked?           | The side door is locked at night.       | 0.95 | false
                    When am I not allowed to water?       | Hoses are banned at noon.               | 0.6  | true
                    What do I check if it can't start?    | First look at the wick.                 | 0.95 | true
                    lamp list wicks                       | List them by: lamp --list-wicks         | 0.6  | true
                    Does the lamp2 burn paraffin?         | All models burn paraffin.               | 0.95 | true
                    Does the lamp2 burn paraffin?         | All models burn paraffin.               | 0.6  | false
                    Does the lamp2 burn paraffin?         | The lamp3 burns paraffin.               | 0.95 | false
                    Does the lamp2 burn paraffin?         | Lamp 21 burns paraffin.                 | 0.95 | false
                    Does lamp 2 burn paraffin?            | The old lamp burns paraffin.            | 0.95 | false
                    Does lamp_2 burn paraffin?            | All models burn paraffin.               | 0.95 | true
                    Does lamp_2 burn paraffin?            | The old_lamp_3 burns paraffin.          | 0.95 | false
                    Does lamp_2 burn paraffin?            | The lamp_2_1 burns paraffin.            | 0.6  | false
                    Which variable sets the wick colours? | The variable WICK_COLOURS sets colours. | 0.6  | true
                    Which variable sets the wick colours? | A variable sets the wick colours.       | 0.95 | false
                    Which lamp has Ivo bought?            | Ivo: I bought the lamp Vesta. Can anybody help? | 0.95 | true
                    Which lamp should Ivo buy?            | Ivo: I need a light. Which lamp should I buy?   | 0.95 | false
                    Who runs the dental clinic?           | Is the dental clinic run by Dr. Lee?    | 0.95 | false
                    Who fixed ticket 12?                  | Orla fixed ticket ABC-12 and ticket 13. | 0.95 | true
                    What is Joe's phone number?           | Name: Joe; Call Sign: K1JP              | 0.95 | false
                    What is Joe's phone number?           | Joe is at 555 0142 by day.              | 0.95 | true
                    What is the email address of Joe?     | Name: Joe; Call Sign: K1JP              | 0.95 | false
                    What are the opening hours of the cafe? | name: Elm Park; cafe: 1; lat: 53.4461 | 0.95 | false
                    What are the opening hours of the cafe? | name: Elm Park; cafe: 9-17            | 0.95 | true
                    What are the opening hours of the cafe? | The cafe serves from 8:30 on.         | 0.95 | true
                    What are the opening hours of the cafe? | The cafe is closed for good.          | 0.95 | true
                    What are the opening hours of the cafe? | Name: Cafe; Mon-Fri: 0900-1700        | 0.95 | true
                    What are the opening hours of the cafe? | The cafe serves from nine to five.    | 0.95 | true
                    What is the website of the cafe?      | name: Elm Park; cafe: 1; lat: 53.4461   | 0.95 | false
                    What is the website of the cafe?      | The cafe is at elm.example.org now.     | 0.95 | true
                    What is the IP of basalt?             | basalt gets its own by DHCP.            | 0.95 | true
                    Where do the keys go?                 | Return the keys to __________ at night. | 0.95 | false
                    Where is the oil?                     | **Where the oil stands**                | 0.95 | false
                    Where is the oil?                     | **All oil stands in the shed behind the house, on the lowest shelf** | 0.6 | true
                    """)
    void aClaimMayAnswer(String asked, String text, double likely, boolean may) {
        Question question = Question.of(asked);
        Candidate candidate = new Candidate(
                Tier.LTM,
                Claim.of(text),
                List.of(new SourceRef("a.md", 1, Hash.ZERO)),
                "",
                0.9,
                0.5,
                0.5,
                6,
                0.02,
                Optional.empty(),
                Standing.HELD,
                Optional.empty(),
                OptionalDouble.of(likely));
        Clues clues = Clues.of(question, List.of(candidate), Map.of());

        assertThat(Fit.of(question).mayAnswer(candidate) && !clues.lacksNumber(0))
                .isEqualTo(may);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    Which port is used when none is given?   | false
                    What happens when the oil runs out?      | false
                    When is the oil filled up?               | true
                    Who filled it up, and when?              | true
                    Who signed the lease, when was that?     | true
                    What is the date when the lease ends?    | true
                    What time is it opened when it rains so? | true
                    Do you know when the shop opens?         | true
                    """)
    void whenAsksForNoTimeWhereItOnlyBeginsACondition(String asked, boolean time) {
        assertThat(Kinds.askedFor(Question.of(asked)).asksWhen()).isEqualTo(time);
    }

    @Test
    void whatSomebodyDoesIsToldByWhatTheyDoAndNotByWhatWasDoneToThem() {
        Fit fit = Fit.of(Question.of("What does Halnetvos do?"));
        SourceRef page = new SourceRef("people.md", 1, Hash.ZERO);

        assertThat(fit.defined(Corpus.candidate(Tier.LTM, "", "Halnetvos restores clocks.", page)))
                .isOne();
        assertThat(fit.defined(Corpus.candidate(Tier.LTM, "", "Halnetvos was given a key.", page)))
                .isLessThan(1);
        assertThat(fit.defined(Corpus.candidate(Tier.LTM, "", "Ada helps Halnetvos daily.", page)))
                .isZero();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Who is the treasurer?         | The treasurer keeps the books of the club.     | false
            Who's our release manager?    | The release manager is elected for a year.     | false
            Who is the treasurer?         | The treasurer is Ines Falk.                    | true
            Who is the treasurer?         | The treasurer signs as Ines Falk.              | true
            Who is the treasurer?         | The treasurer will be maria from accounts.     | true
            Who is the owner?             | The owner is whoever made the folder.          | true
            Who is the treasurer?         | The posts are: Chair; Treasurer; Warden.       | false
            Who is the treasurer?         | The posts are: Chair Ivo; Treasurer Ines.      | true
            Who is the treasurer?         | The offices are: Chair, Ivo; Treasurer, Ines.  | true
            Who is the treasurer?         | Ivo holds two offices: treasurer and warden.   | true
            Who owns the canoe?           | Those who own a share can use the canoe.       | false
            Who can use the canoe?        | Those who own a share can use the canoe.       | true
            Who owns the canoe?           | Those who own the canoe are Ana and Ben.       | true
            Who owns the canoe?           | Boat / Canoe: Those who own a share can use it. | false
            Who can use the canoe?        | Those who can swim may use the canoe.          | true
            What does the treasurer do?   | The treasurer keeps the books of the club.     | true
            """)
    void theDutiesOfARoleDoNotTellWhoHasIt(String question, String claim, boolean mayAnswer) {
        Candidate said = Corpus.candidate(Tier.LTM, "Board", claim, new SourceRef("a.md", 1, Hash.ZERO));

        assertThat(Fit.of(Question.of(question)).mayAnswer(said)).isEqualTo(mayAnswer);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            The lamp blinks green. Which command resets the boiler timer? | If the lamp blinks green, it is a newer model. | false
            The lamp blinks green. Which command resets the boiler timer? | Type zap to reset it.                          | true
            The lamp blinks green. Can somebody explain the reason for such strange behaviour? | If the lamp blinks green, the tank is dry. | true
            The lamp blinks green. What should I do?                      | If the lamp blinks green, open the valve.      | true
            """)
    void whatIsOnlyOnThePremiseDoesNotAnswerTheQuestionBehindIt(String question, String claim, boolean mayAnswer) {
        Candidate said = Corpus.candidate(Tier.LTM, "Boiler", claim, new SourceRef("a.md", 1, Hash.ZERO));

        assertThat(Fit.of(Question.of(question)).mayAnswer(said)).isEqualTo(mayAnswer);
    }
}
