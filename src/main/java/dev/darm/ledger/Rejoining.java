package dev.darm.ledger;

import dev.darm.crypto.PublicKey;
import dev.darm.ledger.block.Block;
import dev.darm.ledger.block.CommittedBlock;
import dev.darm.ledger.block.ValidatorSet;
import dev.darm.ledger.consensus.ConsensusRecord;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/**
 * The silence of a validator that is rejoining after a start. Its disk may be empty or an old copy, which it cannot know; so it signs nothing until it has
 * the blocks that the nodes in reach had when it came. Else it might vote anew on a decided height, and a quorum of such nodes would fork the chain.
 *
 * <p>Who claims a height and gives no blocks delays it by {@link #PATIENCE_TICKS}, once a start.
 */
final class Rejoining {

    /** So many ticks without a block it waits at most, counted while another node is in reach. Chosen. */
    static final int PATIENCE_TICKS = 10;

    private static final long UNKNOWN = Long.MAX_VALUE;

    private final String node;
    private final CatchUp catchUp;
    private long goal = UNKNOWN;
    private long heightAtTick = -1;
    private int waited;
    private boolean over;
    private boolean warned;

    Rejoining(String node, CatchUp catchUp) {
        this.node = node;
        this.catchUp = catchUp;
    }

    /** Whether the node, whose chain reaches {@code height}, is still to be silent. Once it is not, that stays so. */
    boolean lasts(long height, ValidatorSet validators, SortedSet<String> connected) {
        if (over) return false;
        long power = validators.members().stream()
                .filter(member -> member.name().equals(node) || connected.contains(member.name()))
                .mapToLong(ValidatorSet.Member::power)
                .sum();
        if (goal == UNKNOWN
                && power >= validators.quorumPower()
                && connected.stream().allMatch(peer -> catchUp.height(peer) >= 0)) goal = catchUp.highest();
        over = height >= goal;
        return !over;
    }

    void tick(long height, SortedSet<String> connected) {
        if (height > heightAtTick || connected.isEmpty()) waited = 0;
        heightAtTick = height;
        over |= ++waited > PATIENCE_TICKS;
    }

    /** The warning, once, if {@code fetched} bears the signature of {@code own} key though the {@code recalled} log of votes has nothing of its height. */
    Optional<Said.Forgot> loss(CommittedBlock fetched, PublicKey own, List<ConsensusRecord<Block>> recalled) {
        if (over
                || warned
                || fetched.certificate().precommits().stream()
                        .noneMatch(vote -> vote.validator().equals(own))
                || recalled.stream().anyMatch(record -> record.height() >= fetched.height())) return Optional.empty();
        warned = true;
        return Optional.of(new Said.Forgot(fetched.height()));
    }
}
