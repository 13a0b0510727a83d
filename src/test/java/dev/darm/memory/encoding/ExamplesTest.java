package dev.darm.memory.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ExamplesTest {

    private static final String PROGRAM = "```java\nvoid main() {\n    lamp.on();\n    lamp.dim(4);\n}\n```\n";

    private static final String FOLDED = "void main() { lamp.on(); lamp.dim(4); } \u2026";

    private static List<String> claims(String text) {
        return ReadClaims.texts("a.md", text);
    }

    @Test
    void theWordsThatLeadToAProgramAreLearnedWithItsBeginning() {
        assertThat(claims("# Lamp\n\nDim it from Java like so:\n\n" + PROGRAM))
                .containsExactly("Dim it from Java like so: " + FOLDED);
        assertThat(claims("# Lamp\n\n## Dimming\n\nExample:\n\n" + PROGRAM))
                .containsExactly("Lamp / Dimming: Example: " + FOLDED);
    }

    @Test
    void soAreThoseOfAStep() {
        assertThat(claims("1. Plug in the lamp.\n2. Write the main class:\n\n" + PROGRAM.indent(3)))
                .contains("Write the main class: \u2026");
    }

    @Test
    void elseItsHeadingLeadsToCode() {
        assertThat(claims("# Lamp\n\n## Dimming\n\n" + PROGRAM)).containsExactly("Dimming: " + FOLDED);
        assertThat(claims("# Lamp\n\n## Dimming\n\nThe lamp has ten levels.\n\n" + PROGRAM))
                .containsExactly("The lamp has ten levels.", "Dimming: " + FOLDED);
    }

    @Test
    void aCommandOfAnUnknownProgramIsLearnedAndSoIsOneThatIsIndented() {
        assertThat(claims("# Lamp\n\n## Start the server\n\n```\nbin/lampd\n```\n\n## Build\n\n    $ lampc all\n"))
                .containsExactly("Lamp / Start the server: bin/lampd", "Lamp / Build: lampc all");
    }

    @Test
    void columnsAreNotPutIntoALine() {
        assertThat(claims("# Lamp\n\n## State\n\n```\nNAME     LEVEL\nhall     4\n```\n"))
                .containsExactly("Lamp / State: \u2026");
    }

    @Test
    void settingsAreRecordsOnTheirOwnLines() {
        assertThat(ReadClaims.placed("a.md", """
                        # Lamp

                        ## Compose

                        ```yaml
                        lamp:
                          port: 3100
                          api_key: tulip
                        ```

                        ```toml
                        [night]
                        level = 2
                        ```
                        """))
                .contains(
                        "7 [Lamp › Compose › lamp] Lamp / Compose / lamp: port \u2014 3100",
                        "13 [Lamp › Compose › night] Lamp / Compose / night: level \u2014 2")
                .noneMatch(claim -> claim.contains("tulip"));
    }

    @Test
    void proseThatIsOnlyIndentedIsProse() {
        assertThat(claims("# Lamp\n\n    The lamp goes out by itself when nobody\n    has moved for ten minutes.\n"))
                .containsExactly("The lamp goes out by itself when nobody has moved for ten minutes.");
    }

    @Test
    void theValuesOfAnExampleAreNobodysSettings() {
        assertThat(
                        claims(
                                "# Lamp\n\nA file may look like this:\n\n```yaml\nlamp:\n  port: 3100\n  level: 2\n  shade: red\n```\n"))
                .singleElement()
                .asString()
                .contains("may look like this", "3100");
    }

    @Test
    void everyCommandOfALongScriptIsInAPieceThatSaysThereIsMore() {
        List<String> commands = IntStream.range(0, 40)
                .mapToObj(port -> "wall allow " + (9000 + port))
                .toList();

        List<String> claims = claims("# Lamp\n\n## Firewall\n\n```\n" + String.join("\n\n", commands) + "\n```\n");

        assertThat(claims)
                .hasSize(3)
                .allMatch(claim -> claim.startsWith("Lamp / Firewall: ") && claim.endsWith("\u2026"));
        assertThat(String.join(" ", claims)).contains(commands);
    }

    @Test
    void aCommentStaysWithTheLinesThatItExplains() {
        assertThat(ReadClaims.texts("a.rst", """
                        Bell
                        ====

                        .. code-block:: python

                            def job():
                                print("ding")

                            # Ring every day at noon
                            clock.daily("12:00").do(job)
                        """))
                .contains("Bell: Ring every day at noon: clock.daily(\"12:00\").do(job) \u2026");
    }

    @Test
    void aCommentInTheMannerOfCExplainsItsLineToo() {
        assertThat(claims("""
                        # Lamp

                        ```js
                        lamp({
                          hue: 20,      /* the colour that it begins with */
                          period: 500,  /* milliseconds that it takes from one
                                           colour to the next */
                          files: ls /* and all that is in there
                        });
                        ```

                        ```js
                        const lamp = make();
                        /**
                         * Turns the lamp off for the night.
                         * @param hour when it does so
                         */
                        lamp.sleep(hour);
                        /* lamp.flash(2, 3, 4, 5); */
                        lamp.wake();
                        ```
                        """))
                .anyMatch(claim -> claim.endsWith("`hue: 20`: the colour that it begins with."))
                .anyMatch(claim ->
                        claim.endsWith("`period: 500`: milliseconds that it takes from one colour to the next."))
                .anyMatch(claim -> claim.endsWith("`lamp.sleep(hour)`: Turns the lamp off for the night."))
                .noneMatch(claim -> claim.contains("`files") || claim.contains("`lamp.wake"));
    }

    @Test
    void patternsOfFilesAreNoCommentAndASignWithinOneCutsNothing() {
        assertThat(claims("""
                        # Lamp

                        ```
                        cd /srv/lamp
                        du -sh /*
                        # list only the folders that are here
                        ls -d */
                        pwd
                        ```

                        ```java
                        Lamp lamp;
                        Room room;
                        /* Never use this with the @Shared annotation */
                        lamp.dim();
                        room.leave();
                        ```
                        """))
                .anyMatch(claim -> claim.endsWith("`ls -d */`: list only the folders that are here."))
                .anyMatch(claim -> claim.endsWith("Never use this with the @Shared annotation."))
                .noneMatch(claim -> claim.contains("`du -sh"));
    }

    @Test
    void wordsWithoutAMarkLeadToTheCodeBelowThem() {
        assertThat(claims("# Lamp\n\nTest the link\n```\nlampctl ping\n```\n\n* Network\n\t```\n\tPort: 6881\n\t```\n"))
                .containsExactly("Test the link: lampctl ping", "Network: Port: 6881");
    }

    @Test
    void settingsBelowAnItemAreLearnedOneByOne() {
        assertThat(
                        claims(
                                "# Lamp\n\n- Network\n  ```\n  Host: hall\n  Incoming Port: 6881\n  Speed: 100\n  Relay: off\n  ```\n"))
                .anyMatch(claim -> claim.endsWith("Incoming Port \u2014 6881"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "docker run -e LAMP_PASSWORD=tulip lamp",
                "mysql -u lamp -ptulip lamp",
                "curl -u admin:tulip https://lamp.example/",
                "postgres://lamp:tulip@db.example/lamp",
                "PrivateKey = tulip",
                "Admin password: tulip",
                "\"api_key\": \"tulip\",",
                "backup --password tulip /lamp",
                "ADMIN_PW: tulip",
                "{\"user\": \"ida\", \"password\": \"tulip\"}",
                "env:\n- name: DB_PASSWORD\n  value: tulip",
                "mysql -u lamp \\\n  -ptulip",
                "export DB_PASSWORD=\"red tulip bulb\"",
                "# Open the database of the lamp\nexport DB_PASSWORD=tulip\n# Open that of the bell too\nexport BELL_PASSWORD=tulip\nlampctl on",
                "redis-server --requirepass tulip",
                "sshpass -p tulip ssh hall",
                "echo 'pi:tulip' | sudo chpasswd",
                "CREATE USER lamp IDENTIFIED BY 'tulip';",
                "ipmitool -U lamp -P tulip power on",
                "echo tulip | docker login --password-stdin",
                "-----BEGIN PRIVATE KEY-----\ntulip\n-----END PRIVATE KEY-----"
            })
    void aPasswordInCodeStandsInNoPassage(String code) {
        for (String block : List.of("```\n" + code + "\n```\n", code.indent(4)))
            assertThat(DocumentReader.read("a.md", "# Lamp\n\nSet it up:\n\n" + block, Instant.EPOCH)
                            .passages())
                    .noneMatch(passage -> passage.text().contains("tulip"))
                    .anyMatch(passage -> passage.text().contains("(not read)"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "mount -o credentials=/root/.smb /mnt",
                "run -e TOKEN=${LAMP_TOKEN}",
                "PasswordAuthentication: no",
                "mkdir -p lamp",
                "id-token: write",
                "password = getpass()",
                "TOKEN=`cat /run/token`",
                "play --ask-vault-pass site.yml",
                "password_min_length: 12",
                "passwd: files systemd",
                "run -e PWD=/app"
            })
    void aPathAVariableAndASwitchAreNone(String code) {
        assertThat(claims("Set the lamp up:\n\n```\n" + code + "\n```\n")).containsExactly("Set the lamp up: " + code);
    }

    @Test
    void theLoginWithWhichAProgramComesIsNoSecret() {
        assertThat(claims("Use the default login:\n\n```\nPassword: changeme\n```\n"))
                .singleElement()
                .asString()
                .endsWith("changeme");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '@',
            value = {
                "DELETE FROM log~WHERE age > 30;@DELETE FROM log WHERE age > 30;",
                "update lamp~set level = 0~where room = 4~and age > 2;@update lamp set level = 0 where room = 4 and age > 2;",
                "cd /srv/build &&~  rm -r ./out@cd /srv/build && rm -r ./out",
                "lampctl list~| grep hall~lampctl off@lampctl list | grep hall; lampctl off",
                "cd a~cd b &&~make~make test~cd ..@cd a; cd b && make; make test; cd .."
            })
    void noSemicolonPartsAStatement(String code, String line) {
        assertThat(claims("Clear the old ones:\n\n```\n" + code.replace('~', '\n') + "\n```\n"))
                .containsExactly("Clear the old ones: " + line);
        assertThat(CodePieces.of(List.of(code.split("~", -1))))
                .extracting(CodePieces.Piece::text)
                .containsExactly(line);
    }

    @Test
    void theLinesBehindOneThatACommentExplainsAreLearnedToo() {
        assertThat(
                        claims(
                                "# Lamp\n\n```\n# The first port of the network\nauto eth7\niface eth7 inet static\n    address 10.7.0.20\n    gateway 10.7.0.1\n```\n"))
                .anyMatch(claim -> claim.contains("gateway 10.7.0.1"));
    }

    @Test
    void theExamplesThatSphinxTestsAreCode() {
        assertThat(ReadClaims.texts(
                        "a.rst", "Bell\n====\n\nIt rings seven times.\n\n.. testcode::\n\n    bell.ring(times=7)\n"))
                .anyMatch(claim -> claim.contains("bell.ring(times=7)"));
    }

    @Test
    void aCommandKeepsTheConditionInTheItemAboveIt() {
        assertThat(claims("# Lamp\n\n- If the bulb flickers, clear its memory\n```\nsudo lampctl wipe\n```\n"))
                .containsExactly("If the bulb flickers, clear its memory: sudo lampctl wipe");
    }

    @Test
    void aCommentTakesNoPartOfAStatementWithIt() {
        assertThat(claims("Clear the old ones:\n\n```sql\nDELETE FROM log -- old ones\nWHERE age > 90;\n```\n"))
                .containsExactly("Clear the old ones: DELETE FROM log /* old ones */ WHERE age > 90;");
    }

    @Test
    void aCommandThatIsSwitchedOffIsNotLearned() {
        assertThat(claims("Clear the cache:\n\n```sh\ncd cache\n# rm -r /srv/data\nrm old.log\n```\n"))
                .containsExactly("Clear the cache: cd cache; rm old.log");
        assertThat(claims("# Lamp\n\n```python\nimport os\n# os.remove(data_dir)\nprint(data_dir)\n```\n"))
                .noneMatch(claim -> claim.contains("remove"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Never run this. It wipes all data.\n\n```sql\nDROP TABLE guests;\n```\n",
                "Never run this. It wipes all data.\n\n```sh\nsudo drop guests\n```\n",
                "Do not use this in the hall.\n\n```yaml\nlevel: 2\n```\n\n```yaml\nlock: off\nlet-in: guests\n```\n",
                "The old table no longer works.\n\n```\nlampctl guests\n```\n"
            })
    void codeThatIsWarnedOfIsNoAdviceUnderItsHeading(String section) {
        assertThat(claims("# Lamp\n\n## Setup\n\n" + section)).noneMatch(claim -> claim.contains("guests"));
    }

    @Test
    void noPieceLosesALongProhibition() {
        String lead =
                "The following commands must never be run on the machine in the hall, because they destroy the data that all guests have entered:";

        assertThat(claims("# Lamp\n\n" + lead + "\n\n```sql\n" + "DROP TABLE guests CASCADE;\n".repeat(30) + "```\n"))
                .isNotEmpty()
                .allMatch(claim -> claim.contains("never"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.md", "a.rst", "a.txt"})
    void aCommentTakesNoPartOfAStatementThatIsIndented(String name) {
        for (String more : List.of("", "    AND kind = 1\n".repeat(3), "    AND kind = 1\n".repeat(30)))
            assertThat(ReadClaims.texts(
                            name,
                            "Lamp\n====\n\nClear the old ones:\n\n    DELETE FROM log -- old ones\n    WHERE age > 90\n"
                                    + more))
                    .anyMatch(claim -> claim.contains("DELETE FROM log /* old ones */ WHERE age > 90"))
                    .noneMatch(claim -> claim.contains("--"));
    }
}
