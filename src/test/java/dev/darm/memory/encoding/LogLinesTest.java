package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A log of a chat is read message by message, whatever has kept it and wherever it was pasted. */
class LogLinesTest {

    private static final String KILN = "ines: I fired the kiln to 1240 degrees";

    /** Of 24 messages, of which the fourth is {@link #KILN}; {@code form} takes the minute, the author and the words. */
    private static String log(String form) {
        return IntStream.range(0, 24)
                .mapToObj(at -> form.formatted(
                        10 + at,
                        at % 2 == 0 ? "olaf" : "ines",
                        at == 3 ? "I fired the kiln to 1240 degrees" : "I have glazed bowl " + at))
                .collect(Collectors.joining("\n", "", "\n"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<span class=\"time\">[19:%d]</span> <span class=\"said\">&lt;%s&gt; %s</span><br />",
                "[04 Mar 19:%d] <%s!~clay@pots.example> +%s",
                "19:%d:00\t %s : %s",
                "19:%d:00   %s: %s"
            })
    void eachMessageHasItsAuthorAndItsTime(String form) {
        assertThat(ReadClaims.placed("2026-03-04.log", log(form)))
                .hasSize(24)
                .contains("4 [ines › 2026-03-04 19:13] " + KILN);
    }

    @Test
    void whatSomebodyTellsOfThemselvesIsAMessageAndANoticeIsNone() {
        String log = log("[19:%d] <%s> %s") + """
                [19:40] * olaf has taken over the keys of the shed
                [19:41] * olaf (~clay@pots.example) has joined the channel #pots
                [19:42] * olaf has quit (gone for the night, see you)
                [19:43] * Topic for #pots is how to glaze a bowl
                [19:44] * ines waves
                [19:45] * ines has been kicked from the channel by olaf
                """;

        assertThat(ReadClaims.texts("2026-03-04.log", log))
                .hasSize(25)
                .endsWith("olaf: has taken over the keys of the shed");
    }

    @Test
    void itAnswersNoQuestionAndEndsNone() {
        String log = log("[19:%d] <%s> %s") + """
                [19:40] <tom> who has the key of the shed?
                [19:41] * olaf goes to get some more coffee
                [19:42] <ines> I have had it since Monday
                """;

        assertThat(ReadClaims.placed("2026-03-04.log", log))
                .filteredOn(claim -> claim.contains("key of the shed"))
                .singleElement()
                .asString()
                .contains("since Monday");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        as soon as the wheel is fixed, can you call me?       | false
        so is the wheel broken, can someone look?             | false
        the wheel costs 40 euros, can you please just confirm? | false
        the wheel has stopped again - any ideas?              | true
        the wheel has stopped again, who can look at it?      | true
        the wheel has stopped again, right?                   | false
        the wheel has stopped again, can anyone confirm that? | false
        if the wheel has stopped again, who can look at it?   | false
        has the wheel stopped again, anyone know?             | false
        the old wheel in the shed, any ideas?                 | false
        """)
    void aMessageMayTellBeforeItAsks(String message, boolean tells) {
        String log = log("[19:%d] <%s> %s") + "[19:40] <olaf> " + message + "\n";

        for (String name : List.of("2026-03-04.log", "pots.log"))
            assertThat(ReadClaims.texts(name, log))
                    .filteredOn(claim -> claim.contains("wheel"))
                    .hasSize(tells ? 1 : 0);
    }

    @Test
    void aLogOfSeveralDaysGivesEachItsOwn() {
        String log = log("[31 Dec 19:%d] <%s> %s") + "[01 Jan 00:05] <olaf> I have swept the floor\n";

        assertThat(ReadClaims.placed("2025-12-31.log", log))
                .contains("25 [olaf › 2026-01-01 00:05] olaf: I have swept the floor");
    }

    @Test
    void aLongLogInCodeIsNoExampleOfTheSentenceBeforeIt() {
        assertThat(ReadClaims.texts("a.md", "We met online.\n\n```\n" + log("19:%d <%s> %s") + "```\n"))
                .contains(KILN);
        assertThat(ReadClaims.texts("a.rst", "We met online.\n\n.. code-block:: irc\n\n" + log("    19:%d <%s> %s")))
                .contains(KILN);
    }

    @Test
    void whatLeadsALogInIsKeptAndAPasswordInItIsNot() {
        String log = log("    19:%d <%s> %s") + "    19:40 <ines> I set DB_PASSWORD=hunter2 there\n";

        assertThat(ReadClaims.texts("a.rst", "The budget is 4000 euros. The log follows::\n\n" + log))
                .contains("The budget is 4000 euros.", KILN)
                .noneMatch(claim -> claim.contains("hunter2"));
    }

    @Test
    void aSignIsKeptWhereOtherMessagesHaveNone() {
        String log = log("[19:%d] <%s!~clay@pots.example> %s")
                + "[19:40] <ines!~clay@pots.example> -5 degrees in the shed\n";

        assertThat(ReadClaims.texts("2026-03-04.log", log)).contains("ines: -5 degrees in the shed");
    }

    @Test
    void aLogInANoteMayBeWrappedAndStandRightBelowItsTitle() {
        String turns = """
                <ines> I have put the spare key of the boat house into the tin
                behind the rain barrel
                <olaf> we should oil the lock before the winter
                """;

        assertThat(ReadClaims.texts(
                        "a.txt",
                        "The club has two boats.\n\nFrom the channel\n" + turns.repeat(9)
                                + "\nLater:\n\n<olaf> the oil is in the shed\n"))
                .contains(
                        "The club has two boats.",
                        "ines: I have put the spare key of the boat house into the tin behind the rain barrel",
                        "olaf: we should oil the lock before the winter",
                        "olaf: the oil is in the shed")
                .noneMatch(claim -> claim.contains("<"));
    }

    @Test
    void aLogWithoutTimesIsGivenNone() {
        String log = log("<%2$s> %3$s");

        assertThat(ReadClaims.placed("a.md", "```txt\n" + log + "```\n")).contains("5 [ines] " + KILN);
        assertThat(ReadClaims.placed("2026-03-04.log", log)).contains("4 [ines › 2026-03-04] " + KILN);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<file> the file that I read\n<from> its first line\n<to> its last\n<tab> a width\n<out> a name\n<err> another",
                "<host> is where you log in\n<port> is what you dial\n<host> may be a list\n<port> may be a range\n<host> must exist\n<port> defaults to 22",
                "<li> I mix clay </li>\n<dt> I dry it </dt>\n<li> I fire it </li>\n<dt> I wait </dt>\n<li> I glaze </li>\n<li> I sell </li>",
                "<info> joined my-wifi\n<warn> my-wifi is slow\n<info> link down\n<info> link up\n<warn> link slow\n<info> link down",
                "19:00:01 cron: start\n19:00:02 kernel: I/O error\n19:00:03 cron: end\n19:00:04 cron: start\n19:00:05 kernel: up\n19:00:06 cron: end"
            })
    void argumentsTagsAndLevelsAreNoAuthors(String text) {
        List<String> lines = text.lines().toList();

        assertThat(LogLines.plain(lines)).isEqualTo(lines);
    }

    @Test
    void whatAScribeWritesDownIsSaidByTheSpeaker() {
        assertThat(ReadClaims.texts("kiln-irc.txt", """
                15:00:50 <olaf> piet: I owe you a bowl
                15:01:00 <olaf> scribe+
                15:01:10 <ines> q+
                15:01:20 <olaf> Topic: the new kiln
                15:01:30 <olaf> ines: I have ordered the bricks
                15:01:40 <piet> ines: your invoice has come
                15:01:50 <olaf_> ... the mason comes in May
                15:02:00 <olaf> I can lend a trowel
                15:02:10 <piet> scribenick: piet
                15:02:20 <olaf> ines: your bricks are good
                """))
                .containsExactly(
                        "olaf: piet: I owe you a bowl",
                        "olaf: Scribe: olaf",
                        "olaf: Topic: the new kiln",
                        "ines: I have ordered the bricks",
                        "piet: ines: your invoice has come",
                        "ines: the mason comes in May",
                        "olaf: I can lend a trowel",
                        "piet: Scribe: piet",
                        "olaf: ines: your bricks are good");
    }

    @Test
    void aNickAloneInItsLineSaysTheLinesBelowIt() {
        String round = """
                wiebke_
                hello
                I have ordered %1$d banners for the main stage
                tjark[m]
                okay
                do we have a hall for them?
                okke77
                we have the hall until %1$d in the evening
                """;
        String chat = round.formatted(4) + round.formatted(5) + round.formatted(6) + round.formatted(7);

        assertThat(ReadClaims.texts("meeting.log", chat))
                .contains(
                        "wiebke_: I have ordered 4 banners for the main stage",
                        "okke77: we have the hall until 7 in the evening");
        assertThat(ReadClaims.texts(
                        "help.txt", "usage\nrun it with a file\nexample\nthe file is read once\n".repeat(8)))
                .noneMatch(claim -> claim.startsWith("usage: "));
    }
}
