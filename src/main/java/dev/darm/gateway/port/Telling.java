package dev.darm.gateway.port;

import akka.actor.ActorSystem;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.gateway.port.ProvenancePort.RememberedView;
import dev.darm.gateway.port.ProvenancePort.Word;
import dev.darm.world.Stages;
import dev.darm.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The way in for what agents tell: within their rights and their pace, one word or several at once. */
public final class Telling {

    public static final String SEVERAL = "{\"words\": […]}, all of one agent, each " + WordBody.EXPECTED;

    private static final int MOST_WORDS = 1_000;

    /** @param told in the order of the request */
    public record ToldView(List<RememberedView> told) {}

    private final AgentPace pace;

    /** @param perMinute the things that an agent may tell whose token does not say it, 1 and above */
    public Telling(int perMinute) {
        this.pace = new AgentPace(perMinute);
    }

    /** @throws Refusal when {@code body} is no word of {@code caller}, or that has to wait */
    public CompletionStage<RememberedView> one(ObjectNode body, Caller caller, ProvenancePort port, World world) {
        return port.remember(admitted(body, caller, world));
    }

    /** The same for a word that was true beside others in another memory, and so corrects none. */
    public CompletionStage<RememberedView> imported(ObjectNode body, Caller caller, ProvenancePort port, World world) {
        return port.remember(admitted(body, caller, world), source -> true);
    }

    private Word admitted(ObjectNode body, Caller caller, World world) {
        Word word = WordBody.read(body, caller);
        pace.tells(word.agent(), List.of(word.text().length()), caller.perMinute(), world.nanoTime());
        return word;
    }

    /**
     * Takes in all words of {@code body} in their order, also when the caller hangs up meanwhile; none corrects another of them, and with {@code "corrects": false} no earlier word either. The stage fails when the fleet cannot store one, and says how many are stored.
     *
     * @throws Refusal before anything is stored, when one of them would be refused or all together are too much
     */
    public CompletionStage<ToldView> several(
            ObjectNode body, Caller caller, ProvenancePort port, World world, ActorSystem system) {
        List<Word> words = read(body, caller, world);
        boolean corrects = Json.flag(body, "corrects", true, SEVERAL);
        pace.tells(
                words.getFirst().agent(),
                words.stream().map(word -> word.text().length()).toList(),
                caller.perMinute(),
                world.nanoTime());
        Set<String> told = ConcurrentHashMap.newKeySet();
        // a request that is repeated finds its later words stored
        if (corrects)
            words.forEach(word -> told.add(ToldWord.taken(word, world.now(), 0).uri()));
        Predicate<String> beside = corrects ? told::contains : source -> true;
        return Source.from(IntStream.range(0, words.size()).boxed().toList())
                .mapAsync(
                        1,
                        at -> CompletableFuture.completedStage(words.get(at))
                                .thenCompose(word -> port.remember(word, beside))
                                .thenApply(stored -> {
                                    told.add(stored.source());
                                    return stored;
                                })
                                .exceptionally(failure -> {
                                    throw brokenOff(at, words, failure);
                                }))
                .runWith(Sink.seq(), system)
                .thenApply(ToldView::new);
    }

    private static List<Word> read(ObjectNode body, Caller caller, World world) {
        Json.onlyFields(body, List.of("words", "corrects"), SEVERAL);
        JsonNode all = body.path("words");
        if (!all.isArray() || all.isEmpty())
            throw Refusal.badRequest("missing-field", "'words' must be a list of one or more", SEVERAL);
        if (all.size() > MOST_WORDS)
            throw Refusal.tooLarge("these are " + all.size() + " words", "at most " + MOST_WORDS + " at once");
        List<Word> words = new ArrayList<>();
        for (JsonNode one : all) {
            try {
                if (!(one instanceof ObjectNode object))
                    throw Refusal.badRequest("bad-word", "it is no object", WordBody.EXPECTED);
                Word word = WordBody.read(object, caller);
                if (!words.isEmpty() && !word.agent().equals(words.getFirst().agent()))
                    throw Refusal.badRequest("bad-agent", "it is that of another agent", SEVERAL);
                ToldWord.taken(word, world.now(), 0).claims();
                words.add(word);
            } catch (Refusal refused) {
                throw new Refusal(
                        refused.status(),
                        refused.code(),
                        "nothing was stored, for word %d of %d%s is refused: %s"
                                .formatted(
                                        words.size() + 1,
                                        all.size(),
                                        about(one.path("about").asText()),
                                        refused.getMessage()),
                        refused.expected());
            }
        }
        return words;
    }

    private static String about(String thing) {
        return thing.isBlank() || thing.length() > WordBody.LONGEST_ABOUT ? "" : " (about " + thing + ")";
    }

    private static Refusal brokenOff(int stored, List<Word> words, Throwable failure) {
        // told again it would fare no better
        if (stored == 0 && Stages.cause(failure) instanceof Refusal refusal && refusal.status() == 409) return refusal;
        return new Refusal(
                503,
                "not-remembered",
                "the first %d of %d words are stored, and the next%s failed: %s"
                        .formatted(
                                stored,
                                words.size(),
                                about(words.get(stored).about().orElse("")),
                                Stages.cause(failure).getMessage()),
                "nodes that are in reach; then tell all of them again: none is stored twice");
    }
}
