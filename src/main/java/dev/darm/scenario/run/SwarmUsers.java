package dev.darm.scenario.run;

import com.typesafe.config.ConfigFactory;
import dev.darm.node.swarm.SavedSwarm;
import dev.darm.node.swarm.SwarmExport;
import dev.darm.scenario.Gazetteer;
import dev.darm.scenario.Quiz;
import dev.darm.scenario.SwarmOrigin;
import dev.darm.scenario.SwarmPlan;
import dev.darm.sim.engine.Engine;
import dev.darm.sim.seed.Seeds;
import dev.darm.swarm.Allotment;
import dev.darm.swarm.SwarmCommand;
import dev.darm.swarm.SwarmReply;
import dev.darm.swarm.SwarmSettings;
import dev.darm.swarm.answer.Lesson;
import dev.darm.swarm.answer.SwarmAnswer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/** The people around a simulated swarm: one starts it, many ask it and judge its answers, and the owners of devices switch them off and on. */
final class SwarmUsers implements AutoCloseable {

    private static final long SECOND = 1_000_000_000L;

    private final Fleet fleet;
    private final Engine engine;
    private final SwarmPlan plan;
    private final SwarmLine line;
    private final SwarmSettings settings;
    private final List<Lesson> lessons;
    private final Quiz quiz;
    private final SwarmWatch watch;
    private final RandomGenerator asking;
    private final RandomGenerator switching;
    private Optional<SwarmImport> saved = Optional.empty();
    private boolean started;

    SwarmUsers(Fleet fleet, SwarmPlan plan) {
        this.fleet = fleet;
        this.engine = fleet.engine();
        this.plan = plan;
        this.line = new SwarmLine(engine);
        this.settings = SwarmSettings.of(ConfigFactory.defaultReference().getConfig("darm"), plan.settings());
        Seeds seeds = engine.options().seed().of("swarm");
        this.lessons = plan.origin().lessons(seeds.of("text").generator());
        this.quiz =
                plan.quiz().or(() -> Gazetteer.quiz(lessons, plan.otherWords())).orElseThrow();
        this.asking = seeds.of("questions").generator();
        this.switching = seeds.of("churn").generator();
        this.watch = new SwarmWatch(fleet, plan, line, lessons.size());
    }

    SwarmWatch watch() {
        return watch;
    }

    void begin() {
        if (plan.origin() instanceof SwarmOrigin.Saved origin)
            saved = Optional.of(new SwarmImport(
                    origin, changedAtTheStart(), line, fleet.nodes().getFirst(), watch::neverStarts));
        engine.at(SECOND, this::start);
        watch.begin();
        later(0);
        plan.churn()
                .ifPresent(churn ->
                        engine.at(plan.from().toNanos(), () -> fleet.nodes().forEach(node -> churn(node, churn))));
    }

    private Map<String, String> changedAtTheStart() {
        Map<String, String> changed = new TreeMap<>();
        if (plan.settings().hasPath("start"))
            plan.settings()
                    .getObject("start")
                    .forEach((key, value) -> changed.put(key, String.valueOf(value.unwrapped())));
        return changed;
    }

    /** At the first node, as soon as it reaches all others, or the questions begin. */
    private void start() {
        if (started) return;
        SimulatedNode first = fleet.nodes().getFirst();
        line.ask(first, replyTo -> new SwarmCommand.Look(false, replyTo), reply -> {
            SwarmReply.Seen seen = (SwarmReply.Seen) reply;
            boolean filling = saved.isPresent() && seen.phase() == SwarmReply.Phase.FILLING;
            started = saved.isPresent()
                    ? seen.phase() == SwarmReply.Phase.RUNNING
                    : seen.edition().charter().isPresent();
            watch.importing(saved.isPresent() && !started);
            boolean due = seen.inReach().size() == fleet.nodes().size()
                    || engine.now() >= plan.from().toNanos();
            if (filling) saved.get().goOn();
            else if (due && seen.phase() == SwarmReply.Phase.NONE)
                saved.ifPresentOrElse(
                        SwarmImport::begin,
                        () -> line.ask(
                                first,
                                replyTo -> new SwarmCommand.Found(lessons, settings.start(), replyTo),
                                any -> {}));
        });
        engine.at(engine.now() + SECOND, this::start);
    }

    private void later(long number) {
        if (number >= plan.questions()) return;
        double span = plan.until().minus(plan.from()).toNanos();
        engine.at(plan.from().toNanos() + (long) (span * number / plan.questions()), () -> ask(number));
    }

    private void ask(long number) {
        later(number + 1);
        int part = (int) (number * SwarmWatch.PARTS / plan.questions());
        Quiz.Item item = quiz.draw(asking);
        boolean judged = asking.nextDouble() < plan.feedback();
        SimulatedNode node = running(asking.nextInt(fleet.nodes().size()));
        watch.asked(part, item.topic());
        line.ask(node, replyTo -> new SwarmCommand.Ask(item.question(), replyTo), reply -> {
            if (!(reply instanceof SwarmReply.Answered(SwarmAnswer answer))
                    || answer.text().isEmpty()) return;
            boolean right = item.isAnsweredBy(answer.text());
            watch.answered(part, item.topic(), right, answer.latencyMs());
            if (judged) line.ask(node, replyTo -> new SwarmCommand.Judge(answer.id(), right, replyTo), any -> {});
        });
    }

    /** That node, or the next one that runs, as the command line would find it. */
    private SimulatedNode running(int meant) {
        List<SimulatedNode> nodes = fleet.nodes();
        for (int i = 0; i < nodes.size(); i++)
            if (nodes.get((meant + i) % nodes.size()).node() != null) return nodes.get((meant + i) % nodes.size());
        return nodes.get(meant);
    }

    private void churn(SimulatedNode node, SwarmPlan.Churn churn) {
        List<String> devices = Allotment.Size.deviceNames(node.name(), settings.devices());
        TreeSet<String> online = new TreeSet<>(devices);
        for (String device : devices) switchLater(node, device, online, churn);
    }

    private void switchLater(SimulatedNode node, String device, TreeSet<String> online, SwarmPlan.Churn churn) {
        Duration mean = online.contains(device) ? churn.on() : churn.off();
        double at = engine.now() - mean.toNanos() * StrictMath.log(1 - switching.nextDouble());
        if (at >= plan.until().toNanos()) return;
        engine.at(Math.max(engine.now(), (long) at), () -> {
            if (!online.remove(device)) online.add(device);
            SwarmCommand news = new SwarmCommand.DevicesAre(new TreeSet<>(online));
            line.step(node, door -> door.tell(news));
            switchLater(node, device, online, churn);
        });
    }

    /** Stops the swarm and writes it to its file, for which the run goes on. That fails where a node is away. */
    void save(RunOptions.SwarmSaving saving) {
        SimulatedNode node = running(0);
        try {
            line.await(node, door -> door.run(false));
            new SavedSwarm(saving.file()).write(cursor -> {
                SwarmExport.Page page = line.await(node, door -> door.export(cursor));
                if (!page.away().isEmpty())
                    throw SwarmLine.unanswered(page.away() + " cannot be reached at the end of the run");
                return page;
            });
        } catch (IOException e) {
            saving.failed().accept(e);
        } catch (UncheckedIOException e) {
            saving.failed().accept(Objects.requireNonNull(e.getCause()));
        }
    }

    @Override
    public void close() {
        saved.ifPresent(SwarmImport::close);
    }
}
