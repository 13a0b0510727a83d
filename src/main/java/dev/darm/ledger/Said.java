package dev.darm.ledger;

import dev.darm.broadcast.Acceptance;
import dev.darm.codec.Hash;
import dev.darm.ledger.block.Block;
import dev.darm.ledger.block.CommittedBlock;
import dev.darm.ledger.block.Evidence;
import dev.darm.ledger.block.ValidatorSet;
import java.util.List;
import java.util.SortedSet;
import java.util.stream.Collectors;

/** A message of a ledger to other nodes or its own. */
public sealed interface Said {

    record ToPeer(PeerMessage message) implements Said {}

    /** The blocks from height {@code first} on, which the shell reads from the chain. */
    record BlocksFrom(long first) implements Said {}

    record News(LedgerNews news) implements Said {}

    /** This node made a block. */
    record Made(BlockProposed block) implements Said {}

    /** Something for the log that an operator should look into. */
    sealed interface Warning extends Said {

        String words();
    }

    /** A validator was caught saying two different things where it may say one. */
    record Equivocation(Evidence evidence) implements Warning {

        @Override
        public String words() {
            return "validator %s said two different things at height %d round %d (%s): %s and %s"
                    .formatted(
                            evidence.validator(),
                            evidence.height(),
                            evidence.round(),
                            evidence.about(),
                            evidence.first().block(),
                            evidence.second().block());
        }
    }

    /** This validator has signed the block of {@code height}, and knew nothing of that when it started. */
    record Forgot(long height) implements Warning {

        @Override
        public String words() {
            return "this validator has signed block " + height
                    + " and has no record of it: its data were lost, or put back from a copy. It catches up before"
                    + " it votes, but may contradict itself on a block that was open: give it another key (docs/operations.md, \"Damage, copies and restoring\")";
        }
    }

    /** Other validators decide from the next block on. */
    record Succeeded(long height, ValidatorSet before, ValidatorSet after) implements Warning {

        @Override
        public String words() {
            if (before.words().equals(after.words()))
                return "the block of height %d gives another key to %s"
                        .formatted(
                                height,
                                after.members().stream()
                                        .filter(seat -> !before.members().contains(seat))
                                        .map(ValidatorSet.Member::name)
                                        .collect(Collectors.joining(", ")));
            return "the block of height %d changes the validators from %s to %s"
                    .formatted(height, before.words(), after.words());
        }
    }

    /** The block of {@code height} takes the seat of the validator {@code name} by evidence. */
    record Convicted(long height, String name) implements Warning {

        /** One for each of {@code validators}, who decided {@code block}, that it accuses. */
        static List<Said> by(Block block, ValidatorSet validators) {
            return Evidence.accusedIn(block).stream()
                    .flatMap(key -> validators.find(key).stream())
                    .<Said>map(seat -> new Convicted(block.header().height(), seat.name()))
                    .toList();
        }

        @Override
        public String words() {
            return ("%s said two different things in one round, and loses its seat by the block of height %d. If that was an accident, such as a disk from an old copy,"
                            + " move its .validator file away, run ./darm keys, start it anew, and run ./darm validators join %1$s")
                    .formatted(name, height);
        }
    }

    /** The chain decided on other rules, or such came into force. */
    record RulesNews(String words) implements Said {}

    /** The chain has rules, or will have, that this build does not know. */
    record Outgrown(String words) implements Warning {}

    /** Another block than one of this node's was decided at its height. */
    record Forked(ForkWatch.Sighting fork) implements Said {}

    /** {@code peer} sent a block that does not hold. */
    record BadBlock(String peer, String why) implements Warning {

        @Override
        public String words() {
            return peer + " sent a block that does not hold: " + why;
        }
    }

    /** {@code peer} follows a chain with another genesis; said once. */
    record OtherChain(String peer, String why) implements Warning {

        @Override
        public String words() {
            return peer + " follows another chain, and nothing of it is taken: " + why
                    + ". All nodes of a deployment have the same genesis file (darm.genesis-file)";
        }
    }

    /** This node sends a block that was decided on its way to those that had no part in it. */
    record Spread(CommittedBlock block, SortedSet<String> to) implements Said {}

    /** The verdict on a block that was pushed under {@code id}. */
    record Judged(Hash id, Acceptance verdict) implements Said {}
}
