package dev.darm.memory.consolidation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.longterm.Ballot;
import dev.darm.memory.longterm.ConsolidationRecord;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/** How nominations end of which not all has passed. */
final class ClosingTest {
    private static final Duration A_WHILE = Duration.ofMinutes(1);

    private static Claim told(Fleet fleet, String subject, int value) {
        Claim claim = Fleet.fact(subject, value);
        fleet.written.add(claim);
        fleet.heads.getFirst().remember(claim);
        return claim;
    }

    private static List<Claim> held(Fleet fleet) {
        return fleet.heads.getFirst().entries().stream()
                .filter(entry -> entry.standing().holds())
                .map(LongTermEntry::claim)
                .toList();
    }

    @Property(tries = 50)
    void aSplitIsClosedInWhateverOrderItsBallotsCome(@ForAll long seed) {
        Fleet fleet = new Fleet(4, 0, seed);
        Claim old = told(fleet, "the port", 1);
        for (Fleet.Head head : fleet.heads.subList(2, 4)) head.finds.put(old, new Finding.Ungrounded("it was edited"));
        fleet.run(A_WHILE);

        Claim edited = told(fleet, "the port", 2);
        fleet.run(A_WHILE);

        assertThat(held(fleet)).containsExactly(edited);
    }

    @Test
    void headsThatWereTooFewForHighStakesAreNotBound() {
        Fleet fleet = new Fleet(7, 0, 1);
        List<Fleet.Head> away = fleet.heads.subList(5, 7);
        away.forEach(Fleet.Head::crash);
        Claim old = told(fleet, "the insulin dose", 1);
        fleet.run(A_WHILE);
        fleet.heads.getFirst().shortTerm.remove(old);
        fleet.run(A_WHILE);

        away.forEach(Fleet.Head::start);
        Claim edited = told(fleet, "the insulin dose", 2);
        fleet.run(A_WHILE);

        assertThat(held(fleet)).containsExactly(edited);
    }

    @Test
    void whatAllRefuseCostsNoBlockAlsoWhileAHeadIsAway() {
        Fleet fleet = new Fleet(4, 0, 1);
        fleet.heads.getLast().crash();
        fleet.heads.getFirst().remember(Fleet.fact("the port", 1));
        fleet.run(Duration.ofSeconds(3));

        assertThat(fleet.chain).isEmpty();
        assertThat(fleet.heads.getFirst().shortTerm.values()).containsExactly(ConsolidatorOutput.Standing.REJECTED);
    }

    @Test
    void aWithdrawalThatAnotherHeadCutsOutOfItsRecordIsNominatedAgain() {
        Fleet fleet = new Fleet(4, 0, 1);
        Claim stale = told(fleet, "the port", 1);
        // between two nominations, so that the next has both
        fleet.run(A_WHILE.plusMillis(500));
        fleet.written.remove(stale);
        fleet.heads.getFirst().retract(stale);
        Claim fresh = told(fleet, "the floor", 2);
        // so it takes all four ballots for both to pass
        fleet.heads.get(2).finds.put(stale, new Finding.StillSaid("doc"));
        fleet.heads.get(3).finds.put(fresh, new Finding.Ungrounded("not here"));
        fleet.recorded = record -> {
            fleet.recorded = UnaryOperator.identity();
            List<Ballot> fewer = record.ballots().stream()
                    .filter(ballot ->
                            !ballot.voter().equals(fleet.heads.get(3).key.publicKey()))
                    .toList();
            List<ConsolidationRecord.Passed> left =
                    new Quorum(fleet.electorate, 6700, 1).passed(record.nomination(), fewer);
            assertThat(record.passed()).hasSize(2);
            assertThat(left).hasSize(1);
            return new ConsolidationRecord(record.nomination(), fewer, left, record.promotedAt());
        };

        fleet.run(A_WHILE);

        assertThat(held(fleet)).containsExactly(fresh);
    }
}
