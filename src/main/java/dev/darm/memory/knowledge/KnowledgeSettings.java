package dev.darm.memory.knowledge;

import com.typesafe.config.Config;
import dev.darm.settings.Checked;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The keys {@code darm.knowledge.*}; {@code reference.conf} has the unit, the range and the reason of every key.
 *
 * @param functional relations that can have only one object
 * @param measuring relations by which a subject has one number of a unit
 * @param reader the version by which claims are held against each other; a rule of the chain like the two before
 * @param newestReader the newest version that this node goes by
 * @param naming relations that give a subject another name
 * @param laws of relations, as they are declared
 * @param ownClaims claims with own evidence that are kept
 * @param ownTrust what a claim that only this node has evidence for counts against another
 * @param contestedTrust what a contested entry of long-term memory counts against another
 * @param rivals claims that are compared with one judged claim, and names that are followed
 */
public record KnowledgeSettings(
        Set<String> functional,
        Set<String> measuring,
        int reader,
        int newestReader,
        Set<String> naming,
        List<RelationLaw> laws,
        int ownClaims,
        double ownTrust,
        double contestedTrust,
        int rivals,
        Skepticism.Gate gate,
        ValiditySuite.Weights validity) {

    /** Reads {@code darm.knowledge.*} of the {@code darm} section. */
    public static KnowledgeSettings of(Config darm) {
        Checked keys = Checked.section(darm, "knowledge");
        return new KnowledgeSettings(
                relations(keys, "contradiction.functional"),
                relations(keys, "contradiction.measuring"),
                keys.integer("contradiction.reader", 1, 1_000_000),
                keys.integer("contradiction.newest-reader", 1, Contradiction.LATEST_READER),
                relations(keys, "naming"),
                RelationLaw.declared(keys),
                keys.integer("own-claims", 1, 10_000_000),
                keys.fraction("own-trust"),
                keys.fraction("contested-trust"),
                keys.integer("rivals", 1, 100_000),
                gate(keys.section("skepticism")),
                weights(keys.section("validity")));
    }

    public Contradiction contradiction() {
        return new Contradiction(functional, measuring, reader);
    }

    private static Set<String> relations(Checked keys, String path) {
        Set<String> relations = new TreeSet<>();
        for (String relation : keys.config().getStringList(path)) {
            if (relation.isBlank()) throw keys.bad(path, "relations of at least one word", "a blank one");
            relations.add(StatementReader.relation(relation));
        }
        return relations;
    }

    private static Skepticism.Gate gate(Checked keys) {
        double flag = keys.fraction("flag-confidence");
        double uncertainty = keys.fraction("commit-uncertainty");
        return new Skepticism.Gate(
                keys.number("commit-confidence", flag, 1),
                uncertainty,
                flag,
                keys.number("flag-uncertainty", uncertainty, 1));
    }

    private static ValiditySuite.Weights weights(Checked keys) {
        double traversal = keys.fraction("traversal");
        double integrity = keys.fraction("integrity");
        double adversarial = keys.fraction("adversarial");
        double sum = traversal + integrity + adversarial;
        if (Math.abs(sum - 1) > 1e-9) throw keys.bad("traversal", "the three weights to add up to 1", sum);
        return new ValiditySuite.Weights(traversal, integrity, adversarial, keys.fraction("commit-at"));
    }
}
