package dev.darm.memory.consolidation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.encoding.ClaimExtractor;
import dev.darm.memory.longterm.ClaimBody;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RetractionsTest {
    private static final Instant NOW = Instant.EPOCH;

    private final Retractions retractions = new Retractions();

    @Test
    void thoseThatMayNeverPassKeepNoOtherWaiting() {
        List<Hash> noted = note(4);

        retractions.foundEarly(noted.subList(0, 1), Set.of(), NOW);
        retractions.makeUndecided(noted.get(1));

        assertThat(retractions.dueCount()).isEqualTo(2);
        assertThat(retractions.next(2, 1, body(2).claim().id()::equals)).containsExactly(body(3), body(1), body(0));
    }

    @Test
    void anEarlyOneIsGivenUpInTimeUnlessItsClaimMayStillPass() {
        List<Hash> noted = note(2);

        assertThat(retractions.foundEarly(noted, Set.of(), NOW)).isEmpty();
        assertThat(retractions.foundEarly(noted, Set.of(), NOW.plusSeconds(60))).isEmpty();
        assertThat(retractions.foundEarly(
                        noted,
                        Set.of(body(0).claim().id()),
                        NOW.plus(Retractions.AWAITED).plusSeconds(1)))
                .containsExactly(noted.get(1));
    }

    @Test
    void ofTooManyEarlyOnesTheFirstAreGivenUpSooner() {
        List<Hash> noted = note(Retractions.MOST_EARLY + 2);

        assertThat(retractions.foundEarly(noted, Set.of(), NOW)).isEmpty();
        assertThat(retractions.foundEarly(
                        noted, Set.of(), NOW.plus(Retractions.BRIEFLY).plusSeconds(1)))
                .isEqualTo(noted.subList(0, 2));
    }

    @Test
    void aHeadReadsADocumentOnceForAllThatIsTakenOutOfIt() {
        List<Passage> read = new ArrayList<>();
        Reading reading = new Reading(passage -> {
            read.add(passage);
            return ClaimExtractor.extract(passage);
        });
        Passage stays = new Passage("a.md", 1, "", body(0).claim().text(), Optional.empty());
        reading.take("a.md", Optional.of(new Document("a.md", NOW, List.of(stays))));

        assertThat(IntStream.range(0, 3).mapToObj(number -> reading.gone(body(number))))
                .containsExactly(new Finding.StillSaid("a.md"), new Finding.Gone(), new Finding.Gone());
        assertThat(read).containsExactly(stays);
    }

    private List<Hash> note(int count) {
        for (int number = 0; number < count; number++) retractions.add(body(number));
        return retractions.bodies().stream().map(ClaimBody::hash).toList();
    }

    private static ClaimBody body(int number) {
        return new ClaimBody(
                Claim.of("The shed S" + number + " holds two ladders."),
                List.of(new SourceRef("a.md", 1, Hash.ZERO)),
                "");
    }
}
