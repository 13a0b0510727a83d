package dev.darm.memory.knowledge;

import dev.darm.memory.encoding.Texts;
import dev.darm.settings.Checked;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Something that holds of a relation whatever it relates.
 *
 * @param other the second relation of a law on two; else the same again
 * @param learned whether it was read from the graph and may be wrong; otherwise the settings declare it
 */
public record RelationLaw(Kind kind, String relation, String other, boolean learned) {

    /** The kinds of laws. */
    public enum Kind {
        /** A thing has it to one other at most. */
        FUNCTIONAL,
        /** It holds the other way round too. */
        SYMMETRIC,
        /** The other one holds the other way round. */
        INVERSE,
        /** The two never hold between the same things. */
        DISJOINT,
        /** It gives a thing another name. */
        NAMING
    }

    /** Words of a relation in a sentence, at most: "is a close neighbour of". */
    private static final int LONGEST = 5;

    private static final Set<String> BESIDE_A_RELATION = Set.of("is", "are", "the", "a", "an");

    /** The laws that the section {@code darm.knowledge} declares. */
    public static List<RelationLaw> declared(Checked keys) {
        List<RelationLaw> laws = new ArrayList<>();
        declare(keys, "contradiction.functional", Kind.FUNCTIONAL, laws);
        declare(keys, "naming", Kind.NAMING, laws);
        declare(keys, "relations.functional", Kind.FUNCTIONAL, laws);
        declare(keys, "relations.symmetric", Kind.SYMMETRIC, laws);
        declare(keys, "relations.inverse", Kind.INVERSE, laws);
        declare(keys, "relations.disjoint", Kind.DISJOINT, laws);
        return laws.stream().distinct().toList();
    }

    private static void declare(Checked keys, String path, Kind kind, List<RelationLaw> laws) {
        boolean pair = kind == Kind.INVERSE || kind == Kind.DISJOINT;
        for (String text : keys.config().getStringList(path)) {
            List<String> parts = List.of(text.split("/", pair ? -1 : 1));
            if (parts.size() != (pair ? 2 : 1) || parts.stream().anyMatch(String::isBlank))
                throw keys.bad(path, pair ? "two relations with a slash between them" : "a relation", text);
            laws.add(new RelationLaw(kind, Edge.relation(parts.getFirst()), Edge.relation(parts.getLast()), false));
        }
    }

    /** Whether it speaks of {@code one}. */
    boolean isOn(String one) {
        return relation.equals(one) || other.equals(one);
    }

    /** Of its relations the one that is not {@code one}; {@code one} itself where it has no other. */
    String beside(String one) {
        return relation.equals(one) ? other : relation;
    }

    /**
     * The same as {@code sentence}, the other way round, in rough English: "Bo reports to Ann" is "Ann manage Bo".
     *
     * @param sentence without its full stop
     * @return empty where this law turns no relation that stands in it
     */
    public Optional<String> turned(String sentence) {
        if (kind != Kind.SYMMETRIC && kind != Kind.INVERSE) return Optional.empty();
        if (!mayStandIn(relation, sentence) && !mayStandIn(other, sentence)) return Optional.empty();
        List<String> words = Texts.words(sentence);
        for (int from = 1; from < words.size(); from++)
            for (int to = from + 1; to < words.size() && to - from <= LONGEST && isPartOfOne(words.get(to - 1)); to++) {
                String said = Edge.relation(String.join(" ", words.subList(from, to)));
                if (!isOn(said)) continue;
                String turned = beside(said);
                return Optional.of(String.join(" ", words.subList(to, words.size()))
                        + (turned.endsWith(" of") ? " is the " : " ") + turned + " "
                        + String.join(" ", words.subList(0, from)));
            }
        return Optional.empty();
    }

    /** Spares most sentences the cutting into words: they lack the first word of {@code one}, or the second behind "is", which may be "are". */
    private static boolean mayStandIn(String one, String sentence) {
        int from = one.startsWith("is ") ? 3 : 0;
        int to = one.indexOf(' ', from);
        return one.equals("is") || sentence.contains(one.substring(from, to < 0 ? one.length() : to));
    }

    /** Spares the making of a relation from most words. */
    private boolean isPartOfOne(String word) {
        String bare = word.endsWith("s") ? word.substring(0, word.length() - 1) : word;
        return relation.contains(bare) || other.contains(bare) || BESIDE_A_RELATION.contains(word);
    }

    /** In words, for people. */
    public String words() {
        String law = switch (kind) {
            case FUNCTIONAL -> "“%s” has one object".formatted(relation);
            case SYMMETRIC -> "“%s” holds both ways".formatted(relation);
            case INVERSE -> "“%s” is “%s” the other way round".formatted(relation, other);
            case DISJOINT -> "“%s” rules out “%s”".formatted(relation, other);
            case NAMING -> "“%s” gives another name".formatted(relation);
        };
        return learned ? law + ", as far as memory shows" : law;
    }
}
