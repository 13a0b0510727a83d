package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.agent.Outlook.Load;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What a node makes of the counts that it and the others take of what waits. */
class OutlookTest {

    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private final Outlook outlook = new Outlook();

    @Test
    void whatWaitsOnAllNodesIsAddedUp() {
        outlook.count(1, 20, 0, 0);
        outlook.hear("beta", new Load(2, 5, 0), 0);

        assertThat(outlook.waiting(SECOND)).isEqualTo(new Backlog.Waiting(3, 25, java.util.Optional.empty(), 21));
    }

    @Test
    void theTimeLeftFollowsFromTheClaimsOfTheLastMinute() {
        outlook.count(0, 100, 0, 0);
        outlook.count(0, 60, 20, 30 * SECOND);

        assertThat(outlook.own().perMinute()).isEqualTo(40);
        assertThat(outlook.waiting(30 * SECOND).left()).hasValue(Duration.ofSeconds(90));
    }

    @Test
    void nobodyCanTellTheTimeWhileDocumentsAreStillToBeRead() {
        outlook.count(0, 100, 0, 0);
        outlook.count(1, 60, 20, 30 * SECOND);

        assertThat(outlook.waiting(30 * SECOND).left()).isEmpty();
    }

    @Test
    void theWordOfANodeThatFellSilentIsDropped() {
        outlook.hear("beta", new Load(2, 5, 0), 0);

        assertThat(outlook.waiting(Outlook.KEPT.toNanos()).documents()).isEqualTo(2);
        assertThat(outlook.waiting(Outlook.KEPT.toNanos() + 1).documents()).isZero();
    }

    @Test
    void aNodeThatIsThroughCountsNoLonger() {
        outlook.hear("beta", new Load(2, 5, 0), 0);
        outlook.hear("beta", Load.NONE, SECOND);

        assertThat(outlook.waiting(SECOND).documents()).isZero();
    }

    @Test
    void whatWaitedOnANodeThatDiedCountsUntilItIsMissedAndOthersHaveTakenItOver() {
        outlook.hear("beta", new Load(2, 5, 0), 0);
        outlook.hear("gamma", new Load(1, 0, 0), 0);
        assertThat(outlook.waiting(15 * SECOND).documents()).isEqualTo(3);

        outlook.reach(Set.of("alpha", "gamma"), 15 * SECOND);
        outlook.reach(Set.of("alpha", "gamma"), 19 * SECOND);

        long handedOver = 15 * SECOND + Outlook.HANDOVER.toNanos();
        assertThat(outlook.waiting(handedOver).documents()).isEqualTo(3);
        assertThat(outlook.waiting(handedOver + 1).documents()).isEqualTo(1);
    }

    @Test
    void aRestDoesNotSlowThePaceDown() {
        outlook.count(0, 0, 500, 0);
        outlook.count(0, 100, 500, 50 * SECOND);
        outlook.count(0, 50, 550, 55 * SECOND);

        assertThat(outlook.waiting(55 * SECOND).left()).hasValue(Duration.ofSeconds(5));
    }
}
