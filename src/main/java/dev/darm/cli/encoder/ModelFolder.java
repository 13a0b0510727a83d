package dev.darm.cli.encoder;

import static dev.darm.cli.encoder.JsonServer.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The files of a language model as Hugging Face lays them out, read for what DARM needs of them.
 *
 * @param beginning goes before every conversation
 * @param reply goes before every reply: an empty thought, for a model that would else spend its tokens on one
 * @param ends the tokens by which the model says that it is done
 * @param marks the texts of its special tokens
 * @param context the tokens that it can read and write in one call
 */
record ModelFolder(
        Path tokenizer,
        JsonNode config,
        ChatFormat format,
        String beginning,
        String reply,
        Set<Long> ends,
        List<String> marks,
        int context) {

    /** @throws IOException that names the file which is missing or not understood */
    static ModelFolder read(Path folder) throws IOException {
        JsonNode config = json(folder.resolve("config.json"));
        JsonNode settings = json(folder.resolve("tokenizer_config.json"));
        Path own = folder.resolve("chat_template.jinja");
        String template = Files.exists(own)
                ? Files.readString(own)
                : settings.path("chat_template").toString();
        ChatFormat format = ChatFormat.of(template)
                .orElseThrow(
                        () -> new IOException(
                                folder
                                        + " has no chat template of Qwen, SmolLM, Llama 3, Gemma, Phi or Zephyr; expected a model of one of these families that follows instructions"));
        Set<Long> ends = new TreeSet<>();
        Path generation = folder.resolve("generation_config.json");
        for (JsonNode file : Files.exists(generation) ? List.of(config, json(generation)) : List.of(config)) {
            JsonNode end = file.path("eos_token_id");
            for (JsonNode id : end.isArray() ? end : List.of(end)) if (id.isIntegralNumber()) ends.add(id.asLong());
        }
        Path tokenizer = folder.resolve("tokenizer.json");
        List<String> marks = new ArrayList<>();
        for (JsonNode token : json(tokenizer).path("added_tokens")) {
            String text = token.path("content").asText();
            if (token.path("special").asBoolean() && text.length() > 1) marks.add(text);
            if (text.equals(format.closing)) ends.add(token.path("id").asLong());
        }
        JsonNode first = settings.path("bos_token");
        return new ModelFolder(
                tokenizer,
                config,
                format,
                template.contains("bos_token") ? first.path("content").asText(first.asText("")) : "",
                template.contains("enable_thinking") ? "<think>\n\n</think>\n\n" : "",
                ends,
                marks,
                config.path("max_position_embeddings").asInt(Integer.MAX_VALUE));
    }

    private static JsonNode json(Path file) throws IOException {
        if (!Files.isRegularFile(file))
            throw new IOException(file + " is missing; expected the folder of a model that was exported to ONNX");
        try {
            return JSON.readTree(file.toFile());
        } catch (JsonProcessingException e) {
            throw new IOException(file + " is no JSON: " + e.getOriginalMessage(), e);
        }
    }

    /** The network of the model in {@code folder}, which must have one only: there are often several, of different precision. */
    static Path network(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder.toRealPath(), 2)) {
            List<Path> all = files.filter(file -> file.toString().endsWith(".onnx"))
                    .sorted()
                    .toList();
            if (all.size() == 1) return all.getFirst();
            Path root = folder.toRealPath();
            throw new IOException(
                    all.isEmpty()
                            ? folder + " has no file *.onnx"
                            : "expected --file with one of "
                                    + all.stream().map(root::relativize).toList());
        }
    }

    /** The text that the model reads. No text of a message can end it or begin another, for its marks are broken by a space. */
    String prompt(List<ChatFormat.Message> messages) {
        return beginning
                + format.prompt(messages.stream()
                        .map(message -> new ChatFormat.Message(message.role(), unmarked(message.content())))
                        .toList())
                + reply;
    }

    private String unmarked(String content) {
        String text = content;
        for (String mark : marks) text = text.replace(mark, mark.charAt(0) + " " + mark.substring(1));
        return text;
    }
}
