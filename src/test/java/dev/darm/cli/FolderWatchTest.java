package dev.darm.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.cli.conversion.FedInput;
import dev.darm.cli.conversion.FileReading;
import dev.darm.cli.deployment.FolderFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A folder kept in step with a node, on a clock of its own. */
class FolderWatchTest {

    @TempDir
    Path notes;

    @TempDir
    Path state;

    private CannedNode node;
    private FileReading reading;
    private StringWriter told = new StringWriter();
    private FolderWatch watch;
    private long now;

    @BeforeEach
    void start() throws IOException {
        node = new CannedNode().takesDocuments();
        reading = new FileReading();
        watch = started();
    }

    @AfterEach
    void stop() {
        reading.close();
        node.close();
    }

    /** A watch as a command that starts anew has it. */
    private FolderWatch started() {
        told = new StringWriter();
        FedFiles record = new FedFiles(state.resolve("fed.json"));
        return new FolderWatch(List.of(notes), node.api(), reading, record, false, new PrintWriter(told));
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(notes.resolve(name), text);
    }

    /** Looks until nothing more settles; returns what the node was told, as name and text. */
    private List<String> settle() {
        for (int i = 0; i < 2; i++) {
            watch.look(now);
            now += FolderWatch.SETTLED.toMillis();
        }
        List<String> fed = new ArrayList<>();
        for (JsonNode request : node.received("/darm/ingest"))
            for (JsonNode document : request.path("documents"))
                fed.add(notes.relativize(Path.of(document.path("uri").asText())) + "="
                        + document.path("text").asText());
        return fed;
    }

    @Test
    void newEditedMovedAndDeletedFilesAreFollowed() throws IOException {
        write("a.md", "one");
        write("b.md", "two");
        assertThat(settle()).containsExactly("a.md=one", "b.md=two");

        write("a.md", "one more");
        Files.move(notes.resolve("b.md"), notes.resolve("c.md"));
        node.says("/darm/memory", 200, """
                {"entries": [{"standing": "HELD", "sources": [{"uri": "%s"}]}]}""".formatted(notes.resolve("b.md")));
        assertThat(settle()).containsExactly("b.md=", "a.md=one more");
        assertThat(settle()).isEmpty();
        node.says("/darm/memory", 200, "{\"entries\": []}");
        assertThat(settle()).containsExactly("c.md=two");

        Files.delete(notes.resolve("c.md"));
        assertThat(settle()).containsExactly("c.md=");
        assertThat(settle()).isEmpty();
        assertThat(told.toString().lines()).hasSize(4).last().asString().contains("1 withdrawn", "c.md");
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 503})
    void aFileThatIsDeletedBeforeItWasAcknowledgedIsWithdrawnAlsoAfterAStart(int status) throws IOException {
        node.says("/darm/ingest", status, "{\"results\": [{\"status\": \"FAILED\", \"reason\": \"no copy\"}]}");
        Path file = write("a.md", "one");
        settle();
        assertThat(told.toString()).containsAnyOf("Not stored yet", "No node answers");

        Files.delete(file);
        node.takesDocuments();
        watch = started();

        assertThat(settle()).containsExactly("a.md=");
        assertThat(settle()).isEmpty();
    }

    @Test
    void aFileThatIsRenamedBeforeItWasAcknowledgedWaitsForItsOldNameToGo() throws IOException {
        node.says("/darm/ingest", 503, "{}");
        Path file = write("a.md", "one");
        settle();

        Files.move(file, notes.resolve("c.md"));
        node.takesDocuments().says("/darm/memory", 200, """
                {"entries": [{"standing": "HELD", "sources": [{"uri": "%s"}]}]}""".formatted(file));

        assertThat(settle()).containsExactly("a.md=");
    }

    @Test
    void whatIsIgnoredIsWithdrawnAndComesBackWithoutItsRule() throws IOException {
        Files.createDirectories(notes.resolve("old/kept"));
        List<String> old = IntStream.range(10, 30)
                .mapToObj(number -> "old/" + number + ".md")
                .toList();
        for (String name : old) write(name, "one");
        write("a.log", "two");
        write("old/kept/b.log", "three");
        assertThat(settle()).hasSize(22);

        write(".darmignore", "# a remark\n/old/*.md\n*.log\n");
        write("old/kept/.darmignore", "!b.log\n");
        assertThat(settle()).hasSize(21).contains("a.log=", "old/10.md=");
        assertThat(settle()).isEmpty();

        write(".darmignore", "old/\n");
        assertThat(settle()).containsExactly("old/kept/b.log=", "a.log=two");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void rulesHoldAsWindowsWritesThemAndFromAFolderAbove(String encoding) throws IOException {
        Files.createDirectory(notes.resolve("inner"));
        Path kept = write("inner/a.md", "one");
        write("inner/secret.md", "two");
        Files.writeString(notes.resolve(".darmignore"), "\uFEFFinner/secret.md\r\n", Charset.forName(encoding));

        assertThat(FolderFiles.below(notes.resolve("inner")).files()).containsOnlyKeys(kept);
    }

    @Test
    void nothingIsFedWhileARuleCannotBeUnderstood() throws IOException {
        write("a.md", "one");
        write(".darmignore", "[a\n");

        assertThat(settle()).isEmpty();
        assertThat(told.toString()).contains(".darmignore has \"[a\"; expected a pattern");
    }

    @Test
    void otherStatesOfANoteAreNotFedAndACopyOfAConflictIsToldOf() throws IOException {
        Files.createDirectories(notes.resolve("#recycle"));
        for (String name : List.of(
                "ferry.md",
                "#ferry.md#",
                "~syncthing~ferry.md.tmp",
                "ferry.md.orig",
                "#recycle/ferry.md",
                "ferry.sync-conflict-20261230-101500-ABCDEF1.md",
                "ferry (Ivo's conflicted copy 2026-12-28).md",
                "#1 conflict in the club.md")) write(name, "pier 7");

        assertThat(settle()).containsExactly("#1 conflict in the club.md=pier 7", "ferry.md=pier 7");
        assertThat(told.toString().lines().filter(line -> line.contains("is the copy of a conflict")))
                .hasSize(2);
    }

    @Test
    void keysAndTheDataOfNodesAreNotFed() throws IOException {
        Files.createDirectories(notes.resolve("darm/data/local"));
        write("darm/data/local/genesis.json", "{}");
        write("darm/data/local/token", "made-up");
        write("id.pem", "-----BEGIN " + "PRIVATE KEY-----\nmade-up\n");
        write("a.md", "one");

        assertThat(settle()).containsExactly("a.md=one");
        assertThat(told.toString()).contains("data/local is left out", "it is a private key");
    }

    @Test
    void whatCannotBeReadHoldsUpNothingAndIsTriedAgain() throws IOException {
        Path closed = Files.createDirectory(notes.resolve("lost+found"));
        Path file = write("b.md", "two");
        write("a.md", "one");
        Files.setPosixFilePermissions(closed, Set.of());
        Files.setPosixFilePermissions(file, Set.of());
        assumeFalse(Files.isReadable(file), "this user may read everything");

        assertThat(settle()).containsExactly("a.md=one");
        assertThat(settle()).isEmpty();
        assertThat(told.toString()).contains("lost+found is left out").containsOnlyOnce("b.md");

        for (Path path : List.of(closed, file))
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwx------"));
        now += FolderWatch.READ_AGAIN.toMillis();
        assertThat(settle()).containsExactly("b.md=two");
    }

    @Test
    void aFileThatIsStillWrittenWaits() throws IOException {
        write("a.md", "o");
        watch.look(now);
        now += FolderWatch.SETTLED.toMillis() - 1;
        write("a.md", "one");
        watch.look(now);
        now += FolderWatch.SETTLED.toMillis() - 1;
        watch.look(now);
        assertThat(node.received("/darm/ingest")).isEmpty();

        assertThat(settle()).containsExactly("a.md=one");
    }

    @Test
    void whatChangedWhileItDidNotRunIsMadeUpFor() throws IOException {
        write("a.md", "one");
        write("b.md", "two");
        settle();
        Files.delete(notes.resolve("a.md"));
        write("c.md", "three");

        watch = started();

        assertThat(settle()).containsExactly("a.md=", "c.md=three");
    }

    @Test
    void aNodeThatWasAwayGetsAllOfIt() throws IOException {
        node.says("/darm/ingest", 503, "{}");
        write("a.md", "one");
        settle();
        settle();
        assertThat(told.toString().lines()).containsExactly("No node answers; what changed is fed when one does.");

        node.takesDocuments();
        assertThat(settle()).containsExactly("a.md=one");
    }

    @Test
    void aFileThatIsLeftOutWhileNoNodeAnswersIsNamedOnce() throws IOException {
        node.says("/darm/ingest", 503, "{}");
        write("a.md", "a".repeat(FileReading.MAX_TEXT_BYTES + 1));
        write("b.md", "two");
        write("c.md", "c".repeat(FileReading.MAX_TEXT_BYTES + 1));
        settle();
        settle();

        node.takesDocuments();
        settle();

        assertThat(told.toString()).containsOnlyOnce("a.md: ").containsOnlyOnce("c.md: ");
    }

    @Test
    void aDiskThatIsNotMountedBelowTheFolderIsNotForgottenAndAFolderThatWasDeletedIs(@TempDir Path disk)
            throws IOException {
        List<Path> away = new ArrayList<>(List.of(Files.writeString(disk.resolve("far.md"), "far")));
        Files.createSymbolicLink(notes.resolve("link.md"), away.getFirst());
        Files.createDirectories(notes.resolve("nas/papers"));
        Files.createDirectories(notes.resolve("old"));
        for (int i = 0; i < 30; i++) write(i + ".md", "here");
        for (int i = 0; i < 10; i++) {
            away.add(write("nas/papers/" + i + ".md", "on the share"));
            away.add(write("old/" + i + ".md", "of no use"));
        }
        settle();

        away.addAll(List.of(notes.resolve("nas/papers"), notes.resolve("old")));
        for (Path path : away) Files.delete(path);

        assertThat(settle()).hasSize(10).allMatch(fed -> fed.matches("old/\\d.md="));
        assertThat(told.toString()).contains("11 files of " + notes + " are gone and stay known");
    }

    @Test
    void aFolderThatIsSuddenlyEmptyIsNotForgotten() throws IOException {
        write("a.md", "one");
        write("b.md", "two");
        settle();
        Files.delete(notes.resolve("a.md"));
        Files.delete(notes.resolve("b.md"));

        assertThat(settle()).isEmpty();
        assertThat(told.toString()).contains("2 files of " + notes + " are gone and stay known");
    }

    @Test
    void aMailThatIsReadKeepsItsNameAndOneThatIsFlaggedAsDeletedIsWithdrawn() throws IOException {
        for (String folder : List.of("new", "cur", "tmp")) Files.createDirectory(notes.resolve(folder));
        String name = "1767225600.M1P2.shed";
        Path mail = write("new/" + name, """
                From: Ida <ida@example.org>
                Date: Thu, 1 Jan 2026 00:00:00 +0000
                Message-ID: <1@example.org>
                Subject: Gate

                The gate is oiled in March.
                """);
        List<String> fed = settle();
        assertThat(fed).singleElement().asString().startsWith(name + "=").contains("oiled in March");

        for (String flags : List.of("", "S", "RS")) {
            mail = Files.move(mail, notes.resolve("cur/" + name + ":2," + flags));
            assertThat(settle()).isEqualTo(fed);
            watch = started();
        }

        assertThat(FedInput.fedAs(mail.toString())).contains(notes.resolve(name).toString());

        mail = Files.move(mail, notes.resolve("cur/" + name + ":2,RST"));
        assertThat(settle()).containsExactly(name + "=");
        mail = Files.move(mail, notes.resolve("cur/" + name + ":2,RS"));
        assertThat(settle()).isEqualTo(fed);
        Files.delete(mail);
        assertThat(settle()).containsExactly(name + "=");
    }

    @Test
    void longMarkdownBecomesVolumesOfWhichThoseAreWithdrawnThatItLoses() throws IOException {
        String text = "The pump runs at night.\n\n".repeat(FileReading.MAX_TEXT_BYTES / 20);
        write("a.md", text);
        write("log.txt", text);
        List<String> names = settle().stream().map(fed -> fed.split("=")[0]).toList();
        assertThat(names).startsWith("a.md", "a.md#volume-2").allMatch(name -> name.startsWith("a.md"));
        assertThat(told.toString()).contains("log.txt: plain text of more than 2 MiB; to feed it, name it");

        write("a.md", "one");
        assertThat(settle()).hasSameSizeAs(names).contains("a.md=one", "a.md#volume-2=");
    }

    private static String mailWithAttachment(int number) {
        return """
                From ida@example.org Thu Jan  1 00:00:00 2026
                From: Ida <ida@example.org>
                Date: Thu, 1 Jan 2026 00:00:00 +0000
                Message-ID: <%1$d@example.org>
                Content-Type: multipart/mixed; boundary=b

                --b

                Here is offer %1$d.
                --b
                Content-Type: application/rtf
                Content-Disposition: attachment; filename=offer.rtf

                {\\rtf1 Gate %1$d costs 90 euros.}
                --b--

                """.formatted(number);
    }

    @Test
    void aNewMailHasOnlyItsOwnAttachmentReadAndOneThatGoesTakesItsAttachmentAlong() throws IOException {
        write("in.mbox", mailWithAttachment(1));
        assertThat(settle()).hasSize(2).last().asString().contains("Gate 1");

        write("in.mbox", mailWithAttachment(1) + mailWithAttachment(2));
        List<String> fed = settle();
        assertThat(fed).hasSize(3).noneMatch(one -> one.endsWith("=") || one.contains("Gate 1"));
        assertThat(fed.getLast()).contains("Gate 2");

        write("in.mbox", mailWithAttachment(2));
        assertThat(settle()).filteredOn(one -> one.endsWith("=")).hasSize(2);
    }

    @Test
    void aWatchOfNewMailsAloneDoesNotWithdrawOneThatIsRead() throws IOException {
        for (String folder : List.of("new", "cur")) Files.createDirectory(notes.resolve(folder));
        Path mail = write("new/1767225600.M1P2.shed", "The gate is oiled in March.");
        FedFiles record = new FedFiles(state.resolve("fed.json"));
        watch = new FolderWatch(
                List.of(notes.resolve("new")), node.api(), reading, record, false, new PrintWriter(told));
        assertThat(settle()).hasSize(1);

        Files.move(mail, notes.resolve("cur/1767225600.M1P2.shed:2,S"));

        assertThat(settle()).isEmpty();
    }
}
