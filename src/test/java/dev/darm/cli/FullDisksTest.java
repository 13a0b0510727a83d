package dev.darm.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FullDisksTest {

    @Test
    void aDiskWithTooLittleRoomIsNamedOnceThoughItsFoldersAreNotThereYet(@TempDir Path disk) {
        List<Path> folders = List.of(disk.resolve("run"), disk.resolve("data/node-1"));

        assertThat(FullDisks.among(folders, Long.MAX_VALUE))
                .singleElement()
                .asString()
                .startsWith("The disk of " + folders.getFirst() + " is full");
        assertThat(FullDisks.among(folders, 1)).isEmpty();
    }
}
