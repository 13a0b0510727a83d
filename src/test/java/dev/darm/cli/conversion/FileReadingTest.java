package dev.darm.cli.conversion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileReadingTest {

    @Test
    void aLongFileOfJsonLinesIsFedInVolumesWithEveryLineWhole(@TempDir Path folder) throws IOException, NotConverted {
        List<String> lines = IntStream.range(0, 60_000)
                .mapToObj(i -> "{\"text\": \"Die Boje " + i + " ist gr\u00FCn gestrichen.\"}")
                .toList();
        Path file = Files.write(folder.resolve("memory.jsonl"), lines);
        List<FileReading.Text> volumes = new ArrayList<>();

        try (FileReading reading = new FileReading()) {
            reading.read(new FedInput(file, "memory.jsonl", true), volumes::add, _ -> {});
        }

        assertThat(volumes).extracting(FileReading.Text::uri).startsWith("memory.jsonl", "memory.jsonl#volume-2");
        assertThat(volumes.stream().flatMap(volume -> volume.text().lines()).toList())
                .isEqualTo(lines);
    }

    @Test
    void theVariablesOfAProgramAreReadOnlyWhereTheirFileIsNamed(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("prod.env"), "DB_PASSWORD=tulip\n");
        List<FileReading.Text> texts = new ArrayList<>();

        try (FileReading reading = new FileReading()) {
            assertThatThrownBy(() -> reading.read(FedInput.of(file, false), texts::add, _ -> {}))
                    .hasMessageContaining("passwords");
            reading.read(FedInput.of(file, true), texts::add, _ -> {});
        }

        assertThat(texts).hasSize(1);
    }
}
