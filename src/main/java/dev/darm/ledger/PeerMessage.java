package dev.darm.ledger;

import dev.darm.codec.WireMessage;
import dev.darm.ledger.block.AbridgedBlock;
import dev.darm.ledger.block.Block;
import dev.darm.ledger.block.CommittedBlock;
import dev.darm.ledger.block.ConsensusMessage;
import dev.darm.ledger.block.Payload;
import dev.darm.ledger.block.RoundStatement;
import dev.darm.ledger.block.Vote;
import java.util.List;

/** A message between the ledgers of two nodes. {@code from} is the name of the node that sends. */
public sealed interface PeerMessage extends WireMessage {

    String from();

    @Override
    default String speaker() {
        return from();
    }

    /** A proposal or a vote, first or repeated. */
    record Spoken(String from, ConsensusMessage message) implements PeerMessage {}

    /** Votes of others, passed on together: a polka, or the precommits by which a round was left. */
    record Polka(String from, List<Vote> votes) implements PeerMessage {}

    /** A statement to the proposer of a round that the sender enters, with the blocks that the statement names: the fast path. */
    record Stated(String from, RoundStatement statement, List<Block> blocks) implements PeerMessage {}

    /** Payloads that wait for a block. */
    record Gossip(String from, List<Payload> payloads) implements PeerMessage {}

    /** How far the sender's chain reaches; told now and then, so that a node that lags notices. */
    record Reached(String from, long height) implements PeerMessage {}

    /** Asks for the committed blocks from height {@code first} on. */
    record BlockRequest(String from, long first) implements PeerMessage {}

    /** Committed blocks in the order of their heights, asked for or not: about a mebibyte, but at least one. */
    record BlockResponse(String from, long chainHeight, List<CommittedBlock> blocks) implements PeerMessage {}

    /** Abridged blocks, for who asked for some that the sender no longer has whole; the last has its certificate. */
    record RunResponse(String from, long chainHeight, List<AbridgedBlock> run) implements PeerMessage {}

    /** Which blocks the sender keeps whole: those from {@code oldest} on; an archive all, from 1 on. */
    record Keeps(String from, long oldest) implements PeerMessage {}
}
