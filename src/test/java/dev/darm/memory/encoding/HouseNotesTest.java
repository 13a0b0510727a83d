package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Layouts of notes on a house, settings of devices and copies of a terminal that lost words, or gave false ones. */
class HouseNotesTest {

    private static List<String> read(String name, String text) {
        return ReadClaims.of(name, text).stream().map(one -> one.claim().text()).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"**%s** - %s\n\n", "**%s:** %s\n\n", "**%s.** %s\n\n", "- **%s -** %s\n", "- %s: %s\n"})
    void eachSentenceOfAnEntryKeepsItsTerm(String form) {
        String oven = "# Oven\n\n" + form.formatted("Delay", "Sets how long the oven waits. The maximum is 90 minutes.")
                + form.formatted("Steam", "Adds water to the air. The maximum is one litre.")
                + form.formatted("Units", "Sets how heat is shown. The options are: Celsius or Kelvin.");

        assertThat(read("a.md", oven))
                .hasSize(6)
                .contains(
                        "Oven: Delay: The maximum is 90 minutes.",
                        "Oven: Steam: The maximum is one litre.",
                        "Oven: Units: The options are: Celsius or Kelvin.");
    }

    @Test
    void oneDashIsNoEntryAndAVerdictNoTerm() {
        assertThat(read("a.md", "# Trip\n\nLisbon - the city was full. The train left at nine."))
                .contains("The train left at nine.");
        assertThat(read("a.md", """
                # Bees

                Hive: Stands behind the shed.

                Smoker: Hangs on the wall.

                Veil: Lies in the drawer.

                Myth: Bees sleep all winter. The cluster is awake.
                """)).contains("The cluster is awake.");
    }

    @Test
    void aShortEntryDoesNotHeadTheNext() {
        assertThat(ReadClaims.of("a.md", "# Oven\n\n**Light** - Brightness of the lamp.\n\n**Fan** - Speed of air\n"))
                .hasSize(2)
                .allMatch(one -> one.heading().equals("Oven"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"shed.txt", "shed.md"})
    void itemsNeedNoSpaceBehindTheirDash(String name) {
        assertThat(read(name, "Shed\n====\n-The ladder hangs behind the door\n-The key is with Ines\n"))
                .containsExactly("The ladder hangs behind the door", "The key is with Ines");
        assertThat(read(name, "Tool\n====\n-quiet keeps the tool silent.\n\n-force makes it delete all files.\n"))
                .containsExactly("-quiet keeps the tool silent.", "-force makes it delete all files.");
    }

    @ParameterizedTest
    @ValueSource(strings = {" ", "\n"})
    void theWordsOfAPictureDoNotBeginTheSentenceBehindIt(String between) {
        String picture = "![Wiring of the relay](r.png)";

        assertThat(read("a.md", "# Pump\n\n" + picture + between + "The relay draws three watts."))
                .contains("The relay draws three watts.");
        assertThat(read("a.md", "# Pump\n\nThe pump is grey. " + picture + between + "**The fuse** has two amps."))
                .contains("The pump is grey.", "The fuse has two amps.");
    }

    @Test
    void aPictureWithinASentenceIsReadAsItsWords() {
        assertThat(read("a.md", "# Pump\n\nPress ![the button](p.png) Start to run the pump."))
                .containsExactly("Press the button Start to run the pump.");
        assertThat(read("a.md", "# Pump\n\n![Settings](s.png) opens the menu of the pump."))
                .containsExactly("Settings opens the menu of the pump.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"image", "Alt text", "Screenshot 2026-03-01 at 9.15.02 AM", "enter image description here"})
    void theWordsThatAnEditorGivesAPictureAreNone(String words) {
        String picture = "![" + words + "](a.jpg)";
        assertThat(read("a.md", "# Cat\n\n" + picture + "\nThe food is in the pantry."))
                .containsExactly("The food is in the pantry.");
        assertThat(read("a.md", "# Cat\n\n- The bowl stands under the sink: " + picture))
                .containsExactly("The bowl stands under the sink.");
        assertThat(read(
                        "a.md",
                        "# Cat\n\n|||\n|-|-|\n|Open the flap with the small key from the hook|" + picture + "|"))
                .containsExactly("Open the flap with the small key from the hook");
    }

    @Test
    void theChatBesideARecordingOfZoomIsOne() {
        assertThat(
                        read(
                                "chat.txt",
                                "00:01:10\tInes Roth:\tThe hall is booked for May\n00:02:15\tTom:\tReplying to \"The hall is...\"\n\nThe van is free. The chairs are mine. Any objections?\n"
                                        + "00:02:40\tInes Roth:\tReacted to \"I can bring the...\" with +\n00:03:20\tInes Roth:\tThe rent is 40 euros\n"))
                .containsExactly(
                        "Ines Roth: The hall is booked for May",
                        "Tom: The van is free\u2024 The chairs are mine.",
                        "Ines Roth: The rent is 40 euros");
    }

    @Test
    void aTaskKeepsThatItIsDoneAndAnOrderItsQuestion() {
        assertThat(read("a.md", "# Minutes\n\n- Ines is to book the hall. [Done]"))
                .singleElement()
                .asString()
                .endsWith("(Done)");
        assertThat(read("a.md", "# Speaker\n\n- To hear the time, say: Hey Box, what time is it?"))
                .singleElement()
                .asString()
                .contains("what time is it");
    }

    @Test
    void thePromptOfRootIsNoCommentAndACommentNoPrompt() {
        assertThat(read("a.mediawiki", """
                == Fan ==
                <syntaxhighlight lang=bash>
                # cat /sys/fan/speed
                4100
                # expr `cat /sys/fan/speed` / 100
                41
                </syntaxhighlight>
                """))
                .containsExactly("Fan: cat /sys/fan/speed; expr `cat /sys/fan/speed` / 100");
        assertThat(read("a.md", "# Fan\n\n```sh\n# rm -r old\n# cp a b\nmake fan\nmake install\n```"))
                .contains("Fan: make fan; make install");
    }

    @Test
    void settingsThatCatPrintsAreReadWithoutTheirSecrets() {
        assertThat(read(
                        "a.md",
                        "# Backup\n\n```bash\n$ cat backup.env\nKEEP_DAYS=30\nTARGET=/mnt/usb\nPASSWORD=tulip9\n```"))
                .contains("Backup / backup.env: KEEP_DAYS \u2014 30")
                .noneMatch(claim -> claim.contains("tulip9"));
    }

    @Test
    void aRemarkWithACaretIsOnTheCodeAboveIt() {
        assertThat(
                        read(
                                "a.md",
                                "# Lamp\n\n```\nlampctl --red\n```\n^ night light\n\n```\nlampctl --white\n```\n^ reading light"))
                .containsExactly("night light: lampctl --red", "reading light: lampctl --white");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '@', textBlock = """
            ```sh\\n# rm -r /srv/a\\n# rm -r /srv/b\\n# rm -r /srv/c\\n# rm -r /srv/d\\n``` @ rm -r
            ```\\n$ cat .env\\nPORT=80\\nMAIL=off\\nAPP_KEY=tulip9\\nAUTH=ines:tulip9\\n``` @ tulip9
            | | True | False |\\n|-|-|-|\\n| The moon is larger than the earth. | | | @ moon
            The code of the door is: ![image](a.png) @ door is.
            """)
    void whatIsSwitchedOffSecretOrOpenIsNoClaim(String text, String never) {
        assertThat(read("a.md", "# Notes\n\n" + text.replace("\\n", "\n"))).noneMatch(claim -> claim.contains(never));
    }

    @Test
    void theNameOfAFileAboveItsSettingsIsNoCommandAndADiffNoList() {
        assertThat(read(
                        "a.md",
                        "# Router\n\n```\n# /etc/fan.conf on the router\nlow = 40\nhigh = 70\nstep = 5\nwait = 9\n```"))
                .anyMatch(claim -> claim.contains("high"));
        assertThat(read("a.txt", "-The port is 80.\n+The port is 81.\n\n-The fan is on.\n+The fan is off.\n"))
                .doesNotContain("The port is 80.");
    }
}
