package dev.darm.ledger;

import dev.darm.codec.WireMessage;
import dev.darm.crypto.PublicKey;
import dev.darm.ledger.block.ValidatorSet;
import java.util.Comparator;
import java.util.List;

/**
 * The status of a node's ledger.
 *
 * @param node the node's name
 * @param height of the last committed block, 0 when there is none
 * @param round of the height in progress, −1 when nothing is in progress
 * @param step what the validator waits for, in a word: idle, propose, prevote, precommit, decided or follows; stalled after some ten seconds of work at one height; stopped where this build cannot go on; forked where a second chain was seen
 * @param validators of the next block, in the order in which they propose
 * @param standing in words: why the chain moves or does not
 * @param waitingPayloads payloads that wait for a block here
 * @param waitingBytes their bytes
 * @param voteSyncs how often the log of votes was made durable since the start
 * @param blockSyncs how often the chain was made durable since the start
 */
public record LedgerStatus(
        String node,
        long height,
        int round,
        String step,
        List<Seat> validators,
        String standing,
        int waitingPayloads,
        long waitingBytes,
        long voteSyncs,
        long blockSyncs)
        implements WireMessage {

    static final String STALLED = "stalled";
    public static final String STOPPED = "stopped";
    public static final String FORKED = "forked";

    /** The step of a node that has no seat, or another key than its seat's. */
    public static final String FOLLOWS = "follows";

    /** Whether the chain does not move here though it should, or has a rival; {@link #standing} says why. */
    public boolean isStuck() {
        return step.equals(STALLED) || step.equals(STOPPED) || step.equals(FORKED);
    }

    /** The least power that is more than two thirds of the total. */
    public long quorumPower() {
        return ValidatorSet.quorumOf(validators.stream().mapToLong(Seat::power).sum());
    }

    /** The height that validators with more than a third of the power say they have reached, so that one at least is honest; 0 when it is unknown. */
    public long heightElsewhere() {
        long total = validators.stream().mapToLong(Seat::power).sum();
        long power = 0;
        for (Seat seat : validators.stream()
                .filter(seat -> !seat.name().equals(node))
                .sorted(Comparator.comparingLong(Seat::height).reversed())
                .toList()) {
            power += seat.power();
            if (3 * power > total) return Math.max(0, seat.height());
        }
        return 0;
    }

    /** Whether enough other validators have told their height for {@link #heightElsewhere} to be known, or as many as there are, or as {@code others} run. */
    public boolean hasHeardHeights(int others) {
        List<Seat> rest =
                validators.stream().filter(seat -> !seat.name().equals(node)).toList();
        List<Seat> told = rest.stream().filter(seat -> seat.height() >= 0).toList();
        // one alone is not believed, but neither is an empty chain beside it
        if (others > 0 && height == 0 && told.stream().anyMatch(seat -> seat.height() > 0)) return false;
        return told.size() >= Math.min(others, rest.size())
                || 3 * told.stream().mapToLong(Seat::power).sum()
                        > validators.stream().mapToLong(Seat::power).sum();
    }

    /** The power of the validators that are connected. */
    public long powerInReach() {
        return validators.stream()
                .filter(Seat::connected)
                .mapToLong(Seat::power)
                .sum();
    }

    /** Whether the connected validators can decide a block. */
    public boolean hasQuorumInReach() {
        return powerInReach() >= quorumPower();
    }

    /** The names of the validators that are not connected. */
    public List<String> outOfReach() {
        return validators.stream()
                .filter(seat -> !seat.connected())
                .map(Seat::name)
                .toList();
    }

    /** A validator as this node sees it: whether it is connected, and how far its chain is known to reach (−1: unknown). */
    public record Seat(String name, PublicKey key, int power, boolean connected, long height) {}
}
