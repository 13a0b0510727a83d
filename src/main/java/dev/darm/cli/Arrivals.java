package dev.darm.cli;

import dev.darm.cli.Arrival.Stage;
import dev.darm.cli.deployment.Deployment;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.cli.deployment.NodeProcess;
import dev.darm.cli.deployment.Progress;
import dev.darm.node.ExitCode;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Waits until the nodes of a deployment are ready, for as long as they live and get on, and tells meanwhile what each does:
 * in one line that changes where somebody looks at a terminal, elsewhere in a line now and then.
 */
final class Arrivals {

    private static final long POLL_MILLIS = 400;
    private static final long LINE_EVERY_NANOS = TimeUnit.SECONDS.toNanos(8);

    /** So long a node has to answer when the time is up. */
    static final long LAST_LOOK_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** Usually the first node listens after a few seconds. */
    private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(40);

    /** So long the nodes may wait for one another without anything new. */
    private static final long STALL_MINUTES = 10;

    private final Deployment deployment;

    private final PrintWriter out;
    private final boolean terminal = Progress.terminal();
    private final long began = System.nanoTime();
    private String told = "";
    private long toldAt = began;
    private List<Arrival> before = List.of();
    private long movedAt = began;
    private boolean calledSlow;

    /** Those that have failed for good during this wait, and were not ready since: each is so only between two starts, and two seldom at once. */
    private final Map<String, Arrival> givenUp = new HashMap<>();

    Arrivals(Deployment deployment, PrintWriter out) {
        this.deployment = deployment;

        this.out = out;
    }

    /**
     * Returns when all nodes are ready.
     *
     * @param mostNanos so long at most
     * @throws Failure saying what keeps which node; the nodes go on
     */
    void await(long mostNanos) throws InterruptedException {
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        try {
            while (true) {
                List<Arrival> now = look(threads, mostNanos);
                if (now.stream().allMatch(node -> node.stage() == Stage.READY)) {
                    clear();
                    return;
                }
                remark(now);
                tell(now);
                check(now, mostNanos);
                Thread.sleep(POLL_MILLIS);
            }
        } finally {
            // a node that hangs is not waited for
            threads.shutdownNow();
        }
    }

    private List<Arrival> look(ExecutorService threads, long mostNanos) throws InterruptedException {
        List<NodeProcess> processes = deployment.processes();
        List<String> addresses = deployment.addresses();
        List<Future<Arrival>> asked = new ArrayList<>();
        for (int i = 0; i < processes.size(); i++) {
            NodeProcess process = processes.get(i);
            String address = addresses.get(i);
            asked.add(threads.submit(() -> Arrival.of(process, address, api())));
        }
        List<Arrival> found = new ArrayList<>();
        long since = System.nanoTime();
        for (Future<Arrival> one : asked) {
            while (!one.isDone()
                    && (System.nanoTime() - began < mostNanos || System.nanoTime() - since < LAST_LOOK_NANOS)) {
                // a node on a slow machine takes its time to answer
                Thread.sleep(POLL_MILLIS / 4);
                if (!before.isEmpty()) tell(before);
            }
            try {
                found.add(
                        one.isDone()
                                ? one.get()
                                : new Arrival(processes.get(found.size()).name(), Stage.SILENT, 0, ""));
            } catch (ExecutionException e) {
                throw new IllegalStateException(e.getCause());
            }
        }
        return found;
    }

    /** Says in lines that stay who has begun anew, and that the machine is slow: else the way to being ready would seem to have no end. */
    private void remark(List<Arrival> now) {
        for (int i = 0; i < before.size(); i++) {
            Stage was = before.get(i).stage();
            Arrival node = now.get(i);
            if (node.stage() == Stage.DOWN && was != Stage.DOWN) say(node.words(0) + ".");
        }
        boolean starting = now.stream().allMatch(node -> node.stage() == Stage.STARTING);
        if (starting && !calledSlow && System.nanoTime() - began > SLOW_NANOS) {
            calledSlow = true;
            say("This machine is slow or busy, so the start may take some minutes.");
        }
    }

    private void say(String line) {
        clear();
        out.println(line);
        out.flush();
        told = "";
    }

    private void check(List<Arrival> now, long mostNanos) {
        long time = System.nanoTime();
        boolean works = now.stream().anyMatch(node -> node.stage() == Stage.STARTING || node.stage() == Stage.READING);
        if (works || !now.equals(before)) movedAt = time;
        for (Arrival node : now) {
            boolean triedMeanwhile =
                    before.stream().anyMatch(was -> was.node().equals(node.node()) && was.stage() != Stage.FAILED);
            if (node.stage() == Stage.READY) givenUp.remove(node.node());
            else if (node.stage() == Stage.FAILED && triedMeanwhile) givenUp.put(node.node(), node);
        }
        before = now;
        List<Arrival> judged = now.stream()
                .map(node -> node.stage() == Stage.FAILED ? node : givenUp.getOrDefault(node.node(), node))
                .toList();
        if (judged.stream().allMatch(node -> node.stage() == Stage.READY || node.stage() == Stage.FAILED))
            throw notReady(judged, "");
        if (time - began > mostNanos)
            throw notReady(
                    now, "not ready after %d s (--timeout): ".formatted(TimeUnit.NANOSECONDS.toSeconds(mostNanos)));
        if (time - movedAt > TimeUnit.MINUTES.toNanos(STALL_MINUTES))
            throw notReady(now, "nothing has changed for %d min: ".formatted(STALL_MINUTES));
    }

    private Failure notReady(List<Arrival> now, String why) {
        clear();
        return new Failure(
                ExitCode.UNAVAILABLE,
                "%s%s.%nWhat runs goes on; see `./darm status` and `./darm logs`, or stop all with `./darm down`."
                        .formatted(why, unready(now)));
    }

    private static String unready(List<Arrival> now) {
        long highest = now.stream().mapToLong(Arrival::height).max().orElse(0);
        return now.stream()
                .filter(node -> node.stage() != Stage.READY)
                .map(node -> node.words(highest))
                .collect(Collectors.joining("; "));
    }

    private void tell(List<Arrival> now) {
        long ready = now.stream().filter(node -> node.stage() == Stage.READY).count();
        long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began);
        String line = "%d s: %d of %d ready; %s".formatted(seconds, ready, now.size(), unready(now));
        if (line.equals(told)) return;
        if (terminal) {
            // one row, for what is longer could not be written over
            out.print("\r\033[K" + brief(line, 79));
        } else {
            // also when nothing is new: silence would look like the end of it
            if (System.nanoTime() - toldAt < LINE_EVERY_NANOS) return;
            out.println(brief(line, 400));
        }
        out.flush();
        told = line;
        toldAt = System.nanoTime();
    }

    private static String brief(String line, int most) {
        return line.length() <= most ? line : line.substring(0, most - 1) + "…";
    }

    private void clear() {
        if (terminal && !told.isEmpty()) out.print("\r\033[K");
        out.flush();
    }

    /** Anew for each look, as a first start makes the token. */
    private NodeApi api() {
        return new NodeApi(deployment.addresses(), deployment.token());
    }
}
