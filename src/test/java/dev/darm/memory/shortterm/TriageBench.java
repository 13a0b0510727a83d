package dev.darm.memory.shortterm;

import dev.darm.memory.claim.Memories;
import dev.darm.world.Effect;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.stream.IntStream;

/** The share of its time in which a shard of short-term memory with all of a node's 10,000 claims is busy with its clock and with triage. */
final class TriageBench {

    private static final Duration WATCHED = Duration.ofHours(12);

    private TriageBench() {}

    private static void tell(StmCore core, StmRequest request, Instant now) {
        for (Effect<StmEvent, StmRequest, StmReply> effect : core.on(request, now))
            if (effect instanceof Effect.Persist<StmEvent, StmRequest, StmReply>(StmEvent event)) core.apply(event);
    }

    public static void main(String[] arguments) {
        MemorySettings settings = Memories.settings("short-term.shards = 1");
        StmCore core = new StmCore(settings);
        tell(
                core,
                new StmRequest.Remember(
                        IntStream.range(0, 10_000)
                                .mapToObj(number ->
                                        Memories.candidate("Relay R" + number + " is green.", number + ".md", 0.9))
                                .toList(),
                        1),
                Instant.EPOCH);
        long all = 0;
        long longest = 0;
        for (Instant now = Instant.EPOCH;
                now.isBefore(Instant.EPOCH.plus(WATCHED));
                now = now.plus(settings.shortTerm().tick())) {
            long from = System.nanoTime();
            tell(core, new StmRequest.Tick(true), now);
            all += System.nanoTime() - from;
            longest = Math.max(longest, System.nanoTime() - from);
        }
        System.out.printf(
                Locale.ROOT,
                "triage of %d claims: %.0f ms in %d hours, %.5f %% of the time; %.0f ms at once at most%n",
                core.held(),
                all / 1e6,
                WATCHED.toHours(),
                100.0 * all / WATCHED.toNanos(),
                longest / 1e6);
    }
}
