package dev.darm.agent;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import dev.darm.codec.Hash;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.encoding.Change;
import dev.darm.memory.encoding.Terms;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Care;
import dev.darm.memory.recall.Found;
import dev.darm.memory.recall.MemoryFilter;
import dev.darm.memory.recall.Question;
import dev.darm.memory.recall.Recall;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The debate of two agents on a doubtful answer (DARM-ANN 6.0 §9.2). The <em>proponent</em> searches memory for the answer itself, and brings other documents that
 * say the same. The <em>opponent</em> searches for it without its values, and brings what gives it others. Both find what the words of the question did not. They
 * argue with claims alone: no model takes part, and nothing is said that memory does not hold.
 *
 * @param support claims of further documents that say all that the answer says, one of each
 * @param dissent claims that cannot be true beside it
 */
record Debate(List<Candidate> support, List<Dissent> dissent) {

    static final Debate UNDECIDED = new Debate(List.of(), List.of());

    private sealed interface Plea {}

    private record Proponent(List<Candidate> found) implements Plea {}

    private record Opponent(List<Candidate> found) implements Plea {}

    /** The judge of one debate on {@code claim}, who hears both sides, tells {@code verdict} and stops. A side that recall does not answer in time brings nothing. */
    static Behavior<?> on(
            Hash claim,
            String text,
            MemoryFilter filter,
            ActorRef<Recall.Command> recall,
            Duration patience,
            Consumer<Debate> verdict) {
        return Behaviors.<Plea>setup(context -> {
            BiConsumer<String, Function<List<Candidate>, Plea>> side = (words, plea) -> context.ask(
                    Found.class,
                    recall,
                    patience,
                    (ActorRef<Found> ref) -> new Recall.Search(words, Care.QUICK, filter, ref),
                    (found, failure) -> plea.apply(found instanceof Found.Context all ? all.candidates() : List.of()));
            side.accept(text, Proponent::new);
            side.accept(Change.withoutValues(text), Opponent::new);
            return Behaviors.receiveMessage(first -> Behaviors.receiveMessage(second -> {
                verdict.accept(of(
                        claim,
                        Stream.of(first, second)
                                .sorted(Comparator.comparing(Opponent.class::isInstance))
                                .flatMap(plea -> brought(plea).stream())
                                .toList()));
                return Behaviors.stopped();
            }));
        });
    }

    private static List<Candidate> brought(Plea plea) {
        return switch (plea) {
            case Proponent(List<Candidate> found) -> found;
            case Opponent(List<Candidate> found) -> found;
        };
    }

    /** The verdict on {@code claim}, which is among what the two have {@code brought}. */
    static Debate of(Hash claim, List<Candidate> brought) {
        Optional<Candidate> own =
                brought.stream().filter(one -> one.claim().id().equals(claim)).findFirst();
        if (own.isEmpty()) return UNDECIDED;
        Candidate answer = own.get();
        Set<Hash> heard = new HashSet<>(List.of(claim));
        List<Candidate> others =
                brought.stream().filter(one -> heard.add(one.claim().id())).toList();
        Set<String> documents =
                answer.sources().stream().map(SourceRef::uri).collect(Collectors.toCollection(HashSet::new));
        List<Candidate> support = new ArrayList<>();
        for (Candidate other : others)
            if (bearsOut(other, answer)
                    && documents.add(other.sources().getFirst().uri())) support.add(other);
        return new Debate(support, Dissent.from(List.of(answer), others));
    }

    /** An agent's word bears nothing out: it may have been read in this very memory. */
    private static boolean bearsOut(Candidate other, Candidate answer) {
        String text = answer.claim().text();
        return !other.told()
                && other.standing() == LongTermEntry.Standing.HELD
                && hasInOrder(Terms.of(other.heading() + ". " + other.claim().text()), Terms.informative(text))
                && Question.turning(other.claim().text()).equals(Question.turning(text))
                && !Dissent.between(answer, other);
    }

    /** "Bo reports to Ada" has the terms of "Ada reports to Bo". */
    private static boolean hasInOrder(List<String> terms, List<String> wanted) {
        int found = 0;
        for (String term : terms) if (found < wanted.size() && term.equals(wanted.get(found))) found++;
        return found == wanted.size();
    }

    /** For people. */
    String words() {
        return "further documents that say the same: %d; claims that say otherwise: %d"
                .formatted(support.size(), dissent.size());
    }

    List<Hash> claims() {
        return Stream.concat(support.stream(), dissent.stream().map(Dissent::candidate))
                .map(one -> one.claim().id())
                .toList();
    }
}
