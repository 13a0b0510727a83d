package dev.darm.memory.recall;

import dev.darm.codec.Hash;
import dev.darm.codec.WireMessage;
import dev.darm.memory.claim.Embedding;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.MemoryNews;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.encoding.Reranker;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;

/** The messages of recall's core, in and out; the actor maps actor references to parties and tickets. */
public sealed interface RecallMessage {

    // ---- told by this node

    /** Find what answers {@code question}, with a filter past the cache. Answered by {@link Reply}; no reranker has read that. */
    record Ask(String question, MemoryFilter filter, Breadth breadth, long ticket) implements RecallMessage {

        Ask(String question, long ticket) {
            this(question, MemoryFilter.NONE, Breadth.WIDE, ticket);
        }
    }

    /**
     * Find what memory holds on {@code text}, past the cache. Answered by {@link Reply} with a {@link Found.Context}.
     */
    record Look(String text, Care care, MemoryFilter filter, long ticket) implements RecallMessage {}

    /** Have the reranker read the best of what an {@link Ask} has {@code found}, at least one candidate. Answered by {@link Reply}. */
    record Read(String question, Found.Context found, Portion portion, long ticket) implements RecallMessage {}

    /** The entry {@code commitment} answered {@code question}; to be remembered on every node. */
    record Answered(String question, Hash commitment) implements RecallMessage {}

    /** News of memory on this node. */
    record Heard(MemoryNews news) implements RecallMessage {}

    /** The nodes in reach, this one included. */
    record InReach(SortedSet<String> names) implements RecallMessage {}

    /** The answer to {@link Encode}: by each encoder that worked; empty when none did. */
    record Encoded(Purpose purpose, List<Embedding> made) implements RecallMessage {}

    /** New vectors are made by this encoder from now on. */
    record Switched(String encoder) implements RecallMessage {}

    /** Go on encoding anew what has a vector of an earlier encoder. */
    record Refresh() implements RecallMessage {}

    /** The answer to {@link Search}; empty when the index failed. */
    record Searched(long ticket, Optional<LexicalIndex.Ranking> found) implements RecallMessage {
        List<LexicalIndex.Ranked> ranked() {
            return found.map(LexicalIndex.Ranking::ranked).orElse(List.of());
        }

        /** Whether something was found, and each term that was looked for stands in some memory. */
        boolean knowsEveryTerm() {
            return found.filter(words -> !words.ranked().isEmpty()
                            && words.meant().isEmpty()
                            && !words.having().containsValue(0))
                    .isPresent();
        }
    }

    /** The answer to {@link Judge}: how likely each passage answers, 0 to 1; empty when no reranker answered. */
    record Judged(long ticket, List<Double> likely) implements RecallMessage {}

    /** A peer has been asked for its taught questions for too long. */
    record Overdue(long request) implements RecallMessage {}

    /** The shards of the other nodes have been waited for long enough. */
    record ShardsLate(long ticket) implements RecallMessage {}

    /** Put the next entries where they belong, now that other nodes are in reach. */
    record Rebalance() implements RecallMessage {}

    /** These entries of long-term memory were replayed. */
    record Replayed(List<Hash> commitments) implements RecallMessage {}

    /** Try again to encode what could not be encoded. */
    record EncodeAgain() implements RecallMessage {}

    /** Ask again for sentence vectors: the encoder did not answer. */
    record MeanAgain() implements RecallMessage {}

    /** Ask other nodes again for sentence vectors. */
    record AskMeanings() implements RecallMessage {}

    // ---- said to this node

    record Reply(Found found) implements RecallMessage {}

    /** Encode {@code text}, by the earlier encoders {@code also} as far as they are here. Answered by {@link Encoded}. */
    record Encode(Purpose purpose, String text, SortedSet<String> also) implements RecallMessage {}

    /**
     * Find memories by words. Answered by {@link Searched}; sees every {@link Index} and {@link Unindex} said before it.
     *
     * @param among where to look; everywhere when it is empty
     * @param narrow whether it is a {@link NarrowSearch}
     */
    record Search(long ticket, Question question, int depth, Optional<Set<MemoryKey>> among, boolean narrow)
            implements RecallMessage {}

    /** The words of that {@link Search} are so common that it will take a while. */
    record Searching(long ticket) implements RecallMessage {}

    /** Say how likely each of {@code passages} is to {@code question} what {@code task} asks for. Answered by {@link Judged}. */
    record Judge(long ticket, Reranker.Task task, String question, List<String> passages) implements RecallMessage {}

    /** @param line of the claim in its source, from 1 */
    record Index(MemoryKey key, String claim, String heading, String uri, int line) implements RecallMessage {

        static Index of(LongTermEntry entry) {
            SourceRef source = entry.sources().getFirst();
            String elsewhere = EntryPlaces.elsewhere(entry);
            return new Index(
                    new MemoryKey(Tier.LTM, entry.commitment()),
                    entry.claim().text(),
                    elsewhere.isEmpty() ? entry.heading() : elsewhere + " " + entry.heading(),
                    source.uri(),
                    source.line());
        }
    }

    record Unindex(MemoryKey key) implements RecallMessage {}

    /** Tell people that {@code node} gave a wrong sentence vector: from now on its machine is not believed. */
    record Wrong(String node) implements RecallMessage {}

    /** Leave no sentence vector of these claims on the disk. */
    record Gone(List<Hash> claimIds) implements RecallMessage {}

    /** Leave no word of what was unindexed in the index's files. */
    record Purge() implements RecallMessage {}

    // ---- from and to the recall of other nodes

    /** A question and the commitment of the long-term entry that answered it. */
    record Taught(String question, Hash commitment) {}

    /** These questions were answered. */
    record Tell(List<Taught> taught) implements RecallMessage, WireMessage {}

    /** Send me your taught questions after {@code after}, in their order. Answered by {@link Page}. */
    record Want(String from, long request, String after, int max) implements RecallMessage, WireMessage {
        @Override
        public String speaker() {
            return from;
        }
    }

    /** The answer to {@link Want}; {@code last} when there are no more behind these. */
    record Page(long request, List<Taught> taught, boolean last) implements RecallMessage, WireMessage {}

    /**
     * Asks another node which of its entries answers {@code question}. Answered by {@link ShardAnswer}.
     *
     * @param vectors of the question, by every encoder that the asking node uses; none where the encoder failed, and only a
     *     verbatim hit is wanted
     */
    record AskShard(String from, long ticket, String question, List<Embedding> vectors)
            implements RecallMessage, WireMessage {
        public AskShard {
            vectors = List.copyOf(vectors);
        }

        @Override
        public String speaker() {
            return from;
        }
    }

    /** The answer to {@link AskShard}. */
    record ShardAnswer(String from, long ticket, Optional<ShardHit> hit) implements RecallMessage, WireMessage {
        @Override
        public String speaker() {
            return from;
        }
    }

    /**
     * An entry that answers; {@code cosine} is 1 for a verbatim one.
     *
     * @param taught all questions that it is taught at that node
     */
    record ShardHit(Hash commitment, double cosine, boolean verbatim, List<Taught> taught) {
        public ShardHit {
            taught = List.copyOf(taught);
        }
    }

    /** You own these in your shard, as I see it. Answered by {@link Kept}. */
    record Keep(String from, List<Taught> taught) implements RecallMessage, WireMessage {
        @Override
        public String speaker() {
            return from;
        }
    }

    /** I have the questions of these entries. */
    record Kept(String from, List<Hash> commitments) implements RecallMessage, WireMessage {
        @Override
        public String speaker() {
            return from;
        }
    }

    /** Send me the sentence vectors of these claims, as far as you have them. Answered by {@link Meanings}. */
    record WantMeanings(String from, List<Hash> claims) implements RecallMessage, WireMessage {
        @Override
        public String speaker() {
            return from;
        }
    }

    /** The answer to {@link WantMeanings}. */
    record Meanings(String from, List<Meant> made) implements RecallMessage, WireMessage {
        @Override
        public String speaker() {
            return from;
        }
    }

    /**
     * The sentence vector of a claim.
     *
     * @param text the hash of the words that it was made of: nodes may have read the claim under different headings
     */
    record Meant(Hash claimId, Hash text, Embedding vector) {}

    /** The use of a vector that is asked for. */
    sealed interface Purpose {

        /** @param meaning whether the sentence vector is wanted too */
        record ForLookup(long ticket, boolean meaning) implements Purpose {}

        record ForEntry(Hash commitment) implements Purpose {}

        record ForTaught(Taught taught, ShardedCache.Why why) implements Purpose {}

        /** The sentence vector of a claim, from the machine's sentence encoder. */
        record ForMeaning(Hash claimId) implements Purpose {}
    }
}
