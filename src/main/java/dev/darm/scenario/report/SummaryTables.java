package dev.darm.scenario.report;

import dev.darm.metrics.Meter;
import dev.darm.scenario.report.RunSummary.Ask;
import dev.darm.scenario.report.RunSummary.Commit;
import dev.darm.scenario.report.RunSummary.Fault;
import dev.darm.scenario.report.RunSummary.Invariant;
import dev.darm.scenario.report.RunSummary.Link;
import dev.darm.scenario.report.RunSummary.NodeMeters;
import dev.darm.scenario.report.RunSummary.Point;
import dev.darm.scenario.report.RunSummary.Series;
import dev.darm.scenario.report.RunSummary.Tier;
import dev.darm.sim.trace.VirtualTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** The tables of a run; {@code most} is how many rows a list may have before the rest is counted only. */
record SummaryTables(RunSummary run, int most) {

    /** However long the other lists may be: of links there are as many as the square of the machines. */
    private static final int LINKS = 30;

    /** The tables that are printed at the end of a run. */
    List<Table> brief() {
        List<Table> tables = new ArrayList<>();
        if (!run.bars().isEmpty()) tables.add(bars());
        if (run.swarm() != null) tables.addAll(run.swarm().tables());
        tables.addAll(List.of(invariants(), faults()));
        if (!run.chaos().isEmpty()) tables.add(chaos());
        if (!run.roots().isEmpty()) tables.add(roots());
        tables.addAll(List.of(commits(), recall()));
        Table missed = missed();
        if (!missed.rows().isEmpty()) tables.add(missed);
        tables.add(links());
        if (!run.sites().isEmpty()) tables.add(electricity());
        return List.copyOf(tables);
    }

    /** The tables of the page: the brief ones, and those that stand for its charts. */
    List<Table> full() {
        List<Table> tables = new ArrayList<>(brief());
        tables.add(levels("Members", run.members(), "No node reported its members."));
        tables.add(levels("Queue lengths", run.queues(), "No queue was measured."));
        tables.add(meters());
        return List.copyOf(tables);
    }

    /** The figures that the scenario asks for, beside what was measured and what the papers say. */
    Table bars() {
        Table table = new Table("Bars").columns("bar", "asked for", "measured", "result", "source", "the paper says");
        for (RunSummary.Bar bar : run.bars())
            table.row(
                    bar.name(),
                    bar.asked(),
                    bar.reached(),
                    words(bar.verdict()),
                    bar.source(),
                    bar.paper().isEmpty() ? "–" : bar.paper());
        boolean empty = run.bars().stream().anyMatch(bar -> bar.measured() == null);
        return table.note("Machines, links, disks and batteries are modelled: what was measured is an extrapolation."
                + (empty
                        ? " A dash means that the run had nothing of the kind to measure, such as no block after a cut."
                        : ""));
    }

    Table invariants() {
        Table table = new Table("Invariants checked").columns("invariant", "times", "result", "what was seen");
        for (Invariant one : run.invariants())
            table.row(one.name(), Figures.count(one.checks()), words(one.result()), one.detail());
        return run.invariants().isEmpty() ? table.note("The scenario checks none.") : table;
    }

    /** Each fault with the commits while it was at work, and how long the first commit after it took. */
    Table faults() {
        Table table = new Table("Faults injected")
                .columns("at", "fault", "target", "lasted", "commits meanwhile", "next commit after");
        run.faults().stream().limit(most).forEach(fault -> table.row(row(fault)));
        if (run.faults().isEmpty()) return table.note("None was injected.");
        int hidden = run.faults().size() - most;
        return hidden > 0 ? table.note("and " + Figures.count(hidden) + " more faults") : table;
    }

    private Object[] row(Fault fault) {
        Long until = fault.untilNanos();
        long end = until == null ? fault.atNanos() : until;
        int first = firstCommit(fault.atNanos());
        int next = firstCommit(end + 1);
        return new Object[] {
            time(fault.atNanos()),
            fault.kind(),
            fault.target(),
            until == null ? "–" : Figures.span(end - fault.atNanos()),
            until == null ? "–" : Figures.count(next - first),
            next == run.commits().size()
                    ? "–"
                    : Figures.span(run.commits().get(next).atNanos() - end)
        };
    }

    /** The place of the first commit at or after a moment. */
    private int firstCommit(long nanos) {
        int low = 0;
        int high = run.commits().size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (run.commits().get(middle).atNanos() < nanos) low = middle + 1;
            else high = middle;
        }
        return low;
    }

    /** The unlikely branches that the seed switched on; the others are named below. */
    Table chaos() {
        Table table = new Table("Unlikely branches").columns("point", "passed", "fired");
        List<String> off = new ArrayList<>();
        for (RunSummary.ChaosPoint point : run.chaos()) {
            if (point.on()) table.row(point.name(), Figures.count(point.passed()), Figures.count(point.fired()));
            else off.add(point.name());
        }
        return off.isEmpty() ? table : table.note("never, because the seed left them off: " + String.join(", ", off));
    }

    /** How many roots of branches waited for the chain, and how soon after the most of them hardly any did. */
    Table roots() {
        Table table = new Table("Roots that waited for the chain")
                .columns("of", "most", "at", "a hundredth of them after", "at the end");
        run.roots().stream().limit(most).forEach(series -> {
            List<Point> points = series.points();
            Point highest = points.stream()
                    .max(Comparator.comparingDouble(Point::value))
                    .orElseThrow();
            String after = Measured.drained(series).map(Figures::span).orElse("–");
            table.row(
                    series.name(),
                    Figures.count((long) highest.value()),
                    time(highest.atNanos()),
                    after,
                    Figures.count((long) points.getLast().value()));
        });
        return table;
    }

    Table commits() {
        Table table = new Table("Commits")
                .columns(
                        "blocks",
                        "first",
                        "last",
                        "height",
                        "latency median",
                        "95 %",
                        "longest",
                        "longest pause",
                        "at");
        List<Commit> commits = run.commits();
        if (commits.isEmpty()) return table.note("No block was committed.");
        double[] latency = sorted(commits, Commit::latencyNanos);
        long pause = commits.getFirst().atNanos();
        long pauseAt = 0;
        for (int i = 1; i <= commits.size(); i++) {
            long from = commits.get(i - 1).atNanos();
            long to = i < commits.size()
                    ? commits.get(i).atNanos()
                    : Math.max(from, run.cost().virtualNanos());
            if (to - from > pause) {
                pause = to - from;
                pauseAt = from;
            }
        }
        return table.row(
                Figures.count(commits.size()),
                time(commits.getFirst().atNanos()),
                time(commits.getLast().atNanos()),
                Figures.count(commits.getLast().height()),
                Figures.span((long) Percentiles.quantile(latency, 0.5)),
                Figures.span((long) Percentiles.quantile(latency, 0.95)),
                Figures.span((long) latency[latency.length - 1]),
                Figures.span(pause),
                time(pauseAt));
    }

    /** The electricity of each site: what came in, and where it went. */
    Table electricity() {
        Table table = new Table("Electricity in watt-hours")
                .columns("site", "sun", "grid", "used", "stored", "lost in the battery", "left over", "dark for");
        for (RunSummary.SiteEnergy site : run.sites())
            table.row(
                    site.name(),
                    site.charge() == null ? "–" : Figures.value(site.sun()),
                    Figures.value(site.grid()),
                    Figures.value(site.used()),
                    site.charge() == null ? "–" : Figures.value(site.stored()),
                    site.charge() == null ? "–" : Figures.value(site.lost()),
                    site.charge() == null ? "–" : Figures.value(site.spilled()),
                    site.charge() == null ? "–" : Figures.span(site.darkNanos()));
        return table;
    }

    Table recall() {
        Table table = new Table("Recall hits").columns("answered by", "questions", "share", "latency median", "95 %");
        long asked = run.recall().asked();
        if (asked == 0) return table.note("Nobody asked.");
        for (Tier tier : run.recall().tiers()) table.row(row(tier.name(), tier.hits(), asked, tier.name()));
        long silent =
                Math.clamp(asked - run.asks().size(), 0, asked - run.recall().hits());
        table.row(row("nobody", asked - run.recall().hits() - silent, asked, ""));
        if (silent > 0)
            table.row("no reply came", Figures.count(silent), Figures.percent((double) silent / asked), "–", "–");
        return table.note(
                Figures.count(run.recall().hits()) + " of " + Figures.count(asked) + " questions were answered ("
                        + Figures.percent((double) run.recall().hits() / asked) + ").");
    }

    /** The questions that did not always get the reply that the scenario expects; first those that missed it most often. */
    private Table missed() {
        Table table = new Table("Questions that missed their reply")
                .columns("question", "replies", "without an answer", "with a wrong one", "the last at");
        Map<String, List<Ask>> all = run.asks().stream()
                .filter(ask -> ask.right() != null && !ask.question().isEmpty())
                .collect(Collectors.groupingBy(Ask::question, TreeMap::new, Collectors.toList()));
        List<List<Ask>> missed = all.values().stream()
                .map(asks -> asks.stream().filter(ask -> !ask.judgedRight()).toList())
                .filter(asks -> !asks.isEmpty())
                .sorted(Comparator.comparingInt(asks -> -asks.size()))
                .toList();
        for (List<Ask> asks : missed.subList(0, Math.min(most, missed.size()))) {
            String question = asks.getFirst().question();
            long none = asks.stream().filter(ask -> ask.tier().isEmpty()).count();
            table.row(
                    question,
                    Figures.count(all.getOrDefault(question, List.of()).size()),
                    Figures.count(none),
                    Figures.count(asks.size() - none),
                    time(asks.stream().mapToLong(Ask::atNanos).max().orElseThrow()));
        }
        return missed.size() > most ? table.note("and " + Figures.count(missed.size() - most) + " more") : table;
    }

    private Object[] row(String name, long count, long asked, String tier) {
        double[] latency = sorted(
                run.asks().stream().filter(ask -> ask.tier().equals(tier)).toList(), Ask::latencyNanos);
        boolean known = latency.length > 0;
        return new Object[] {
            name,
            Figures.count(count),
            Figures.percent((double) count / asked),
            known ? Figures.span((long) Percentiles.quantile(latency, 0.5)) : "–",
            known ? Figures.span((long) Percentiles.quantile(latency, 0.95)) : "–"
        };
    }

    Table links() {
        Table table = new Table("Messages and bytes by link").columns("from", "to", "messages", "bytes", "dropped");
        List<Link> links = run.links().stream()
                .sorted(Comparator.comparingLong(Link::bytes)
                        .reversed()
                        .thenComparing(Link::from)
                        .thenComparing(Link::to))
                .toList();
        if (links.isEmpty()) return table.note("No message left its machine.");
        int shown = Math.min(most, LINKS);
        links.stream().limit(shown).forEach(link -> table.row(row(link.from(), link.to(), List.of(link))));
        if (links.size() > shown)
            table.row(row(Figures.count(links.size() - shown) + " more", "", links.subList(shown, links.size())));
        return table.row(row("all", "", links));
    }

    private static Object[] row(String from, String to, List<Link> links) {
        return new Object[] {
            from,
            to,
            Figures.count(links.stream().mapToLong(Link::messages).sum()),
            Figures.bytes(links.stream().mapToLong(Link::bytes).sum()),
            Figures.count(links.stream().mapToLong(Link::dropped).sum())
        };
    }

    /** The meters that are not zero on all nodes, with the node that has the most. */
    Table meters() {
        Table table = new Table("Meters of the nodes").columns("meter", "unit", "in all", "least", "most", "on");
        for (Meter meter : Meter.values()) {
            TreeMap<String, Long> values = new TreeMap<>();
            for (NodeMeters node : run.meters()) {
                Long value = node.values().get(meter.toString());
                if (value != null) values.put(node.node(), value);
            }
            if (values.values().stream().allMatch(value -> value == 0)) continue;
            Map.Entry<String, Long> most =
                    values.entrySet().stream().max(Map.Entry.comparingByValue()).orElseThrow();
            table.row(
                    meter,
                    meter.kind() == Meter.Kind.TIMER ? "times" : meter.unit(),
                    meter.kind() == Meter.Kind.GAUGE
                            ? "–"
                            : Figures.count(values.values().stream()
                                    .mapToLong(Long::longValue)
                                    .sum()),
                    Figures.count(Collections.min(values.values())),
                    Figures.count(most.getValue()),
                    most.getKey());
        }
        return table.rows().isEmpty() ? table.note("No node told any.") : table;
    }

    private Table levels(String title, List<Series> all, String none) {
        Table table = new Table(title).columns("of", "first", "lowest", "highest", "at", "last");
        all.stream().filter(series -> !series.points().isEmpty()).limit(most).forEach(series -> {
            List<Point> points = series.points();
            Point highest = points.stream()
                    .max(Comparator.comparingDouble(Point::value))
                    .orElseThrow();
            double lowest = points.stream().mapToDouble(Point::value).min().orElseThrow();
            table.row(
                    series.name(),
                    Figures.value(points.getFirst().value()),
                    Figures.value(lowest),
                    Figures.value(highest.value()),
                    time(highest.atNanos()),
                    Figures.value(points.getLast().value()));
        });
        int hidden = all.size() - most;
        if (hidden > 0) table.note("and " + Figures.count(hidden) + " more");
        return table.rows().isEmpty() ? table.note(none) : table;
    }

    /** Virtual time to the millisecond. */
    static String time(long nanos) {
        String text = VirtualTime.text(nanos);
        return text.substring(0, text.length() - 6);
    }

    private static String words(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private static <T> double[] sorted(List<T> values, ToLongFunction<T> of) {
        return values.stream()
                .mapToDouble(value -> of.applyAsLong(value))
                .sorted()
                .toArray();
    }
}
