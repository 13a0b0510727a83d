package dev.darm.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.darm.ledger.block.Genesis;
import dev.darm.ledger.block.RuleSections;
import dev.darm.ledger.block.RuleSections.Key;
import dev.darm.memory.consolidation.ConsolidationSettings;
import dev.darm.memory.knowledge.KnowledgeSettings;
import dev.darm.memory.longterm.ChangedRules;
import dev.darm.memory.longterm.MemoryRules;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The reading of a chain's rules by this build, those of the genesis and those that a change made.
 *
 * @param genesis of the chain
 * @param all a configuration with the rules of the genesis
 */
public record ChainTerms(Genesis genesis, Config all) implements ChangedRules {

    /** Rules that stay those of the genesis: a voter forgets its YES by the one, and light clients know nothing but the genesis of the other. */
    private static final Set<Key> FIXED = Set.of(GenesisRules.BALLOT_WINDOW, RuleSections.FAST_PATH);

    /** For who has no node's file. */
    public static ChainTerms of(Genesis genesis) {
        return new ChainTerms(genesis, GenesisRules.alone(genesis));
    }

    /** All rules that hold under {@code changed}, stated or not; empty stands for the genesis. */
    public RuleSections whole(Optional<RuleSections> changed) {
        RuleSections first = GenesisRules.of(genesis);
        if (changed.isEmpty()) return first;
        TreeMap<Key, List<String>> now =
                new TreeMap<>(GenesisRules.complete(changed.get()).values());
        for (Key key : FIXED) now.put(key, first.find(key).orElseThrow());
        return RuleSections.of(now);
    }

    /** Why a change to {@code wanted} is none: it would change what never changes; empty when it would not. */
    public Optional<String> fixed(RuleSections wanted) {
        RuleSections first = GenesisRules.of(genesis);
        RuleSections then = GenesisRules.complete(wanted);
        TreeSet<Key> changed = new TreeSet<>(FIXED);
        changed.removeIf(key -> first.find(key).equals(then.find(key)));
        return changed.isEmpty()
                ? Optional.empty()
                : Optional.of("a chain keeps for ever what its genesis says of "
                        + changed.stream().map(Key::toString).collect(Collectors.joining(", ")));
    }

    /** Why the values of {@code wanted} for agreement are out of range, with the key and what is expected; empty when they are not. */
    public Optional<String> outOfRange(RuleSections wanted) {
        try {
            ConsolidationSettings.of(darm(wanted));
            return Optional.empty();
        } catch (ConfigException | StartFailure e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public Optional<String> lack(RuleSections changed) {
        for (Key key : changed.values().keySet())
            if (!GenesisRules.FIRST.values().containsKey(key)) return Optional.of("the rule " + key);
        // the ledger reads it by its letters
        List<String> terms = changed.find(RuleSections.SEAT_TERMS).orElse(List.of("false"));
        if (!Set.of(List.of("true"), List.of("false")).contains(terms))
            return Optional.of(RuleSections.SEAT_TERMS + " = " + String.join(", ", terms) + "; expected true or false");
        try {
            Config darm = darm(changed);
            KnowledgeSettings knowing = KnowledgeSettings.of(darm);
            if (knowing.reader() > knowing.newestReader())
                return Optional.of("version " + knowing.reader() + " of the claim reader, of which it has 1 to "
                        + knowing.newestReader());
            ConsolidationSettings.of(darm);
            return Optional.empty();
        } catch (ConfigException | StartFailure e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public MemoryRules read(RuleSections changed) {
        Config darm = darm(changed);
        return ConsolidationSettings.of(darm)
                .memoryRules(KnowledgeSettings.of(darm).contradiction());
    }

    /** The section {@code darm} under {@code changed}. */
    Config darm(RuleSections changed) {
        return GenesisRules.over(all, whole(Optional.of(changed)), "a change of the chain's rules")
                .getConfig("darm");
    }
}
