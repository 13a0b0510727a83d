package dev.darm.memory.shortterm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.Memories;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.claim.Validation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NominationQueueTest {

    private static final Instant START = Instant.parse("2026-01-02T03:04:05Z");

    private final NominationQueue queue = new NominationQueue(0.5, 0.7);

    @Test
    void aSmallNewDocumentGoesBeforeTheRestOfALargeOne() {
        for (int i = 0; i < 1_000; i++) queue.put(entry("large.md", i, 0.8, START));
        List<Hash> small = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            StmEntry entry = entry("small.md", i, 0.8, START.plusSeconds(60));
            queue.put(entry);
            small.add(entry.id());
        }

        assertThat(queue.first(64, Duration.ZERO, Set.of(), START.plusSeconds(60)))
                .containsAll(small);
    }

    @Test
    void salientClaimsGoFirstAndDullOnesNever() {
        StmEntry plain = entry("a.md", 1, 0.6, START);
        StmEntry salient = entry("b.md", 2, 0.9, START.plusSeconds(1));
        queue.put(plain);
        queue.put(salient);
        queue.put(entry("c.md", 3, 0.4, START));

        assertThat(queue.first(9, Duration.ZERO, Set.of(), START.plusSeconds(1)))
                .containsExactly(salient.id(), plain.id());
        assertThat(queue.first(1, Duration.ZERO, Set.of(salient.id()), START.plusSeconds(1)))
                .containsExactly(plain.id());
    }

    @Test
    void aClaimWaitsForItsAgeAndLeavesWhenItIsVotedOn() {
        StmEntry entry = entry("a.md", 1, 0.6, START);
        queue.put(entry);

        assertThat(queue.first(9, Duration.ofSeconds(2), Set.of(), START.plusSeconds(1)))
                .isEmpty();
        assertThat(queue.first(9, Duration.ofSeconds(2), Set.of(), START.plusSeconds(2)))
                .containsExactly(entry.id());

        queue.put(entry.in(StmEntry.State.VOTING, START, 0));
        assertThat(queue.first(9, Duration.ZERO, Set.of(), START)).isEmpty();

        queue.put(entry.in(StmEntry.State.PENDING, START, 0));
        assertThat(queue.first(9, Duration.ZERO, Set.of(), START)).containsExactly(entry.id());
    }

    /** Else the claims of a node whose clock was a year ahead would wait for a year. */
    @Test
    void aClaimFromTheFutureDoesNotWait() {
        StmEntry entry = entry("a.md", 1, 0.6, START.plus(Duration.ofDays(400)));
        queue.put(entry);

        assertThat(queue.first(9, Duration.ofSeconds(60), Set.of(), START)).containsExactly(entry.id());
    }

    private static StmEntry entry(String uri, int number, double salience, Instant at) {
        Claim claim = Claim.of("Station %d of %s is called Kettle.".formatted(number, uri));
        return new StmEntry(
                claim.id(),
                claim,
                List.of(""),
                Memories.vector("one"),
                0.9,
                0.1,
                salience,
                List.of(new SourceRef(uri, 1, Hash.of(uri))),
                List.of(),
                new Validation(1, 1, 1),
                StmEntry.State.PENDING,
                at,
                0,
                1_000,
                at,
                0,
                0,
                List.of());
    }
}
