package dev.darm.cli.chain;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueType;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.cli.deployment.Target;
import dev.darm.gateway.port.RulesPort.RulesFrom;
import dev.darm.gateway.port.RulesPort.RulesView;
import dev.darm.ledger.block.BadGenesis;
import dev.darm.ledger.block.Genesis;
import dev.darm.ledger.block.GenesisFile;
import dev.darm.ledger.block.RuleSections;
import dev.darm.ledger.block.RuleSections.Key;
import dev.darm.ledger.block.RulesChange;
import dev.darm.ledger.block.RulesHistory;
import dev.darm.node.ChainTerms;
import dev.darm.node.ExitCode;
import dev.darm.node.GenesisRules;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The commands on the rules of the chain, and how they change. */
@Command(
        name = "rules",
        mixinStandardHelpOptions = true,
        description = {
            "Lists the rules of the chain, or changes them by a block.",
            "A change needs the approval of validators with more than two thirds of the power. Every command signs with all keys that it"
                    + " finds in the deployment's key folders. When that is not enough it writes the change to a file, which goes from"
                    + " machine to machine with `./darm rules approve FILE` until it is."
        },
        subcommands = {RulesCommand.ListThem.class, RulesCommand.Propose.class, RulesCommand.Approve.class},
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./darm rules list",
            "  ./darm rules propose --set knowledge.contradiction.reader=2",
            "  ./darm rules approve rules.change                on each machine with a validator's key"
        })
public final class RulesCommand implements Callable<Integer> {

    private static final RuleSections.Key INDEPENDENT = new RuleSections.Key("consolidation", "min-independent");

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    @Override
    public Integer call() {
        throw new Failure(ExitCode.USAGE, "expected list, propose or approve; see --help");
    }

    /** The rules as a node reports them. */
    record Reported(Genesis genesis, RulesView view) {

        static Reported of(NodeApi api) {
            Duration patience = Duration.ofSeconds(10);
            JsonNode now = api.get("/darm/chain/rules", patience);
            try {
                return new Reported(
                        GenesisFile.read("the node's genesis", api.text("/darm/chain/genesis", patience)),
                        NodeApi.JSON
                                .readerFor(RulesView.class)
                                .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                                .readValue(now));
            } catch (BadGenesis | IOException e) {
                throw new Failure(ExitCode.DATA, "a node answers what this build cannot read: " + e.getMessage());
            }
        }

        long height() {
            return view.height();
        }

        RulesHistory history() {
            return view.history();
        }

        /** All rules of the block of {@code height}, stated or not. */
        RuleSections at(long height) {
            return ChainTerms.of(genesis).whole(history().at(height));
        }

        /** Those that a change replaces. */
        RuleSections last() {
            return ChainTerms.of(genesis).whole(history().latest());
        }
    }

    private static String words(RuleSections before, RuleSections after) {
        List<String> differing = new ArrayList<>();
        after.values().forEach((key, values) -> {
            if (!before.find(key).equals(Optional.of(values)))
                differing.add("%s = %s, before %s"
                        .formatted(
                                key,
                                String.join(", ", values),
                                before.find(key)
                                        .map(old -> String.join(", ", old))
                                        .orElse("not stated")));
        });
        return differing.isEmpty() ? "nothing differs" : String.join("; ", differing);
    }

    /** A change on its way: approved by the keys at hand, then given to a node or written to a file. */
    private abstract static class Change implements Callable<Integer> {

        @Spec
        @SuppressWarnings("NullAway.Init")
        CommandSpec spec;

        @Mixin
        Target target = new Target();

        Integer carryOut(Reported now, RulesChange change, Path file) throws InterruptedException {
            PrintWriter words = spec.commandLine().getOut();
            ChainTerms terms = ChainTerms.of(now.genesis());
            terms.fixed(change.rules())
                    .or(() -> terms.outOfRange(change.rules()))
                    .or(() -> terms.lack(change.rules()).map(lack -> "this build does not know " + lack))
                    .ifPresent(why -> {
                        throw new Failure(ExitCode.USAGE, "these can be no rules of the chain: " + why);
                    });
            RuleSections then = terms.whole(Optional.of(change.rules()));
            words.printf(
                    "From height %d on (the chain is at %d): %s%n",
                    change.from(), now.height(), words(now.last(), then));
            then.find(INDEPENDENT)
                    .filter(least -> !least.equals(List.of("1"))
                            && !now.last().find(INDEPENDENT).equals(Optional.of(least)))
                    .ifPresent(least -> words.println("Mind: what fewer than " + least.getFirst()
                            + " sources say is then not learned, and waits without a word."));
            var validators = ValidatorsCommand.Reported.of(target.api()).set();
            RulesChange approved = change;
            for (var key : ValidatorKeys.of(
                    target.deployment(), one -> validators.find(one).isPresent()))
                approved = approved.approve(now.genesis().chainId(), key);
            Optional<String> refusal =
                    approved.refusal(now.history(), validators, now.genesis().chainId(), now.height() + 1);
            if (refusal.isEmpty()) {
                submit(approved, words);
                return ExitCode.OK.code();
            }
            if (!approved.base().equals(now.history().last()) || approved.from() <= now.height() + 1)
                throw new Failure(ExitCode.USAGE, refusal.get() + "; propose it anew");
            HexFile.write(file, approved);
            words.printf(
                    "%s.%nThe change is in %s: on a machine with another validator's key, run%n  ./darm rules approve %s%n",
                    refusal.get(), file, file);
            return ExitCode.OK.code();
        }

        private void submit(RulesChange change, PrintWriter words) throws InterruptedException {
            NodeApi api = target.api();
            Submission.post(api, "/darm/chain/rules", change);
            words.println("Submitted. Waiting for its block …");
            words.flush();
            Reported after = Submission.await(() -> Optional.of(Reported.of(api))
                    .filter(now -> !now.history().last().equals(change.base())));
            if (!after.history().last().equals(change.id())) throw Submission.overtaken();
            words.printf(
                    "The chain decided it at height %d; it is in force from height %d on.%n",
                    after.height(), change.from());
        }
    }

    /** Lists the rules in force, and those that are decided for later. */
    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description = "Lists the rules of the next block, and those that are decided for later ones.",
            footerHeading = "%nExamples:%n",
            footer = "  ./darm rules list --json")
    static final class ListThem implements Callable<Integer> {

        @Spec
        @SuppressWarnings("NullAway.Init")
        CommandSpec spec;

        @Mixin
        Target target = new Target();

        @Option(names = "--json", description = "Print what the node answers.")
        boolean json;

        @Override
        public Integer call() {
            PrintWriter words = spec.commandLine().getOut();
            if (json) {
                words.println(target.api()
                        .get("/darm/chain/rules", Duration.ofSeconds(10))
                        .toPrettyString());
                return ExitCode.OK.code();
            }
            Reported now = Reported.of(target.api());
            long next = now.height() + 1;
            now.at(next)
                    .values()
                    .forEach((rule, values) -> words.printf("%-40s %s%n", rule, String.join(", ", values)));
            SortedMap<Long, RuleSections> pending = now.history().pending(next);
            if (pending.isEmpty()) words.println("No other rules are decided.");
            RuleSections before = now.at(next);
            for (long from : pending.keySet()) {
                words.printf(
                        "From height %d on (the chain is at %d): %s%n",
                        from, now.height(), words(before, now.at(from)));
                before = now.at(from);
            }
            for (RulesFrom change : now.view().changes())
                if (change.unknown() != null)
                    words.printf(
                            "The node that answered does not know %s, in force from height %d on: upgrade it.%n",
                            change.unknown(), change.from());
            return ExitCode.OK.code();
        }
    }

    /** Other rules from a height on. */
    @Command(
            name = "propose",
            mixinStandardHelpOptions = true,
            description = {
                "Proposes other rules. Those that are not named stay as they were decided last.",
                "A rule has the name that it has in a node file, without `darm.`; `./darm rules list` shows them all."
            },
            footerHeading = "%nExamples:%n",
            footer = {
                "  ./darm rules propose --set knowledge.contradiction.reader=2 --in 100",
                "  ./darm rules propose --set 'knowledge.contradiction.functional=[has port, was born in]'"
            })
    static final class Propose extends Change {

        @Option(
                names = "--set",
                required = true,
                paramLabel = "RULE=VALUE",
                description = "A rule and its value, as in a node file; several are one change.")
        List<String> set = List.of();

        @Option(
                names = "--in",
                paramLabel = "BLOCKS",
                defaultValue = "20",
                description = "After how many blocks it comes into force, 2 or more (default: ${DEFAULT-VALUE}).")
        long in;

        @Option(
                names = {"-o", "--out"},
                paramLabel = "FILE",
                description = "Write the change there when more must approve it (default: rules.change).")
        @Nullable
        Path out;

        @Override
        public Integer call() throws InterruptedException {
            if (in < 2) throw new Failure(ExitCode.USAGE, "--in: expected 2 blocks or more, found " + in);
            Reported now = Reported.of(target.api());
            TreeMap<Key, List<String>> rules = new TreeMap<>(now.last().values());
            for (String one : set) put(one, rules);
            if (rules.equals(now.last().values()))
                throw new Failure(ExitCode.USAGE, "the rules decided last are these already; see: ./darm rules list");
            try {
                RulesChange change = RulesChange.of(now.history(), now.height() + in, GenesisRules.stated(rules));
                return carryOut(now, change, out != null ? out : Path.of("rules.change"));
            } catch (IllegalArgumentException e) {
                throw new Failure(ExitCode.USAGE, String.valueOf(e.getMessage()));
            }
        }

        private static void put(String setting, Map<Key, List<String>> rules) {
            int equals = setting.indexOf('=');
            String name = equals < 0 ? setting : setting.substring(0, equals).strip();
            Key key = rules.keySet().stream()
                    .filter(one -> one.toString().equals(name))
                    .findFirst()
                    .orElseThrow(() -> new Failure(
                            ExitCode.USAGE,
                            "--set: there is no rule \"" + name + "\"; expected one of " + rules.keySet()));
            if (equals < 0) throw new Failure(ExitCode.USAGE, "--set: expected " + name + "=VALUE");
            try {
                Config value = ConfigFactory.parseString("value = " + setting.substring(equals + 1));
                rules.put(
                        key,
                        value.getValue("value").valueType() == ConfigValueType.LIST
                                ? value.getStringList("value").stream()
                                        .sorted()
                                        .distinct()
                                        .toList()
                                : List.of(value.getString("value")));
            } catch (ConfigException e) {
                throw new Failure(ExitCode.USAGE, "--set " + name + ": " + e.getMessage());
            }
        }
    }

    /** One more signature. */
    @Command(
            name = "approve",
            mixinStandardHelpOptions = true,
            description =
                    "Shows a change, signs it with the keys of this deployment, and submits it when enough have signed.",
            footerHeading = "%nExamples:%n",
            footer = "  ./darm rules approve rules.change")
    static final class Approve extends Change {

        @Parameters(paramLabel = "FILE", description = "What propose wrote.")
        Path change = Path.of("");

        @Override
        public Integer call() throws InterruptedException {
            RulesChange wanted = HexFile.read(change, "change of the rules", RulesChange::read);
            return carryOut(Reported.of(target.api()), wanted, change);
        }
    }
}
