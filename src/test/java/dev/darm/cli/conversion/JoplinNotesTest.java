package dev.darm.cli.conversion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JoplinNotesTest {

    private static final String MADE =
            "created_time: 2026-05-01T08:00:00.000Z\nuser_created_time: 2025-11-02T07:14:09.120Z\nauthor: \n";

    @TempDir
    Path temp;

    private static String id(int number) {
        return "%032x".formatted(number);
    }

    private List<ConvertedText> read(String... items) throws IOException, NotConverted {
        Path file = temp.resolve("notes.jex");
        try (TarArchiveOutputStream archive = new TarArchiveOutputStream(Files.newOutputStream(file))) {
            for (int i = 0; i < items.length; i++) {
                byte[] bytes = items[i].getBytes(StandardCharsets.UTF_8);
                TarArchiveEntry entry = new TarArchiveEntry(id(i) + ".md");
                entry.setSize(bytes.length);
                archive.putArchiveEntry(entry);
                archive.write(bytes);
                archive.closeArchiveEntry();
            }
        }
        return SampleFiles.texts(
                file, FileFormat.of(file.toString(), new byte[0]).orElseThrow(), ConversionLimits.DEFAULT);
    }

    @Test
    void eachNoteIsADocumentWithItsTitleAndTheDayOnWhichItWasWritten() throws Exception {
        assertThat(read(
                        "Kitchen\n\n" + MADE + "type_: 2",
                        "Bread\n\nThe oven takes 20 minutes.\n\nThe dough rests.\n\n" + MADE
                                + "deleted_time: 0\ntype_: 1",
                        "Clipped\n\n<p>The mill opens <del>at 8</del> at 9.</p>\n\n" + MADE
                                + "markup_language: 2\ntype_: 1"))
                .containsExactly(
                        new ConvertedText(
                                "#" + id(1),
                                true,
                                "---\ntitle: Bread\ndate: 2025-11-02\n---\n\nThe oven takes 20 minutes.\n\nThe dough rests."),
                        new ConvertedText(
                                "#" + id(2),
                                true,
                                "---\ntitle: Clipped\ndate: 2025-11-02\n---\n\nThe mill opens ~~at 8~~ at 9."));
    }

    @Test
    void aToDoIsATaskAlsoWhereItHasOnlyATitle() throws Exception {
        assertThat(
                        read(
                                "Buy flour\n\nis_todo: 1\ntodo_due: 1799755200000\ntodo_completed: 0\ntype_: 1",
                                "Clean the oven\n\nIt takes soda.\n\nis_todo: 1\ntodo_due: 0\ntodo_completed: 1767225600000\ntype_: 1"))
                .satisfiesExactly(
                        open -> assertThat(open.text()).endsWith("\n- [ ] Buy flour (due on 2027-01-12)"),
                        done -> assertThat(done.text()).endsWith("\n- Done: Clean the oven\n\nIt takes soda."));
    }

    @Test
    void whatLiesInTheTrashOrLostAConflictIsNotLearned() {
        assertThatThrownBy(() -> read(
                        "Old\n\nThe oven is broken.\n\ndeleted_time: 1767225600000\ntype_: 1",
                        "Twice\n\nThe oven is new.\n\nis_conflict: 1\ntype_: 1",
                        "Empty\n\n" + MADE + "type_: 1"))
                .hasMessageContaining("no note");
    }
}
