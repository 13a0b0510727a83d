package dev.darm.cli.chain;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.cli.deployment.Target;
import dev.darm.codec.Hash;
import dev.darm.crypto.PublicKey;
import dev.darm.crypto.SigningKey;
import dev.darm.ledger.block.Block;
import dev.darm.ledger.block.BlockHeader;
import dev.darm.ledger.block.CommittedBlock;
import dev.darm.ledger.block.Evidence;
import dev.darm.ledger.block.SeatChange;
import dev.darm.ledger.block.ValidatorSet;
import dev.darm.node.ExitCode;
import dev.darm.node.NodeConfig;
import dev.darm.node.keys.KeyFolder;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The commands on who decides the blocks, and how that changes. */
@Command(
        name = "validators",
        mixinStandardHelpOptions = true,
        description = {
            "Lists the validators, or changes them by a block.",
            "A new seat, or more power for one, needs the approval of validators with more than two thirds of the power; to leave, "
                    + "or to take another key, a validator's own hand is enough. Every command signs with all keys that it finds in"
                    + " the deployment's key folders. When that is not enough it writes the change to a file, which goes from"
                    + " machine to machine with `./darm validators approve FILE` until it is."
        },
        subcommands = {
            ValidatorsCommand.ListThem.class,
            ValidatorsCommand.Join.class,
            ValidatorsCommand.Leave.class,
            ValidatorsCommand.Rotate.class,
            ValidatorsCommand.Approve.class
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./darm validators list",
            "  ./darm validators join node-5 --key 3f6c…e1      a new node; it runs with darm.ledger.may-join = on",
            "  ./darm validators join node-2 --power 3          more power for one that is there",
            "  ./darm validators leave node-4",
            "  ./darm validators rotate node-2                  another signing key",
            "  ./darm validators approve join-node-5.change     on each machine with a validator's key"
        })
public final class ValidatorsCommand implements Callable<Integer> {

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    @Override
    public Integer call() {
        throw new Failure(ExitCode.USAGE, "expected list, join, leave, rotate or approve; see --help");
    }

    /** The validators as a node reports them, and the chain they are of. */
    record Reported(String chainId, long height, ValidatorSet set, JsonNode rows) {

        static Reported of(NodeApi api) {
            JsonNode chain = api.get("/darm/chain", Duration.ofSeconds(10));
            List<ValidatorSet.Member> members = new ArrayList<>();
            for (JsonNode row : chain.path("validators"))
                members.add(new ValidatorSet.Member(
                        row.path("name").asText(),
                        PublicKey.ofHex(row.path("key").asText()),
                        row.path("power").asInt()));
            return new Reported(
                    chain.path("chainId").asText(),
                    chain.path("height").asLong(),
                    new ValidatorSet(members),
                    chain.path("validators"));
        }

        /** The base that a change of them must name. */
        Hash term(Target target) {
            return SeatChange.term(
                    set,
                    changedAt(target),
                    Optional.of(RulesCommand.Reported.of(target.api()).at(height + 1)));
        }

        /** The height of the block that made them the validators, as the last block tells it; 0 for the genesis. */
        private long changedAt(Target target) {
            if (height == 0) return 0;
            BlockHeader last = block(target, height)
                    .orElseThrow(() -> new Failure(ExitCode.UNAVAILABLE, "no node gave the block of height " + height))
                    .header();
            return last.changesValidators()
                    ? height
                    : last.succession().map(BlockHeader.Succession::changedAt).orElse(0L);
        }

        /** The height of the block whose evidence took the seat of {@code key}, among the changing blocks that nodes still have. */
        Optional<Long> conviction(Target target, PublicKey key) {
            long at = changedAt(target);
            while (at > 0 && block(target, at).orElse(null) instanceof Block change) {
                if (Evidence.accusedIn(change).contains(key)) return Optional.of(at);
                long before = change.header()
                        .succession()
                        .map(BlockHeader.Succession::changedAt)
                        .orElse(0L);
                at = Math.min(before, at - 1);
            }
            return Optional.empty();
        }

        private static Optional<Block> block(Target target, long height) {
            return target.addresses().stream()
                    .flatMap(address -> new BlockPages(address, target.api(address)).block(height).stream())
                    .findFirst()
                    .map(CommittedBlock::block);
        }
    }

    /** A change on its way: approved by the keys at hand, then given to a node or written to a file. */
    private abstract static class Change implements Callable<Integer> {

        @Spec
        @SuppressWarnings("NullAway.Init")
        CommandSpec spec;

        @Mixin
        Target target = new Target();

        @Option(
                names = {"-o", "--out"},
                paramLabel = "FILE",
                description = "Write the change there when more must approve it (default: ACTION-NODE.change).")
        @Nullable
        Path out;

        @Option(
                names = "--force",
                description = "Also where too few validators would vote afterwards, so that the chain stands.")
        boolean force;

        /** Carries out a change that nobody has approved yet, for the present term. */
        boolean propose(Reported now, SeatChange change, Path file, List<SigningKey> more) throws InterruptedException {
            Hash term = now.term(target);
            return carryOut(now, term, change.in(term), file, more);
        }

        /** Whether the validators are as it wants them now; otherwise it waits in a file for others. */
        boolean carryOut(Reported now, Hash term, SeatChange change, Path file, List<SigningKey> more)
                throws InterruptedException {
            PrintWriter words = spec.commandLine().getOut();
            if (change.holdsIn(now.set())) {
                words.println("It is so already: " + change.words() + ".");
                return true;
            }
            Optional<String> hindrance = change.hindrance(now.set(), term);
            if (hindrance.isPresent()) throw new Failure(ExitCode.USAGE, change.words() + ": " + hindrance.get());
            change.seat()
                    .map(SeatChange.Seat::key)
                    .filter(key -> now.set().find(key).isEmpty())
                    .flatMap(key -> now.conviction(target, key))
                    .ifPresent(height -> {
                        throw new Failure(
                                ExitCode.USAGE,
                                ("this key of %s said two different things in one round, and lost its seat by the block of height %d; expected a new one:"
                                                + " move its .validator file away, run ./darm keys, and start the node anew")
                                        .formatted(change.name(), height));
                    });
            requireQuorumAfter(change, now.set(), words);
            SeatChange approved = change;
            for (SigningKey key : ValidatorKeys.of(target.deployment(), one -> maySign(one, now.set(), change)))
                approved = approved.approve(now.chainId(), key);
            for (SigningKey key : more) approved = approved.approve(now.chainId(), key);
            Optional<String> refusal = approved.refusal(now.set(), term, now.chainId());
            if (refusal.isEmpty()) {
                submit(approved, now, words);
                return true;
            }
            HexFile.write(file, approved);
            words.printf(
                    "%s: %s.%nApproved by power %d of %d. The change is in %s: on a machine with %s, run%n"
                            + "  ./darm validators approve %s%n",
                    approved.words(),
                    refusal.get(),
                    approved.power(now.set()),
                    now.set().totalPower(),
                    file,
                    lacksItsOwn(approved, now.set()) ? "the new key of " + change.name() : "another validator's key",
                    file);
            return false;
        }

        private static boolean lacksItsOwn(SeatChange change, ValidatorSet validators) {
            return change.seat()
                    .map(SeatChange.Seat::key)
                    .filter(key -> validators.find(key).isEmpty()
                            && change.approvals().stream()
                                    .noneMatch(one -> one.key().equals(key)))
                    .isPresent();
        }

        private void requireQuorumAfter(SeatChange change, ValidatorSet before, PrintWriter words) {
            ValidatorSet after = change.applyTo(before);
            Voters voters = Voters.of(target.api());
            if (!force) voters.requireQuorum(change.words(), before, after);
            if (voters.waitFor(change.name(), before, after))
                words.println(
                        "No block will be decided after this one until " + change.name() + " runs with its new key.");
        }

        /** Validators, and the one that enters. */
        private static boolean maySign(PublicKey key, ValidatorSet validators, SeatChange change) {
            return validators.find(key).isPresent()
                    || change.seat().filter(seat -> seat.key().equals(key)).isPresent();
        }

        private void submit(SeatChange change, Reported before, PrintWriter words) throws InterruptedException {
            NodeApi api = target.api();
            Submission.post(api, "/darm/chain/validators", change);
            words.println("Submitted: " + change.words() + ". Waiting for its block …");
            words.flush();
            ValidatorSet after = Submission.await(() -> Optional.of(Reported.of(api))
                            .filter(now ->
                                    now.height() > before.height() && !now.set().equals(before.set())))
                    .set();
            words.println("Validators now: " + after.words());
            if (!change.holdsIn(after)) throw Submission.overtaken();
        }

        Optional<NodeConfig> node(String name) {
            return target.deployment().nodes().stream()
                    .filter(one -> one.node().name().equals(name))
                    .findFirst();
        }

        Path file(String action, String name) {
            return out != null ? out : Path.of(action + "-" + name + ".change");
        }

        static ValidatorSet.Member seat(Reported now, String name) {
            return now.set()
                    .find(name)
                    .orElseThrow(() -> new Failure(
                            ExitCode.USAGE,
                            name + " is no validator; expected one of "
                                    + now.set().words()));
        }
    }

    /** A change of one node's seat. */
    private abstract static class OfNode extends Change {

        @Parameters(paramLabel = "NODE", description = "The node's name.")
        String name = "";
    }

    /** The validators of the next block. */
    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description = "Lists the validators that decide the next block, with their keys and powers.",
            footerHeading = "%nExamples:%n",
            footer = "  ./darm validators list --json")
    static final class ListThem implements Callable<Integer> {

        @Spec
        @SuppressWarnings("NullAway.Init")
        CommandSpec spec;

        @Mixin
        Target target = new Target();

        @Option(names = "--json", description = "Print them as JSON.")
        boolean json;

        @Override
        public Integer call() throws InterruptedException {
            Reported now = Reported.of(target.api());
            PrintWriter words = spec.commandLine().getOut();
            if (json) {
                words.println(now.rows().toPrettyString());
                return ExitCode.OK.code();
            }
            for (JsonNode row : now.rows())
                words.printf(
                        "%-20s power %-4d %s  %s%n",
                        row.path("name").asText(),
                        row.path("power").asInt(),
                        row.path("key").asText(),
                        row.path("connected").asBoolean() ? "in touch" : "out of reach");
            words.printf(
                    "A block needs power %d of %d.%n",
                    now.set().quorumPower(), now.set().totalPower());
            return ExitCode.OK.code();
        }
    }

    /** A seat for a node, or another power. */
    @Command(
            name = "join",
            mixinStandardHelpOptions = true,
            description = "Gives a node a seat, or another power.",
            footerHeading = "%nExamples:%n",
            footer = "  ./darm validators join node-5 --key 3f6c…e1 --power 1")
    static final class Join extends OfNode {

        @Option(
                names = "--key",
                paramLabel = "HEX",
                description =
                        "Its public key, 64 digits (default: that of the deployment's key folder, or of its seat).")
        @Nullable
        String key;

        @Option(
                names = "--power",
                paramLabel = "N",
                description = "Its voting power, 1 to 1000000 (default: as before, or 1).")
        int power;

        @Override
        public Integer call() throws InterruptedException {
            Reported now = Reported.of(target.api());
            Optional<ValidatorSet.Member> before = now.set().find(name);
            PublicKey wanted = publicKey(before);
            int weight =
                    power != 0 ? power : before.map(ValidatorSet.Member::power).orElse(1);
            try {
                propose(now, SeatChange.seat(now.set(), name, wanted, weight), file("join", name), List.of());
            } catch (IllegalArgumentException e) {
                throw new Failure(ExitCode.USAGE, String.valueOf(e.getMessage()));
            }
            return ExitCode.OK.code();
        }

        private PublicKey publicKey(Optional<ValidatorSet.Member> before) {
            if (key != null) {
                try {
                    return PublicKey.ofHex(key);
                } catch (IllegalArgumentException e) {
                    throw new Failure(ExitCode.USAGE, "--key: " + e.getMessage());
                }
            }
            // a node whose key was lost has another one than its seat
            return node(name)
                    .filter(node -> Files.isReadable(node.validatorFile()))
                    .map(ValidatorKeys::of)
                    .map(SigningKey::publicKey)
                    .or(() -> before.map(ValidatorSet.Member::key))
                    .orElseThrow(() -> new Failure(
                            ExitCode.USAGE,
                            "no key of " + name + " in the deployment; give its public key with --key"));
        }
    }

    /** A validator goes. */
    @Command(
            name = "leave",
            mixinStandardHelpOptions = true,
            description = "Takes a node's seat away; it follows the chain from then on.",
            footerHeading = "%nExamples:%n",
            footer = "  ./darm validators leave node-4")
    static final class Leave extends OfNode {

        @Override
        public Integer call() throws InterruptedException {
            Reported now = Reported.of(target.api());
            seat(now, name);
            propose(now, SeatChange.leave(now.set(), name), file("leave", name), List.of());
            return ExitCode.OK.code();
        }
    }

    /** Another key. */
    @Command(
            name = "rotate",
            mixinStandardHelpOptions = true,
            description = {
                "Makes a new signing key for a node of this deployment and has the chain enrol it; the old one is worth nothing"
                        + " from then on.",
                "The node follows the chain until it is started anew with the new key. If this was cut short, or others had to approve, run it again."
            },
            footerHeading = "%nExamples:%n",
            footer = "  ./darm validators rotate node-2")
    static final class Rotate extends OfNode {

        @Override
        public Integer call() throws InterruptedException {
            Reported now = Reported.of(target.api());
            ValidatorSet.Member seat = seat(now, name);
            NodeConfig node = node(name)
                    .orElseThrow(() -> new Failure(
                            ExitCode.USAGE,
                            name + " is not in " + target.deployment().folder() + ": rotate where its key is"));
            try {
                SigningKey next = KeyFolder.nextValidatorKey(node.keysFolder(), name, new SecureRandom());
                SeatChange change = SeatChange.seat(now.set(), name, next.publicKey(), seat.power());
                if (!propose(now, change, file("rotate", name), List.of(next))) return ExitCode.OK.code();
                KeyFolder.succeed(node.keysFolder(), name);
            } catch (IOException e) {
                throw new Failure(ExitCode.NO_PERMISSION, "the keys of " + name + ": " + e.getMessage());
            }
            spec.commandLine()
                    .getOut()
                    .printf(
                            "%s has the new key; start the node anew to vote with it: `./darm down --only %s` and `./darm up`, each with the deployment's folder, or systemctl restart darm@%2$s.%n",
                            node.validatorFile(), name);
            return ExitCode.OK.code();
        }
    }

    /** One more signature. */
    @Command(
            name = "approve",
            mixinStandardHelpOptions = true,
            description = "Signs a change with the keys of this deployment, and submits it when enough have signed.",
            footerHeading = "%nExamples:%n",
            footer = "  ./darm validators approve join-node-5.change")
    static final class Approve extends Change {

        @Parameters(paramLabel = "FILE", description = "What join, leave or rotate wrote.")
        Path change = Path.of("");

        @Override
        public Integer call() throws InterruptedException {
            SeatChange wanted = HexFile.read(change, "change of the validators", SeatChange::read);
            Reported now = Reported.of(target.api());
            carryOut(now, now.term(target), wanted, change, List.of());
            return ExitCode.OK.code();
        }
    }
}
