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

    @Test
    void ofAMaildirAllMailsAreReadButDiscardedOnesAndOfLogseqNoOldVersions(@TempDir Path folder) throws IOException {
        for (String box : List.of("mail", "mail/.Sent", "mail/.INBOX.Junk", ".maildir"))
            for (String name : List.of("cur/1", "new/2", "tmp/3", "dovecot-uidlist")) {
                Files.createDirectories(folder.resolve(box).resolve(name).getParent());
                Files.writeString(folder.resolve(box).resolve(name), "x");
            }
        for (String other : List.of("tmp", "Drafts", "logseq/version-files"))
            Files.writeString(Files.createDirectories(folder.resolve(other)).resolve("a.md"), "x");

        FolderFiles there = FolderFiles.below(folder);

        assertThat(there.files().keySet())
                .map(file -> folder.relativize(file).toString())
                .containsExactlyInAnyOrder(
                        "mail/cur/1", "mail/new/2", "mail/.Sent/cur/1", "mail/.Sent/new/2", "tmp/a.md", "Drafts/a.md");
        assertThat(there.passedOver()).containsOnlyKeys(folder.resolve("mail/.INBOX.Junk"), folder.resolve(".maildir"));
    }
}
