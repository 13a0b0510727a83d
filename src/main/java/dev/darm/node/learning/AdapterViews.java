package dev.darm.node.learning;

import dev.darm.codec.Hash;
import dev.darm.learning.NodeAdapters;
import dev.darm.learning.chain.AdapterCard;
import dev.darm.learning.chain.AdapterRegistry;
import dev.darm.learning.chain.Endorsement;
import dev.darm.learning.chain.Losses;
import dev.darm.learning.chain.Motion;
import dev.darm.learning.file.BaseModel;
import dev.darm.learning.file.Example;
import dev.darm.settings.Checked;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Adapters and what the chain says of them, as HTTP shows them. Hashes are hexadecimal; losses are in nats a byte. */
public final class AdapterViews {

    private AdapterViews() {}

    /**
     * A base.
     *
     * @param deployed the adapter in use
     */
    public record BaseView(
            String hash,
            String name,
            boolean runnable,
            @Nullable String deployed) {}

    /**
     * A record of the chain that took effect.
     *
     * @param adapter none after a rollback to the base alone
     * @param losses the median of those that the heads measured; none where they did not
     */
    public record DecisionView(
            long block,
            String action,
            @Nullable String adapter,
            String base,
            String proposer,
            List<String> endorsers,
            @Nullable Losses losses) {}

    /** @param training none for one that was imported */
    public record AdapterView(
            String hash,
            BaseView base,
            int rank,
            double alpha,
            long parameters,
            @Nullable String tier,
            @Nullable String task,
            boolean here,
            boolean deleted,
            DecisionView decision,
            @Nullable TrainingView training) {}

    /** See {@link AdapterCard.Training}. */
    public record TrainingView(
            @Nullable String parent, int fresh, int old, long firstBlock, long lastBlock, List<TrainerView> trainers) {}

    /** @param update the hash of what it sent, which it signed */
    public record TrainerView(String node, int examples, String update, double length, double distance) {}

    /** @param examples each as the height of its block and its commitment */
    public record Details(
            AdapterView adapter,
            List<String> examples,
            SortedMap<String, Integer> sources,
            int outdated,
            int forgotten) {}

    /** The state of a file on this node: verified, mended, deleted or missing. */
    public record FileView(String hash, String kind, String state) {}

    /** @param piece Base64 */
    public record PieceView(int size, String piece) {}

    private static @Nullable String named(Hash hash) {
        return hash.equals(Hash.ZERO) ? null : hash.hex();
    }

    private static @Nullable String said(String words) {
        return words.isEmpty() ? null : words;
    }

    static BaseView base(NodeAdapters learning, Motion motion) {
        BaseModel base = motion.base();
        return new BaseView(
                base.file().hex(),
                base.name(),
                motion.runnable(),
                named(learning.registry().deployed(base.file())));
    }

    static DecisionView decision(AdapterRegistry.Decided decided) {
        Motion motion = decided.motion();
        Losses losses = decided.record().losses();
        return new DecisionView(
                decided.height(),
                Checked.word(motion.action()),
                named(motion.file()),
                motion.base().name(),
                motion.proposer(),
                decided.record().endorsements().stream().map(Endorsement::head).toList(),
                losses.equals(Losses.NONE) ? null : losses);
    }

    /** @param brought the record that brought it */
    static AdapterView adapter(NodeAdapters learning, AdapterRegistry.Decided brought) {
        AdapterCard card = brought.motion().adapter().orElseThrow();
        return new AdapterView(
                card.file().hex(),
                base(learning, brought.motion()),
                card.rank(),
                card.alpha(),
                card.parameters(),
                said(card.purpose().tier()),
                said(card.purpose().task()),
                learning.has(card.file()),
                learning.isDeleted(card.file()),
                decision(brought),
                card.training().map(AdapterViews::training).orElse(null));
    }

    private static TrainingView training(AdapterCard.Training round) {
        return new TrainingView(
                named(round.parent()),
                round.fresh(),
                round.old(),
                round.firstBlock(),
                round.lastBlock(),
                round.parts().stream()
                        .map(part -> new TrainerView(
                                part.update().trainer(),
                                part.update().examples(),
                                part.update().file().hex(),
                                part.length(),
                                part.distance()))
                        .toList());
    }

    static CompletionStage<Details> details(NodeAdapters learning, AdapterRegistry.Decided brought) {
        return learning.learned(brought.motion())
                .thenApply(learned -> new Details(
                        adapter(learning, brought),
                        learned.examples().stream().map(Example::toString).toList(),
                        learned.sources(),
                        learned.outdated(),
                        learned.forgotten()));
    }
}
