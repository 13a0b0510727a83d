package dev.darm.node;

import com.typesafe.config.Config;
import dev.darm.branch.AnchorRules;
import dev.darm.learning.chain.AdapterRecord;
import dev.darm.ledger.block.Genesis;
import dev.darm.ledger.block.Payload;
import dev.darm.ledger.block.PayloadRules;
import dev.darm.ledger.block.RuleSections;
import dev.darm.ledger.block.ValidatorSet;
import dev.darm.memory.consolidation.ConsolidationSettings;
import dev.darm.memory.consolidation.StatisticsRules;
import dev.darm.memory.forgetting.TombstoneRules;
import dev.darm.world.FleetWorkers;
import dev.darm.world.Workers;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The rules for payloads of every kind on a chain of DARM, in the one place that names them all. */
public final class DeploymentRules implements PayloadRules {

    /** Made when it is first asked for, which no node does: those have their world's. */
    private static final class Machine {
        static final Workers WORKERS = new FleetWorkers(Runtime.getRuntime().availableProcessors());
    }

    /** A reading of changed rules; those of one height are asked for many times. */
    private record Read(RuleSections changed, Optional<String> lack, PayloadRules rules) {}

    private final ChainTerms terms;
    private final PayloadRules first;
    private final AtomicReference<@Nullable Read> latest = new AtomicReference<>();

    private DeploymentRules(ChainTerms terms) {
        this.terms = terms;
        this.first = of(terms.genesis().chainId(), terms.all().getConfig("darm"));
    }

    /** The rules of the chain of {@code genesis}, for who has no node's file; this machine's processors share in asking them. */
    public static PayloadRules of(Genesis genesis) {
        return of(ChainTerms.of(genesis)).by(Machine.WORKERS);
    }

    static PayloadRules of(ChainTerms terms) {
        return new DeploymentRules(terms);
    }

    private static PayloadRules of(String chainId, Config darm) {
        ConsolidationSettings consolidating = ConsolidationSettings.of(darm);
        TreeMap<Integer, PayloadRules> rules = new TreeMap<>();
        rules.put(Payload.CONSOLIDATION, consolidating.rules(chainId));
        rules.put(
                Payload.STATISTICS,
                new StatisticsRules(chainId, consolidating.agreement().tau()));
        rules.put(
                Payload.TOMBSTONE,
                new TombstoneRules(chainId, consolidating.agreement().tau()));
        rules.put(Payload.ANCHOR, new AnchorRules(chainId));
        rules.put(Payload.ADAPTER, AdapterRecord.rules(chainId));
        return PayloadRules.byKind(rules);
    }

    @Override
    public Optional<String> refuse(Payload payload, ValidatorSet validators) {
        return first.refuse(payload, validators);
    }

    @Override
    public PayloadRules under(Optional<RuleSections> changed) {
        return changed.map(rules -> read(rules).rules).orElse(first);
    }

    @Override
    public Optional<String> lack(RuleSections changed) {
        return read(changed).lack;
    }

    private Read read(RuleSections changed) {
        Read known = latest.get();
        if (known != null && known.changed.equals(changed)) return known;
        Optional<String> lack = terms.lack(changed);
        Read read = new Read(
                changed, lack, lack.isPresent() ? first : of(terms.genesis().chainId(), terms.darm(changed)));
        latest.set(read);
        return read;
    }
}
