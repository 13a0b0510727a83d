package dev.darm.metrics;

import static dev.darm.metrics.Meter.Kind.COUNTER;
import static dev.darm.metrics.Meter.Kind.GAUGE;
import static dev.darm.metrics.Meter.Kind.TIMER;
import static dev.darm.metrics.Part.BROADCAST;
import static dev.darm.metrics.Part.KNOWLEDGE;
import static dev.darm.metrics.Part.LEDGER;
import static dev.darm.metrics.Part.LIBRARY;
import static dev.darm.metrics.Part.LONG_TERM;
import static dev.darm.metrics.Part.RECALL;
import static dev.darm.metrics.Part.SHORT_TERM;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The catalogue of what a node measures. A new meter is one line here and one in {@code docs/metrics.md}, which a test
 * compares.
 *
 * <p>The first text is the key under {@code counts} in the JSON of {@code GET /darm/status}, null for a meter that it does
 * not show; keys are part of that interface and stay. The second is the name in Prometheus, in its base units: seconds and
 * bytes, {@code _total} behind a counter. Meters of one name differ by a label, and share kind, unit and sentence.
 */
public enum Meter {
    DOCUMENTS("documents", "darm_documents", GAUGE, "documents", LIBRARY, "Documents known here, not withdrawn."),
    DOCUMENTS_TO_STUDY(
            "documents to study",
            "darm_documents_to_study",
            GAUGE,
            "documents",
            LIBRARY,
            "Documents that this node has still to read for claims."),
    DOCUMENTS_SINGLE(
            "documents here only",
            "darm_documents_single_copy",
            GAUGE,
            "documents",
            LIBRARY,
            "Documents that lie on this node only, though two heads are to keep each."),
    DOCUMENTS_LOST(
            "documents lost",
            "darm_documents_lost",
            GAUGE,
            "documents",
            LIBRARY,
            "Documents that this node has heard of or that long-term memory rests on, and that no node in reach keeps since one came back without its data."),

    STM_CLAIMS(
            "stm claims",
            "darm_stm_claims",
            GAUGE,
            "claims",
            SHORT_TERM,
            "Claims in short-term memory, which the heads have not agreed on."),

    LTM_CLAIMS("ltm claims", "darm_ltm_claims", GAUGE, "claims", LONG_TERM, "Claims in long-term memory."),
    LTM_HELD("held"),
    LTM_CONTESTED("contested"),
    LTM_WITHDRAWN("withdrawn"),
    LTM_SUPERSEDED("superseded"),
    LTM_QUARANTINED("quarantined"),
    LTM_BODIES_MISSING(
            "ltm bodies missing",
            "darm_ltm_bodies_missing",
            GAUGE,
            "claims",
            LONG_TERM,
            "Claims of the chain whose text this node has still to fetch."),
    LTM_BODIES_FORGOTTEN(
            "ltm bodies forgotten",
            "darm_ltm_bodies_forgotten",
            GAUGE,
            "claims",
            LONG_TERM,
            "Claims of the chain whose text was forgotten for good."),
    LTM_CONTESTS(
            "ltm contests",
            "darm_ltm_contests",
            GAUGE,
            "contests",
            LONG_TERM,
            "Contradictions in long-term memory that are not decided."),
    VOTING_REFUSED(
            "voting refused",
            "darm_voting_refused_total",
            COUNTER,
            "messages",
            "Ballots and nominations that were refused: of a stranger, wrongly signed, or one too many."),
    HEADS_DISCOUNTED(
            "heads discounted",
            "darm_heads_discounted",
            GAUGE,
            "heads",
            LONG_TERM,
            "Heads whose scores count less than half, for they keep lying far from those of the others."),
    LTM_HEIGHT(
            null,
            "darm_ltm_height",
            GAUGE,
            "blocks",
            LONG_TERM,
            "Height of the last block that long-term memory has read."),

    KNOWLEDGE_CLAIMS(
            "knowledge claims",
            "darm_knowledge_claims",
            GAUGE,
            "claims",
            KNOWLEDGE,
            "Claims in the knowledge graph, by which others are judged."),

    QUESTIONS("questions", "darm_questions_total", COUNTER, "questions", RECALL, "Questions put to recall."),
    RRC_HITS(
            "rrc hits",
            "darm_rrc_hits_total",
            COUNTER,
            "questions",
            RECALL,
            "Questions that the rapid retrieval cache answered."),
    RRC_SHARD_HITS(
            "rrc hits from shards",
            "darm_rrc_shard_hits_total",
            COUNTER,
            "questions",
            RECALL,
            "Questions that the cache shard of another node answered."),
    NOTHING_FOUND(
            null,
            "darm_questions_without_candidate_total",
            COUNTER,
            "questions",
            RECALL,
            "Questions for which no memory held anything."),
    RRC_ENTRIES(
            "rrc entries",
            "darm_rrc_entries",
            GAUGE,
            "entries",
            RECALL,
            "Entries in the rapid retrieval cache of this node."),
    RRC_QUESTIONS(
            "rrc questions",
            "darm_rrc_questions",
            GAUGE,
            "questions",
            RECALL,
            "Questions that the cache of this node was taught the answers of."),
    RRC_SHARD_ENTRIES(
            "rrc shard entries",
            "darm_rrc_shard_entries",
            GAUGE,
            "entries",
            RECALL,
            "Entries that this node keeps in its cache shard for others."),
    RRC_SHARD_QUESTIONS(
            "rrc shard questions",
            "darm_rrc_shard_questions",
            GAUGE,
            "questions",
            RECALL,
            "Questions that the cache shard of this node was taught the answers of."),
    RRC_SHARD_LOOKUPS(
            "rrc shard lookups",
            "darm_rrc_shard_lookups_total",
            COUNTER,
            "questions",
            RECALL,
            "Questions that were put to the cache shards of other nodes."),
    RRC_SHARD_LATE(
            "rrc shard lookups late",
            "darm_rrc_shard_lookups_late_total",
            COUNTER,
            "questions",
            RECALL,
            "Questions that not all cache shards of other nodes answered in time."),
    VECTORS_OUTDATED(
            "vectors outdated",
            "darm_vectors_outdated",
            GAUGE,
            "vectors",
            RECALL,
            "Vectors that an earlier encoder made and that are still to be made anew."),
    SENTENCE_VECTORS_DUE(
            "sentence vectors due",
            "darm_sentence_vectors_due",
            GAUGE,
            "vectors",
            RECALL,
            "Claims that wait for their sentence vector, and until then are found by their words alone."),

    HEIGHT(null, "darm_chain_height", GAUGE, "blocks", LEDGER, "Height of the last block of this node's chain."),
    ROUND(
            null,
            "darm_chain_round",
            GAUGE,
            "rounds",
            LEDGER,
            "Round of the height in progress; -1 when nothing is in progress."),
    POWER_IN_REACH(
            null,
            "darm_validators_power_in_reach",
            GAUGE,
            "power",
            LEDGER,
            "Voting power of the validators that this node is in touch with."),
    POWER_NEEDED(
            null, "darm_validators_power_needed", GAUGE, "power", LEDGER, "Voting power that the next block needs."),
    PAYLOADS_WAITING(
            "payloads waiting",
            "darm_payloads_waiting",
            GAUGE,
            "payloads",
            LEDGER,
            "Payloads that wait for a block on this node."),
    PAYLOAD_BYTES_WAITING(
            null,
            "darm_payloads_waiting_bytes",
            GAUGE,
            "bytes",
            LEDGER,
            "Bytes of the payloads that wait for a block on this node."),
    VOTE_SYNCS(
            "vote syncs",
            "darm_vote_syncs_total",
            COUNTER,
            "syncs",
            LEDGER,
            "Times that the log of votes was made durable."),
    BLOCK_SYNCS(
            "block syncs",
            "darm_block_syncs_total",
            COUNTER,
            "syncs",
            LEDGER,
            "Times that the chain was made durable."),

    BROADCAST_COPIES(
            "broadcast copies",
            "darm_broadcast_copies_total",
            COUNTER,
            "copies",
            BROADCAST,
            "Copies of items that were sent along the tree."),
    BROADCAST_COPY_BYTES(
            "broadcast copy bytes",
            "darm_broadcast_copy_bytes_total",
            COUNTER,
            "bytes",
            BROADCAST,
            "Bytes of the items in the copies that were sent."),
    BROADCAST_OVERHEAD_BYTES(
            "broadcast overhead bytes",
            "darm_broadcast_overhead_bytes_total",
            COUNTER,
            "bytes",
            BROADCAST,
            "Bytes of manifests and names that went with the copies."),
    BROADCAST_REQUESTS(
            "broadcast requests",
            "darm_broadcast_requests_total",
            COUNTER,
            "requests",
            BROADCAST,
            "Requests to other nodes for missing pieces and items."),
    BROADCAST_TAKEN(
            "broadcast taken",
            "darm_broadcast_taken_total",
            COUNTER,
            "items",
            BROADCAST,
            "Items that came by broadcast and were of use."),
    BROADCAST_REPAIRED(
            "broadcast repaired",
            "darm_broadcast_repaired_total",
            COUNTER,
            "items",
            BROADCAST,
            "Items that the tree missed and an announcement brought."),
    BROADCAST_REFUSED(
            "broadcast refused",
            "darm_broadcast_refused_total",
            COUNTER,
            "items",
            BROADCAST,
            "Items and pieces that were not what they claimed to be, or not valid."),
    BROADCAST_OVERFLOW(
            null,
            "darm_broadcast_overflow_total",
            COUNTER,
            "items",
            BROADCAST,
            "Copies and announcements that this node had no room for."),

    OVER_QUOTA(
            "messages over quota",
            "darm_messages_over_quota_total",
            COUNTER,
            "messages",
            "Messages of other nodes that were dropped for being beyond darm.node.quota."),
    DISK_SYNCS(
            "disk syncs",
            "darm_disk_syncs_total",
            COUNTER,
            "syncs",
            "Times that this node's disk was asked to make something durable."),
    DISK_SYNC_TIME(
            null,
            "darm_disk_sync_seconds",
            TIMER,
            "seconds",
            "Time until this node's disk had made something durable."),
    ANSWER_TIME("answers", "darm_answer_seconds", TIMER, "seconds", "Time from a question to its answer."),
    RECALL_TIME("recalls", "darm_recall_seconds", TIMER, "seconds", "Time that a search for claims took."),
    JOBS("jobs", "darm_jobs_total", COUNTER, "jobs", "Runs and trainings that were begun here."),
    JOB_TIME("jobs ended", "darm_job_seconds", TIMER, "seconds", "Time that such a job took."),
    TEAM_AGENTS("team agents", "darm_team_agents", GAUGE, "agents", "Agents that runs of teams hold here."),
    MODEL_CALLS("model calls", "darm_model_calls", GAUGE, "calls", "Calls of language models under way."),
    ROUTER_OUTCOMES(
            "router outcomes",
            "darm_router_outcomes_total",
            COUNTER,
            "answers",
            "Answers that the router learned from."),
    TRACES("traces", "darm_traces", GAUGE, "traces", "Traces in the episodic buffers."),
    POLICY_STATES("policy states", "darm_policy_states", GAUGE, "states", "States that the policy knows."),
    BRANCHES("branches", "darm_branches", GAUGE, "branches", "Branch ledgers that this node has."),
    JUDGED_ANSWERS(
            "judged answers",
            "darm_judged_answers",
            GAUGE,
            "answers",
            "Answers with feedback on which this node calibrates its confidence; older ones count less."),
    CALIBRATION_ERROR(
            "calibration error",
            "darm_calibration_error_percent",
            GAUGE,
            "percent",
            "Expected calibration error of those answers: how far their confidence was off, on average."),
    REWARD_EARNED(
            "reward earned",
            "darm_reward_earned_total",
            COUNTER,
            "hundredths",
            "Reward for the use of memory: hits of the cache, and claims that the heads agreed on."),
    REWARD_LOST(
            "reward lost",
            "darm_reward_lost_total",
            COUNTER,
            "hundredths",
            "Penalties: wrong hits, questions thought through again, and claims that came to nothing."),
    ADVISED_TAU(
            "advised tau-c",
            "darm_advised_tau",
            GAUGE,
            "percent",
            "The share of heads that tuning advises for ordinary claims."),
    ADVISED_TAU_OF_HIGH_STAKES(
            "advised high-stakes tau-c",
            "darm_advised_high_stakes_tau",
            GAUGE,
            "percent",
            "The share of heads that tuning advises for claims on security and health."),
    REPLAY_CYCLES(
            "replay cycles",
            "darm_replay_cycles_total",
            COUNTER,
            "cycles",
            "Cycles of replay that this node began while it idled."),
    REPLAYED(
            "replayed claims",
            "darm_replayed_claims_total",
            COUNTER,
            "claims",
            "Claims of both memories that replay held against the knowledge graph."),
    BALLOTS_PASSED_OVER(
            "ballots passed over",
            "darm_ballots_passed_over_total",
            COUNTER,
            "ballots",
            "Ballots that came a second time, or when their vote was over."),
    SUSPECT_CLAIMS(
            "suspect claims",
            "darm_suspect_claims_total",
            COUNTER,
            "claims",
            "Claims that this node read and that bear marks of deception, such as instructions to a model."),
    MERGED_CLAIMS(
            "merged claims",
            "darm_merged_claims_total",
            COUNTER,
            "claims",
            "Claims that this node read and that short-term memory had already, in the same or nearly the same words."),
    POSTDATED_CLAIMS(
            "postdated claims",
            "darm_postdated_claims_total",
            COUNTER,
            "claims",
            "Claims that this node read under a date after tomorrow."),
    VECTORS_REFUSED(
            "vectors refused",
            "darm_vectors_refused_total",
            COUNTER,
            "vectors",
            "Vectors of a server that had another length, or what is no number."),
    ABSTENTIONS(
            "abstentions",
            "darm_abstentions_total",
            COUNTER,
            "questions",
            "Questions that this node answered with an abstention."),
    INGEST_TIME(
            null,
            "darm_ingest_seconds",
            TIMER,
            "seconds",
            "Time from feeding a document until it was durable or refused."),
    UPTIME(null, "darm_uptime_seconds", GAUGE, "seconds", "Time since this node started."),
    READY(null, "darm_ready", GAUGE, "1 or 0", "Whether this node is ready for work, as /ready says."),

    MACHINE_DRAW(
            null,
            "darm_machine_milliwatts",
            GAUGE,
            "milliwatts",
            "Power that this node's machine draws; absent where no sensor tells it."),
    BATTERY_CHARGE(
            null,
            "darm_battery_charge_percent",
            GAUGE,
            "percent",
            "Charge of the battery that feeds this node's machine; absent where no sensor tells it."),

    USUAL_LOAD(
            "usual load percent",
            "darm_usual_load_percent",
            GAUGE,
            "percent",
            "Load of the processors that is usual in the fleet; absent until enough nodes told theirs."),
    USUAL_DRAW(
            "usual milliwatts",
            "darm_usual_milliwatts",
            GAUGE,
            "milliwatts",
            "Power that a machine of the fleet usually draws."),
    USUAL_CHARGE(
            "usual charge percent",
            "darm_usual_charge_percent",
            GAUGE,
            "percent",
            "Charge of the battery that is usual in the fleet."),
    USUAL_FREE_DISK(
            "usual free disk bytes",
            "darm_usual_free_disk_bytes",
            GAUGE,
            "bytes",
            "Room on the disk that nodes of the fleet usually have left."),
    USUAL_CLAIMS(
            "usual claims",
            "darm_usual_claims",
            GAUGE,
            "claims",
            "Claims that nodes of the fleet usually have in long-term memory."),
    USUAL_TOLD("usual of nodes", "darm_usual_nodes", GAUGE, "nodes", "Nodes whose state counts in what is usual."),

    LIBRARY_UP(Part.LIBRARY),
    SHORT_TERM_UP(Part.SHORT_TERM),
    LONG_TERM_UP(Part.LONG_TERM),
    KNOWLEDGE_UP(Part.KNOWLEDGE),
    RECALL_UP(Part.RECALL),
    INDEX_UP(Part.INDEX),
    LEDGER_UP(Part.LEDGER),
    BROADCAST_UP(Part.BROADCAST),
    JOURNAL_UP(Part.JOURNAL);

    /** The meters of what is usual in the fleet, which a node knows when others have told it. */
    public static final Set<Meter> USUAL = Collections.unmodifiableSet(EnumSet.range(USUAL_LOAD, USUAL_TOLD));

    /** How the value of a meter behaves. */
    public enum Kind {
        /** Counts since the node started, and only goes up. */
        COUNTER,
        /** A level that goes up and down. */
        GAUGE,
        /** How often something happened, and how long it took in all. */
        TIMER
    }

    /** A label that tells a meter from others of the same name. */
    public record Label(String name, String value) {}

    private final Optional<String> key;
    private final String id;
    private final Optional<Label> label;
    private final Kind kind;
    private final String unit;
    private final Optional<Part> part;
    private final String sentence;

    /** One that the node itself knows. */
    Meter(@Nullable String key, String id, Kind kind, String unit, String sentence) {
        this(key, id, null, kind, unit, null, sentence);
    }

    Meter(@Nullable String key, String id, Kind kind, String unit, Part part, String sentence) {
        this(key, id, null, kind, unit, part, sentence);
    }

    /** The claims of long-term memory that have one standing. */
    Meter(String standing) {
        this(
                "ltm " + standing,
                "darm_ltm_standing_claims",
                new Label("standing", standing),
                GAUGE,
                "claims",
                LONG_TERM,
                "Claims in long-term memory by what it says of them.");
    }

    /** Whether a part answers. It is the node that says so, and not the part. */
    Meter(Part part) {
        this(
                null,
                "darm_part_up",
                new Label("part", part.word()),
                GAUGE,
                "1 or 0",
                null,
                "Whether a part of this node answers.");
    }

    Meter(
            @Nullable String key,
            String id,
            @Nullable Label label,
            Kind kind,
            String unit,
            @Nullable Part part,
            String sentence) {
        this.key = Optional.ofNullable(key);
        this.id = id;
        this.label = Optional.ofNullable(label);
        this.kind = kind;
        this.unit = unit;
        this.part = Optional.ofNullable(part);
        this.sentence = sentence;
    }

    /** The meter that says whether {@code part} answers. */
    public static Meter up(Part part) {
        return valueOf(part.name() + "_UP");
    }

    /** The key in the JSON of the status; empty when that does not show it. */
    public Optional<String> key() {
        return key;
    }

    /** The name in Prometheus, without the label. */
    public String id() {
        return id;
    }

    public Optional<Label> label() {
        return label;
    }

    public Kind kind() {
        return kind;
    }

    /** A word for the unit, such as {@code claims} or {@code bytes}. */
    public String unit() {
        return unit;
    }

    /** The part that tells the value; empty for what the node itself knows. */
    public Optional<Part> part() {
        return part;
    }

    /** One sentence for people who run nodes. */
    public String sentence() {
        return sentence;
    }

    /** As Prometheus writes it: {@code darm_part_up{part="recall"}}. */
    @Override
    public String toString() {
        return id
                + label.map(one -> "{" + one.name() + "=\"" + one.value() + "\"}")
                        .orElse("");
    }
}
