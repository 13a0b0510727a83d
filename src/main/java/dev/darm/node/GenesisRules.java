package dev.darm.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigValue;
import dev.darm.ledger.block.ChainRules;
import dev.darm.ledger.block.Genesis;
import dev.darm.ledger.block.RuleSections;
import dev.darm.ledger.block.RuleSections.Key;
import dev.darm.memory.consolidation.ConsolidationSettings;
import dev.darm.memory.knowledge.KnowledgeSettings;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The keys of the configuration that are rules of the chain. A node file states them for {@code ./darm genesis}, which
 * enrols them; from then on the chain decides, and a node file may repeat what the genesis says but not contradict it. The rule
 * {@code consolidation.tau-c} of a chain is the key {@code darm.consolidation.tau-c}, and so all others.
 */
public final class GenesisRules {

    static final Key TAU = new Key("consolidation", "tau-c");
    static final Key HIGH_STAKES_TAU = new Key("consolidation", "high-stakes.tau-c");
    static final Key HIGH_STAKES_WORDS = new Key("consolidation", "high-stakes.words");
    static final Key WEIGH_VOTERS = new Key("consolidation", "weigh-voters");
    static final Key BREAK_TIES = new Key("consolidation", "break-ties");
    static final Key KEEP_TIES_OF_AGENTS = new Key("consolidation", "keep-ties-of-agents");
    static final Key COUNT_SOURCES = new Key("consolidation", "count-sources");
    static final Key CLOSE_SPLIT_VOTES = new Key("consolidation", "close-split-votes");
    static final Key BALLOT_WINDOW = new Key("consolidation", "ballot-window");
    static final Key READER = new Key("knowledge", "contradiction.reader");
    static final Key FUNCTIONAL = new Key("knowledge", "contradiction.functional");
    static final Key MEASURING = new Key("knowledge", "contradiction.measuring");

    /**
     * The first value of every rule, which it has on a chain that does not state it: the defaults of the release in which it
     * came. They never change, whatever the defaults do.
     */
    static final RuleSections FIRST = first();

    private GenesisRules() {}

    private static RuleSections first() {
        TreeMap<Key, List<String>> first = new TreeMap<>();
        first.put(TAU, List.of("0.67"));
        first.put(new Key("consolidation", "min-independent"), List.of("1"));
        first.put(HIGH_STAKES_TAU, List.of("0.8"));
        first.put(HIGH_STAKES_WORDS, List.of());
        first.put(WEIGH_VOTERS, List.of("false"));
        first.put(BREAK_TIES, List.of("false"));
        first.put(KEEP_TIES_OF_AGENTS, List.of("false"));
        first.put(COUNT_SOURCES, List.of("false"));
        first.put(CLOSE_SPLIT_VOTES, List.of("false"));
        first.put(BALLOT_WINDOW, List.of("1000"));
        first.put(new Key("consolidation", "contest-votes"), List.of("10"));
        first.put(new Key("consolidation", "contest-period"), List.of("604800000 ms"));
        first.put(new Key("consolidation", "commit-confidence"), List.of("0.6"));
        first.put(new Key("consolidation", "commit-spread"), List.of("0.35"));
        first.put(new Key("consolidation", "statistics.growth"), List.of("0.5"));
        first.put(new Key("consolidation", "statistics.least-growth"), List.of("200"));
        first.put(RuleSections.FAST_PATH, List.of("false"));
        first.put(RuleSections.SEAT_TERMS, List.of("false"));
        first.put(READER, List.of("1"));
        first.put(
                FUNCTIONAL,
                List.of(
                        "capital",
                        "default port",
                        "defaults to",
                        "died in",
                        "died on",
                        "has capital",
                        "has default",
                        "has id",
                        "has port",
                        "has version",
                        "listens on port",
                        "runs on port",
                        "was born in",
                        "was born on",
                        "was founded in",
                        "was released on"));
        first.put(MEASURING, List.of("costs", "equals", "expires after", "has", "is", "lasts"));
        return RuleSections.of(first);
    }

    /** The rules that a node file asks for, which a new genesis enrols. */
    public static RuleSections asked(NodeConfig config) {
        return asked(config.all());
    }

    static RuleSections asked(Config all) {
        Config darm = all.getConfig("darm");
        ConsolidationSettings settings = ConsolidationSettings.of(darm);
        Config contradiction = darm.getConfig("knowledge.contradiction");
        try {
            TreeMap<Key, List<String>> asked = new TreeMap<>(rules(new ChainRules(
                    settings.agreement().tau(),
                    settings.agreement().minIndependent(),
                    settings.agreement().ballotWindow(),
                    settings.agreement().contestVotes(),
                    settings.agreement().contestPeriod(),
                    settings.agreement().commitConfidence(),
                    settings.agreement().commitSpread(),
                    settings.statistics().growth().share(),
                    settings.statistics().growth().least(),
                    contradiction.getStringList("functional"),
                    contradiction.getStringList("measuring"),
                    darm.getBoolean("ledger.fast-path"))));
            asked.put(RuleSections.SEAT_TERMS, List.of(String.valueOf(darm.getBoolean("ledger.seat-terms"))));
            asked.put(READER, List.of(String.valueOf(KnowledgeSettings.of(darm).reader())));
            asked.put(WEIGH_VOTERS, List.of(String.valueOf(settings.agreement().weighsVoters())));
            asked.put(BREAK_TIES, List.of(String.valueOf(settings.agreement().breaksTies())));
            asked.put(
                    KEEP_TIES_OF_AGENTS,
                    List.of(String.valueOf(settings.agreement().keepsTiesOfAgents())));
            asked.put(COUNT_SOURCES, List.of(String.valueOf(settings.agreement().countsSources())));
            asked.put(
                    CLOSE_SPLIT_VOTES,
                    List.of(String.valueOf(settings.agreement().closesSplitVotes())));
            asked.put(HIGH_STAKES_TAU, share(settings.agreement().highStakes().tau()));
            asked.put(HIGH_STAKES_WORDS, List.copyOf(new TreeSet<>(all.getStringList(path(HIGH_STAKES_WORDS)))));
            return RuleSections.of(asked);
        } catch (IllegalArgumentException e) {
            throw StartFailure.of(new ConfigException.BadValue(
                    contradiction.root().origin(), "darm.knowledge.contradiction", String.valueOf(e.getMessage())));
        }
    }

    /** All rules of the chain of {@code genesis} before the first change, stated or not. */
    public static RuleSections of(Genesis genesis) {
        return complete(genesis.sections()
                .orElseGet(() -> RuleSections.of(
                        genesis.stated().map(GenesisRules::rules).orElse(Collections.emptySortedMap()))));
    }

    /** {@code stated} with the first value of every rule that it does not state. */
    static RuleSections complete(RuleSections stated) {
        TreeMap<Key, List<String>> all = new TreeMap<>(FIRST.values());
        all.putAll(stated.values());
        return RuleSections.of(all);
    }

    /** {@code rules} as a change states them: without those that came later and are not in use, so that builds of before can follow it. */
    public static RuleSections stated(SortedMap<Key, List<String>> rules) {
        TreeMap<Key, List<String>> stated = new TreeMap<>(rules);
        for (Key later : List.of(
                HIGH_STAKES_TAU,
                HIGH_STAKES_WORDS,
                WEIGH_VOTERS,
                BREAK_TIES,
                KEEP_TIES_OF_AGENTS,
                COUNT_SOURCES,
                CLOSE_SPLIT_VOTES,
                RuleSections.SEAT_TERMS)) stated.remove(later, FIRST.values().get(later));
        return RuleSections.of(stated);
    }

    /**
     * {@code config} with the rules of {@code genesis} in place of the defaults.
     *
     * @throws StartFailure when the configuration sets a rule otherwise, with the file, the line and what was expected
     */
    static NodeConfig under(NodeConfig config, Genesis genesis) {
        SortedMap<Key, List<String>> enrolled = of(genesis).values();
        SortedMap<Key, List<String>> asked = asked(config).values();
        Config reference = ConfigFactory.defaultReference();
        for (Map.Entry<Key, List<String>> rule : enrolled.entrySet()) {
            if (rule.getValue().equals(asked.get(rule.getKey()))) continue;
            if (!FIRST.values().containsKey(rule.getKey()))
                throw new StartFailure(
                        ExitCode.CONFIG,
                        "%s: this build does not know the rule %s; it takes a newer one"
                                .formatted(config.genesisFile(), rule.getKey()));
            String key = path(rule.getKey());
            ConfigValue found = config.all().getValue(key);
            if (!isDefault(reference, key, found.origin()))
                throw refusal(config, key, String.valueOf(value(rule.getKey(), rule.getValue())), found);
        }
        NodeConfig under =
                config.withAll(over(config.all(), RuleSections.of(enrolled), "the genesis " + config.genesisFile()));
        new ChainTerms(genesis, under.all()).lack(RuleSections.of(enrolled)).ifPresent(lack -> {
            throw new StartFailure(
                    ExitCode.CONFIG,
                    "%s: this build does not know %s; it takes a newer one".formatted(config.genesisFile(), lack));
        });
        return under;
    }

    /** The defaults with the rules of {@code genesis}. */
    static Config alone(Genesis genesis) {
        return over(ConfigFactory.defaultReference(), of(genesis), "the genesis");
    }

    /** {@code all} with {@code rules}, which come from {@code origin}. */
    static Config over(Config all, RuleSections rules, String origin) {
        TreeMap<String, Object> keys = new TreeMap<>();
        rules.values().forEach((rule, values) -> keys.put(path(rule), value(rule, values)));
        return ConfigFactory.parseMap(keys, origin).withFallback(all).resolve();
    }

    /** The key of the configuration that a rule has. */
    public static String path(Key rule) {
        return "darm." + rule;
    }

    /** A list of texts, or one text. */
    private static Object value(Key rule, List<String> values) {
        return isList(rule) || values.size() != 1 ? values : values.getFirst();
    }

    static boolean isList(Key rule) {
        return rule.equals(FUNCTIONAL) || rule.equals(MEASURING) || rule.equals(HIGH_STAKES_WORDS);
    }

    /** Which rules two node files ask for differently, each with both values; empty when none. */
    public static Map<String, String> differences(NodeConfig one, NodeConfig other) {
        SortedMap<Key, List<String>> first = asked(one).values();
        SortedMap<Key, List<String>> second = asked(other).values();
        Map<String, String> differing = new TreeMap<>();
        first.forEach((key, values) -> {
            List<String> others = second.getOrDefault(key, List.of());
            if (!values.equals(others))
                differing.put(
                        path(key),
                        "%s in %s, %s in %s"
                                .formatted(value(key, values), one.file(), value(key, others), other.file()));
        });
        return differing;
    }

    private static boolean isDefault(Config reference, String key, ConfigOrigin origin) {
        return reference.getValue(key).origin().equals(origin);
    }

    private static StartFailure refusal(NodeConfig config, String key, String expected, ConfigValue found) {
        return new StartFailure(
                ExitCode.CONFIG,
                "%s: '%s': expected %s, the rule of the chain in the genesis %s, found %s; take the key out of the node file"
                        .formatted(
                                found.origin().description(), key, expected, config.genesisFile(), found.unwrapped()));
    }

    /** The rules of a genesis of before there were sections, by the places that they have since. */
    private static SortedMap<Key, List<String>> rules(ChainRules rules) {
        TreeMap<Key, List<String>> all = new TreeMap<>();
        all.put(TAU, share(rules.tau()));
        all.put(new Key("consolidation", "min-independent"), whole(rules.minIndependent()));
        all.put(BALLOT_WINDOW, whole(rules.ballotWindow()));
        all.put(new Key("consolidation", "contest-votes"), whole(rules.contestVotes()));
        all.put(
                new Key("consolidation", "contest-period"),
                List.of(rules.contestPeriod().toMillis() + " ms"));
        all.put(new Key("consolidation", "commit-confidence"), share(rules.commitConfidence()));
        all.put(new Key("consolidation", "commit-spread"), share(rules.commitSpread()));
        all.put(new Key("consolidation", "statistics.growth"), share(rules.statisticsGrowth()));
        all.put(new Key("consolidation", "statistics.least-growth"), whole(rules.statisticsLeastGrowth()));
        all.put(RuleSections.FAST_PATH, List.of(String.valueOf(rules.fastPath())));
        all.put(FUNCTIONAL, List.copyOf(new TreeSet<>(rules.functional())));
        all.put(MEASURING, List.copyOf(new TreeSet<>(rules.measuring())));
        return all;
    }

    private static List<String> whole(long value) {
        return List.of(String.valueOf(value));
    }

    static List<String> share(int points) {
        return List.of(BigDecimal.valueOf(points, 4).stripTrailingZeros().toPlainString());
    }
}
