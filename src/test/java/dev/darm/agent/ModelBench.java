package dev.darm.agent;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.cli.encoder.Sentences;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Found;
import dev.darm.model.Completion;
import dev.darm.model.ModelSettings;
import dev.darm.model.ServedModel;
import dev.darm.world.HttpCaller;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/**
 * Says how many questions are answered right, wrong and not where a model server writes the answers: {@code <url> <model> <each> <answers> <quiz>…}. Only
 * each {@code <each>}th question is asked. The file {@code <answers>} gets a line of JSON for each, to be read by people: whether an answer in other words is right, a program
 * judges roughly.
 */
final class ModelBench {

    /** How an answer came about, and what it was worth. */
    private enum Result {
        RIGHT,
        WRONG,
        NOT_SURE
    }

    /** As the file of a deployment has it. */
    private static final double CAUTION = 0.7;

    private final ServedModel model;
    private final int each;
    private final PrintStream answers;
    private int met;

    private ModelBench(ServedModel model, int each, PrintStream answers) {
        this.model = model;
        this.each = each;
        this.answers = answers;
    }

    public static void main(String[] args) throws IOException {
        ModelSettings settings =
                new ModelSettings(Optional.of(URI.create(args[0])), args[1], "", Duration.ofMinutes(10), 0, 256);
        try (HttpClient client = HttpClient.newHttpClient();
                PrintStream answers = new PrintStream(args[3], StandardCharsets.UTF_8)) {
            HttpCaller http = (address, json, timeout) -> client.sendAsync(
                            HttpRequest.newBuilder(address)
                                    .timeout(timeout)
                                    .header("Content-Type", "application/json")
                                    .POST(HttpRequest.BodyPublishers.ofString(json))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString())
                    .thenApply(response -> new HttpCaller.Response(response.statusCode(), response.body()));
            ModelBench bench = new ModelBench(
                    new ServedModel(http, System::nanoTime, settings), Integer.parseInt(args[2]), answers);
            Sentences sentences = new Sentences();
            for (String file : List.of(args).subList(4, args.length)) bench.ask(Path.of(file), sentences);
        }
    }

    private void ask(Path file, Sentences sentences) throws IOException {
        Map<Result, Integer> said = new EnumMap<>(Result.class);
        Map<Result, Integer> absent = new EnumMap<>(Result.class);
        Quiz.ask(file, Quiz.Part.OTHERS, sentences, asked -> {
            if (met++ % each == 0) (asked.fed() ? said : absent).merge(answer(asked), 1, Integer::sum);
        });
        int questions = said.values().stream().mapToInt(Integer::intValue).sum();
        int others = absent.values().stream().mapToInt(Integer::intValue).sum();
        System.out.printf(
                "%s: of %d questions with an answer in memory %d right, %d wrong, %d not sure; of %d without one %d answered%n",
                file.getFileName(),
                questions,
                said.getOrDefault(Result.RIGHT, 0),
                said.getOrDefault(Result.WRONG, 0),
                said.getOrDefault(Result.NOT_SURE, 0),
                others,
                others - absent.getOrDefault(Result.NOT_SURE, 0));
    }

    private static boolean holdsAnswer(Quiz.Asked asked, List<Candidate> sources) {
        return sources.stream().anyMatch(one -> asked.isRight(one.claim().text()));
    }

    private Result answer(Quiz.Asked asked) {
        List<Candidate> sources = ModelInference.sources(asked.question(), asked.found());
        ObjectNode line = new ObjectMapper().createObjectNode();
        line.put("question", asked.question()).put("answer in memory", asked.fed());
        line.put("among the sources", holdsAnswer(asked, sources));
        String text = "";
        String reason = "";
        for (boolean last : new boolean[] {false, true}) {
            if (sources.isEmpty()) break;
            try {
                Completion completion = model.generate(ModelInference.prompt(asked.question(), sources, last))
                        .toCompletableFuture()
                        .join();
                line.put(last ? "written at last" : "written", completion.text());
                ModelInference.Verdict verdict = ModelInference.check(completion.text(), asked.question(), sources);
                if (verdict instanceof ModelInference.Unknown(String instead) && !instead.isEmpty() && !last) {
                    sources = ModelInference.further(
                            instead, (Found.Context) asked.memory().look(instead), sources);
                    line.put("then among the sources", holdsAnswer(asked, sources));
                    continue;
                }
                switch (verdict) {
                    case ModelInference.Accepted accepted -> text = accepted.text();
                    case ModelInference.Unknown _ -> reason = "unknown";
                    case ModelInference.Refused(String why) -> reason = why;
                }
            } catch (CompletionException e) {
                reason = String.valueOf(e.getCause());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            break;
        }
        boolean right = !text.isEmpty() && asked.fed() && asked.names().test(text);
        if (text.isEmpty()
                && !reason.equals("unknown")
                && Extraction.of(asked.question(), asked.found(), CAUTION) instanceof Extraction.Supported supported) {
            text = supported.candidate().claim().text();
            line.put("extracted", true);
            right = asked.isRight(text);
        }
        Result result = right ? Result.RIGHT : text.isEmpty() ? Result.NOT_SURE : Result.WRONG;
        answers.println(line.put("answer", text).put("reason", reason).put("result", result.name()));
        return result;
    }
}
