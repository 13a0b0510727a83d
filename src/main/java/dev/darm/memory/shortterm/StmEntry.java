package dev.darm.memory.shortterm;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import dev.darm.codec.Hash;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.Embedding;
import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.MemoryNews;
import dev.darm.memory.claim.Mention;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.claim.Validation;
import dev.darm.memory.claim.Vectors;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/**
 * A claim in short-term memory (the entry schema of DARM-ANN 6.0 §3.3). Times ending in {@code Millis} are on the shard's
 * clock, which runs only while the node can reach a quorum.
 *
 * @param id of the claim
 * @param headings above each of the sources
 * @param embedding of the claim's text
 * @param confidence 0 to 1
 * @param uncertainty epistemic, 0 to 1
 * @param salience 0 to 1
 * @param sources where exactly this claim was read, sorted, at least one; what voters fetch
 * @param echoes where another wording of the same statement was read, sorted
 * @param createdAt wall clock
 * @param bornMillis when it was made
 * @param expiresMillis when its lifetime ends
 * @param stateSince wall clock at the last change of state
 * @param retries rejections so far
 * @param replays successful replays
 * @param contestedWith contradicting claims, sorted; empty when it is not contested
 */
public record StmEntry(
        Hash id,
        Claim claim,
        List<String> headings,
        Embedding embedding,
        double confidence,
        double uncertainty,
        double salience,
        List<SourceRef> sources,
        List<SourceRef> echoes,
        Validation validation,
        State state,
        Instant createdAt,
        long bornMillis,
        long expiresMillis,
        Instant stateSince,
        int retries,
        int replays,
        List<Hash> contestedWith)
        implements Canonical {

    /** Where an entry is on its way to long-term memory (DARM-ANN 6.0 §5, the CDCP state machine). */
    public enum State {
        /** Waits to be nominated. */
        PENDING,
        /** Nominated; ballots are out. Not stored: a ballot does not outlive the process that holds it. */
        VOTING,
        /** Agreed on and in long-term memory; the entry is archived. */
        CONSENSUS,
        /** The heads said no; rests until it may be nominated again. */
        REJECTED,
        /** Its lifetime ended, or its decay score fell too low, or it was rejected too often; the entry is gone. */
        EXPIRED
    }

    private static final int KIND = 0x28;

    /** Of before: a vector of floats that names no encoder. */
    private static final int UNNAMED = 1;

    /** Of before: a vector of floats under the name of its encoder. */
    private static final int NAMED = 2;

    /** With one heading: of an entry with one source, and of all before. */
    private static final int DIRECTED = 3;

    private static final int HEADING_EACH = 4;

    public StmEntry {
        if (sources.isEmpty()) throw new IllegalArgumentException("an entry has a source");
        if (headings.size() != sources.size())
            throw new IllegalArgumentException("an entry has a heading for each source");
        headings = List.copyOf(headings);
        sources = List.copyOf(sources);
        echoes = List.copyOf(echoes);
        contestedWith = List.copyOf(contestedWith);
    }

    static StmEntry of(StmCandidate candidate, Instant now, long clockMillis, Duration ttl) {
        ExtractedClaim read = candidate.claim();
        return new StmEntry(
                read.claim().id(),
                read.claim(),
                List.of(read.heading()),
                candidate.vector(),
                read.confidence(),
                read.uncertainty(),
                candidate.salience(),
                List.of(read.source()),
                List.of(),
                candidate.validation(),
                State.PENDING,
                now,
                clockMillis,
                clockMillis + ttl.toMillis(),
                now,
                0,
                0,
                candidate.conflictsWith());
    }

    public static StmEntry read(ByteReader from) {
        int version = from.expectUpTo("short-term entry", KIND, HEADING_EACH);
        Claim claim = Claim.read(from);
        List<String> headings = version == HEADING_EACH ? from.list(ByteReader::text) : List.of(from.text());
        Embedding embedding = readEmbedding(version, from);
        double confidence = Vectors.readFraction(from);
        double uncertainty = Vectors.readFraction(from);
        double salience = Vectors.readFraction(from);
        List<SourceRef> sources = from.list(SourceRef::read);
        return new StmEntry(
                claim.id(),
                claim,
                // nothing tells which of several sources had the one heading
                headings.size() == sources.size() ? headings : Collections.nCopies(sources.size(), ""),
                embedding,
                confidence,
                uncertainty,
                salience,
                sources,
                from.list(SourceRef::read),
                Validation.read(from),
                StmBytes.readState(from),
                from.instant(),
                from.i64(),
                from.i64(),
                from.instant(),
                from.i32(),
                from.i32(),
                from.list(ByteReader::hash));
    }

    private static Embedding readEmbedding(int version, ByteReader from) {
        return switch (version) {
            case UNNAMED -> Embedding.unnamed(Vectors.read(from));
            case NAMED -> new Embedding(from.text().intern(), Vectors.read(from));
            default -> Embedding.read(from);
        };
    }

    @Override
    public void write(ByteWriter to) {
        boolean one = sources.size() == 1;
        to.u8(KIND).u8(one ? DIRECTED : HEADING_EACH);
        claim.write(to);
        if (one) to.text(headings.getFirst());
        else to.list(headings, ByteWriter::text);
        embedding.write(to);
        Vectors.writeFraction(to, confidence);
        Vectors.writeFraction(to, uncertainty);
        Vectors.writeFraction(to, salience);
        to.list(sources).list(echoes);
        validation.write(to);
        StmBytes.writeState(to, state == State.VOTING ? State.PENDING : state);
        to.instant(createdAt)
                .i64(bornMillis)
                .i64(expiresMillis)
                .instant(stateSince)
                .i32(retries)
                .i32(replays)
                .list(contestedWith, ByteWriter::hash);
    }

    /** The time that is left of its lifetime at the clock's {@code clockMillis}; never negative. */
    public Duration remaining(long clockMillis) {
        return Duration.ofMillis(Math.max(0, expiresMillis - clockMillis));
    }

    /** True once it is in long-term memory. */
    public boolean promoted() {
        return state == State.CONSENSUS;
    }

    public boolean contested() {
        return !contestedWith.isEmpty();
    }

    /** Distinct documents that say it, in this or another wording. */
    public int origins() {
        return (int) java.util.stream.Stream.concat(sources.stream(), echoes.stream())
                .map(SourceRef::uri)
                .distinct()
                .count();
    }

    /** Its sources with their headings, in the order of {@link Mention#foremostFirst}. */
    public List<Mention> mentions() {
        return Mention.foremostFirst(Mention.all(sources, headings));
    }

    /** The claim as its foremost source has it, for those who listen to {@link MemoryNews}. */
    public ExtractedClaim extracted() {
        Mention foremost = mentions().getFirst();
        return new ExtractedClaim(claim, foremost.source(), foremost.heading(), confidence, uncertainty);
    }

    StmEntry in(State next, Instant since, int rejections) {
        return new StmEntry(
                id,
                claim,
                headings,
                embedding,
                confidence,
                uncertainty,
                salience,
                sources,
                echoes,
                validation,
                next,
                createdAt,
                bornMillis,
                expiresMillis,
                since,
                rejections,
                replays,
                contestedWith);
    }

    StmEntry with(Embedding other) {
        return new StmEntry(
                id,
                claim,
                headings,
                other,
                confidence,
                uncertainty,
                salience,
                sources,
                echoes,
                validation,
                state,
                createdAt,
                bornMillis,
                expiresMillis,
                stateSince,
                retries,
                replays,
                contestedWith);
    }

    StmEntry with(StmReinforced change) {
        return new StmEntry(
                id,
                claim,
                change.sources().stream()
                        .map(source ->
                                sources.contains(source) ? headings.get(sources.indexOf(source)) : change.heading())
                        .toList(),
                embedding,
                change.confidence(),
                uncertainty,
                change.salience(),
                change.sources(),
                change.echoes(),
                validation,
                state,
                createdAt,
                bornMillis,
                change.expiresMillis(),
                stateSince,
                retries,
                change.replays(),
                change.contestedWith());
    }
}
