package dev.darm.node;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import dev.darm.branch.BranchLedger;
import dev.darm.branch.record.Authors;
import dev.darm.broadcast.BroadcastSettings;
import dev.darm.broadcast.Broadcaster;
import dev.darm.ledger.BlockCopy;
import dev.darm.ledger.BlockCopySettings;
import dev.darm.ledger.CassandraBlocks;
import dev.darm.ledger.LedgerSettings;
import dev.darm.ledger.Validator;
import dev.darm.ledger.block.PayloadRules;
import dev.darm.ledger.block.ValidatorSet;
import dev.darm.ledger.chain.Chain;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The chain of a node, and what hangs on it: the validator, the tree along which blocks spread, branch ledgers, and the copy
 * of blocks in Cassandra.
 *
 * @param authors whose records in branches are believed
 * @param branches empty on a node that keeps no copies of branches
 * @param copy empty unless blocks are copied
 */
record ChainActors(
        ActorRef<Validator.Command> ledger,
        ActorRef<Broadcaster.Command> broadcast,
        Authors authors,
        Optional<ActorRef<BranchLedger.Command>> branches,
        Optional<ActorRef<BlockCopy.Command>> copy) {

    private static final String VOTES = "votes";

    /** Opens the chain on disk. */
    static Chain open(NodeGround ground) throws IOException {
        LedgerSettings settings = LedgerSettings.of(ground.darm());
        Chain chain = Chain.open(
                ground.world().disk(),
                ground.logs().watched(),
                ground.genesis(),
                settings.keepBlocks(),
                NodeGround::told);
        try {
            if (settings.trusted().isPresent()) chain.require(settings.trusted().get());
            return chain;
        } catch (IOException e) {
            chain.close();
            throw e;
        }
    }

    /**
     * @param rules what payloads must keep to
     * @param seats told of the validators whenever they change
     */
    static ChainActors start(NodeGround ground, Chain chain, PayloadRules rules, Consumer<ValidatorSet> seats)
            throws IOException {
        ActorContext<NodeGuardian.Command> context = ground.context();
        Config darm = ground.darm();
        ValidatorSet validators = chain.state().validators();
        boolean seated = ground.material()
                .signingKey()
                .filter(key -> validators.enrols(ground.name(), key.publicKey()))
                .isPresent();
        if (seated && chain.height() > 0 && !ground.world().disk().exists(VOTES))
            context.getLog()
                    .warn(
                            "this validator has {} blocks and no log of its votes. If it has voted with its key before, it may now contradict itself"
                                    + " and lose its seat: give it another key (docs/operations.md, \"Damage, copies and restoring\")",
                            chain.height());
        ActorRef<Validator.Command> ledger = context.spawn(
                Validator.create(
                        new Validator.Ground(
                                ground.name(),
                                ground.material().signingKey(),
                                chain,
                                ground.log(VOTES, ground.logs().watched()),
                                rules),
                        LedgerSettings.of(darm)),
                "ledger",
                NodeGround.DISK);
        ActorRef<Broadcaster.Command> broadcast =
                context.spawn(Broadcaster.create(ground.name(), BroadcastSettings.of(darm)), "broadcast");
        ledger.tell(new Validator.SpreadBy(broadcast));
        ledger.tell(new Validator.WatchValidators(context.spawn(
                Behaviors.<ValidatorSet>receiveMessage(now -> {
                    seats.accept(now);
                    return Behaviors.same();
                }),
                "heads")));
        Authors authors = new Authors(ground.material().authors());
        authors.add(ground.genesis().validators());
        return new ChainActors(
                ledger, broadcast, authors, NodeBranches.start(ground, authors, ledger), copy(ground, ledger));
    }

    private static Optional<ActorRef<BlockCopy.Command>> copy(NodeGround ground, ActorRef<Validator.Command> ledger) {
        BlockCopySettings settings = BlockCopySettings.of(ground.darm());
        if (!settings.on()) return Optional.empty();
        ActorContext<NodeGuardian.Command> context = ground.context();
        CassandraBlocks blocks = new CassandraBlocks(context.getSystem(), settings, ground.genesis(), ground.name());
        return Optional.of(context.spawn(BlockCopy.create(ledger, blocks), "block-copy"));
    }
}
