package dev.darm.node;

import akka.actor.Address;
import dev.darm.node.Notary.Heard;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The way of a node that starts into a cluster: into the one that others say they are in, or into a new one.
 *
 * <p>A new cluster has one founder. Each validator that finds no cluster leaves it to one of those that it hears, and tells
 * everybody to whom; who is told so by more than half of the validators' power begins. Any two majorities share a validator,
 * and that one changes its mind only when what it said before is too old for anybody to act on, so two founders cannot begin
 * at the same time, however late answers come. The second would find the first's cluster, unless no majority hears that for
 * {@link #FRESH}; then {@link Split} tells who gives way.
 *
 * <p>All times are of a monotonic clock.
 */
final class Founding {

    /** An answer counts for so long from when its question was asked; enough for a node on a tenth of a core. */
    static final Duration FRESH = Duration.ofSeconds(10);

    /** Chosen: time for several changes of mind. */
    private static final Duration BEGINS_WITHIN = FRESH.multipliedBy(9);

    /** So much longer a node waits for the answers of members that it has just heard. Chosen: of four nodes that shared a fifth of a core, one began a second cluster 22 s after it had heard of the first. */
    static final Duration SLOW_MEMBERS = FRESH.multipliedBy(3);

    /** A member that died counts as in reach for 100 s at most, on a slow machine; one that does so for longer runs. */
    static final Duration NAMESAKE_RUNS = Duration.ofMinutes(2);

    /** The next step of the node. */
    sealed interface Step {}

    /** Goes on asking. */
    record Wait() implements Step {}

    /** Joins the cluster of those at {@code addresses}. */
    record Join(List<Address> addresses) implements Step {}

    /** Begins a cluster. */
    record Begin() implements Step {}

    /**
     * Stays out, for a member has the name of this node. That may be this node itself, before it died and came back under another address.
     *
     * @param runs whether that member has been in reach for so long that it cannot be so
     */
    record Namesake(Address address, boolean runs) implements Step {}

    private record Answer(Heard heard, Instant until) {}

    private final String self;
    private final long power;
    private final long total;
    private final Instant chooses;
    private final TreeMap<String, Answer> answers = new TreeMap<>();
    private Optional<String> founder = Optional.empty();
    private Instant free = Instant.MIN;
    private Instant waitsSince = Instant.MIN;
    private Optional<Instant> namesakeSince = Optional.empty();

    /** Founders that did not begin, each with the time until which it is not chosen again. */
    private final TreeMap<String, Instant> passedOver = new TreeMap<>();

    /** Members of the cluster that this node could not join, as long as they may only be slow. */
    private final Set<String> awaited = new TreeSet<>();

    /** @param chooses when to have heard of a cluster that there is; from then on the node leaves a new one to somebody */
    Founding(String self, Notary notary, Instant chooses) {
        this.self = self;
        this.power = notary.power(self);
        this.total = notary.seats().totalPower();
        this.chooses = chooses;
    }

    /**
     * The same for a node that was to join a cluster by {@code before}, and is not let in yet. Its members may have died, or be too busy to answer in time; it begins no second one
     * until each has said that it is in none, or cannot be reached.
     */
    Founding(Founding before, Notary notary, Instant chooses) {
        this(before.self, notary, chooses);
        before.answers.forEach((node, answer) -> {
            if (answer.heard().said().inCluster()) awaited.add(node);
        });
    }

    /** The node to which this one leaves it to begin a cluster, as of the last step. */
    Optional<String> founder() {
        return founder;
    }

    /** An answer of another node to a question that was asked at {@code asked}. */
    void hear(Heard heard, Instant asked) {
        answers.put(heard.said().node(), new Answer(heard, asked.plus(FRESH)));
        if (!heard.said().inCluster()) awaited.remove(heard.said().node());
    }

    /** A question to {@code node} has ended without an answer. */
    void miss(String node) {
        awaited.remove(node);
    }

    Step step(Instant now) {
        answers.values().removeIf(answer -> !now.isBefore(answer.until()));
        List<Heard> heard = answers.values().stream().map(Answer::heard).toList();
        Optional<Address> namesake =
                heard.stream().flatMap(one -> one.said().namesake().stream()).findFirst();
        Instant since = namesakeSince.orElse(now);
        namesakeSince = namesake.map(any -> since);
        if (namesake.isPresent()) return new Namesake(namesake.get(), now.isAfter(since.plus(NAMESAKE_RUNS)));
        List<Split.Side> clusters = Split.sides(heard);
        if (!clusters.isEmpty()) return new Join(clusters.getFirst().addresses());
        // whoever has no seat leaves it to those that have one, and waits for their cluster
        if (power == 0) return new Wait();
        if (!awaited.isEmpty() && now.isBefore(chooses.plus(SLOW_MEMBERS))) return new Wait();
        passOver(heard, now);
        choose(heard, now);
        boolean begins =
                founder.filter(self::equals).isPresent() && 2 * support(heard).getOrDefault(self, 0L) > total;
        return begins ? new Begin() : new Wait();
    }

    /** A founder that does not begin, though this node hears a majority without it, may hear nobody, or know other validators. */
    private void passOver(List<Heard> heard, Instant now) {
        passedOver.values().removeIf(until -> !now.isBefore(until));
        long others = power
                + heard.stream()
                        .filter(one -> !founder.equals(Optional.of(one.said().node())))
                        .mapToLong(Heard::power)
                        .sum();
        if (founder.isEmpty() || founder.get().equals(self) || 2 * others <= total) waitsSince = now;
        else if (now.isAfter(waitsSince.plus(BEGINS_WITHIN)))
            passedOver.put(founder.get(), now.plus(BEGINS_WITHIN.multipliedBy(3)));
    }

    private void choose(List<Heard> heard, Instant now) {
        Optional<String> best = best(heard, now);
        if (founder.isPresent() && !founder.equals(best)) {
            founder = Optional.empty();
            free = now.plus(FRESH);
        }
        if (founder.isEmpty() && !now.isBefore(free)) founder = best;
    }

    /** Whom most of those that chose already have chosen; where nobody has, the first by name. */
    private Optional<String> best(List<Heard> heard, Instant now) {
        Comparator<Map.Entry<String, Long>> most = Map.Entry.comparingByValue();
        Optional<String> chosen = support(heard).entrySet().stream()
                .max(most.thenComparing(Map.Entry.comparingByKey(Comparator.reverseOrder())))
                .map(Map.Entry::getKey);
        if (chosen.isPresent() || now.isBefore(chooses)) return chosen;
        return Optional.of(answers.values().stream()
                .map(Answer::heard)
                .filter(one -> one.power() > 0)
                .map(one -> one.said().node())
                .filter(name -> name.compareTo(self) < 0 && !passedOver.containsKey(name))
                .findFirst()
                .orElse(self));
    }

    /** The power behind each validator in reach that somebody chose. */
    private TreeMap<String, Long> support(List<Heard> heard) {
        TreeMap<String, Long> support = new TreeMap<>();
        founder.ifPresent(name -> support.merge(name, power, Long::sum));
        for (Heard one : heard)
            if (one.power() > 0) one.said().founder().ifPresent(name -> support.merge(name, one.power(), Long::sum));
        support.keySet()
                .removeIf(name -> !name.equals(self)
                        && (!answers.containsKey(name)
                                || answers.get(name).heard().power() == 0));
        support.keySet().removeAll(passedOver.keySet());
        return support;
    }
}
