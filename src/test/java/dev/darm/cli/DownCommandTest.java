package dev.darm.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.world.FolderLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code down --wipe} deletes what nodes have made, and nothing else. */
class DownCommandTest {

    @TempDir
    Path home;

    private Path deployment;
    private Path data;

    @BeforeEach
    void lay() throws IOException {
        deployment = Files.createDirectories(home.resolve("cluster-configs/local"));
        try (var files = Files.list(Path.of("cluster-configs/local"))) {
            for (Path file :
                    files.filter(one -> one.toString().endsWith(".conf")).toList())
                Files.copy(file, deployment.resolve(file.getFileName()));
        }
        data = home.resolve("data/local");
        write("node-1/format");
        write("node-1/journal");
        write("run/node-1.log");
    }

    private Path write(String name) throws IOException {
        Files.createDirectories(data.resolve(name).getParent());
        return Files.writeString(data.resolve(name), "x");
    }

    private CannedNode.Ran wipe() {
        return CannedNode.run("down", deployment.toString(), "--wipe", "--yes");
    }

    @Test
    void aFolderThatNoNodeMadeKeepsAllFromBeingDeleted() throws IOException {
        Path photo = write("node-2/holiday.jpg");

        assertThat(wipe().err()).contains("nothing is deleted", "node-2");

        assertThat(photo).exists();
        assertThat(data.resolve("node-1/journal")).exists();
    }

    @Test
    void soDoesANodeThatSomebodyElseStarted() throws IOException {
        try (var _ = FolderLock.take(data.resolve("node-1"))) {
            assertThat(wipe().err()).contains("nothing is deleted", "is in use");
        }

        assertThat(data.resolve("node-1/journal")).exists();
    }

    @Test
    void filesOfOthersBesideTheLogsStay() throws IOException {
        Path foreign = write("run/marathon.gpx");

        assertThat(wipe().exit()).isZero();

        assertThat(data.resolve("node-1")).doesNotExist();
        assertThat(data.resolve("run/node-1.log")).doesNotExist();
        assertThat(foreign).exists();
    }
}
