package dev.darm.node;

import java.util.ArrayList;
import java.util.List;

/**
 * The delays of the heartbeats that one node hears, of all its peers together. When those of most peers come late, the machines or the network
 * are slow, and who is silent is slow too, and not gone. So the pauses that were seen tell how long to wait for the next heartbeat.
 *
 * <p>Times are in milliseconds of any clock that is never set.
 */
final class HeartbeatDelays {

    /** A pause is remembered for one to two such times. */
    private static final long REMEMBERED = 90_000;

    /** So many times the pause that is usual now may the next one take: what is slow gets slower before it gets better. */
    private static final int SLOWER = 3;

    /** After so long even a very slow node is given up: its place must be taken. */
    private static final long LONGEST = 60_000;

    /** A peer is new until it was heard for so long. Its first heartbeat may be one that Akka makes up, a second after it asked for one. */
    private static final long NEW = 30_000;

    /** Those that were heard lately. */
    private final List<Peer> peers = new ArrayList<>();

    private final long earlyPause;

    /** @param earlyPause how long a new peer may be silent, whatever pauses were seen; a minute at most counts */
    HeartbeatDelays(long earlyPause) {
        this.earlyPause = Math.min(LONGEST, earlyPause);
    }

    /** The pauses between the heartbeats of one peer. */
    static final class Peer {

        private final long met;
        private long last;
        private long began;
        private long longest;
        private long longestBefore;

        private Peer(long now) {
            met = now;
            last = now;
            began = now;
        }

        private void heartbeat(long now) {
            turn(now);
            longest = Math.max(longest, now - last);
            last = now;
        }

        private void turn(long now) {
            if (now - began < REMEMBERED) return;
            longestBefore = now - began < 2 * REMEMBERED ? longest : 0;
            longest = 0;
            began = now;
        }

        private long longestPause(long now) {
            turn(now);
            return Math.max(longest, longestBefore);
        }
    }

    /** The first heartbeat of a peer, or the first after a long silence, which tells of no pause. */
    synchronized Peer first(long now) {
        forget(now);
        Peer peer = new Peer(now);
        peers.add(peer);
        return peer;
    }

    /** A heartbeat of {@code peer}; returns what to call with the next one. */
    synchronized Peer heartbeat(Peer peer, long now) {
        if (!peers.contains(peer)) return first(now);
        peer.heartbeat(now);
        return peer;
    }

    /** Whether the silence of {@code peer} is no longer than it may be in a fleet as slow as this one. */
    synchronized boolean mayBeSlow(Peer peer, long now) {
        long silence = now - peer.last;
        return silence <= patience(now) || peer.last - peer.met < NEW && silence <= earlyPause;
    }

    private void forget(long now) {
        peers.removeIf(peer -> now - peer.last > REMEMBERED);
    }

    /** How long a peer may be silent, for all that its fleet does lately. */
    synchronized long patience(long now) {
        forget(now);
        long[] pauses = peers.stream()
                .filter(peer -> peer.last > peer.met)
                .mapToLong(peer -> peer.longestPause(now))
                .sorted()
                .toArray();
        // the one in the middle: a peer that is dead, or cut off for a while, says nothing of the others
        return pauses.length == 0 ? 0 : Math.min(LONGEST, SLOWER * pauses[(pauses.length - 1) / 2]);
    }
}
