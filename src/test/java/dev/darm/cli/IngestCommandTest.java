package dev.darm.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.cli.conversion.FileReading;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What `darm ingest` says of the documents that it was given. */
class IngestCommandTest {

    @TempDir
    Path folder;

    private CannedNode node;

    @BeforeEach
    void start() throws IOException {
        node = new CannedNode();
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private CannedNode.Ran ingest(String name, byte[] bytes, String receipt) throws IOException {
        Path file = Files.write(folder.resolve(name), bytes);
        node.says("/darm/status", 200, "{\"learning\": {\"documents\": 1, \"claims\": 12}}");
        return node.says("/darm/ingest", 200, "{\"results\": [" + receipt + "]}")
                .darm("ingest", file.toString());
    }

    @Test
    void oneDocumentIsOne() throws IOException {
        CannedNode.Ran ran = ingest("a.md", new byte[] {'a'}, """
            {"uri": "a.md", "status": "ACCEPTED", "passages": 1}\
            """);

        assertThat(ran.exit()).isZero();
        assertThat(ran.out().lines())
                .containsExactly(
                        "1 document: 1 new or changed, 0 unchanged, 0 skipped.",
                        "The nodes are learning it now: 1 document to read, 12 claims to agree on. `./darm status`"
                                + " shows how far they are; --wait waits for it.");
    }

    @Test
    void whatTheNodeRefusedIsSaidAndFailsTheCommand() throws IOException {
        CannedNode.Ran ran = ingest("a.jsonl", new byte[] {'a'}, """
            {"uri": "a.jsonl", "status": "SKIPPED", "reason": "3 of 3 entries are left out, the first on line 1: not JSON"}\
            """);

        assertThat(ran.exit()).isEqualTo(65);
        assertThat(ran.out())
                .contains("1 skipped")
                .contains("a.jsonl: 3 of 3 entries are left out, the first on line 1");
    }

    @Test
    void whatTheNodeReadInPartIsSaidAndFailsTheCommand() throws IOException {
        CannedNode.Ran ran = ingest("a.jsonl", new byte[] {'a'}, """
            {"uri": "a.jsonl", "status": "ACCEPTED", "passages": 1, "reason": "line 2 is left out: not JSON"}\
            """);

        assertThat(ran.exit()).isEqualTo(65);
        assertThat(ran.out())
                .contains("1 new or changed")
                .contains("read in part")
                .contains("line 2 is left out: not JSON");
    }

    @Test
    void aFileOfAnOldOfficeIsToBeSavedAnew() throws IOException {
        CannedNode.Ran ran = ingest("a.doc", HexFormat.of().parseHex("d0cf11e0a1b11ae10000"), "");

        assertThat(ran.out()).contains("a.doc: it is of an Office older than 2007");
    }

    @Test
    void aBinaryFileIsCalledBinaryHoweverLargeItIs() throws IOException {
        CannedNode.Ran ran = ingest("a.bin", new byte[FileReading.MAX_TEXT_BYTES + 5], "");

        assertThat(ran.exit()).isEqualTo(65);
        assertThat(ran.out()).contains("a.bin: binary; expected").doesNotContain("MiB");
    }

    @Test
    void aTextOfWindowsInUtf16IsNotCalledBinary() throws IOException {
        Path file = Files.write(folder.resolve("a.txt"), "\ufeffThe pier is long.".getBytes(StandardCharsets.UTF_16LE));

        CannedNode.Ran ran = CannedNode.run("ingest", "--node", "127.0.0.1:1", file.toString());

        assertThat(ran.out()).contains("a.txt: not UTF-8; convert it");
    }

    @Test
    void whatANodeHasStoredWithoutSayingSoIsStillNew() throws IOException {
        Path file = Files.writeString(folder.resolve("a.md"), "a");
        System.setProperty("darm.state", folder.resolve("state").toString());
        try (CannedNode late = new CannedNode()) {
            for (CannedNode one : List.of(late, node))
                one.says("/darm/chain/genesis", 200, "{}").says("/darm/status", 200, "{}");
            late.says("/darm/ingest", 504, "{}");
            node.says("/darm/ingest", 200, "{\"results\": [{\"status\": \"UNCHANGED\"}]}");

            assertThat(node.darm("ingest", file.toString(), "--node", late.address())
                            .out())
                    .contains("1 new or changed, 0 unchanged");
            assertThat(node.darm("ingest", file.toString()).out()).contains("0 new or changed, 1 unchanged");
        } finally {
            System.clearProperty("darm.state");
        }
    }

    @Test
    void whatIsGoneFromAFolderIsWithdrawn() throws IOException {
        node.says("/darm/chain/genesis", 200, "{}")
                .says("/darm/status", 200, "{}")
                .takesDocuments();
        Path notes = Files.createDirectory(folder.resolve("notes"));
        for (String name : List.of("a.md", "b.md", ".hidden.md", "a.md~", "b.md.bak"))
            Files.setLastModifiedTime(
                    Files.writeString(notes.resolve(name), name), FileTime.fromMillis(1_000_000_000_000L));
        Files.writeString(Files.createDirectory(notes.resolve("node_modules")).resolve("c.md"), "c");
        System.setProperty("darm.state", folder.resolve("state").toString());
        try {
            assertThat(node.darm("ingest", notes.toString()).out()).contains("2 documents: 2 new or changed");
            Files.delete(notes.resolve("a.md"));

            CannedNode.Ran ran = node.darm("ingest", notes.toString());

            assertThat(ran.out())
                    .contains("1 document: 1 new or changed, 0 unchanged, 0 skipped, and 1 withdrawn.")
                    .containsPattern("withdrawn \\S*a\\.md");
            // it has the length and the time of the one that is gone
            assertThat(ran.err()).doesNotContain("Moved");
        } finally {
            System.clearProperty("darm.state");
        }
    }

    @Test
    void theLastVersionGoesBackAndOnlyANamedFileOverwritesWhatOthersFed() throws IOException {
        node.says("/darm/chain/genesis", 200, "{}").says("/darm/status", 200, "{}");
        Path notes = Files.createDirectory(folder.resolve("notes"));
        Path file = Files.writeString(notes.resolve("a.md"), "one");
        List<String> sent = new CopyOnWriteArrayList<>();
        node.beforeEach(uri -> {
            if (!uri.getPath().equals("/darm/ingest")) return;
            JsonNode document = node.latest("/darm/ingest").at("/documents/0");
            sent.add(document.path("last").asText() + " "
                    + document.path("overwrite").asBoolean());
        });
        System.setProperty("darm.state", folder.resolve("state").toString());
        try {
            node.says("/darm/ingest", 200, "{\"results\": [{\"status\": \"ACCEPTED\", \"version\": \"v1\"}]}")
                    .darm("ingest", notes.toString());
            node.says("/darm/ingest", 200, "{\"results\": [{\"status\": \"FAILED\", \"reason\": \"no copy\"}]}")
                    .darm("ingest", notes.toString());
            CannedNode.Ran stale = node.says(
                            "/darm/ingest",
                            200,
                            "{\"results\": [{\"status\": \"OUTDATED\", \"reason\": \"another was fed\"}]}")
                    .darm("ingest", notes.toString());
            node.darm("ingest", file.toString());

            assertThat(stale.out()).contains("1 skipped", "another was fed and stays; name this file");
            assertThat(sent).containsExactly(" false", "v1 false", "v1 false", "v1 true");

            // an edit without a receipt, which is then taken back at a node of an older build
            sent.clear();
            Files.writeString(file, "two");
            node.says("/darm/ingest", 200, "{\"results\": [{\"status\": \"FAILED\", \"reason\": \"no copy\"}]}")
                    .darm("ingest", notes.toString());
            Files.writeString(file, "one");
            node.says(
                            "/darm/ingest",
                            200,
                            "{\"results\": [{\"status\": \"SKIPPED\", \"reason\": \"unknown field 'last'\"}]}")
                    .darm("ingest", notes.toString());

            assertThat(sent).hasSize(3).startsWith("v1 false").endsWith(" false");
            assertThat(sent.get(1)).startsWith("0000000000000000@");
        } finally {
            System.clearProperty("darm.state");
        }
    }

    @Test
    void noOldTextStaysInMemoryWithoutAWord() throws IOException {
        node.says("/darm/chain/genesis", 200, "{}")
                .says("/darm/status", 200, "{}")
                .takesDocuments();
        Path notes = Files.createDirectory(folder.resolve("notes"));
        Files.writeString(notes.resolve("bells.html"), "<html><body><p>The chapel has 3 bells.</p></body></html>");
        for (String name : List.of("farm.md", "same.md")) Files.writeString(notes.resolve(name), name);
        System.setProperty("darm.state", folder.resolve("state").toString());
        try {
            node.darm("ingest", notes.toString());
            Files.writeString(notes.resolve("bells.html"), "<html><body></body></html>");
            Files.writeString(notes.resolve("farm.md"), "a".repeat(FileReading.MAX_TEXT_BYTES + 1));

            assertThat(node.darm("ingest", notes.toString()).out())
                    .contains(
                            "and 1 withdrawn", "bells.html: it holds no text\n", "files; what it said before is still");

            Path renamed = Files.move(notes, folder.resolve("papers"));
            assertThat(node.darm("ingest", renamed.toString()).err()).contains("withdraw --source " + notes + "/`");
            assertThat(node.darm("ingest", renamed.toString()).err()).doesNotContain("withdraw");
        } finally {
            System.clearProperty("darm.state");
        }
    }

    @Test
    void aLargeTextIsCalledLarge() throws IOException {
        CannedNode.Ran ran =
                ingest("a.txt", "a".repeat(FileReading.MAX_TEXT_BYTES + 1).getBytes(), "");

        assertThat(ran.out()).contains("larger than 2 MiB; split it");
    }

    @Test
    void whatAFileHoldsBesideItsTextIsSaidAndFailsNothing() throws IOException {
        String mail = """
                Subject: Pier
                Content-Type: multipart/mixed; boundary=b

                --b

                It is long.
                --b
                Content-Disposition: attachment; filename=plans.zip

                x
                --b--
                """;

        CannedNode.Ran ran = ingest("a.eml", mail.getBytes(StandardCharsets.UTF_8), "{\"status\": \"ACCEPTED\"}");

        assertThat(ran.exit()).isZero();
        assertThat(ran.out()).containsPattern("not read in .*a.eml: 1 attachment \\(plans.zip\\)");
    }

    @Test
    void anEditThatTheNodeRefusesSaysThatTheOldTextStays() throws IOException {
        node.says("/darm/chain/genesis", 200, "{}");
        System.setProperty("darm.state", folder.resolve("state").toString());
        try {
            String refused = "{\"status\": \"SKIPPED\", \"reason\": \"not JSON\"}";
            assertThat(ingest("b.jsonl", new byte[] {'a'}, refused).out()).doesNotContain("still answered");
            assertThat(ingest("b.jsonl", new byte[] {'b'}, refused).out()).doesNotContain("still answered");
            ingest("a.jsonl", new byte[] {'a'}, "{\"status\": \"ACCEPTED\"}");

            assertThat(ingest("a.jsonl", new byte[] {'b'}, refused).out()).contains("not JSON; what it said before");
        } finally {
            System.clearProperty("darm.state");
        }
    }
}
