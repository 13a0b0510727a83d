package dev.darm.ledger;

import com.typesafe.config.Config;
import dev.darm.ledger.block.Block;
import dev.darm.ledger.block.Payload;
import dev.darm.ledger.consensus.Timeouts;
import dev.darm.ledger.light.TrustedBlock;
import dev.darm.settings.Checked;
import java.time.Duration;
import java.util.Optional;

/**
 * The keys {@code darm.ledger.*}; {@code reference.conf} has the unit, the range and the reason of each.
 *
 * @param timeouts how long a round waits
 * @param gossipInterval how often the chain's height is told to the other nodes, and the shortest pause before a waiting payload is told again
 * @param blockPayloads payloads in a block that this node proposes
 * @param blockBytes bytes of content in a block that this node proposes
 * @param mempool bounds of what waits
 * @param clockDrift how far a fresh block's time may lie after this node's clock
 * @param responseBytes of blocks after which an answer to a node that lags ends
 * @param keepBlocks how many of the last blocks are kept whole; 0 for all
 * @param copied whether no block gives up being whole before it is copied elsewhere
 * @param trusted a block that the chain must lead through
 * @param mayJoin whether a head may start that the genesis does not enrol
 */
public record LedgerSettings(
        Timeouts timeouts,
        Duration gossipInterval,
        int blockPayloads,
        long blockBytes,
        Mempool.Limits mempool,
        Duration clockDrift,
        int responseBytes,
        long keepBlocks,
        boolean copied,
        Optional<TrustedBlock> trusted,
        boolean mayJoin) {

    private static final Duration LONGEST = Duration.ofHours(1);

    /** Reads {@code darm.ledger.*} of the {@code darm} section; a key out of range is refused with what was expected. */
    public static LedgerSettings of(Config darm) {
        Checked ledger = Checked.section(darm, "ledger");
        return new LedgerSettings(
                new Timeouts(
                        wait(ledger, "timeouts.propose"),
                        wait(ledger, "timeouts.prevote"),
                        wait(ledger, "timeouts.precommit"),
                        duration(ledger, "timeouts.repeat")),
                duration(ledger, "gossip-interval"),
                ledger.integer("block.payloads", 1, Block.MAX_PAYLOADS),
                ledger.bytes("block.bytes", Payload.MAX_BYTES, Block.MAX_CONTENT_BYTES),
                new Mempool.Limits(
                        ledger.integer("mempool.payloads", 1, 10_000_000),
                        ledger.bytes("mempool.bytes", Payload.MAX_BYTES, 1L << 34),
                        ledger.integer("mempool.remembered", 0, 10_000_000)),
                duration(ledger, "clock-drift"),
                ledger.size("response-bytes", 1, 1 << 20),
                ledger.whole("keep-blocks", 0, Long.MAX_VALUE),
                BlockCopySettings.of(darm).on(),
                TrustedBlock.of(ledger.config()),
                ledger.flag("may-join"));
    }

    private static Timeouts.Wait wait(Checked ledger, String path) {
        return new Timeouts.Wait(duration(ledger, path + ".initial"), duration(ledger, path + ".growth"));
    }

    private static Duration duration(Checked ledger, String path) {
        return ledger.duration(path, Duration.ofMillis(1), LONGEST);
    }
}
