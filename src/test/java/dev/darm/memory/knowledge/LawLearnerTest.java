package dev.darm.memory.knowledge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.Triple;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LawLearnerTest {

    private static final RelationLaw BOTH_WAYS = new RelationLaw(RelationLaw.Kind.SYMMETRIC, "mirror", "mirror", true);

    private final LawLearner learner = new LawLearner(List.of());
    private final List<Claim> mirrors = IntStream.range(0, 5)
            .boxed()
            .flatMap(i -> Stream.of(new Triple("a" + i, "mirrors", "b" + i), new Triple("b" + i, "mirrors", "a" + i)))
            .map(Claim::of)
            .toList();

    private void put(Claim claim) {
        learner.put(claim.id(), claim);
    }

    @Test
    void aLawGoesWithTheClaimsThatShowedIt() {
        mirrors.forEach(this::put);
        assertThat(learner.learn()).contains(List.of(BOTH_WAYS));

        mirrors.subList(0, 4).forEach(claim -> learner.remove(claim.id()));
        assertThat(learner.learn()).contains(List.of());
    }

    @Test
    void aLargeMemoryIsReadInPiecesAndOnlyItsLatestClaims() {
        mirrors.forEach(this::put);
        for (int i = 0; i < LawLearner.LATEST; i++) put(Claim.of(new Triple("hub", "feeds", "c" + i)));

        assertThat(Stream.generate(learner::learn).takeWhile(Optional::isEmpty)).hasSize(49);
        assertThat(learner.learn()).contains(List.of());
    }
}
