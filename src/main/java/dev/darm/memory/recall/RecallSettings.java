package dev.darm.memory.recall;

import com.typesafe.config.Config;
import dev.darm.memory.claim.Decay;
import dev.darm.memory.index.IndexKind;
import dev.darm.memory.shortterm.MemorySettings;
import dev.darm.settings.Checked;
import java.time.Duration;

/**
 * The keys {@code darm.recall.*}, nested as {@code reference/recall.conf} has them, which says what each means and its range.
 *
 * @param rrc the Rapid Retrieval Cache
 * @param topK candidates of a context
 * @param depth of each ranking that is fused
 * @param narrowFrom the claims of long-term memory from which a {@link NarrowSearch} is tried
 * @param sentenceIndex in which sentence vectors are kept
 * @param candidateCosine below which a vector says nothing, −1 to 1
 * @param maxQuestionChars longer questions are answered but not taught
 * @param early taught questions of entries not yet known
 * @param parallelEncodings texts that are being encoded at one time
 * @param encodeWithin which an entry has its vector, when it was learned among others
 * @param encodeRetry after which an entry whose text could not be encoded is tried again
 * @param refresh how vectors of an earlier encoder are made anew
 * @param catchUp how taught questions are asked of peers
 * @param decay the rates of forgetting that memory configures
 */
public record RecallSettings(
        Rrc rrc,
        int topK,
        int depth,
        int narrowFrom,
        IndexKind sentenceIndex,
        double candidateCosine,

        int maxQuestionChars,
        Early early,
        int parallelEncodings,
        Duration encodeWithin,
        Duration encodeRetry,
        Refresh refresh,
        CatchUp catchUp,
        Decay.Rates decay) {

    /**
     * The Rapid Retrieval Cache of a node.
     *
     * @param minConfidence of an entry that may answer from it, 0 to 1
     * @param minCosine of a question that it may answer, 0 to 1
     * @param capacity in entries
     * @param questionsPerEntry taught questions that an entry keeps
     * @param shard what the node keeps for the others
     */
    public record Rrc(double minConfidence, double minCosine, int capacity, int questionsPerEntry, Shard shard) {

        private static Rrc of(Checked rrc) {
            return new Rrc(
                    rrc.fraction("min-confidence"),
                    rrc.fraction("min-cosine"),
                    rrc.integer("capacity", 10, 1_000_000),
                    rrc.integer("questions-per-entry", 1, 100),
                    Shard.of(rrc.section("shard")));
        }
    }

    /**
     * The node's shard of what the caches of all nodes have no room for.
     *
     * @param capacity in entries
     * @param replicas nodes that own an entry
     * @param patience the longest that a lookup waits for the other nodes' shards
     * @param batch entries put in their places at one time when other nodes come into reach
     * @param pause between two such batches
     */
    public record Shard(int capacity, int replicas, Duration patience, int batch, Duration pause) {

        private static Shard of(Checked shard) {
            return new Shard(
                    shard.integer("capacity", 10, 1_000_000),
                    shard.integer("replicas", 1, 16),
                    shard.duration("wait", Duration.ofMillis(1), Duration.ofSeconds(5)),
                    shard.integer("batch", 1, 10_000),
                    shard.duration("pause", Duration.ofMillis(1), Duration.ofMinutes(1)));
        }
    }

    /** How many {@code questions} wait for entries that the node does not know yet, and how long it keeps them. */
    public record Early(int questions, Duration keep) {}

    /** How many vectors are made anew in a {@code batch}, and the {@code pause} between two. */
    public record Refresh(int batch, Duration pause) {}

    /** How many questions a peer is asked for in a {@code page}, and the {@code timeout} after which the next peer is asked. */
    public record CatchUp(int page, Duration timeout) {}

    public static RecallSettings of(Config darm) {
        Checked recall = Checked.section(darm, "recall");
        int topK = recall.integer("top-k", 1, 100);
        return new RecallSettings(
                Rrc.of(recall.section("rrc")),
                topK,
                recall.integer("depth", topK, 1000),
                recall.integer("narrow-from", 0, Integer.MAX_VALUE),
                recall.choice("sentence-index", IndexKind.class),
                recall.number("candidate-cosine", -1, 1),
                recall.integer("max-question-chars", 1, 100_000),
                new Early(
                        recall.integer("early.questions", 0, 1_000_000),
                        recall.duration("early.keep", Duration.ofSeconds(1), Duration.ofDays(1))),
                recall.integer("parallel-encodings", 1, 64),
                recall.duration("encode-within", Duration.ZERO, Duration.ofMinutes(10)),
                recall.duration("encode-retry", Duration.ofSeconds(1), Duration.ofHours(1)),
                new Refresh(
                        recall.integer("refresh.batch", 1, 1000),
                        recall.duration("refresh.pause", Duration.ZERO, Duration.ofMinutes(1))),
                new CatchUp(
                        recall.integer("catch-up.page", 1, 1000),
                        recall.duration("catch-up.timeout", Duration.ofMillis(100), Duration.ofMinutes(1))),
                MemorySettings.of(darm).decay());
    }
}
