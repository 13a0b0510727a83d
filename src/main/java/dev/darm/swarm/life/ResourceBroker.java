package dev.darm.swarm.life;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.random.RandomGenerator;

/**
 * A node's knowledge of the others, by which it chooses whose agents it asks, where children go, and whose children it takes.
 *
 * <p>A node may say anything of itself. So its size counts up to twice the median, and beside its word stands its <em>reputation</em>: the mean
 * reward that its agents earned for this node's own questions.
 */
public final class ResourceBroker {

    private static final double REPUTATION_RATE = 0.02;

    /** A node whose reputation is below this share of the median is distrusted. */
    private static final double TRUSTED_SHARE = 0.5;

    /** A distrusted node is still asked so much, that it can make good. */
    private static final double SECOND_CHANCE = 0.02;

    /** A full node takes children too, in the place of its unfit agents: as if this share of it were free. */
    private static final double TURNOVER = 0.1;

    /** Children go to another node where there is one. */
    private static final double AT_HOME = 0.25;

    /** Of fitness, beside a reputation. Chosen. */
    private static final double FAR_MORE = 0.5;

    private static final int LEAST_CREDIT = 16;
    private static final int RESTING_TICKS = 6;

    private static final class Known {
        Vacancy vacancy = Vacancy.NONE;
        double reputation = Career.UNKNOWN_FITNESS;

        /** Halved by each child that it did not take, and made good by time. */
        double reliability = 1;

        /** Ticks for which it is not polled, since it let a poll wait in vain. */
        int resting;

        /** Children of it that took the place of others here, less this node's own divisions since. */
        long debt;
    }

    private final String self;
    private final Colonies colonies;
    private final Complaints complaints;
    private final RandomGenerator random;
    private final TreeMap<String, Known> nodes = new TreeMap<>();
    private Set<String> inReach = Set.of();
    private double usualPlaces;
    private double usualReputation;

    public ResourceBroker(String self, Colonies colonies, Complaints complaints, RandomGenerator random) {
        this.self = self;
        this.colonies = colonies;
        this.complaints = complaints;
        this.random = random;
    }

    private Known known(String node) {
        return nodes.computeIfAbsent(node, any -> new Known());
    }

    public void inReach(Set<String> now) {
        inReach = now;
    }

    /** Notes what a node, also this one, says of itself. */
    public void heard(String node, Vacancy vacancy) {
        if (!vacancy.isPossible()) complaints.note(node, Complaints.Kind.FALSE_OFFER, vacancy + " cannot be");
        known(node).vacancy = vacancy.isPossible() ? vacancy : Vacancy.NONE;
        usualPlaces = median(one -> one.vacancy.places());
        usualReputation = median(one -> one.reputation);
    }

    /** To be called every five seconds. */
    public void tick() {
        for (Known node : nodes.values()) {
            node.reliability = Math.min(1, node.reliability + 0.05);
            node.resting = Math.max(0, node.resting - 1);
        }
    }

    /** A node did not answer a poll by its deadline: for a while no question waits for it, as long as any other has agents. */
    public void wasSilent(String node) {
        known(node).resting = RESTING_TICKS;
    }

    private double median(ToDoubleFunction<Known> figure) {
        double[] all = nodes.values().stream()
                .filter(one -> one.vacancy.places() > 0)
                .mapToDouble(figure)
                .sorted()
                .toArray();
        return all.length == 0 ? 0 : all[(all.length - 1) / 2];
    }

    /** 0 to 1. */
    public double reputation(String node) {
        return known(node).reputation;
    }

    /** Notes the mean reward of a node's agents for one answer. */
    public void earned(String node, double reward) {
        Known known = known(node);
        known.reputation += REPUTATION_RATE * (reward - known.reputation);
    }

    /** Counts it as forged where a node that is distrusted claims far more fitness for an agent than its agents earn here. */
    public void claimed(String node, double fitness) {
        Known known = known(node);
        if (isTrusted(known) || fitness < known.reputation + FAR_MORE) return;
        complaints.note(
                node,
                Complaints.Kind.FORGED_FITNESS,
                String.format(
                        Locale.ROOT,
                        "a fitness of %.2f; expected about the %.2f that its agents earn here",
                        fitness,
                        known.reputation));
    }

    private boolean isTrusted(Known node) {
        return node.reputation >= TRUSTED_SHARE * usualReputation;
    }

    /** Up to {@code most} different nodes whose agents are to answer a question. */
    public List<String> nodesToAsk(int most) {
        List<String> prompt = nodesToAsk(most, node -> node.resting == 0);
        return prompt.isEmpty() ? nodesToAsk(most, node -> true) : prompt;
    }

    private List<String> nodesToAsk(int most, Predicate<Known> eligible) {
        List<String> chosen = new ArrayList<>();
        while (chosen.size() < most) {
            Optional<String> next = draw((name, node) -> chosen.contains(name) || !eligible.test(node)
                    ? 0
                    : Math.min(node.vacancy.awake(), 2 * usualPlaces) * (isTrusted(node) ? 1 : SECOND_CHANCE));
            if (next.isEmpty()) break;
            chosen.add(next.get());
        }
        return chosen;
    }

    /** A node drawn in proportion to its free places, its idle processor and its energy. */
    Optional<String> nodeForChild() {
        return draw((name, node) -> {
            Vacancy says = node.vacancy;
            if (says.places() == 0 || !isTrusted(node)) return 0;
            double free = Math.max(TURNOVER, 1 - (double) says.awake() / says.places());
            double room = free * Math.min(says.places(), 2 * usualPlaces);
            return room * (1.1 - says.load()) * says.energy() * node.reliability * (name.equals(self) ? AT_HOME : 1);
        });
    }

    private Optional<String> draw(java.util.function.ToDoubleBiFunction<String, Known> weights) {
        String drawn = null;
        double sum = 0;
        for (Map.Entry<String, Known> node : nodes.entrySet()) {
            if (!node.getKey().equals(self) && !inReach.contains(node.getKey())) continue;
            double weight = weights.applyAsDouble(node.getKey(), node.getValue());
            sum += weight;
            if (weight > 0 && random.nextDouble() * sum <= weight) drawn = node.getKey();
        }
        return Optional.ofNullable(drawn);
    }

    /** A node did not take a child. */
    void failed(String node) {
        Known known = known(node);
        known.reliability /= 2;
        if (known.reliability < 0.01 && known.vacancy.awake() < known.vacancy.places() / 2)
            complaints.note(node, Complaints.Kind.FALSE_OFFER, "it offers free places and takes no child");
    }

    /** An agent of this node has divided, so each other node may send one child more. */
    void divided() {
        nodes.values().forEach(node -> node.debt = Math.max(0, node.debt - 1));
    }

    /** The emptier of two devices for a child from a node of which so many wait here already; empty when this node takes none of it. */
    Optional<Colony> homeForChild(String from, long waiting) {
        List<Colony> online = colonies.online();
        Known sender = known(from);
        if (online.isEmpty() || known(self).vacancy.energy() == 0 || !isTrusted(sender)) return Optional.empty();
        Colony one = online.get(random.nextInt(online.size()));
        Colony other = online.get(random.nextInt(online.size()));
        Colony home = one.population() <= other.population() ? one : other;
        if (home.population() == 0 && !hasRoom(home)) return Optional.empty();
        if (from.equals(self) || hasRoom(home) && home.population() + waiting < colonies.limit() / 2)
            return Optional.of(home);
        if (sender.debt >= Math.max(LEAST_CREDIT, colonies.population() / 8)) {
            complaints.note(
                    from, Complaints.Kind.TOO_MANY_CHILDREN, "it sends more children than this node's agents have");
            return Optional.empty();
        }
        sender.debt++;
        return Optional.of(home);
    }

    /** Whether a colony may grow by one, by the quota of its device and, as far as is known here, by that of the swarm. */
    boolean hasRoom(Colony colony) {
        long all = colonies.population();
        for (Map.Entry<String, Known> node : nodes.entrySet())
            if (!node.getKey().equals(self) && isTrusted(node.getValue()))
                all += Math.min(node.getValue().vacancy.population(), (long) (2 * usualPlaces));
        return colony.population() < colonies.limit() && all < colonies.rules().quota();
    }
}
