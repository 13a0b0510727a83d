package dev.darm.gateway.port;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.agent.Episode;
import dev.darm.codec.Hash;
import dev.darm.gateway.port.GatewayPort.SourceView;
import dev.darm.memory.claim.Asker;
import dev.darm.memory.claim.Triple;
import dev.darm.memory.claim.WordSignature;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part of a node that takes what agents tell, and says of any claim who said it, who agreed and what speaks against it. The records are
 * the JSON that users see, as in {@link GatewayPort}.
 */
public interface ProvenancePort {

    /** Words that one look at the graph reads at most. */
    int MOST_WORDS = 5_000;

    /** Takes in what an agent tells; completes when that is durable on two nodes (one when the node is alone). */
    default CompletionStage<RememberedView> remember(Word word) {
        return remember(word, source -> false);
    }

    /** The same for one of several that are told together: it corrects no word for whose source {@code beside} holds. */
    CompletionStage<RememberedView> remember(Word word, Predicate<String> beside);

    /** Takes back one claim of the word {@code source}, and of those by which its agent has repeated it lately; the others that they make stay. */
    CompletionStage<ReplacedView> retract(String source, Hash claimId);

    /** The life of the claim with that id (commitment or claim id), or of the one that comes nearest to {@code claim} as a text and is for {@code asker}. */
    CompletionStage<HistoryView> history(String claim, Optional<Asker> asker);

    /** Notes that somebody found the claim {@code id} right or wrong, as feedback on an answer does for its claims; no question is concerned. */
    CompletionStage<SideView> judge(Hash id, boolean good);

    /** The way of the answer {@code id} through the tiers, while the node that gave it remembers that. */
    CompletionStage<CourseView> explain(String id);

    /** The latest questions of this node's agents, also those that got no answer. */
    CompletionStage<EpisodesView> episodes();

    /** @param answers the newest first */
    record EpisodesView(List<EpisodeView> answers, String node) {}

    /** One trace of an episodic buffer; {@code claims} are the ids of those that its answer rests on, none where it got none, and the hash of the answer where a team wrote it. */
    record EpisodeView(
            String id,
            String question,
            String time,
            List<String> claims,
            double confidence,
            double uncertainty,
            double reward,
            double salience) {

        static EpisodeView of(Episode one) {
            return new EpisodeView(
                    one.id(),
                    one.course().question(),
                    one.at().toString(),
                    one.output().stream().map(Hash::hex).toList(),
                    one.belief().confidence(),
                    one.belief().uncertainty(),
                    one.reward(),
                    one.salience());
        }
    }

    /** A page of long-term memory whatever its standing, the newest first: of what stands before that place; all does before {@link Long#MAX_VALUE}. */
    CompletionStage<ExportView> export(long before, int most);

    /** The most claims whose {@link #standings} are asked for at once. */
    int MOST_STANDINGS = 1_000;

    /** Those of these claims that long-term memory has or had, by their ids in hexadecimal. */
    CompletionStage<Map<String, StandingView>> standings(List<Hash> claims);

    /** @param sources the URIs of its sources */
    record StandingView(String standing, List<String> sources) {}

    /** The claims that this node read and let go without the heads' agreement, as far as long-term memory has not got them another way. */
    CompletionStage<ArchiveView> archive();

    /** @param full whether older ones may have given way */
    record ArchiveView(List<LapsedView> claims, boolean full, String node) {}

    /** @param why EXPIRED, REJECTED or EVICTED */
    record LapsedView(String id, List<SourceView> sources, String why) {}

    /** @param question as it was looked for */
    record CourseView(String id, String question, List<StageView> stages, String node) {}

    /**
     * A tier, or a step between them.
     *
     * @param stage RRC, STM, LTM, STEP, MODEL, THOUGHT, RANKER, GATE, DEBATE or REWARD
     * @param claims that it found or took, as they stand now; without those that memory no longer has
     */
    record StageView(String stage, String said, List<SideView> claims) {}

    /** @param next the place before which to go on, the same on every node; absent at the end */
    record ExportView(List<ExportedView> entries, @Nullable Long next) {}

    /**
     * An entry of long-term memory with its provenance.
     *
     * @param triple its three parts, where its source gave them
     * @param commitment by which the block at {@code height} names it
     * @param held the times at which memory began and ceased to say it, by turns
     */
    record ExportedView(
            String id,
            String text,
            @Nullable Triple triple,
            List<SourceView> sources,
            String standing,
            String support,
            double confidence,
            String commitment,
            long height,
            List<String> held,
            @Nullable String supersededBy) {}

    /** The contests that are open, and what the heads voted down at this node for what it contradicts; without what is not for {@code asker}. */
    CompletionStage<ConflictsView> conflicts(Optional<Asker> asker);

    /**
     * Has a quorum of heads withdraw whatever rests on a source alone: a document, a folder, or an agent with all that it told.
     * Asked again, it says how far that is.
     */
    CompletionStage<WithdrawnView> withdraw(String source);

    /**
     * Something that an agent tells.
     *
     * @param agent its name
     * @param project that it works on; empty when it names none
     * @param session in which it says so; empty likewise
     * @param about what the text is about, where it does not say so itself; empty likewise
     * @param kind of thing that it is about: a person, a project; empty likewise
     * @param relation in which it stands to the thing that {@code text} names; empty for a text
     * @param signed by the agent; empty when it has no key
     * @param said when and where it was told before, if it is imported; empty for what is told now
     */
    record Word(
            String agent,
            Optional<String> project,
            Optional<String> session,
            Optional<String> about,
            Optional<String> kind,
            Optional<String> relation,
            String text,
            Optional<Signed> signed,
            Optional<Earlier> said) {

        /** One that is told now. */
        public Word(
                String agent,
                Optional<String> project,
                Optional<String> session,
                Optional<String> about,
                Optional<String> kind,
                Optional<String> relation,
                String text,
                Optional<Signed> signed) {
            this(agent, project, session, about, kind, relation, text, signed, Optional.empty());
        }
    }

    /**
     * The first telling of a word that is imported.
     *
     * @param source its address then, perhaps in this fleet; empty where that is not known
     */
    record Earlier(Instant time, Optional<String> source) {}

    /** An agent's signature under its word, as it stood at {@code time}. */
    record Signed(Instant time, WordSignature signature) {}

    /**
     * The things that agents told of by name, with what they told: those called {@code names}, or all when there is none; without what is not for {@code asker}.
     *
     * @param most of the newest words to read, 1 to {@value #MOST_WORDS}
     */
    CompletionStage<GraphView> graph(List<String> names, Optional<Asker> asker, int most);

    /**
     * @param complete whether all were looked at; of very many only the newest are
     * @param outOfReach words that are missing, for no node in reach has their text
     */
    record GraphView(List<EntityView> entities, List<RelationView> relations, boolean complete, int outOfReach) {}

    /** A thing that agents told of. */
    record EntityView(String name, @Nullable String kind, List<ObservationView> observations) {}

    /**
     * Something that an agent told of a thing.
     *
     * @param kind of the thing, as this word says it; null when it says none
     * @param source what withdraws it
     * @param support who stands behind it, in words
     * @param against the other side of its contest; empty without one
     * @param disbelieved whether the heads voted against any of it, or what they hold says otherwise and weighs more
     */
    record ObservationView(
            String text,
            @Nullable String kind,
            String source,
            String support,
            List<String> against,
            boolean disbelieved) {}

    /** A relation between two things, as an agent told it; the last four as in {@link ObservationView}. */
    record RelationView(
            String from,
            String relation,
            String to,
            String source,
            String support,
            List<String> against,
            boolean disbelieved) {}

    /**
     * The claims in a word, and what became of each.
     *
     * @param replaces what the agent said before and this corrects: it is withdrawn
     * @param leftOut the first sentences and lines of the word that gave no claim
     * @param signatureDue whether this node is to sign it in the agent's name and has not done so yet; it goes on trying for most of a minute
     */
    record RememberedView(
            String source,
            List<TakenView> claims,
            List<ReplacedView> replaces,
            List<String> leftOut,
            boolean signatureDue,
            String node) {}

    /**
     * Claims of a word that its agent corrected or took back.
     *
     * @param toSign the other claims of a signed word, each as the body that tells it. Where there are any, nothing is withdrawn yet: the agent
     *     signs and tells them, and then withdraws {@code source}
     */
    record ReplacedView(String text, String source, List<ObjectNode> toSign) {}

    /**
     * A claim that an agent told.
     *
     * @param known whether long-term memory had it before
     * @param support who stands behind it, in words
     * @param contradicts claims that cannot be true as well
     */
    record TakenView(String id, String text, boolean known, String support, List<SideView> contradicts) {}

    /**
     * A claim with who stands behind it, in words.
     *
     * @param learned when the heads agreed on it; before that, when this node read it
     */
    record SideView(String id, String text, String support, List<SourceView> sources, String learned)
            implements Quotation {

        SideView contested() {
            return new SideView(id, text, Support.contested(support), sources, learned);
        }
    }

    /**
     * The life of a claim.
     *
     * @param standing absent while long-term memory does not have it
     * @param against the claims that contest it now
     * @param signatures of the nodes that agents told it to, as far as they have reached this node
     * @param events in the order of the chain; before the heads agreed on it none, or their latest vote against it
     */
    record HistoryView(
            String id,
            String text,
            String support,
            @Nullable String standing,
            List<SourceView> sources,
            List<SideView> against,
            List<SignatureView> signatures,
            List<StepView> events,
            @Nullable String supersededBy)
            implements Quotation {}

    /**
     * The signature of a node under a word that an agent told it.
     *
     * @param source the word, whose address has the agent, its project and its session
     * @param signer the node
     * @param record its id in the branch {@code agents}, by which a block proves it
     */
    record SignatureView(String source, String signer, String record) {}

    /**
     * Something that a block says of a claim, or a vote against it, which no block holds.
     *
     * @param what PROMOTE, WITHDRAW, CHALLENGE, EVIDENCE, RESOLVE or REJECT
     * @param height of the block; absent for REJECT
     * @param text the claim that the item makes, where it is another: one that challenges this
     * @param against the claims that this one challenged, as far as they are not forgotten
     * @param votes of the heads; none where this node keeps the block no more
     */
    record StepView(
            String what,
            @Nullable Long height,
            String time,
            @Nullable String text,
            List<String> against,
            List<SourceView> sources,
            List<VoteView> votes)
            implements Quotation {

        @Override
        public List<String> quoted() {
            return text == null
                    ? against
                    : Stream.concat(Stream.of(text), against.stream()).toList();
        }
    }

    /**
     * The vote of a head.
     *
     * @param choice YES, NO or ABSTAIN
     * @param reason in a word
     * @param score 0 to 1: how sure it was
     * @param passages that it fetched and rests on
     * @param evidence their hashes, as sources name them
     */
    record VoteView(String head, String choice, String reason, double score, int passages, List<String> evidence) {}

    /**
     * @param disputes among the newest words of agents, the newest first; the heads have opened no contest on them
     * @param votedDown with what the heads hold against each, the newest first; each is known to the node that read it, and to no other
     */
    record ConflictsView(
            List<ConflictView> conflicts, List<DisputeView> disputes, List<DisputeView> votedDown, String node) {}

    /** A claim, and the claims that say otherwise. */
    record DisputeView(SideView claim, List<SideView> against) {}

    /**
     * Claims of which only one side can be true.
     *
     * @param dueAt from when on it is decided by the votes that there are
     * @param tied whether that time is over, and as many agents say one side as the other
     */
    record ConflictView(
            List<SideView> held,
            List<SideView> challenging,
            int votesHeld,
            int votesChallenging,
            String since,
            String dueAt,
            boolean tied) {}

    /**
     * How far a source is withdrawn.
     *
     * @param documents emptied by this request
     * @param left entries of memory that still rest on it
     * @param blocks heights of the blocks that say so
     * @param record the id under which this node signed the withdrawal in the branch {@code agents}: by it a block proves that also of what no block
     *     had yet. Absent where the request only looked how far the heads are, and where the node keeps no branches
     */
    record WithdrawnView(
            String source,
            int documents,
            int left,
            SortedSet<Long> blocks,
            @Nullable String record) {}
}
