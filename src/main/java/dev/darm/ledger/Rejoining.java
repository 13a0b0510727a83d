package dev.darm.ledger;

import dev.darm.crypto.PublicKey;
import dev.darm.ledger.block.Block;
import dev.darm.ledger.block.CommittedBlock;
import dev.darm.ledger.block.ValidatorSet;
import dev.darm.ledger.consensus.ConsensusRecord;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;

/**
 * The silence of a validator that is rejoining after a start. Its disk may be empty or an old copy, which it cannot know; so it signs nothing until it has
 * the blocks that the nodes in reach had when it came. Else it might vote anew on a decided height, and a quorum of such nodes would fork the chain.
 *
 * <p>Who claims a height and gives no blocks keeps it silent only while the chain moves without it, and {@link #PATIENCE_TICKS} longer.
 */
final class Rejoining {

    /** So many ticks without a block it waits at most, counted while a quorum is in reach. Chosen. */
    static final int PATIENCE_TICKS = 10;

    private final String node;
    private final CatchUp catchUp;
    private final Set<String> heard = new HashSet<>();

    /** The highest of the heights that the peers told first: it need not run after a chain that grows. */
    private long goal;

    private long heightAtTick = -1;
    private int waited;
    private boolean over;
    private boolean warned;

    Rejoining(String node, CatchUp catchUp) {
        this.node = node;
        this.catchUp = catchUp;
    }

    /** Whether the node, whose chain reaches {@code height}, is to be silent now. */
    boolean lasts(long height, ValidatorSet validators, SortedSet<String> connected) {
        if (over) return false;
        for (String peer : connected)
            if (catchUp.height(peer) >= 0 && heard.add(peer)) goal = Math.max(goal, catchUp.height(peer));
        return !hasQuorum(validators, connected)
                || !heard.containsAll(connected)
                || height < Math.min(goal, catchUp.highest());
    }

    /** The node begins a height. */
    void end() {
        over = true;
    }

    void tick(long height, ValidatorSet validators, SortedSet<String> connected) {
        boolean moved = height > heightAtTick && heard.containsAll(connected);
        heightAtTick = height;
        waited = !moved && lasts(height, validators, connected) && hasQuorum(validators, connected) ? waited + 1 : 0;
        over |= waited >= PATIENCE_TICKS;
    }

    private boolean hasQuorum(ValidatorSet validators, SortedSet<String> connected) {
        return validators.powerOf(member -> member.name().equals(node) || connected.contains(member.name()))
                >= validators.quorumPower();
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
