package dev.darm.memory.encoding;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.Headings;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.claim.ThingName;
import dev.darm.memory.claim.Triple;
import dev.darm.memory.encoding.JsonFacts.Bad;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The memory file of the reference MCP memory server, a graph in JSON: entities with observations, and relations between
 * them, one a line or all in one object under {@code "entities"} and {@code "relations"}.
 *
 * <p>An observation leaves out whom it is about ("Repairs accordions"), so the entity's name goes before it: as the subject
 * where it begins with a verb, and as {@code name: observation} otherwise; what states nothing even so is one claim as it is. Underscores within names are spaces.
 */
final class GraphMemory {

    /** "Repairs accordions", "Moved to Harrowgate in 2019", "is left-handed". */
    private static final Pattern PREDICATE = Pattern.compile(
            "((?i:is|was|has|had|does|did|can|cannot|will)|[A-Za-z][a-z]+(?:(?<![suoi])s|(?<!e)ed))\\s+(\\S.*)",
            Pattern.DOTALL);

    private GraphMemory() {}

    /** Whether {@code node} is an entity or a relation. */
    static boolean is(JsonNode node) {
        return node.path("observations").isArray() || node.has("relationType");
    }

    /** The entities and relations of a whole graph; empty for anything else. */
    static List<JsonNode> parts(JsonNode node) {
        List<JsonNode> parts = new ArrayList<>();
        if (!node.path("entities").isArray()) return parts;
        node.path("entities").forEach(parts::add);
        node.path("relations").forEach(parts::add);
        return parts;
    }

    static List<Passage> passages(String uri, int line, JsonNode node) throws Bad {
        return node.has("relationType") ? List.of(relation(uri, line, node)) : entity(uri, line, node);
    }

    private static List<Passage> entity(String uri, int line, JsonNode entity) throws Bad {
        String name = name(entity, "name");
        List<String> headings = new ArrayList<>();
        // what was told by itself and not in a file has a time, and is read as a part of the graph again by its name
        if (entity.has("time")) headings.add(JsonFacts.string(entity, "name"));
        if (entity.has("entityType"))
            headings.add(entity.has("time") ? JsonFacts.string(entity, "entityType") : name(entity, "entityType"));
        headings.addAll(time(entity));
        String heading = Headings.join(headings);
        List<Passage> passages = new ArrayList<>();
        for (JsonNode observation : entity.path("observations"))
            passages.addAll(observation(uri, line, heading, name, JsonFacts.words(observation, "observation")));
        return passages;
    }

    private static List<Passage> observation(String uri, int line, String heading, String name, String words) {
        boolean fits = String.join(" ", name, PlacedSentences.NO_VERB, words).length() <= Claim.MAX_CHARS;
        Optional<Triple> whole = withItsVerb(name, words).filter(any -> fits);
        if (whole.isEmpty()) {
            List<Passage> sentences = JsonFacts.text(uri, line, heading, PlacedSentences.about(name, words));
            if (!fits || sentences.stream().anyMatch(GraphMemory::states)) return sentences;
        }
        // its text keeps the very words
        return List.of(new Passage(
                uri,
                line,
                heading,
                name + " " + JsonFacts.inOneLine(words),
                whole.or(() -> Optional.of(new Triple(name, PlacedSentences.NO_VERB, Texts.folded(words))))));
    }

    private static Optional<Triple> withItsVerb(String name, String words) {
        Matcher predicate = PREDICATE.matcher(words);
        return predicate.matches() && words.indexOf('\n') < 0 && !words.contains(". ")
                ? Optional.of(new Triple(name, predicate.group(1).toLowerCase(Locale.ROOT), predicate.group(2)))
                : Optional.empty();
    }

    /** Read as nobody's, for a word is signed only afterwards. */
    private static boolean states(Passage passage) {
        return !ClaimExtractor.extract(new Passage("note", 1, passage.heading(), passage.text(), Optional.empty()))
                .isEmpty();
    }

    private static Passage relation(String uri, int line, JsonNode relation) throws Bad {
        return JsonFacts.triple(
                uri,
                line,
                heading(relation),
                new Triple(name(relation, "from"), name(relation, "relationType"), name(relation, "to")));
    }

    /** The names as they were told, of a relation that has a time. */
    private static String heading(JsonNode relation) throws Bad {
        List<String> headings = new ArrayList<>();
        if (relation.has("time"))
            for (String field : List.of("from", "relationType", "to")) headings.add(JsonFacts.string(relation, field));
        headings.addAll(time(relation));
        return Headings.join(headings);
    }

    private static List<String> time(JsonNode node) throws Bad {
        return node.has("time") ? List.of(JsonFacts.time(JsonFacts.string(node, "time"))) : List.of();
    }

    private static String name(JsonNode node, String field) throws Bad {
        JsonNode value = node.get(field);
        if (value == null) throw new Bad("an entity or a relation of a memory graph has no " + field);
        return ThingName.written(JsonFacts.words(value, field));
    }
}
