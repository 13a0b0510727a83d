package dev.darm.gateway.port;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.gateway.port.ProvenancePort.Earlier;
import dev.darm.gateway.port.ProvenancePort.Signed;
import dev.darm.gateway.port.ProvenancePort.Word;
import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.WordSignature;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;

/** The JSON by which an agent tells memory something. */
public final class WordBody {

    public static final String EXPECTED =
            "{\"text\": \"…\"}, and with it \"agent\", \"project\", \"session\", \"about\" (what the text is about), \"kind\" (what that is),"
                    + " \"relation\" (in which it stands to what the text names), \"time\" and \"signature\" of an agent that signs, and with the node's own token \"said\" and \"was\" (when and at which address another memory was told it)";

    /** Characters of the longest word; a longer text is a document. */
    public static final int LONGEST_WORD = 16_000;

    /** The status of the reply to a word with a date that was forgotten for good since. */
    public static final int FORGOTTEN = 409;

    static final int LONGEST_ABOUT = 200;
    private static final List<String> FIELDS = List.of(
            "agent", "project", "session", "about", "kind", "relation", "text", "time", "signature", "said", "was");

    private WordBody() {}

    /**
     * Reads what {@code caller} tells.
     *
     * @throws Refusal when a field is missing, unknown or not as it should be
     */
    public static Word read(ObjectNode object, Caller caller) {
        Json.onlyFields(object, FIELDS, EXPECTED);
        String text = Json.text(object, "text", EXPECTED).strip();
        if (text.isEmpty()) throw Refusal.badRequest("empty-text", "the text is empty", "at least one sentence");
        if (text.length() > LONGEST_WORD)
            throw Refusal.tooLarge(
                    "the text has " + text.length() + " characters",
                    "at most " + LONGEST_WORD + "; feed a longer one as a document (POST /darm/ingest)");
        Optional<String> about = words(object, "about");
        Optional<String> relation = words(object, "relation");
        if (relation.isPresent() && about.isEmpty())
            throw Refusal.badRequest("missing-field", "'relation' is given without 'about'", EXPECTED);
        return new Word(
                caller.speaksAs(name(object, "agent")),
                name(object, "project"),
                name(object, "session"),
                about,
                words(object, "kind"),
                relation,
                text,
                signed(object),
                said(object, caller));
    }

    /** Of two agents that disagree the earlier is heard first, so none may choose its own date. */
    private static Optional<Earlier> said(ObjectNode object, Caller caller) {
        Optional<String> said = given(object, "said");
        if (said.isPresent() && caller.agent().isPresent())
            throw new Refusal(
                    403, "not-dated", "an agent cannot date its own word", "no 'said', or the node's own token");
        if (said.isPresent() && object.has("signature"))
            throw Refusal.badRequest(
                    "bad-time", "'said' is given with a signature, which has its own time", "one of them");
        Optional<String> was = given(object, "was");
        if (was.isPresent() && said.isEmpty())
            throw Refusal.badRequest("missing-field", "'was' is given without 'said'", EXPECTED);
        if (was.isPresent() && AgentSource.of(was.get()).isEmpty())
            throw Refusal.badRequest(
                    "bad-source",
                    "'was' is no address of a word",
                    "one as an export has it: agent:NAME/PROJECT/SESSION/NUMBER");
        return said.map(time -> new Earlier(time("said", time), was));
    }

    private static Instant time(String field, String text) {
        try {
            Instant time = Instant.parse(text);
            // a year of other than four digits would break the address of the word
            if (!time.isBefore(Instant.EPOCH) && Character.isDigit(text.charAt(0))) return time;
        } catch (DateTimeParseException _) {
            // refused below
        }
        throw Refusal.badRequest(
                "bad-time", "'" + field + "' is '" + text + "'", "ISO 8601 in UTC: 2026-01-31T12:00:00Z");
    }

    /** The JSON that tells {@code word}, without a signature. */
    static ObjectNode of(Word word) {
        ObjectNode object = JsonNodeFactory.instance.objectNode().put("agent", word.agent());
        word.project().ifPresent(project -> object.put("project", project));
        word.session().ifPresent(session -> object.put("session", session));
        word.about().ifPresent(about -> object.put("about", about));
        word.kind().ifPresent(kind -> object.put("kind", kind));
        word.relation().ifPresent(relation -> object.put("relation", relation));
        return object.put("text", word.text());
    }

    /** Adds to {@code object} that its agent signed it. */
    public static ObjectNode with(ObjectNode object, Signed signed) {
        return object.put("time", signed.time().toString())
                .put("signature", signed.signature().toString());
    }

    private static Optional<Signed> signed(ObjectNode object) {
        Optional<String> time = given(object, "time");
        Optional<String> signature = given(object, "signature");
        if (time.isEmpty() && signature.isEmpty()) return Optional.empty();
        if (time.isEmpty() || signature.isEmpty())
            throw Refusal.badRequest("missing-field", "one of 'time' and 'signature' is given alone", EXPECTED);
        return Optional.of(new Signed(
                time("time", time.get()),
                WordSignature.read(signature.get())
                        .orElseThrow(() -> Refusal.badRequest(
                                "bad-signature",
                                "'signature' is no key with a signature",
                                "both, 96 bytes, in Base64 for addresses"))));
    }

    private static Optional<String> given(ObjectNode object, String field) {
        return object.has(field) ? Optional.of(Json.text(object, field, EXPECTED)) : Optional.empty();
    }

    private static Optional<String> words(ObjectNode object, String field) {
        Optional<String> words = given(object, field).map(String::strip).filter(said -> !said.isEmpty());
        if (words.filter(said -> said.length() > LONGEST_ABOUT).isPresent())
            throw Refusal.tooLarge("'" + field + "' is too long", "at most " + LONGEST_ABOUT + " characters");
        return words;
    }

    private static Optional<String> name(ObjectNode object, String field) {
        return given(object, field).map(word -> Json.name(field, word));
    }
}
