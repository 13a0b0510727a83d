package dev.darm.scenario.report;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.darm.metrics.Meters;
import dev.darm.metrics.StateComponent;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The summary of a run. All moments are nanoseconds of virtual time since its start; lists are in the order of time, or
 * in the order in which they are to be shown where they have none.
 *
 * @param commits one for each block, when it was final on the first correct node
 * @param links one for each direction between two machines that carried or lost something
 * @param members how many members the cluster had, as one or several nodes saw it
 * @param queues how long queues were: mailboxes, run queue, links
 * @param chaos the unlikely branches of the code; empty when the scenario leaves them off
 * @param roots how many roots of branches waited for the chain on nodes that a stream writes to
 * @param sites by name: the electricity of each
 * @param swarm null when the scenario has none
 * @param bars the figures that the scenario asks for, beside what the run came to
 * @param meters of the nodes since each started, as they told them at the end; of a run that broke off only what a node knew by itself
 */
public record RunSummary(
        Run run,
        Cost cost,
        List<Invariant> invariants,
        List<Fault> faults,
        List<Commit> commits,
        Recall recall,
        List<Link> links,
        List<Series> members,
        List<Series> queues,
        List<Ask> asks,
        List<ChaosPoint> chaos,
        List<Series> roots,
        List<NodeMeters> meters,
        List<SiteEnergy> sites,
        @Nullable SwarmSummary swarm,
        List<Bar> bars,
        List<AdapterRound> adapters) {

    /**
     * A round of training that was deployed.
     *
     * @param at when its job had ended
     * @param gained nats a byte on held-out claims
     * @param forgotten nats a byte on held-out claims of what was learned before
     * @param moved the distance of its products from its parent's
     * @param farthest the trainer whose update was farthest from the average
     * @param spread nanoseconds from then until all running nodes had the file, two minutes at most; only of a job's last round
     */
    public record AdapterRound(
            long at,
            long block,
            double gained,
            double forgotten,
            double moved,
            String farthest,
            @Nullable Long spread) {

        public AdapterRound spreadIn(long nanos) {
            return new AdapterRound(at, block, gained, forgotten, moved, farthest, nanos);
        }
    }

    public RunSummary {
        invariants = List.copyOf(invariants);
        faults = List.copyOf(faults);
        commits = List.copyOf(commits);
        links = List.copyOf(links);
        members = List.copyOf(members);
        queues = List.copyOf(queues);
        asks = List.copyOf(asks);
        chaos = List.copyOf(chaos);
        roots = List.copyOf(roots);
        meters = List.copyOf(meters);
        sites = List.copyOf(sites);
        bars = List.copyOf(bars);
    }

    /** A run whose machines nobody asked for what they draw, and of which nothing is asked. */
    public RunSummary(
            Run run,
            Cost cost,
            List<Invariant> invariants,
            List<Fault> faults,
            List<Commit> commits,
            Recall recall,
            List<Link> links,
            List<Series> members,
            List<Series> queues,
            List<Ask> asks,
            List<ChaosPoint> chaos,
            List<Series> roots,
            List<NodeMeters> meters) {
        this(
                run,
                cost,
                invariants,
                faults,
                commits,
                recall,
                links,
                members,
                queues,
                asks,
                chaos,
                roots,
                meters,
                List.of(),
                null,
                List.of(),
                List.of());
    }

    /** The same run with its bars. One that passed so far fails when it missed any. */
    public RunSummary judged(List<Bar> bars) {
        String missed = bars.stream()
                .filter(bar -> bar.verdict() == Verdict.MISSED)
                .map(Bar::words)
                .collect(Collectors.joining("; "));
        boolean fails = run.outcome() == Outcome.PASSED && !missed.isEmpty();
        return new RunSummary(
                fails ? run.failed("missed " + missed) : run,
                cost,
                invariants,
                faults,
                commits,
                recall,
                links,
                members,
                queues,
                asks,
                chaos,
                roots,
                meters,
                sites,
                swarm,
                bars,
                adapters);
    }

    /** How a run ended. */
    public enum Outcome {
        PASSED,
        FAILED,
        INTERRUPTED
    }

    /**
     * Which run it was.
     *
     * @param reason why it did not pass; empty when it did
     * @param config the text of the configuration, as it was used
     * @param traceHash the rolling hash over all events, 16 hexadecimal digits
     * @param remarks sentences on what it proves less of than it seems to
     */
    public record Run(
            String scenario,
            long seed,
            String version,
            String commit,
            Outcome outcome,
            String reason,
            String config,
            String traceHash,
            List<String> remarks) {

        public Run {
            remarks = List.copyOf(remarks);
        }

        /** One without remarks. */
        public Run(
                String scenario,
                long seed,
                String version,
                String commit,
                Outcome outcome,
                String reason,
                String config,
                String traceHash) {
            this(scenario, seed, version, commit, outcome, reason, config, traceHash, List.of());
        }

        /** The remarks as a report shows them. */
        List<String> warnings() {
            return remarks.stream().map(remark -> "Mind: " + remark).toList();
        }

        Run failed(String why) {
            return new Run(scenario, seed, version, commit, Outcome.FAILED, why, config, traceHash, remarks);
        }
    }

    /**
     * The cost of a run: the time that it took, its steps and its events.
     *
     * @param convergedNanos when all correct nodes agreed after the last fault; null when they did not, or nothing asked
     */
    public record Cost(
            double wallSeconds,
            double cpuSeconds,
            long virtualNanos,
            long steps,
            long events,
            @Nullable Long convergedNanos) {}

    /** Whether an invariant held. */
    public enum Result {
        HELD,
        BROKEN,
        NEVER_CHECKED
    }

    /** Something that must hold; {@code detail} says what was seen where it did not. */
    public record Invariant(String name, long checks, Result result, String detail) {}

    /** Whether a bar was reached; one of a run that did not come to its end is not judged. */
    public enum Verdict {
        REACHED,
        MISSED,
        NOT_JUDGED
    }

    /**
     * A figure that the scenario asks for.
     *
     * @param name of the {@link Measure}, and of the site where it is of one
     * @param atLeast whether the figure may not be lower than {@code limit}, rather than not higher
     * @param measured null when there was nothing to measure
     * @param source of the limit
     * @param paper the paper's own figure in its words; empty where it has none
     */
    public record Bar(
            String name,
            Measure.Unit unit,
            boolean atLeast,
            double limit,
            @Nullable Double measured,
            Verdict verdict,
            String source,
            String paper) {

        String words() {
            return name + ": " + reached() + ", asked for " + asked();
        }

        String asked() {
            return (atLeast ? "at least " : "at most ") + Figures.of(limit, unit);
        }

        /** The measured figure with its unit. */
        public String reached() {
            return measured == null ? "–" : Figures.of(measured, unit);
        }
    }

    /** Something the scenario did; null for {@code untilNanos} where it is over at once, the end of the run where never. */
    public record Fault(long atNanos, @Nullable Long untilNanos, String kind, String target) {}

    /**
     * A block.
     *
     * @param latencyNanos from its proposal until it was final
     * @param payloads in it
     * @param everywhereNanos when the last machine had it; null when one never did
     */
    public record Commit(
            long atNanos,
            long height,
            long latencyNanos,
            int payloads,
            @Nullable Long everywhereNanos) {

        /** A block of which no more is known. */
        public Commit(long atNanos, long height, long latencyNanos) {
            this(atNanos, height, latencyNanos, 0, null);
        }
    }

    /** How questions were answered. */
    public record Recall(long asked, List<Tier> tiers) {

        public Recall {
            tiers = List.copyOf(tiers);
        }

        /** Questions that some memory answered. */
        public long hits() {
            return tiers.stream().mapToLong(Tier::hits).sum();
        }
    }

    /** How many questions one rung of the recall ladder answered. */
    public record Tier(String name, long hits) {}

    /** The traffic from one machine to another, and the messages that were lost. */
    public record Link(String from, String to, long messages, long bytes, long dropped) {}

    /** The meters of one node by their names in Prometheus; of a timer how often it timed something. */
    public record NodeMeters(String node, SortedMap<String, Long> values) {

        public NodeMeters {
            values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
        }

        /** The same as the state of the papers has them. */
        @JsonProperty(access = JsonProperty.Access.READ_ONLY)
        public Map<String, SortedMap<String, Long>> state() {
            return StateComponent.all(meter -> Optional.ofNullable(values.get(meter.toString())));
        }

        public static NodeMeters of(String node, Meters meters) {
            TreeMap<String, Long> values = new TreeMap<>();
            meters.read().forEach((meter, value) -> values.put(meter.toString(), value));
            return new NodeMeters(node, values);
        }
    }

    /**
     * The electricity of a site over the run, in watt-hours; {@code sun + grid = used + stored + lost + spilled}.
     *
     * @param computing of what was used, how much machines drew beyond idling
     * @param spilled that the panels could have given and nobody took
     * @param darkNanos how long its battery had switched the machines off
     * @param charge of the battery over time, 0 to 100; null where the grid feeds the site
     * @param power in watts over time: what the panels could give, and what was drawn
     */
    public record SiteEnergy(
            String name,
            double sun,
            double grid,
            double used,
            double computing,
            double stored,
            double lost,
            double spilled,
            long darkNanos,
            @Nullable Series charge,
            List<Series> power) {}

    /** A value over time: it holds from each point to the next. */
    public record Series(String name, List<Point> points) {

        public Series {
            points = List.copyOf(points);
        }
    }

    /** A value from a moment on. */
    public record Point(long atNanos, double value) {}

    /** An unlikely branch of the code: whether the seed switched it on, how often the nodes passed it and took it. */
    public record ChaosPoint(String name, boolean on, long passed, long fired) {}

    /**
     * A question.
     *
     * @param tier the rung that answered, empty for an abstention
     * @param right whether the answer held the words that the scenario expects, or there was none where it expects none; null
     *     where it expects nothing
     * @param question its words; empty where they are not kept
     */
    public record Ask(
            long atNanos,
            long latencyNanos,
            String tier,
            @Nullable Boolean right,
            String question) {

        /** One whose words are not kept. */
        public Ask(long atNanos, long latencyNanos, String tier, @Nullable Boolean right) {
            this(atNanos, latencyNanos, tier, right, "");
        }

        /** A question whose answer nobody judges. */
        public Ask(long atNanos, long latencyNanos, String tier) {
            this(atNanos, latencyNanos, tier, null);
        }

        boolean judgedRight() {
            return right != null && right;
        }
    }
}
