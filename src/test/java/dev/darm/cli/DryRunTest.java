package dev.darm.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.cli.conversion.FileReading;
import dev.darm.node.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DryRunTest {

    private static final String NOTE = "The lamp is green.\n\nBrass fittings\n\nThe shade is new.\n";

    @TempDir
    Path folder;

    private final StringWriter out = new StringWriter();

    private ExitCode show(Path path) {
        return new DryRun(new PrintWriter(out)).show(List.of(path.toString()));
    }

    @Test
    void claimsAndLostLinesAreShownInTheirOrder() throws IOException {
        Files.writeString(folder.resolve("a.md"), NOTE);

        assertThat(show(folder)).isEqualTo(ExitCode.OK);
        assertThat(out.toString().lines().skip(1).map(String::strip))
                .startsWith(
                        "1  claim     The lamp is green.",
                        "3  LEFT OUT  Brass fittings",
                        "5  claim     The shade is new.",
                        "1 file: 2 claims, and 1 line left out. Nothing was fed.");
    }

    @Test
    void aFileThatWasNamedAndCannotBeReadIsBadInput() throws IOException {
        Path file = Files.write(folder.resolve("a.bin"), new byte[] {1, 0, 2});

        assertThat(show(folder)).isEqualTo(ExitCode.OK);
        assertThat(show(file)).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(out.toString()).contains("skipped: binary");
    }

    @Test
    void aFeedingNamesTheDocumentsThatLoseLinesAndSaysHowFarItLooked() {
        LostLines lost = new LostLines();
        lost.lookAt(new FileReading.Text("whole.md", Optional.empty(), "The lamp is green.\n"));
        assertThat(lost.words()).isEmpty();

        lost.lookAt(new FileReading.Text("a.md", Optional.empty(), NOTE));
        lost.lookAt(new FileReading.Text("long.md", Optional.empty(), "\n".repeat(1 << 20)));
        lost.lookAt(new FileReading.Text("b.md", Optional.empty(), NOTE));

        assertThat(lost.words())
                .satisfiesExactly(
                        first -> assertThat(first).contains("1 line in the first 2 documents gave no claim"),
                        second -> assertThat(second).endsWith("1 in a.md"));
    }
}
