package dev.darm.cli.conversion;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.darm.memory.claim.SaidAt;
import dev.darm.memory.encoding.BlockMarks;
import dev.darm.memory.encoding.Secrets;
import java.io.IOException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Conversations with a language model as Markdown, a text each: every turn stands under "User" or "Assistant", and a reply also under the question that it follows. Reads
 * the exports of ChatGPT and Claude, the sessions of Claude Code and Codex, and lists of messages with a role, in JSON or one a line. Prompts of the system, thoughts, calls of tools, turns that were
 * edited or drawn anew and short ones that the user calls wrong are left out.
 */
final class AssistantChats {

    private static final Pattern SIGN = Pattern.compile("\"chat_messages\"\\s*:\\s*\\["
            + "|\"mapping\"\\s*:\\s*\\{\\s*\"[^\"]{1,80}\"\\s*:\\s*\\{\\s*\"(?:id|message|parent|children)\""
            + "|\"role\"\\s*:\\s*\"(?:user|assistant|model|system|developer)\"\\s*,\\s*\"(?:content|parts)\""
            + "|\"type\"\\s*:\\s*\"session_meta\""
            + "|\"from\"\\s*:\\s*\"(?:human|gpt)\"");

    private static final List<String> LISTS = List.of("chat_messages", "messages", "conversations", "contents");
    private static final Set<String> USERS = Set.of("user", "human");
    private static final Set<String> ASSISTANTS = Set.of("assistant", "model", "gpt");

    /** ChatGPT's marks for what it cites, which only its own page can show. */
    private static final Pattern CITATION = Pattern.compile(
            " ?(?:\uE200[^\uE201]{0,500}\uE201|\u3010[^\u3011\u2020]{0,40}\u2020[^\u3011]{0,200}\u3011)");

    /** Its mark for a name that it links: the kind of thing, the name, and what tells it from others. */
    private static final Pattern ENTITY =
            Pattern.compile("\uE200entity\uE202\\[\"[^\"]{0,60}\", ?\"([^\"]{1,200})\"[^\uE201]{0,400}\uE201");

    /** The beginnings of what Codex puts into a session in the name of its user. */
    private static final Pattern INJECTED =
            Pattern.compile("\\s*+(?:<(?:environment_context|user_instructions)>|# AGENTS\\.md instructions)");

    /** The notices, commands and their output that Claude Code puts into a turn of its user. */
    private static final Pattern OF_THE_PROGRAM = Pattern.compile(
            "(?m)(?:^|\\G)[ \\t]*+(?:<(task-notification|system-reminder|command-(?:name|message|args)|local-command-(?:stdout|stderr|caveat)|bash-(?:input|stdout|stderr)|ide_(?:opened_file|selection))>"
                    + "|\\[Request interrupted by user[^]]{0,40}])");

    /** The marks of a record that has the role of the user, and that the program wrote. */
    private static final List<String> NOT_TYPED = List.of("isMeta", "isCompactSummary", "isSidechain");

    /** The names under which Claude attaches a long text that was pasted, and so is part of the turn. */
    private static final Pattern PASTED = Pattern.compile("(?:paste(?:-\\d{1,3})?\\.txt)?");

    private static final Pattern QUESTION = Pattern.compile("(?m)(?:^|(?<=[.!?] ))(?:[^.!?\\n]|\\.(?=\\w)){3,160}\\?");
    private static final Pattern CURT = Pattern.compile("\\S+(?: \\S+)?[.!]");
    private static final Pattern REJECTS =
            Pattern.compile("(?i)(?:nope|no)?[\\s,.!]*+(?:(?:that|this|you)(?:['\u2019](?:s|re)| is| are) )?"
                    + "(?:wrong|incorrect|false|not (?:right|correct|true))(?:[,.!:;]|$)");

    private static final Pattern HEADING = Pattern.compile("^ {0,3}(#{1,6})(?= )");

    /** The levels that title, speaker and question take. */
    private static final int LEVELS_ABOVE = 3;

    private static final int DEEPEST = 6;
    private static final int LONGEST_TITLE = 100;
    private static final int SHORT_ID = 8;
    private static final int SHORT_REPLY = 300;

    private final ZoneId zone;
    private final TextSink out;
    private final Set<String> names = new HashSet<>();

    /** Those that stand in no conversation: the file is one. */
    private final Conversation loose = new Conversation();

    /**
     * @param text empty where the program spoke in the role of the user
     * @param day as in ISO 8601, perhaps with a time behind it; empty when it is not known
     */
    private record Turn(String id, boolean user, String text, String day) {}

    /** The turns of one conversation, as they come. */
    private final class Conversation {
        private final List<Turn> turns = new ArrayList<>();
        private final ChatBranches branches = new ChatBranches();

        void add(JsonNode record) {
            branches.add(first(record, "uuid"), first(record, "parent_message_uuid", "parentUuid"));
            turn(record).ifPresent(turn -> {
                branches.spoken(turn.id, turn.user);
                turns.add(turn);
            });
        }

        /** @param leaf as in {@link ChatBranches#abandoned} */
        List<Turn> holding(String leaf) {
            Set<String> abandoned = branches.abandoned(leaf);
            return turns.stream().filter(turn -> !abandoned.contains(turn.id)).toList();
        }
    }

    private AssistantChats(ZoneId zone, TextSink out) {
        this.zone = zone;
        this.out = out;
    }

    /** Whether a file of JSON that begins like this may hold such conversations. */
    static boolean looksLikeOne(String start) {
        return SIGN.matcher(start).find();
    }

    static void read(Path file, ZoneId zone, TextSink out) throws IOException, NotConverted {
        AssistantChats reading = new AssistantChats(zone, out);
        try (JsonParser json = new ObjectMapper().createParser(file.toFile())) {
            // one conversation at a time, for an export has years of them
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken())
                if (token == JsonToken.START_OBJECT) reading.take(json.readValueAsTree());
        }
        reading.write("", "", reading.loose.holding(""));
        if (reading.names.isEmpty()) throw new NotConverted("it holds no conversation with an assistant");
    }

    private void take(JsonNode object) throws IOException, NotConverted {
        Optional<Iterable<JsonNode>> messages = object.path("mapping").isObject()
                ? Optional.of(shown(object))
                : LISTS.stream()
                        .map(object::path)
                        .filter(JsonNode::isArray)
                        .findFirst()
                        .map(list -> list);
        if (messages.isEmpty()) {
            loose.add(object);
            return;
        }
        Conversation conversation = new Conversation();
        messages.get().forEach(conversation::add);
        write(
                first(object, "title", "name"),
                first(object, "conversation_id", "uuid", "id"),
                conversation.holding(first(object, "current_leaf_message_uuid")));
    }

    /** ChatGPT keeps a tree of all that was edited and drawn anew; its page shows the way to one leaf. */
    private static Iterable<JsonNode> shown(JsonNode conversation) {
        JsonNode nodes = conversation.path("mapping");
        String leaf = conversation.path("current_node").asText("");
        if (!nodes.has(leaf)) for (var node : nodes.properties()) leaf = node.getKey();
        ArrayDeque<JsonNode> way = new ArrayDeque<>();
        Set<String> seen = new HashSet<>();
        for (String id = leaf;
                nodes.has(id) && seen.add(id);
                id = nodes.path(id).path("parent").asText(""))
            way.addFirst(nodes.path(id).path("message"));
        return way;
    }

    private Optional<Turn> turn(JsonNode record) {
        // the log of a session has each message within a record of its time
        JsonNode message = Stream.of("message", "payload")
                .map(record::path)
                .filter(inner -> inner.has("role"))
                .findFirst()
                .orElse(record);
        String role = message.at("/author/role").asText(first(message, "role", "sender", "from"));
        boolean hidden =
                message.at("/metadata/is_visually_hidden_from_conversation").asBoolean()
                        || !message.path("recipient").asText("all").equals("all");
        if (hidden || !USERS.contains(role) && !ASSISTANTS.contains(role)) return Optional.empty();
        String text = Stream.of("/content/parts", "/content", "/parts", "/text", "/value")
                .map(path -> text(message.at(path)))
                .filter(words -> !words.isBlank())
                .findFirst()
                .orElse("");
        if (USERS.contains(role) && !text.isEmpty()) {
            if (NOT_TYPED.stream().anyMatch(mark -> record.path(mark).asBoolean())) text = "";
            else if (record.has("sessionId")) text = typed(text);
            if (text.isEmpty()) return Optional.of(new Turn(first(record, "uuid"), true, "", day(record)));
        }
        for (JsonNode attached : message.path("attachments"))
            if (PASTED.matcher(attached.path("file_name").asText("")).matches())
                text = (text + "\n\n" + attached.path("extracted_content").asText("")).strip();
        return text.isEmpty() || INJECTED.matcher(text).lookingAt()
                ? Optional.empty()
                : Optional.of(new Turn(first(record, "uuid"), USERS.contains(role), text, day(record)));
    }

    /** {@code turn} without the words {@linkplain #OF_THE_PROGRAM of the program}; the arguments of a command are the user's, and so is a tag that nothing closes. */
    private static String typed(String turn) {
        StringBuilder typed = new StringBuilder();
        Set<String> unclosed = new HashSet<>();
        Matcher own = OF_THE_PROGRAM.matcher(turn);
        int kept = 0;
        for (int from = 0; own.find(from); ) {
            String tag = own.group(1);
            String close = tag == null ? "" : "</" + tag + ">";
            int end = unclosed.contains(close) ? -1 : turn.indexOf(close, own.end());
            if (end < 0) {
                unclosed.add(close);
                from = own.end();
                continue;
            }
            typed.append(turn, kept, own.start());
            if ("command-args".equals(tag)) typed.append(turn, own.end(), end);
            kept = from = end + close.length();
        }
        return typed.append(turn, kept, turn.length()).toString().strip();
    }

    private static String text(JsonNode content) {
        if (!content.isArray()) return content.isTextual() ? content.asText() : "";
        List<String> parts = new ArrayList<>();
        for (JsonNode part : content) {
            boolean said = part.path("type").asText("text").endsWith("text")
                    && !part.path("thought").asBoolean();
            if (part.isTextual()) parts.add(part.asText());
            else if (said) parts.add(part.path("text").asText(""));
        }
        return String.join("\n\n", parts);
    }

    private String day(JsonNode message) {
        JsonNode seconds = message.path("create_time");
        if (!seconds.isNumber()) return first(message, "created_at", "timestamp", "time", "date");
        try {
            return Instant.ofEpochSecond(seconds.asLong())
                    .atZone(zone)
                    .toLocalDate()
                    .toString();
        } catch (DateTimeException e) {
            return "";
        }
    }

    private static String first(JsonNode object, String... fields) {
        return Stream.of(fields)
                .map(field -> object.path(field).asText(""))
                .filter(text -> !text.isBlank())
                .findFirst()
                .orElse("");
    }

    private void write(String title, String id, List<Turn> turns) throws IOException, NotConverted {
        if (turns.stream().allMatch(turn -> turn.text.isEmpty())) return;
        StringBuilder body = new StringBuilder();
        String question = "";
        for (int at = 0; at < turns.size(); at++) {
            Turn turn = turns.get(at);
            // the next reply is to that, and not to the question before it
            if (turn.text.isEmpty()) question = "";
            if (turn.text.isEmpty() || isRejected(turns, at)) continue;
            boolean replies = !turn.user || isRejected(turns, at - 1);
            body.append(turn.user ? "## User\n\n" : "## Assistant\n\n");
            if (!replies) question = lastQuestion(turn.text);
            // "No." says nothing below a heading
            else if (!question.isEmpty())
                body.append(CURT.matcher(turn.text).matches() ? question + " " : "### " + question + "\n\n");
            body.append(markdown(turn.text)).append('\n');
        }
        out.markdown(name(title, id), FrontMatter.title(title).dated(turns.getFirst().day), body.toString());
    }

    /** Whether the turn {@code at} is a short reply that the user calls wrong. Of a long one it is not known which part is meant. */
    private static boolean isRejected(List<Turn> turns, int at) {
        return at >= 0
                && at + 1 < turns.size()
                && !turns.get(at).user
                && turns.get(at).text.length() <= SHORT_REPLY
                && turns.get(at + 1).user
                && REJECTS.matcher(turns.get(at + 1).text).lookingAt();
    }

    /** With its id, for a later export has the conversations in another order, and many share a title. */
    private String name(String title, String id) {
        String words = title.replaceAll("[\\s\\p{Cntrl}#]+", " ").strip();
        int letters = Math.min(words.codePointCount(0, words.length()), LONGEST_TITLE);
        String shortId = id.substring(0, Math.min(id.length(), SHORT_ID)).replaceAll("[^\\w-]", "");
        String name = (words.substring(0, words.offsetByCodePoints(0, letters)) + " " + shortId).strip();
        if (names.contains(name)) name = (name + " " + (names.size() + 1)).strip();
        names.add(name);
        return name.isEmpty() ? "" : "#" + name;
    }

    /** Empty where there is none, or it has a date, which among headings is the day on which the text was written. */
    private static String lastQuestion(String text) {
        return QUESTION.matcher(text)
                .results()
                .map(MatchResult::group)
                .reduce((before, later) -> later)
                .filter(question -> SaidAt.of(question).isEmpty())
                .map(question -> MarkdownText.escaped(Secrets.without(question.strip())))
                .orElse("");
    }

    /** With its headings below those of the turn, and no code left open. */
    private static String markdown(String text) {
        if (text.contains("PRIVATE KEY-----")) return Secrets.without(text) + "\n";
        StringBuilder all = new StringBuilder();
        String fence = "";
        for (String line : CITATION.matcher(ENTITY.matcher(text).replaceAll("$1"))
                .replaceAll("")
                .lines()
                .toList()) {
            fence = BlockMarks.fenceBehind(line, fence);
            String deeper = fence.isEmpty()
                    ? HEADING.matcher(line)
                            .replaceFirst(level -> "#"
                                    .repeat(Math.min(
                                            DEEPEST,
                                            LEVELS_ABOVE + level.group(1).length())))
                    : line;
            all.append(Secrets.without(deeper)).append('\n');
        }
        return fence.isEmpty() ? all.toString() : all + fence + "\n";
    }
}
