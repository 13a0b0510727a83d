package dev.darm.cli.conversion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Exported chats: one line a message. */
class ChatLinesTest {

    @TempDir
    Path folder;

    private static List<ConvertedText> chat(Path file) throws IOException, NotConverted {
        List<ConvertedText> texts = new ArrayList<>();
        ChatLines.read(file, ZoneId.of("UTC"), SampleFiles.sink(texts));
        return texts;
    }

    private static final String MESSAGES = """
            "messages": [
             {"id": 1, "type": "service", "date": "2025-12-31T20:00:00", "actor": "Marta", "action": "create_group", "text": ""},
             {"id": 2, "type": "message", "date": "2025-12-31T21:04:59", "from": "Marta", "text": "The port\\nis 70."},
             {"id": 3, "type": "message", "date": "2025-12-31T21:05:10", "from": "Ben: B.",
              "text": ["See ", {"type": "link", "text": "pier.example"}, " ", {"type": "strikethrough", "text": "now"}]},
             {"id": 4, "type": "message", "date": "2025-12-31T21:06:10", "from": "Ben", "photo": "a.jpg", "text": ""},
             {"id": 5, "type": "message", "date": "2026-01-01T09:00:00", "from": "Marta", "text": "Morning"}]
            """;

    private static final String LINES = """
            [2025-12-31 21:04] Marta: The port is 70.
            [2025-12-31 21:05] Ben B.: See pier.example

            [2026-01-01 09:00] Marta: Morning
            """;

    @Test
    void aChatOfTelegramIsALineAMessage() throws Exception {
        String json = "{\"name\": \"Pier\", \"type\": \"private_group\", \"id\": 7, " + MESSAGES + "}";

        assertThat(FileFormat.of("result.json", json.getBytes(StandardCharsets.UTF_8)))
                .isEqualTo(Optional.of(FileFormat.CHAT));
        assertThat(chat(Files.writeString(folder.resolve("result.json"), json)))
                .containsExactly(new ConvertedText("", false, LINES));
    }

    @Test
    void ofManyChatsEachIsATextOfItsOwn() throws Exception {
        String json = "{\"about\": \"x\", \"contacts\": {\"list\": []}, \"chats\": {\"about\": \"y\", \"list\": ["
                + "{\"name\": \"Pier\", \"id\": 7, " + MESSAGES + "}, {\"name\": null, \"id\": 8, " + MESSAGES + "}]}}";

        assertThat(chat(Files.writeString(folder.resolve("result.json"), json)))
                .containsExactly(new ConvertedText("#Pier", false, LINES), new ConvertedText("#8", false, LINES));
    }

    @Test
    void aDayOfSlackHasTheNamesOfPeople() throws Exception {
        Files.writeString(
                folder.resolve("users.json"),
                "[{\"id\": \"U1\", \"name\": \"marta\", \"profile\": {\"real_name\": \"Marta Holm\"}}]");
        Path channel = Files.createDirectory(folder.resolve("general"));
        String json = """
                [{"type": "message", "subtype": "channel_join", "user": "U1", "text": "joined", "ts": "1767215000.000"},
                 {"type": "message", "user": "U1", "text": "It is <https://a.example|70> &amp; ~80~, <@U1>", "ts": "1767215045.0002"}]""";

        assertThat(chat(Files.writeString(channel.resolve("2025-12-31.json"), json)))
                .containsExactly(
                        new ConvertedText("", false, "[2025-12-31 21:04] Marta Holm: It is 70 & , @Marta Holm\n"));
    }

    @Test
    void otherJsonIsNoChat() throws IOException {
        String json = "{\"messages\": [{\"role\": \"user\", \"content\": \"a\"}], \"date\": 1}";
        Path file = Files.writeString(folder.resolve("a.json"), json);

        assertThat(FileFormat.of("facts.json", "{\"text\": \"a\"}".getBytes(StandardCharsets.UTF_8)))
                .isEmpty();
        assertThatThrownBy(() -> chat(file)).hasMessage("it holds no messages of a chat");
    }

    @Test
    void aQuoteInTelegramIsMarkedAsOne() throws Exception {
        String json = """
                {"name": "Pier", "id": 7, "messages": [{"type": "message", "date": "2026-01-02T10:00:00", "from": "Ben",
                 "text": [{"type": "blockquote", "text": "I sold the boat."}, "So writes Ada."]}]}""";

        assertThat(chat(Files.writeString(folder.resolve("result.json"), json))
                        .getFirst()
                        .text())
                .contains("Ben: (quoted) \u201CI sold the boat.\u201D So writes Ada.");
    }

    @Test
    void whoHasLeftTelegramStillSaidWhatTheySaid() throws Exception {
        String json = """
                {"name": "Pier", "id": 7, "messages": [
                 {"type": "message", "date": "2026-01-02T10:00:00", "from": null, "text": "The port is 70."},
                 {"type": "message", "date": "2026-01-02T10:01:00", "from": "Ben", "forwarded_from": null, "text": "I am away."}]}""";

        assertThat(chat(Files.writeString(folder.resolve("result.json"), json))
                        .getFirst()
                        .text())
                .contains("Deleted Account: The port is 70.", "Deleted Account: (forwarded) I am away.");
    }
}
