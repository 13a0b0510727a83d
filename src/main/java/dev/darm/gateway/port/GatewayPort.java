package dev.darm.gateway.port;

import akka.NotUsed;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import dev.darm.ledger.chain.LogQuestion;
import dev.darm.memory.claim.FedNames;
import dev.darm.memory.encoding.DocumentReader;
import dev.darm.memory.recall.MemoryFilter;
import dev.darm.model.ModelTerms;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A node as its endpoints use it. The records are the JSON that users see: times are ISO 8601 in UTC, hashes are
 * hexadecimal, probabilities and confidences lie in 0 to 1; an absent value is left out.
 *
 * <p>A stage that fails with {@link Refusal} becomes that error; one that fails otherwise becomes a 500 and is logged.
 */
public interface GatewayPort {

    /** So many finds one {@link #recall} gives at most. */
    int MOST_FOUND = 30;

    /** The kinds of shards that a node has. */
    List<String> SHARDED = List.of("short-term-memory", "cache");

    /** Answers from what {@code filter} leaves of memory. */
    default CompletionStage<AnswerView> ask(String question, MemoryFilter filter) {
        return ask(question, filter, ModelTerms.USUAL);
    }

    /** The same, where language models work on these terms; one that they do not allow for leaves the answer to be quoted. */
    CompletionStage<AnswerView> ask(String question, MemoryFilter filter, ModelTerms terms);

    /**
     * Finds claims that have to do with {@code text}.
     *
     * @param most 1 to {@link #MOST_FOUND}; the best come first
     * @param quick whether to go by words and vectors alone where a reranker runs, which takes a tenth of the time
     */
    CompletionStage<FindsView> recall(String text, int most, boolean quick, MemoryFilter filter);

    /** Waits until the node knows the time, and fails with a {@link Refusal} where that takes long. It comes before a request with several documents or words, whose order counts. */
    default CompletionStage<Boolean> onTime() {
        return CompletableFuture.completedStage(true);
    }

    /** Fails with a {@link Refusal} while memory is still reading the chain; all that reads memory checks this by itself. */
    default CompletionStage<Boolean> caughtUp() {
        return CompletableFuture.completedStage(true);
    }

    /** Completes when the document is durable on two nodes (one when the node is alone), or was refused. */
    CompletionStage<Receipt> ingest(Feed document);

    /**
     * Whether an answer of that id is remembered.
     *
     * @param binding whether it may keep the answer from others, and weaken its claims: one agent must not silence what all believe
     */
    CompletionStage<Boolean> feedback(String answerId, Vote vote, boolean binding);

    /** Takes back the thumbs down on all answers to {@code question}, and gives their number. */
    CompletionStage<Integer> pardon(String question);

    /** At most {@code limit} entries that have {@code text} or are from the document of that name; those of long-term memory first, and the newest of them. */
    CompletionStage<List<MemoryView>> memory(String text, int limit, MemoryFilter filter);

    /** The entry whose id (commitment or claim id) this is. */
    CompletionStage<Optional<MemoryView>> memoryEntry(String id);

    /** The documents below {@code below} (a folder, {@code agent:alice}; all but what agents told when empty), at most {@code limit}, by name. */
    CompletionStage<DocumentsView> documents(String below, int limit);

    /** The newest version of a document, as it was read. */
    CompletionStage<Optional<DocumentView>> document(String uri);

    /** Gives the ledger a signed change of the validators, its canonical bytes in hexadecimal. */
    CompletionStage<ChangeView> changeValidators(String change);

    /** Gives the ledger evidence against a validator, its canonical bytes in hexadecimal. */
    CompletionStage<ChangeView> accuse(String evidence);

    /** Has a quorum of heads forget the entry of long-term memory with that id (commitment or claim id), for good. */
    CompletionStage<ForgottenView> forget(String id, Reason reason);

    CompletionStage<ChainView> chain();

    CompletionStage<Optional<BlockView>> block(long height);

    /** The block of {@code height} as a light client needs it; empty when there is none. */
    CompletionStage<Optional<LightView>> light(long height);

    /** The blocks from {@code height} on, as many as fit in an answer; none beyond the last. */
    CompletionStage<BlocksView> blocks(long height);

    /** Asks the log of the chain's headers; empty when it has no such thing. */
    CompletionStage<Optional<ByteString>> log(LogQuestion question);

    /** The proof that a payload stands in the chain; empty when it does not. */
    CompletionStage<Optional<ProofView>> proof(long height, int position);

    /** Checks every block of this node's chain from the genesis on. */
    CompletionStage<ChainCheck> verifyChain();

    /** The chain for who checks it or keeps a copy of it. */
    AuditPort audit();

    /** Who said what, and what became of it. */
    ProvenancePort provenance();

    /** The ways from thing to thing. */
    TraversalPort traversal();

    /** The rules of the chain. */
    RulesPort rules();

    /** The branches of the node. */
    BranchPort branches();

    CompletionStage<StatusView> status();

    /** The same, with only what is left to learn of {@code fed}. */
    CompletionStage<StatusView> statusOf(FedNames fed);

    /** The nodes of the fleet in the last day, as far as this node has heard of them: of each the {@code last} moments. */
    CompletionStage<FleetView> fleet(int last);

    /** The number of entries in each of this node's shards of a {@code kind}, one of {@link #SHARDED}, by the id of the shard. */
    CompletionStage<Map<String, Integer>> shards(String kind);

    /** The meters of the node in the text format of Prometheus, version 0.0.4. */
    CompletionStage<String> metrics();

    /** The events of this node from now on; the stream never ends. */
    Source<EventView, NotUsed> events();

    /**
     * A document that is fed: a URI that names it, its text, its format (by the URI's ending when absent), and its time.
     *
     * @param last the version in the receipt that the feeder last got for this URI
     * @param overwrite whether that very version is to replace what others have fed since
     */
    record Feed(
            String uri,
            String text,
            Optional<Format> format,
            Optional<String> time,
            Optional<FedVersion> last,
            boolean overwrite) {

        public Feed(String uri, String text, Optional<Format> format, Optional<String> time) {
            this(uri, text, format, time, Optional.empty(), false);
        }
    }

    /** How the text of a document is read. */
    enum Format {
        /** Headings, lists, tables and paragraphs. */
        MARKDOWN,
        /** Paragraphs between blank lines. */
        TEXT,
        /** One JSON object a line: {@code text}, or {@code subject}, {@code relation} and {@code object}. */
        JSONL;

        public DocumentReader.Format forReader() {
            return switch (this) {
                case MARKDOWN -> DocumentReader.Format.MARKDOWN;
                case TEXT -> DocumentReader.Format.TEXT;
                case JSONL -> DocumentReader.Format.JSON_LINES;
            };
        }
    }

    /**
     * The receipt for a document.
     *
     * @param reason why it, or a part of it, was not taken
     * @param warning what is odd about what was taken
     * @param version of what was taken, as a {@link FedVersion}
     */
    record Receipt(
            String uri,
            Outcome status,
            @Nullable String reason,
            @Nullable Integer passages,
            @Nullable String warning,
            @Nullable String version) {

        public static Receipt skipped(String uri, String reason) {
            return new Receipt(uri, Outcome.SKIPPED, reason, null, null, null);
        }

        static Receipt outdated(String uri, Instant edited) {
            String reason = "another version was fed from elsewhere at " + edited.truncatedTo(ChronoUnit.SECONDS);
            return new Receipt(uri, Outcome.OUTDATED, reason, null, null, null);
        }

        public static Receipt failed(String uri, String reason) {
            return new Receipt(uri, Outcome.FAILED, "not acknowledged: " + reason, null, null, null);
        }
    }

    /** The outcomes of feeding a document. */
    enum Outcome {
        /** It is new, or a new version, and durable. */
        ACCEPTED,
        /** This very version is already held. */
        UNCHANGED,
        /** It is as it was fed last, and somebody else has fed another version since; that one stays. */
        OUTDATED,
        /** It was not taken, and would not be if it were fed again; the reason says why. */
        SKIPPED,
        /** It could not be made durable, for the reason given; fed again later, it may be. */
        FAILED
    }

    /** Documents by their URIs, and how many there are in all. */
    record DocumentsView(List<String> documents, int all) {}

    /** A document in its passages. */
    record DocumentView(String uri, String time, List<PassageView> passages) {}

    /** A part of a document that was read and judged as a whole, from the line {@code line} on. */
    record PassageView(int line, @Nullable String heading, String text, String hash) {}

    /** A thumb. */
    enum Vote {
        UP,
        DOWN
    }

    /** Why something is to be forgotten. */
    enum Reason {
        /** No other reason is given. */
        REQUESTED,
        /** It is about a person, who may ask for that. */
        PERSONAL,
        /** It should not have been fed. */
        CONFIDENTIAL,
        /** A law or a court demands it. */
        LEGAL
    }

    /** The result of forgetting: the commitments whose bodies can no longer be read, and the block that says so. */
    record ForgottenView(List<String> commitments, long height) {}

    /** Where something is remembered: rapid retrieval cache, short-term or long-term memory. */
    enum Tier {
        RRC,
        STM,
        LTM
    }

    /**
     * Where an answer or an entry comes from.
     *
     * @param page of a PDF, from 1; only answers and finds have it
     */
    record SourceView(
            String uri,
            int line,
            @Nullable Integer page,
            @Nullable String heading,
            @Nullable String passage) {}

    /**
     * An answer, or an abstention with its reason.
     *
     * @param claims the ids of the claim that is the answer, or of those in long-term memory from which a model wrote it
     * @param tier the memory tier that served it; absent when it abstains
     * @param inference how it was found: {@code recalled}, {@code recalled:<node>} when the shard of another node
     *     had it, {@code extractive}, or {@code model:<name>}
     * @param unsupported words of the question for which memory holds nothing
     * @param nearest the claims that may answer, when none is sure; the best first
     * @param before what was said of the same earlier, when the answer is the newer of two
     * @param contested the other side, when a claim that was agreed on as well contradicts the answer
     * @param otherwise what others say of the same that cannot be true beside the answer, where nothing tells which is right
     * @param path the claims by which the question led to the answer, in their order; empty where it stands by itself
     * @param surroundings where the answer, or else the first of the nearest, is one step of several, a command, or a part of a list
     * @param support who stands behind the answer and its path, in words: "agreed by 3 of 4", "one agent's word: alice"; absent when it abstains
     * @param said when its first source said it, where that tells: a month, a day, or a day and a time of its place
     * @param learned when the heads agreed on it; absent before that
     * @param learning what the fleet was fed and does not know yet, when it abstains meanwhile
     */
    record AnswerView(
            String id,
            @Nullable String text,
            List<String> claims,
            boolean abstained,
            @Nullable String reason,
            List<String> unsupported,
            List<NearView> nearest,
            List<SourceView> sources,
            @Nullable NearView before,
            @Nullable ContestView contested,
            List<OtherwiseView> otherwise,
            List<NearView> path,
            @Nullable SurroundingsView surroundings,
            @Nullable String support,
            @Nullable String said,
            @Nullable String learned,
            @Nullable LearningView learning,
            double confidence,
            @Nullable String tier,
            String inference,
            double latencyMs,
            String node)
            implements Quotation {}

    /** Lines of the first source of an answer, as they were read: memory holds every claim in them, but no head has judged their code. */
    record SurroundingsView(String text) implements Quotation {}

    /** The backlog of the nodes in reach: documents to read, claims to agree on, and about how many seconds that takes, where known. */
    record LearningView(int documents, int claims, @Nullable Long secondsLeft) {}

    /**
     * The claims that have to do with a text.
     *
     * @param note why a later search may find more, where none is likely to answer or the sentence encoder is gone; else null
     */
    record FindsView(List<FindView> found, @Nullable String note, String node) {}

    /**
     * A claim that has to do with a text.
     *
     * @param standing HELD, or CONTESTED when another claim contradicts it
     * @param support who stands behind it, in words: "agreed by 3 of 4", "one agent's word: alice"
     * @param contested the other side, when another claim that was agreed on contradicts it
     * @param outdatedBy another of the finds that has taken its place: it was said later, or tells of a change
     * @param score how much it has to do with the text, 0 to 1
     */
    record FindView(
            String id,
            String text,
            List<SourceView> sources,
            Tier tier,
            String standing,
            String support,
            @Nullable ContestView contested,
            @Nullable NearView outdatedBy,
            double score)
            implements Quotation {}

    /** A claim that may answer; {@code support} says who stands behind it. */
    record NearView(String id, String text, List<SourceView> sources, String support) implements Quotation {}

    /** Another value than the answer's; {@code age} is NEWER or OLDER than the answer, or UNKNOWN; {@code support} as in {@link NearView}. */
    record OtherwiseView(String id, String text, List<SourceView> sources, String age, String support)
            implements Quotation {}

    /** The other side of a contested answer; without id, text and support where the node does not know it. */
    record ContestView(
            @Nullable String id,
            @Nullable String text,
            List<SourceView> sources,
            @Nullable String support) implements Quotation {}

    /**
     * A claim in memory.
     *
     * @param support who stands behind it, in words
     * @param against the other side of a contest that the heads have opened
     * @param supersededBy the id of the claim that won against it, when its standing is SUPERSEDED
     */
    record MemoryView(
            String id,
            Tier tier,
            String text,
            List<SourceView> sources,
            double confidence,
            double salience,
            @Nullable String standing,
            String support,
            List<ProvenancePort.SideView> against,
            @Nullable Long height,
            @Nullable String time,
            @Nullable String supersededBy)
            implements Quotation {}

    /** The chain as this node holds it, with its newest blocks, newest first. */
    record ChainView(
            String chainId,
            long height,
            @Nullable String tipHash,
            @Nullable String tipTime,
            List<ValidatorView> validators,
            List<BlockView> newest) {}

    /** A block; {@code roots} by section, {@code validators} and {@code nextValidators} as hashes of the sets. */
    record BlockView(
            long height,
            String hash,
            String previous,
            String time,
            String proposer,
            String validators,
            String nextValidators,
            SortedMap<String, String> roots,
            int round,
            List<String> signers,
            List<PayloadView> payloads) {}

    /** A payload: what it is, its size in bytes and its hash, and the claim that it promotes where it does. */
    record PayloadView(
            String kind, int bytes, String hash, @Nullable String claim) implements Quotation {

        @Override
        public @Nullable String text() {
            return claim;
        }
    }

    /** The outcome of checking the chain: all is well up to {@code height}, or the first fault. */
    record ChainCheck(
            boolean valid,
            long height,
            @Nullable String tipHash,
            @Nullable String fault) {}

    /** A header with what proves it, its canonical bytes in hexadecimal and their number. */
    record LightView(long height, int bytes, String block) {}

    /**
     * Blocks with their certificates in the order of their heights, each its canonical bytes in hexadecimal; none below {@code oldest},
     * the lowest that the node keeps whole.
     */
    record BlocksView(long chainHeight, long oldest, List<String> blocks) {}

    /** A proof: its canonical bytes in hexadecimal and their number, the payload's hash, and the hand-overs in it. */
    record ProofView(long height, int position, String payload, int bytes, int handovers, String proof) {}

    /** A change of the validators or the rules that waits for a block, or stands in one: its payload's hash, and what it does in words. */
    record ChangeView(String payload, String what) {}

    /** A validator of the next block and whether this node is in touch with it. */
    record ValidatorView(String name, String key, int power, boolean connected) {}

    /** A member of the cluster; {@code http} is where its console is, absent for one that the deployment does not list. */
    record MemberView(
            String name, String address, @Nullable String http, String status, List<String> roles, boolean reachable) {}

    /**
     * How the node does.
     *
     * @param waiting why the chain does not move, in words; absent when it moves or has nothing to do
     * @param clock what is wrong with the time, in words; absent when nothing is
     * @param learning what was fed and is not known yet
     * @param encoder that makes vectors here, with the version of its corpus statistics
     * @param sentenceEncoderSilent whether the node is to use a sentence encoder, and none answers it
     * @param counts entries by store and other counters, by name
     * @param absent listed nodes that are not members
     * @param asleep those among them that said that they sleep, each with the time until which
     * @param givenUp those among them that this node has tried to wake in vain, each with the reason
     */
    record StatusView(
            String node,
            String deployment,
            String version,
            boolean ready,
            long uptimeSeconds,
            List<MemberView> members,
            List<String> absent,
            SortedMap<String, String> asleep,
            SortedMap<String, String> givenUp,
            List<ValidatorView> validators,
            long height,
            int round,
            String step,
            @Nullable String waiting,
            @Nullable String clock,
            LearningView learning,
            String encoder,
            boolean sentenceEncoderSilent,
            Map<String, Long> counts) {}

    /**
     * @param nodes by name
     * @param energy that they use; null when no node knows its watts
     */
    record FleetView(List<NodeView> nodes, @Nullable EnergyView energy) {}

    /**
     * A node in the last day, once a minute. The lists are as long as {@code times}, the oldest first.
     *
     * @param times seconds since 1970
     * @param processor share of all processors of its machine that the node used, 0 to 1
     * @param memoryBytes that its process held
     * @param claims in its long-term memory
     * @param uplinkMillis time until another node's answer is there, the median over the nodes; 0 when none answered
     * @param power its electricity at the last of these times
     * @param watts that it drew; null at times when nothing measured it, and absent when nothing ever did
     * @param charge of its battery, 0 to 1; likewise
     * @param sunWatts that its panels gave; likewise
     * @param celsius of its processor; likewise
     */
    record NodeView(
            String name,
            String version,
            long freeDiskBytes,
            long height,
            List<Long> times,
            List<Double> processor,
            List<Long> memoryBytes,
            List<Integer> claims,
            List<Double> uplinkMillis,
            @Nullable PowerView power,
            @Nullable List<@Nullable Double> watts,
            @Nullable List<@Nullable Double> charge,
            @Nullable List<@Nullable Double> sunWatts,
            @Nullable List<@Nullable Double> celsius) {}

    /** Something that happened: {@code block}, {@code learned}, {@code forgotten} or {@code member}; ids count up, a gap means missed events. */
    record EventView(long id, String type, Map<String, Object> data) {}
}
