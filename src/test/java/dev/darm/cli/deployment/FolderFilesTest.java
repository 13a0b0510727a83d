package dev.darm.cli.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderFilesTest {

    @Test
    void hiddenNotesAreNamedAndWhatProgramsHideIsNot(@TempDir Path folder) throws IOException {
        for (String name : List.of(
                "a.md", ".b.md", ".drafts/c.md", ".trash/d.md", ".cache/e.bin", "._a.md", ".#a.md", ".gitignore")) {
            Files.createDirectories(folder.resolve(name).getParent());
            Files.writeString(folder.resolve(name), "The pump is red.");
        }

        FolderFiles there = FolderFiles.below(folder);

        assertThat(there.files()).containsOnlyKeys(folder.resolve("a.md"));
        assertThat(there.passedOver()).containsOnlyKeys(folder.resolve(".b.md"), folder.resolve(".drafts"));
        assertThat(FolderFiles.below(folder.resolve(".drafts")).files()).hasSize(1);
    }
}
