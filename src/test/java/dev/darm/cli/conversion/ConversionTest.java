package dev.darm.cli.conversion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The process that reads other formats: a file may end it, and the next one is read all the same. */
@Tag("process")
class ConversionTest {

    @TempDir
    Path folder;

    private static List<ConvertedText> convert(Conversion conversion, Path file, FileFormat format)
            throws NotConverted {
        List<ConvertedText> texts = new ArrayList<>();
        conversion.convert(file, format, texts::add);
        return texts;
    }

    @Test
    void afterAFileThatTakesTooMuchMemoryTheNextOneIsRead() throws Exception {
        Path good = Files.writeString(folder.resolve("good.html"), "<h1>Pier</h1>");
        Path bomb = SampleFiles.book(folder.resolve("bomb.epub"), "<p>" + "0 ".repeat(40 << 20) + "</p>");
        ConversionLimits limits = new ConversionLimits(48, Duration.ofMinutes(2), 1L << 30, 1L << 30);

        try (Conversion conversion = new Conversion(limits)) {
            assertThat(convert(conversion, good, FileFormat.HTML)).hasSize(1);
            assertThatThrownBy(() -> convert(conversion, bomb, FileFormat.EPUB))
                    .hasMessage("reading it takes more than 48 MB of memory");
            assertThat(convert(conversion, good, FileFormat.HTML))
                    .containsExactly(new ConvertedText("", true, "# Pier"));
        }
    }

    @Test
    void aFileThatTakesTooLongIsGivenUp() throws IOException {
        Path file = Files.writeString(folder.resolve("a.html"), "<h1>Pier</h1>");
        ConversionLimits limits = new ConversionLimits(64, Duration.ZERO, 1 << 20, 1 << 20);

        try (Conversion conversion = new Conversion(limits)) {
            assertThatThrownBy(() -> convert(conversion, file, FileFormat.HTML))
                    .hasMessage("reading it took longer than 0 s");
        }
    }

    @Test
    void aDamagedFileIsRefusedWithItsReason() throws IOException {
        Path file = Files.writeString(folder.resolve("a.pdf"), "%PDF-1.4 and no more");

        try (Conversion conversion = new Conversion(ConversionLimits.DEFAULT)) {
            assertThatThrownBy(() -> convert(conversion, file, FileFormat.PDF))
                    .hasMessageStartingWith("it is damaged or not complete");
        }
    }

    @Test
    void aPageHasTheDayOnWhichItWasPublished(@TempDir Path folder) throws Exception {
        Path page = Files.writeString(
                folder.resolve("a.html"),
                "<meta property='article:published_time' content='2026-03-04T09:00:00+01:00'><h1>Pier</h1><p>It is painted in May.</p>");

        assertThat(SampleFiles.text(page, FileFormat.HTML)).startsWith("---\ndate: 2026-03-04\n---\n");
    }

    @Test
    void theSourceOfAManualPageIsRefusedWithTheWayToItsText() throws IOException {
        Path page = Files.writeString(folder.resolve("fan.1"), ".TH FAN 1\n.SH NAME\nfan \\\\- set the fan\n");

        assertThat(FileFormat.of("fan.1", Files.readAllBytes(page))).contains(FileFormat.ROFF);
        assertThat(FileFormat.of("syslog.1", "The fan started.".getBytes(StandardCharsets.UTF_8)))
                .isEmpty();
        assertThatThrownBy(() -> SampleFiles.text(page, FileFormat.ROFF)).hasMessageContaining("man -l");
    }
}
