package dev.darm.sim.junit;

import com.typesafe.config.ConfigFactory;
import dev.darm.sim.ClusterPlan;
import dev.darm.sim.SimulatedCluster;
import dev.darm.sim.engine.Engine;
import dev.darm.sim.seed.SeedList;
import dev.darm.sim.seed.Seeds;
import dev.darm.sim.trace.Checkpoints.Steps;
import dev.darm.sim.trace.Comparison;
import dev.darm.sim.trace.Divergence;
import dev.darm.sim.trace.RunSnapshot;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.opentest4j.TestAbortedException;

/** One seed of a test. */
final class SeedInvocation
        implements TestTemplateInvocationContext,
                BeforeEachCallback,
                InvocationInterceptor,
                AfterEachCallback,
                ParameterResolver {

    /** Runs scenarios; none where the simulator is in the class path alone. */
    private static final Optional<ScenarioRunner> RUNNER = ServiceLoader.load(
                    ScenarioRunner.class, ScenarioRunner.class.getClassLoader())
            .findFirst();

    private final long seed;
    private final Engine.Order order;
    private final Optional<String> scenario;
    private final String until;
    private final List<SimulatedCluster> clusters = new ArrayList<>();
    private ScenarioRunner.@Nullable Outcome outcome;

    /** The traces of this run, once it is over. */
    private String traces = "";

    /** The last events of its clusters, from its end until that of a second run; null where none follows. */
    private @Nullable List<RunSnapshot> kept;

    /** The first of two runs that must be the same. */
    private final @Nullable SeedInvocation first;

    SeedInvocation(long seed, Engine.Order order, Optional<String> scenario, String until) {
        this(seed, order, scenario, until, null);
    }

    private SeedInvocation(
            long seed, Engine.Order order, Optional<String> scenario, String until, @Nullable SeedInvocation first) {
        this.seed = seed;
        this.order = order;
        this.scenario = scenario;
        this.until = until;
        this.first = first;
    }

    /** A second run, which fails when it is not the same as this one. */
    SeedInvocation again() {
        kept = List.of();
        return new SeedInvocation(seed, order, scenario, until, this);
    }

    @Override
    public String getDisplayName(int invocation) {
        return "seed " + seed + (first == null ? "" : ", again");
    }

    @Override
    public List<Extension> getAdditionalExtensions() {
        return List.of(this);
    }

    @Override
    public void beforeEach(ExtensionContext context) throws Exception {
        if (scenario.isEmpty()) return;
        Optional<Duration> end = until.isEmpty() ? Optional.empty() : Optional.of(duration(until));
        ScenarioRunner runner = RUNNER.orElseThrow(() -> new IllegalStateException(
                "the scenario %s needs DARM itself in the class path of the tests, not its simulator alone"
                        .formatted(scenario.get())));
        ScenarioRunner.Outcome ended;
        try {
            ended = runner.run(scenario.get(), context.getRequiredTestClass(), seed, end);
        } catch (RuntimeException | Error e) {
            throw failed(context, e);
        }
        outcome = ended;
        boolean judged = Arrays.asList(context.getRequiredTestMethod().getParameterTypes())
                .contains(runner.resultType());
        if (!judged && ended.failure().isPresent())
            throw failed(context, new AssertionError(ended.failure().get()));
    }

    private static Duration duration(String text) {
        return ConfigFactory.parseMap(Map.of("until", text)).getDuration("until");
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        try {
            invocation.proceed();
            clusters.forEach(SimulatedCluster::finish);
        } catch (TestAbortedException e) {
            throw e;
        } catch (Throwable e) {
            throw failed(context, e);
        } finally {
            traces = trace();
            if (kept != null)
                kept = clusters.stream().map(SimulatedCluster::snapshot).toList();
        }
        if (first != null && !first.traces.equals(traces))
            throw failed(context, new AssertionError("""
                    the same seed ran otherwise before, with trace %s. Something outlives a run that the simulator does not \
                    set back, such as a static collection, or is different each time, such as a file that the test \
                    writes.%s""".formatted(first.traces, difference(first.kept))));
    }

    /** Where the first cluster that differs does so, behind a line break; empty where that is not known. */
    private String difference(@Nullable List<RunSnapshot> before) {
        for (int at = 0; before != null && at < Math.min(before.size(), clusters.size()); at++)
            switch (Comparison.of(before.get(at), clusters.get(at).snapshot())) {
                case Comparison.Same _ -> {}
                case Comparison.Found(Divergence found) -> {
                    return "\n" + found.text();
                }
                case Comparison.Within(Steps steps) -> {
                    return "\nThe runs part between the steps %d and %d. To see the event, end the test sooner, or keep more events with plan.recorder(new TraceRecorder(1_000_000))."
                            .formatted(steps.from(), steps.to());
                }
            }
        return "";
    }

    @Override
    public void afterEach(ExtensionContext context) {
        if (!clusters.isEmpty() || outcome != null) {
            context.publishReportEntry(Map.of("seed", Long.toString(seed), "trace", trace()));
            // Maven shows no such entries, and who names seeds wants to compare their runs
            if (System.getProperty(SeedList.PROPERTY) != null)
                System.out.println("seed " + seed + ", trace " + trace());
        }
        clusters.forEach(SimulatedCluster::close);
        clusters.clear();
        if (first != null) first.kept = null;
    }

    private SeedFailed failed(ExtensionContext context, Throwable cause) {
        String test = context.getRequiredTestClass().getSimpleName() + "#"
                + context.getRequiredTestMethod().getName();
        String replay = "mvn test -Dtest='%s' -D%s=%d".formatted(test, SeedList.PROPERTY, seed);
        return new SeedFailed(seed, trace(), replay, cause);
    }

    /** The hashes of what was run so far. */
    private String trace() {
        List<String> hashes = new ArrayList<>();
        ScenarioRunner.Outcome ended = outcome;
        if (ended != null) hashes.add("%016x".formatted(ended.traceHash()));
        for (SimulatedCluster cluster : clusters) hashes.add("%016x".formatted(cluster.traceHash()));
        return String.join(" ", hashes);
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        return type == ClusterPlan.class || type == Seeds.class || scenario.isPresent() && isResult(type);
    }

    @Override
    public @Nullable Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        if (type == Seeds.class) return new Seeds(seed);
        ScenarioRunner.Outcome ended = outcome;
        if (ended != null && isResult(type)) return ended.result();
        return SimulatedCluster.named("simulated").seed(seed).order(order).whenStarted(clusters::add);
    }

    private static boolean isResult(Class<?> type) {
        return RUNNER.map(ScenarioRunner::resultType).filter(type::equals).isPresent();
    }
}
