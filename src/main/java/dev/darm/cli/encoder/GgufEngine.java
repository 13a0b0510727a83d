package dev.darm.cli.encoder;

import com.fasterxml.jackson.databind.node.ObjectNode;
import de.kherud.llama.InferenceParameters;
import de.kherud.llama.LlamaIterator;
import de.kherud.llama.LlamaModel;
import de.kherud.llama.ModelParameters;
import dev.darm.cli.encoder.ChatFormat.Message;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A language model in GGUF, computed by llama.cpp. */
record GgufEngine(LlamaModel model, int context) implements ChatEngine {

    /** Stands for the text of a message in a template. */
    private static final Pattern PLACE = Pattern.compile("@message(\\d+)@");

    /** The forms of the marks of chat templates; one may stand within the other. */
    private static final List<Pattern> MARKS =
            List.of(Pattern.compile("<[^<>\\s]{1,60}>"), Pattern.compile("\\[/?[A-Z_]{2,40}]"));

    static GgufEngine load(Path file, int context, int threads) throws IOException {
        NativeLibraries.llama();
        try {
            return new GgufEngine(
                    new LlamaModel(new ModelParameters()
                            .setModel(file.toString())
                            .setCtxSize(context)
                            .setThreads(threads)
                            .disableLog()),
                    context);
        } catch (LinkageError e) {
            throw new IOException(
                    "llama.cpp cannot be loaded; on Linux it needs libgomp (Debian: apt-get install libgomp1): " + e,
                    e);
        } catch (RuntimeException e) {
            throw new IOException(
                    file
                            + " is no model in GGUF, or one of a kind that llama.cpp did not know in March 2025; llama-server runs the newer ones ("
                            + e.getMessage() + ")",
                    e);
        }
    }

    /**
     * The library garbles letters beyond U+FFFF in a prompt that it hands back, and cuts that short, so its
     * template gets only the places of the texts.
     */
    private String text(List<Message> messages) {
        ObjectNode request = JsonServer.JSON.createObjectNode();
        for (int at = 0; at < messages.size(); at++)
            request.withArrayProperty("messages")
                    .addObject()
                    .put("role", messages.get(at).role())
                    .put("content", "@message" + at + "@");
        String template = model.applyTemplate(request.toString());
        return PLACE.matcher(template)
                .replaceAll(place -> Matcher.quoteReplacement(
                        unmarked(messages.get(Integer.parseInt(place.group(1))).content(), template)));
    }

    /** No text of a message can end it or begin another, for what the model would read as a mark is broken by a space. */
    private String unmarked(String content, String template) {
        String text = content;
        for (Pattern form : MARKS)
            text = form.matcher(text).replaceAll(found -> {
                String mark = found.group();
                return Matcher.quoteReplacement(
                        template.contains(mark) || model.encode(mark).length == 1
                                ? mark.charAt(0) + " " + mark.substring(1)
                                : mark);
            });
        return text;
    }

    /** Its tokens count that which begins a text. */
    @Override
    public Prompt prompt(List<Message> messages) {
        String prompt = text(messages);
        return new Prompt(1 + model.encode(prompt).length, (sampling, goesOn) -> write(prompt, sampling, goesOn));
    }

    private Ending write(String prompt, Sampling sampling, Predicate<String> goesOn) throws IOException {
        StringBuilder text = new StringBuilder();
        int pieces = 0;
        boolean whole = false;
        try {
            LlamaIterator writing = model.generate(new InferenceParameters(prompt)
                            .setNPredict(sampling.tokens())
                            .setTemperature((float) sampling.temperature())
                            .setSeed((int) (sampling.seed() & Integer.MAX_VALUE)))
                    .iterator();
            // the last piece only closes the reply; the token by which the model ends it comes before, as an empty one
            for (String piece = writing.next().text; writing.hasNext(); piece = writing.next().text) {
                pieces++;
                whole = piece.isEmpty();
                if (!goesOn.test(text.append(piece).toString())) {
                    writing.cancel();
                    return new Ending(pieces, false);
                }
            }
        } catch (RuntimeException e) {
            throw new IOException("the model failed: " + e.getMessage(), e);
        }
        // the tokens of one letter come as one piece
        return new Ending(whole ? pieces : sampling.tokens(), whole);
    }

    @Override
    public void close() {
        model.close();
    }
}
