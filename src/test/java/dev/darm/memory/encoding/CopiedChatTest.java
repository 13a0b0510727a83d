package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CopiedChatTest {

    /** @param head a format of name and minute */
    private static String chat(String head) {
        return head.formatted("Ivo Renshaw", 14) + "\nI moved the backup.\n\n"
                + head.formatted("mila_b", 16) + "\nThanks. The key is with me.\n\n"
                + head.formatted("Ivo Renshaw", 21) + "\nI will order a switch.\n";
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "%s\n10:%d AM",
                "%s\n  10:%d",
                "%s  10:%d\u202FAM",
                "%s  [10:%d AM]",
                "%s \u2014 Today at 10:%d AM",
                "%s\n \u2014 \nYesterday at 10:%d",
                "%s \u2014 10:%d",
                "[10:%2$d AM] %1$s",
                "10:%2$d\n%1$s",
                "10:%2$d AM\n%1$s"
            })
    void eachMessageHasItsAuthor(String head) {
        assertThat(ReadClaims.texts("note.txt", chat(head)))
                .containsExactly(
                        "Ivo Renshaw: I moved the backup.",
                        "mila_b: Thanks\u2024 The key is with me.",
                        "Ivo Renshaw: I will order a switch.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "%s \u2014 3/4/2026 2:%d PM",
                "[04.03.26 14:%2$d] %1$s",
                "%s Mar 4th, 2026 at 2:%d PM",
                "%s 2026-03-04 14:%d"
            })
    void aMessageWithADayHasItsTime(String head) {
        assertThat(ReadClaims.placed("note.txt", chat(head)))
                .startsWith("2 [Ivo Renshaw \u203A 2026-03-04 14:14] Ivo Renshaw: I moved the backup.");
    }

    @Test
    void anOddNameBeginsAMessageAndATimeThatWasSaidDoesNot() {
        String chat = chat("%s\n10:%d AM") + "\nthe real una [ops]\n10:44 AM\nI can come\nMaybe 11:30 AM\n";

        assertThat(ReadClaims.texts("note.txt", chat))
                .endsWith("Ivo Renshaw: I will order a switch.", "the real una [ops]: I can come\u2024 Maybe 11:30 AM");
    }

    @Test
    void whatTheWindowShowsAroundTheWordsIsLeftOut() {
        String chat = """
                Wednesday, March 4th, 2026
                Ivo Renshaw
                  9:14 AM
                I moved the backup
                :tada:
                2
                3 replies
                Last reply 2 days ago
                Mila Berg
                  9:16 AM
                Thanks
                9:17
                The key is with me.
                Thursday, March 5th, 2026
                Ivo Renshaw
                  8:02 AM
                I ordered a switch.
                """;

        assertThat(ReadClaims.placed("note.txt", chat))
                .endsWith(
                        "4 [Ivo Renshaw \u203A 2026-03-04 09:14] Ivo Renshaw: I moved the backup",
                        "11 [Mila Berg \u203A 2026-03-04 09:16] Mila Berg: Thanks. The key is with me.",
                        "17 [Ivo Renshaw \u203A 2026-03-05 08:02] Ivo Renshaw: I ordered a switch.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Yoga\n9:00 AM\nWe stretch.\n\nChoir\n10:30 AM\nYou sing.\n\nYoga\n5:15 PM\nWe rest.",
                "Monday\n9:14\nI ran.\n\nTuesday\n9:22\nI swam.\n\nMonday\n9:31\nI slept.",
                "Celle 9:14 AM\nYou leave.\n\nUelzen 10:42 AM\nYou change.\n\nCelle 6:31 PM\nYou are back.",
                "Milk 2:14 AM\nI gave her 90 ml.\n\nSleep 2:22 AM\nIn my bed.\n\nMilk 6:31 AM\nShe took 60 ml.",
                "[10:14] Alarm for the shop\nI looked.\n[10:22] Started the pump\nNo use.\n[10:31] Alarm for the shop\nI called Ivo.",
                "web01 \u2014 10:14\nWe need room.\ndb02 \u2014 10:17\nBackup failed.\nweb01 \u2014 10:23\nRestarted.",
                "Celle\n9:14\nPlatform 2\n\nUelzen\n9:42\nPlatform 1\n\nCelle\n10:31\nPlatform 3"
            })
    void aTimetableOrADiaryIsNoChat(String text) {
        assertThat(CopiedChat.read("note.txt", List.of(text.split("\n")))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "%s\n10:%d AM|Una\nAPP  10:44 AM",
                "%s\n10:%d AM|Una\n:palm_tree:  10:44 AM",
                "%s  10:%d AM|Una:kiln:  10:44 AM",
                "%s\n10:%d AM|I own the van. by Una\n10:44 AM\nUna",
                "%s \u2014 10:%d AM|Una\nOP\n \u2014 10:44 AM",
                "%s \u2014 10:%d AM|Una\n[KILN]\n \u2014 10:44 AM",
                "%s \u2014 10:%d AM|Una\nRole icon, Warden \u2014 10:44 AM"
            })
    void whatStandsBesideANameDoesNotHideIt(String heads) {
        String[] each = heads.split("\\|");

        assertThat(ReadClaims.texts(
                        "note.txt", chat(each[0]) + "+2\n3 days agoView thread\n" + each[1] + "\nI own the van.\n"))
                .endsWith("Ivo Renshaw: I will order a switch.", "Una: I own the van.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Una\n  2 hours ago", "Una  1 day ago", "Una \u2014 gestern um 15:22 Uhr"})
    void belowAHeadThatIsNotUnderstoodNobodySpeaks(String head) {
        assertThat(ReadClaims.texts("note.txt", chat("%s\n10:%d AM") + head + "\nI own the van.\n"))
                .endsWith("Ivo Renshaw: I will order a switch.", "I own the van.");
    }

    @Test
    void aPlaceAndATimeThatWereSaidAreNoHead() {
        assertThat(ReadClaims.texts("note.txt", chat("[10:%2$d AM] %1$s") + "Room B 11:30 AM\nI bring the cake.\n")
                        .getLast())
                .startsWith("Ivo Renshaw: ")
                .contains("Room B 11:30 AM");
    }

    @Test
    void aDayThatWasSaidDatesNothing() {
        String chat = chat("%s\n10:%d AM").replace("The key is with me.", "My party is on\nMay 5th, 2026");

        assertThat(ReadClaims.placed("2026-03-04.txt", chat))
                .anyMatch(claim -> claim.endsWith("May 5th, 2026"))
                .noneMatch(claim -> claim.contains("2026-05-05"));
    }

    @Test
    void aMessageOfTheNextMorningHasNotTheDayOfTheEvening() {
        assertThat(ReadClaims.placed("2026-03-04.txt", chat("%s\n10:%d PM") + "mila_b\n8:03 AM\nI leave tomorrow.\n"))
                .endsWith("14 [mila_b] mila_b: I leave tomorrow.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"```\npassword: hunter2x9\n```\n", "\n    DB_PASSWORD=hunter2x9\n"})
    void codeInAMessageLosesItsSecrets(String code) {
        assertThat(ReadClaims.texts("note.txt", chat("%s\n10:%d AM") + code))
                .hasSize(3)
                .noneMatch(claim -> claim.contains("hunter"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "**%s** <span style=\"color: grey\">10:%d:05 UTC</span>\n",
                "**%s** (2026-03-04 10:%d)",
                "**%s** \u2014 _10:%d AM_"
            })
    void aChatInMarkdownHasItsAuthorsToo(String head) {
        assertThat(ReadClaims.texts(
                        "chat.md", "### Wed, Mar 4th, 2026\n\n" + chat(head).replace("backup", "**backup**")))
                .containsExactly(
                        "Ivo Renshaw: I moved the backup.",
                        "mila_b: Thanks. The key is with me.",
                        "Ivo Renshaw: I will order a switch.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "## Result\n\n",
                "## Decisions of 5 March 2026\n\n",
                "Result\n------\n\n",
                "---\n\n",
                "**Una** 10:44 AM (edited)\n",
                "**Una** 10:44 AM\n> "
            })
    void whatFollowsAChatIsNotTheWordOfWhoSpokeLast(String before) {
        assertThat(ReadClaims.texts("a.md", chat("**%s** 10:%d AM") + "\n" + before + "The switch costs 40 euros.\n"))
                .noneMatch(claim -> claim.matches("(?:Ivo Renshaw|Una): .*40 euros.*"));
    }

    @Test
    void aChatBelowATitleKeepsIt() {
        List<String> lines =
                ("# An invented example\n\n" + chat("**%s** 10:%d AM")).lines().toList();

        assertThat(MarkdownChat.read("a.md", lines)).isEmpty();
    }
}
