package dev.darm.ledger;

import dev.darm.ledger.block.AbridgedBlock;
import dev.darm.ledger.block.Block;
import dev.darm.ledger.block.CommittedBlock;
import dev.darm.ledger.block.Evidence;
import dev.darm.ledger.consensus.ConsensusRecord;
import java.util.List;

/** An entry that must be durable, in the log of votes or in the chain. */
public sealed interface LedgerEntry {

    /** Something that this validator must remember; for the log of votes. */
    record Remember(ConsensusRecord<Block> record) implements LedgerEntry {}

    /** A validator that was caught, until a block names it; for the log of votes. */
    record Accuse(Evidence evidence) implements LedgerEntry {}

    /** The next block; for the chain. */
    record Commit(CommittedBlock block) implements LedgerEntry {}

    /** The next blocks, which nobody in reach gave whole; for the chain. */
    record Follow(List<AbridgedBlock> run) implements LedgerEntry {}
}
