package dev.darm.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.darm.cli.encoder.Sentences;
import dev.darm.codec.Hash;
import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.encoding.ClaimExtractor;
import dev.darm.memory.encoding.DocumentReader;
import dev.darm.memory.recall.Bench;
import dev.darm.memory.recall.Care;
import dev.darm.memory.recall.Found;
import dev.darm.memory.recall.MemoryFilter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Says for how many questions on long conversations a message that holds the answer is among the first that recall finds:
 * {@code [--sentences] [--quick] <conversation of LoCoMo>…}.
 */
final class ConversationBench {

    private static final DateTimeFormatter SAID =
            DateTimeFormatter.ofPattern("h:mm a 'on' d MMMM, yyyy", Locale.ENGLISH);
    private static final DateTimeFormatter WRITTEN = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm");
    private static final int[] FIRST = {1, 5, 10, 30};

    /** Questions that no message answers. */
    private static final int ADVERSARIAL = 5;

    private final int[] found = new int[FIRST.length];
    private int asked;

    /** Whether to search as agents do, without a reranker. */
    private final boolean quick;

    private int byWordsAlone;

    private ConversationBench(boolean quick) {
        this.quick = quick;
    }

    public static void main(String[] args) throws IOException {
        boolean meaning = List.of(args).contains("--sentences");
        Optional<Sentences> sentences = meaning ? Optional.of(new Sentences()) : Optional.empty();
        ConversationBench all = new ConversationBench(List.of(args).contains("--quick"));
        for (String file : args) if (!file.startsWith("--")) all.ask(Path.of(file), sentences);
        System.out.printf(
                "%d questions, %d of them not encoded; a message that holds the answer is among the first%n",
                all.asked, all.byWordsAlone);
        for (int i = 0; i < FIRST.length; i++)
            System.out.printf("%2d: %.1f %%%n", FIRST[i], 100.0 * all.found[i] / all.asked);
    }

    private void ask(Path file, Optional<Sentences> sentences) throws IOException {
        JsonNode conversation = new ObjectMapper().readTree(file.toFile());
        List<String> ids = new ArrayList<>();
        String chat = chat(conversation, ids);
        try (Bench memory = new Bench("a", Bench.settings(""), sentences)) {
            learn(memory, chat);
            for (JsonNode one : conversation.path("qa")) {
                Set<Integer> lines = new HashSet<>();
                // Some name several messages in one string.
                for (JsonNode evidence : one.path("evidence"))
                    for (String id : evidence.asText().split("[;, ]+"))
                        if (ids.contains(id)) lines.add(ids.indexOf(id) + 1);
                if (lines.isEmpty() || one.path("category").asInt() == ADVERSARIAL) continue;
                asked++;
                String question = one.path("question").asText();
                int encoded = memory.encodedQuestions();
                Optional<Found> read = quick ? Optional.empty() : Optional.of(memory.look(question));
                for (int i = 0; i < FIRST.length; i++) {
                    Found reply = quick
                            ? memory.glance(question, Care.quickFor(FIRST[i]), MemoryFilter.NONE)
                            : read.orElseThrow();
                    if (reply instanceof Found.Context context
                            && Find.of(question, context, quick ? FIRST[i] : FIRST[FIRST.length - 1]).stream()
                                    .limit(FIRST[i])
                                    .anyMatch(find -> lines.contains(
                                            find.claim().sources().getFirst().line()))) found[i]++;
                }
                if (memory.encodedQuestions() == encoded) byWordsAlone++;
            }
        }
    }

    private static void learn(Bench memory, String chat) throws IOException {
        var read = (DocumentReader.Readable)
                DocumentReader.read("chat.txt", chat.getBytes(StandardCharsets.UTF_8), Instant.EPOCH);
        Set<Hash> known = new HashSet<>();
        for (Document part : read.parts())
            for (Passage passage : part.passages())
                for (ExtractedClaim claim : ClaimExtractor.extract(passage))
                    if (known.add(claim.claim().id())) memory.learn(Corpus.entry(claim, Standing.HELD));
    }

    /** The conversation as a chat is exported, a message a line and a minute. */
    private static String chat(JsonNode conversation, List<String> ids) {
        StringBuilder chat = new StringBuilder();
        for (int session = 1; conversation.has("session_" + session + "_date_time"); session++) {
            String said = conversation.path("session_" + session + "_date_time").asText();
            LocalDateTime at = LocalDateTime.parse(said.replace("am", "AM").replace("pm", "PM"), SAID);
            for (JsonNode message : conversation.path("session_" + session)) {
                String text =
                        message.path("text").asText(message.path("clean_text").asText());
                chat.append("[%s] %s: %s"
                        .formatted(WRITTEN.format(at), message.path("speaker").asText(), text.replaceAll("\\s+", " ")));
                if (message.has("blip_caption"))
                    chat.append(" [shares ")
                            .append(message.path("blip_caption").asText())
                            .append(']');
                chat.append('\n');
                ids.add(message.path("dia_id").asText());
                at = at.plusMinutes(1);
            }
        }
        return chat.toString();
    }
}
