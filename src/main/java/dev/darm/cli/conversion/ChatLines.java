package dev.darm.cli.conversion;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * An exported chat as lines of the form {@code [2025-12-31 21:04] Marta: text}, one a message, with an empty line where nobody
 * wrote for an hour. Reads what Telegram ({@code result.json}) and Slack (a file a day) export; notices, pictures and files are left out.
 */
final class ChatLines {

    /** Telegram's export has no name for who has left it. */
    private static final String NO_ACCOUNT = "Deleted Account";

    private static final DateTimeFormatter MINUTE = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT);
    private static final Duration PAUSE = Duration.ofHours(1);

    /** Less than a node puts into one passage, so that none begins amid a message. */
    private static final int LONGEST_TALK = 8000;

    private final ZoneId zone;
    private final TextSink out;
    private final Map<String, String> people;
    private final Set<String> names = new HashSet<>();
    private final StringBuilder text = new StringBuilder();
    private LocalDateTime last = LocalDateTime.MIN;
    private int talk;
    private boolean found;

    /** A message: when it was written by the clock of who exported it, by whom, and its text. */
    record Message(LocalDateTime time, String from, String text) {}

    private ChatLines(ZoneId zone, TextSink out, Map<String, String> people) {
        this.zone = zone;
        this.out = out;
        this.people = people;
    }

    /** Whether a file of JSON that begins like this may be an exported chat. */
    static boolean looksLikeChat(String start) {
        boolean telegram = start.stripLeading().startsWith("{")
                && (start.contains("\"messages\"") && start.contains("\"date\"")
                        || start.contains("\"personal_information\"") && start.contains("\"about\""));
        boolean slack = start.stripLeading().startsWith("[") && start.contains("\"ts\"") && start.contains("\"type\"");
        return telegram || slack;
    }

    static void read(Path file, ZoneId zone, TextSink out) throws IOException, NotConverted {
        ChatLines reading = new ChatLines(zone, out, people(file));
        try (JsonParser json = new ObjectMapper().createParser(file.toFile())) {
            if (json.nextToken() == JsonToken.START_ARRAY) {
                reading.messages(json);
                reading.finish("");
            } else {
                reading.chats(json, false);
            }
        }
        if (!reading.found) throw new NotConverted("it holds no messages of a chat");
    }

    /** The names that Slack keeps in a file of its own, beside the folders of the channels. */
    private static Map<String, String> people(Path file) throws IOException {
        Map<String, String> names = new HashMap<>();
        Path folder = file.toAbsolutePath().getParent();
        Path above = folder == null ? null : folder.getParent();
        Path list = above == null ? null : above.resolve("users.json");
        if (list == null || !Files.isRegularFile(list)) return names;
        for (JsonNode user : new ObjectMapper().readTree(list.toFile()))
            names.put(
                    user.path("id").asText(),
                    slackName(user.path("profile"), user.path("name").asText()));
        return names;
    }

    private static String slackName(JsonNode profile, String otherwise) {
        for (String field : new String[] {"real_name", "display_name", "name"}) {
            String name = profile.path(field).asText("");
            if (!name.isBlank()) return name;
        }
        return otherwise;
    }

    /** Reads the object that is open: a chat, or whatever holds chats; of many chats each gives a text with its name. */
    private void chats(JsonParser json, boolean ofMany) throws IOException, NotConverted {
        String name = "";
        String id = "";
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String field = json.currentName();
            JsonToken value = json.nextToken();
            switch (field) {
                case "name" -> name = value == JsonToken.VALUE_STRING ? json.getText() : "";
                case "id" -> id = json.getText();
                case "messages" -> messages(json);
                case "chats", "left_chats" -> chats(json, false);
                case "list" -> {
                    while (json.nextToken() == JsonToken.START_OBJECT) chats(json, true);
                }
                default -> json.skipChildren();
            }
        }
        String title = name.isBlank() || !names.add(name) ? (name + " " + id).strip() : name;
        finish(ofMany ? "#" + title : "");
    }

    private void messages(JsonParser json) throws IOException {
        while (json.nextToken() == JsonToken.START_OBJECT) {
            JsonNode message = json.readValueAsTree();
            (message.has("ts") ? slack(message) : telegram(message)).ifPresent(this::add);
        }
    }

    private static Optional<Message> telegram(JsonNode message) {
        if (!message.path("type").asText().equals("message") || !message.has("from")) return Optional.empty();
        StringBuilder words = new StringBuilder();
        JsonNode text = message.path("text");
        if (text.isTextual()) words.append(text.asText());
        for (JsonNode part : text) {
            String piece = part.isTextual() ? part.asText() : part.path("text").asText();
            switch (part.path("type").asText()) {
                case "strikethrough" -> {}
                case "blockquote" ->
                    words.append("(quoted) \u201C").append(piece.strip()).append("\u201D ");
                default -> words.append(piece);
            }
        }
        // the "I" of a message is who wrote it, whoever has passed it on
        boolean forwarded = message.has("forwarded_from");
        return Optional.of(new Message(
                LocalDateTime.parse(message.path("date").asText()),
                message.path(forwarded ? "forwarded_from" : "from").asText(NO_ACCOUNT),
                forwarded && !words.isEmpty() ? "(forwarded) " + words : words.toString()));
    }

    private Optional<Message> slack(JsonNode message) {
        String kind = message.path("subtype").asText("");
        boolean said = kind.isEmpty() || kind.matches("thread_broadcast|me_message|bot_message|file_share");
        if (!message.path("type").asText().equals("message") || !said) return Optional.empty();
        String id = message.path("user").asText(message.path("username").asText("?"));
        String from = slackName(message.path("user_profile"), people.getOrDefault(id, id));
        long seconds = (long) message.path("ts").asDouble();
        return Optional.of(new Message(
                Instant.ofEpochSecond(seconds).atZone(zone).toLocalDateTime(),
                from,
                slackText(message.path("text").asText())));
    }

    /** Without Slack's marks for people, channels and links. */
    private String slackText(String text) {
        StringBuilder out = new StringBuilder();
        int at = 0;
        while (at < text.length()) {
            int open = text.indexOf('<', at);
            int close = open < 0 ? -1 : text.indexOf('>', open);
            if (close < 0) break;
            out.append(text, at, open).append(slackMark(text.substring(open + 1, close)));
            at = close + 1;
        }
        out.append(text.substring(Math.min(at, text.length())));
        return out.toString()
                .replaceAll("(?<![^\\s(])~(?![\\s/])([^~`\n]{1,500})(?<=\\S)~(?![\\w~/])", "")
                .replace("&lt;", "<")
                .replace("&gt;", ">")
                .replace("&amp;", "&");
    }

    private String slackMark(String mark) {
        String label = mark.substring(mark.indexOf('|') + 1);
        if (mark.startsWith("@")) return "@" + people.getOrDefault(mark.substring(1), label.replace("@", ""));
        if (mark.startsWith("#")) return "#" + label.replace("#", "");
        return mark.startsWith("!") ? "@" + label.replace("!", "") : label;
    }

    private void add(Message message) {
        String words = message.text().replaceAll("\\s+", " ").strip();
        found = true;
        if (words.isEmpty()) return;
        String line = "[%s] %s: %s\n"
                .formatted(
                        MINUTE.format(message.time()),
                        message.from().replaceAll("[:\\s]+", " ").strip(),
                        words);
        boolean pause = last.equals(LocalDateTime.MIN)
                || Duration.between(last, message.time()).compareTo(PAUSE) >= 0;
        if (!text.isEmpty() && (pause || talk + line.length() > LONGEST_TALK)) {
            text.append('\n');
            talk = 0;
        }
        text.append(line);
        talk += line.length();
        last = message.time();
    }

    private void finish(String name) throws IOException, NotConverted {
        if (!text.isEmpty()) out.plain(name, text.toString());
        text.setLength(0);
        last = LocalDateTime.MIN;
        talk = 0;
    }
}
