package dev.darm.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.cli.deployment.NodeUrl;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** What the command line says to a command that is wrong: one line that helps, and never a stack trace. */
class UsageTest {

    @ParameterizedTest
    @CsvSource({
        "aks, ask",
        "ingset, ingest",
        "stat, status",
        "lgos, logs",
        "ask x --jsn, --json",
        "chain shwo, show",
        "stop, down",
        "remember this, ingest -",
        "search boiler, recall",
        "backup, chain backup"
    })
    void aMisspeltWordIsAnsweredWithTheNearestOne(String line, String meant) {
        CannedNode.Ran ran = CannedNode.run(line.split(" "));

        assertThat(ran.exit()).isEqualTo(64);
        assertThat(ran.err()).contains("Did you mean '" + meant + "'?");
    }

    /** A percent sign that is not doubled makes a warning that goes to whoever asks for help. */
    @Test
    void theHelpOfEachCommandCanBeFormatted() {
        PrintStream usual = System.err;
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        System.setErr(new PrintStream(said, true, StandardCharsets.UTF_8));
        try {
            assertThat(helped(Darm.line(CommandLine.defaultFactory()))).isGreaterThan(30);
        } finally {
            System.setErr(usual);
        }
        assertThat(said.toString(StandardCharsets.UTF_8)).doesNotContain("WARN");
    }

    private static int helped(CommandLine command) {
        int commands = command.getUsageMessage().isBlank() ? 0 : 1;
        for (CommandLine below : command.getSubcommands().values()) commands += helped(below);
        return commands;
    }

    @Test
    void aWordThatIsNearToNothingIsNotGuessedAt() {
        assertThat(CannedNode.run("zebra").err()).doesNotContain("Did you mean");
        assertThat(CannedNode.run("validators", "--node", "x:1").err()).doesNotContain("Did you mean");
    }

    @Test
    void anArgumentOfTheWrongKindIsNamedWithoutAJavaType() {
        assertThat(CannedNode.run("chain", "show", "high").err())
                .startsWith("darm: Invalid value for positional parameter at index 0 (HEIGHT): 'high' is not a whole"
                        + " number");
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1:8551, http://127.0.0.1:8551",
        "::1:8551, http://[::1]:8551",
        "[::1]:8551, http://[::1]:8551",
        "fe80::12:34:8551, http://[fe80::12:34]:8551",
        "pi1:8551, http://pi1:8551",
        "https://memory.example.org/, https://memory.example.org",
        "HTTP://127.0.0.1:8551/darm, http://127.0.0.1:8551",
        "https://example.org/fleet/darm/, https://example.org/fleet"
    })
    void anAddressIsAHostAndAPortOrAUrl(String written, String url) {
        assertThat(NodeUrl.of(written)).isEqualTo(url);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "::1",
                "127.0.0.1",
                "pi 1:8551",
                "pi1:port",
                "[::1:8551",
                "ftp://pi1:8551",
                ":8551",
                "pi1:99999",
                "http://pi1:99999",
                "http://pi1:8551/?a=b"
            })
    void anAddressThatIsNoneIsNamedWithWhatWasExpected(String written) {
        CannedNode.Ran ran = CannedNode.run("ask", "--node", written, "anything");

        assertThat(ran.exit()).isEqualTo(64);
        assertThat(ran.err())
                .startsWith("darm: '" + written + "' is no address of a node; expected HOST:PORT such as")
                .doesNotContain("\tat ");
    }

    @Test
    void aNameThatDoesNotResolveIsNotTakenForANodeThatIsDown() {
        assertThat(CannedNode.run("ask", "--node", "nowhere.invalid:8551", "anything")
                        .err())
                .contains("http://nowhere.invalid:8551: this name has no address");
    }

    @Test
    void aFileOfAnotherKindIsNamedWithWhatWasExpected(@TempDir Path folder) throws IOException {
        Path binary = Files.write(folder.resolve("picture"), new byte[] {(byte) 0x89, 'P', 'N', 'G', 0});
        Path text = Files.writeString(folder.resolve("note"), "The pier is 9 m long.");

        CannedNode.Ran ran =
                CannedNode.run("chain", "proof", "--trusted", "ab".repeat(32), "--verify", binary.toString());
        assertThat(ran.err()).contains(binary + ": it is no text in UTF-8");
        ran = CannedNode.run("chain", "proof", "--trusted", "ab".repeat(32), "--verify", text.toString());
        assertThat(ran.err()).contains(text + " holds no proof; expected hexadecimal digits");
        assertThat(ran.exit()).isEqualTo(65);
    }

    @Test
    void aFolderWithoutFilesIsNamed(@TempDir Path folder) {
        CannedNode.Ran ran = CannedNode.run("ingest", "--node", "127.0.0.1:1", folder.toString());

        assertThat(ran.err()).contains("no files in " + folder);
        assertThat(ran.exit()).isEqualTo(66);
    }

    @Test
    void whatIsNeitherAFileNorAFolderIsNotCalledAbsent() {
        assertThat(CannedNode.run("ingest", "--node", "127.0.0.1:1", "/dev/null")
                        .err())
                .contains("/dev/null is neither a file nor a folder");
    }
}
