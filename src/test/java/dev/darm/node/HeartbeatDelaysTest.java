package dev.darm.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeartbeatDelaysTest {

    private static final long SECOND = 1_000;

    private final HeartbeatDelays delays = new HeartbeatDelays(20 * SECOND);
    private final List<HeartbeatDelays.Peer> peers = new ArrayList<>();

    private void hear(int count, long from, long until, long every) {
        while (peers.size() < count) peers.add(delays.first(from));
        for (long now = from + every; now <= until; now += every)
            for (int i = 0; i < count; i++) peers.set(i, delays.heartbeat(peers.get(i), now));
    }

    @Test
    void aSilentPeerOfAFastFleetGetsNoTimeMoreThanAkkaGivesIt() {
        hear(4, 0, 60 * SECOND, SECOND);

        assertThat(delays.patience(60 * SECOND)).isEqualTo(3 * SECOND);
    }

    @Test
    void aFleetWhoseHeartbeatsComeLateIsWaitedForAndNotForEver() {
        hear(4, 0, 60 * SECOND, 10 * SECOND);

        assertThat(delays.mayBeSlow(peers.getFirst(), 85 * SECOND)).isTrue();
        assertThat(delays.mayBeSlow(peers.getFirst(), 95 * SECOND)).isFalse();
        hear(4, 60 * SECOND, 200 * SECOND, 35 * SECOND);
        assertThat(delays.patience(200 * SECOND)).isEqualTo(60 * SECOND);
    }

    @Test
    void onePeerThatWasCutOffDoesNotMakeTheOthersSlow() {
        hear(4, 0, 30 * SECOND, SECOND);
        for (long now = 31 * SECOND; now <= 50 * SECOND; now += SECOND)
            for (int i = 1; i < 4; i++) delays.heartbeat(peers.get(i), now);
        delays.heartbeat(peers.getFirst(), 50 * SECOND);

        assertThat(delays.patience(50 * SECOND)).isEqualTo(3 * SECOND);
    }

    @Test
    void peersThatGreetEachOtherOnASlowMachineMayBeSilentBeforeAnyPauseWasSeen() {
        hear(3, 0, 4 * SECOND, SECOND);

        assertThat(delays.mayBeSlow(peers.getFirst(), 24 * SECOND)).isTrue();
        assertThat(delays.mayBeSlow(peers.getFirst(), 25 * SECOND)).isFalse();
    }

    @Test
    void noNewPeerIsWaitedForLongerThanAMinute() {
        HeartbeatDelays slow = new HeartbeatDelays(125 * SECOND);

        assertThat(slow.mayBeSlow(slow.first(0), 61 * SECOND)).isFalse();
    }

    @Test
    void aPeerThatWasHeardSteadilyForHalfAMinuteIsNewNoMore() {
        hear(3, 0, 30 * SECOND, SECOND);
        HeartbeatDelays.Peer newcomer = delays.first(30 * SECOND);

        assertThat(delays.mayBeSlow(peers.getFirst(), 36 * SECOND)).isFalse();
        assertThat(delays.mayBeSlow(newcomer, 36 * SECOND)).isTrue();
    }

    @Test
    void peersThatWereHeardOnceDoNotMakeASlowFleetSeemFast() {
        hear(2, 0, 60 * SECOND, 10 * SECOND);
        for (int i = 0; i < 3; i++) delays.first(60 * SECOND);

        assertThat(delays.patience(61 * SECOND)).isEqualTo(30 * SECOND);
    }

    @Test
    void aFleetThatIsFastAgainIsPatientNoLonger() {
        hear(4, 0, 60 * SECOND, 10 * SECOND);
        hear(4, 60 * SECOND, 300 * SECOND, SECOND);

        assertThat(delays.patience(300 * SECOND)).isEqualTo(3 * SECOND);
    }
}
