package dev.darm.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.darm.cli.FedFiles.Fed;
import dev.darm.cli.deployment.FolderFiles.Stamp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FedFilesTest {

    private static final Path NOTES = Path.of("/notes");

    private Path file;
    private Path log;

    @BeforeEach
    void lay(@TempDir Path folder) {
        file = folder.resolve("fed.json");
        log = folder.resolve("fed.jsonl");
    }

    @Test
    void commandsThatTakeTurnsSeeEachOthersChangesAndTheFileStaysBounded() throws IOException {
        Random random = new Random(1);
        List<FedFiles> commands = List.of(new FedFiles(file), new FedFiles(file), new FedFiles(file));
        Map<Path, Fed> expected = new TreeMap<>();
        for (int step = 0; step < 400; step++) {
            // the last one sleeps through files that are written anew
            FedFiles one = commands.get(step % 150 == 0 ? 2 : random.nextInt(2));
            for (int change = 0; change < 20; change++) {
                Path path = note(random.nextInt(50));
                if (random.nextInt(4) == 0) {
                    one.remove(path);
                    expected.remove(path);
                } else {
                    one.put(path, fed(step));
                    expected.put(path, fed(step));
                }
            }
            one.save();
            assertThat(one.below(NOTES)).isEqualTo(expected);
        }
        commands.getLast().refresh();

        assertThat(commands.getLast().below(NOTES)).isEqualTo(expected);
        assertThat(new FedFiles(file).below(NOTES)).isEqualTo(expected);
        assertThat(Files.readAllLines(log)).hasSizeLessThan(100);
    }

    @Test
    void aChangeAddsToTheFileAndLeavesTheRest() throws IOException {
        FedFiles record = new FedFiles(file);
        for (int number = 0; number < 2_000; number++) record.put(note(number), fed(number));
        record.save();
        byte[] before = Files.readAllBytes(log);

        record.put(note(7), fed(1));
        record.save();

        byte[] after = Files.readAllBytes(log);
        assertThat(Arrays.copyOf(after, before.length)).isEqualTo(before);
        assertThat(after.length - before.length).isBetween(1, 200);
    }

    @Test
    void halfALineOfACommandThatWasKilledCountsForNothing() throws IOException {
        FedFiles first = new FedFiles(file);
        first.put(note(1), fed(1));
        first.save();
        Files.writeString(log, "{\"/notes/1.md\":nu", StandardOpenOption.APPEND);

        FedFiles second = new FedFiles(file);
        second.put(note(2), fed(2));
        second.save();
        first.refresh();

        assertThat(first.below(NOTES)).isEqualTo(Map.of(note(1), fed(1), note(2), fed(2)));
    }

    @Test
    void theRecordOfAnEarlierBuildIsKept() throws IOException {
        Files.writeString(file, "{\"/notes/1.md\":{\"size\":5,\"modified\":6,\"documents\":[\"one\"]}}");

        FedFiles record = new FedFiles(file);
        record.put(note(2), fed(2));
        record.save();

        assertThat(new FedFiles(file).below(NOTES))
                .isEqualTo(Map.of(note(1), new Fed(new Stamp(5, 6), List.of("one"), true, Map.of()), note(2), fed(2)));
    }

    @Test
    void aDamagedRecordIsRefusedByItsName() throws IOException {
        Files.writeString(log, "nothing");

        assertThatThrownBy(() -> new FedFiles(file)).hasMessageContaining("cannot read " + log);
    }

    @Test
    void aRecordThatHasLostAllItsFilesIsNotTakenForAnEmptyOne() throws IOException {
        Files.writeString(log, "\"edition\"\n{\"/notes/1.md\":{\"si");

        assertThatThrownBy(() -> new FedFiles(file)).hasMessageContaining("cut short");
    }

    private static Path note(int number) {
        return NOTES.resolve(number + ".md");
    }

    private static Fed fed(int size) {
        return new Fed(new Stamp(size, 1), List.of("uri"), size % 2 == 0, Map.of("uri", new LastReceipt("a", "b")));
    }
}
