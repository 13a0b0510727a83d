package dev.darm.gateway.port;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.codec.Hash;
import dev.darm.crypto.SigningKey;
import dev.darm.gateway.port.ProvenancePort.Signed;
import dev.darm.gateway.port.ProvenancePort.Word;
import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.claim.WordSignature;
import dev.darm.memory.encoding.ClaimExtractor;
import dev.darm.memory.encoding.DocumentReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * An agent's word as memory keeps it: a document of one line. The agent that signs it makes the same document as the node that takes it in.
 *
 * @param uri its address, with the signature where there is one
 * @param line of JSON, by which heads read it again
 * @param time at which it was said, to the second
 */
public record ToldWord(String uri, String line, Instant time) {

    /** The clock of an agent's machine may differ from a node's by so much. */
    private static final Duration MOST_OFF = Duration.ofMinutes(10);

    /** Statements in one word of an agent: each is compared with what is known. */
    static final int MOST_CLAIMS = 50;

    /** Of the hash that tells a word from the others of its session and day. */
    private static final int NUMBER_CHARS = 16;

    private static ToldWord of(Word word, Instant time, String unique) {
        Instant second = time.truncatedTo(ChronoUnit.SECONDS);
        String number = AgentSource.number(second.toString().substring(0, 10), unique, ToldGraph.things(word));
        AgentSource source = new AgentSource(
                word.agent(),
                word.project().orElse(AgentSource.NONE),
                word.session().orElse(AgentSource.NONE),
                number);
        return new ToldWord(source.uri(), line(word, second), second);
    }

    /**
     * The word as a node takes it in. Told again in its session on the same day, at whichever node, it has the same address: so a call whose
     * answer was lost can be repeated.
     *
     * @param turn how often it was withdrawn since, 0 and above
     * @throws Refusal when its agent has to sign it and did not
     */
    static ToldWord taken(Word word, Instant now, int turn) {
        boolean signs = WordSignature.isBy(word.agent());
        if (word.signed().isEmpty()) {
            if (!signs) return of(word, now, unique(Integer.toString(turn), word));
            throw new Refusal(
                    403,
                    "not-signed",
                    word.agent() + " signs what it tells, and this is not signed",
                    "./darm mcp with --key and the file of its key");
        }
        Signed signed = word.signed().get();
        if (Duration.between(signed.time(), now).abs().compareTo(MOST_OFF) > 0)
            throw Refusal.badRequest(
                    "bad-time",
                    "this was signed at " + signed.time() + ", and here it is " + now.truncatedTo(ChronoUnit.SECONDS),
                    "clocks that differ by less than " + MOST_OFF.toMinutes() + " minutes");
        ToldWord told = of(word, signed.time(), signed.signature().toString());
        List<Passage> passages = told.passages();
        if (!signs || passages.size() != 1 || !WordSignature.holds(passages.getFirst()))
            throw new Refusal(
                    403,
                    "bad-signature",
                    "the signature is not that of " + word.agent() + " under this word",
                    "a program of the same version as the nodes, with the key that the name has");
        return told;
    }

    /** {@code word}, which is one of the {@link #rest} of {@code whole}, as old as that. Every node gives it the same address. */
    static ToldWord part(Document whole, Word word) {
        return of(word, whole.time(), AgentSource.PART + unique(whole.uri(), word));
    }

    private static String unique(String among, Word word) {
        return Hash.of(among + line(word, Instant.EPOCH)).hex().substring(0, NUMBER_CHARS);
    }

    /** The signature of {@code key} under what {@code word} says at {@code time}; empty when that is too long to be signed as one. */
    public static Optional<Signed> sign(Word word, Instant time, SigningKey key) {
        ToldWord told = of(word, time, "");
        List<Passage> passages = told.passages();
        return passages.size() == 1
                ? Optional.of(new Signed(told.time(), WordSignature.of(key, passages.getFirst())))
                : Optional.empty();
    }

    /**
     * The claims that it states.
     *
     * @throws Refusal when that is nothing, or too much for one word
     */
    List<ExtractedClaim> claims() {
        List<ExtractedClaim> claims = stated();
        if (claims.isEmpty())
            throw Refusal.badRequest(
                    "says-nothing",
                    "the text states nothing that could be true or false by itself",
                    "a whole sentence, such as \"The gateway listens on port 8558.\", or 'about' with what it is about");
        if (claims.size() > MOST_CLAIMS)
            throw Refusal.tooLarge(
                    "the text states " + claims.size() + " things",
                    "at most " + MOST_CLAIMS + " at once; feed a longer one as a document (POST /darm/ingest)");
        return claims;
    }

    /** The claims of a word as the library keeps it. */
    static List<ExtractedClaim> claimsOf(Document word) {
        return claimsOf(word.passages());
    }

    private static List<ExtractedClaim> claimsOf(List<Passage> passages) {
        return passages.stream()
                .flatMap(passage -> ClaimExtractor.extract(passage).stream())
                .toList();
    }

    /** The claims of {@code word} but those with the ids {@code gone}, each as a word of its own by the same agent and about the same thing. */
    static List<Word> rest(Document word, Collection<Hash> gone) {
        Optional<AgentSource> source = AgentSource.of(word.uri());
        if (source.isEmpty() || word.passages().isEmpty()) return List.of();
        List<String> headings = ToldGraph.headings(word.passages().getFirst());
        return claimsOf(word).stream()
                .map(ExtractedClaim::claim)
                .filter(claim -> !gone.contains(claim.id()))
                .map(claim -> new Word(
                        source.get().agent(),
                        named(source.get().project()),
                        named(source.get().session()),
                        headings.stream().findFirst(),
                        headings.stream().skip(1).findFirst(),
                        Optional.empty(),
                        claim.text(),
                        Optional.empty()))
                // by itself it would be refused, and all others with it
                .filter(ToldWord::states)
                .toList();
    }

    /** Read as nobody's, for in the name of an agent that signs a word without a signature states nothing. */
    private static boolean states(Word word) {
        return !new ToldWord("word.jsonl", line(word, Instant.EPOCH), Instant.EPOCH)
                .stated()
                .isEmpty();
    }

    private static Optional<String> named(String name) {
        return Optional.of(name).filter(any -> !name.equals(AgentSource.NONE));
    }

    private List<ExtractedClaim> stated() {
        return claimsOf(passages());
    }

    List<Passage> passages() {
        return DocumentReader.read(uri, line.getBytes(StandardCharsets.UTF_8), time)
                        instanceof DocumentReader.Readable readable
                ? readable.parts().stream()
                        .map(Document::passages)
                        .flatMap(List::stream)
                        .toList()
                : List.of();
    }

    private static String line(Word word, Instant time) {
        ObjectNode line = JsonNodeFactory.instance.objectNode();
        String about = word.about().orElse("");
        if (about.isEmpty()) line.put("text", word.text());
        else if (word.relation().isPresent())
            line.put("from", about).put("relationType", word.relation().get()).put("to", word.text());
        else {
            line.put("name", about).putArray("observations").add(word.text());
            word.kind().ifPresent(kind -> line.put("entityType", kind));
        }
        return Json.write(line.put("time", time.toString()));
    }
}
