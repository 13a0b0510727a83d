package dev.darm.memory.encoding;

import static dev.darm.memory.encoding.Clause.USER;
import static dev.darm.memory.encoding.Clause.terms;

import dev.darm.memory.encoding.Clause.Word;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The person or thing that an English question is on, held against the short sentences of agents: what is said of the user's sister, or of the staging cluster, is no answer on the user or on the sandbox cluster. */
public final class Whose {

    /** With these a question on the user may well be answered by a relative. */
    private static final Set<String> OF_OTHERS = StopWords.words(
            "who whose whom kids children child pet pets family parents siblings relatives anyone someone");

    /** By these a sentence on the user may tell of a relative in other words: "has a greyhound". */
    private static final Set<String> HAVING = StopWords.words("has have adopted got owns keeps married");

    private static final Set<String> NAMING = StopWords.words("name named called");
    private static final Set<String> ARTICLES = StopWords.words("the my our");

    private final Clause question;
    private final Set<String> asked;
    private final Set<String> relatives;

    private final List<String> known;

    /** @param known sentences of memory, of which one may tell what the user is called */
    public Whose(String question, List<String> known) {
        this.known = known;
        this.question = Clause.of(question);
        this.asked = this.question.terms();
        this.relatives = Relatives.in(this.question.words());
    }

    /** Whether {@code sentence} is on somebody or something else than the question. */
    public boolean isNotThatOf(String sentence) {
        if (!Update.reads(sentence)) return false;
        Clause said = Clause.of(sentence);
        boolean named = !Collections.disjoint(terms(said.words(), Word::name), asked);
        return !named && (isOfAnotherPerson(said) || isTheUsersWhereANameIsAsked(said))
                || isOfASibling(said)
                || goesTheOtherWay(said);
    }

    private boolean isOfAnotherPerson(Clause said) {
        Set<String> theirs = Relatives.in(said.subject());
        if (!relatives.isEmpty() && Collections.disjoint(relatives, Relatives.in(said.words())))
            return !theirs.isEmpty() || said.isOfTheUser() && !said.has(HAVING);
        if (!asked.contains(USER) || question.has(OF_OTHERS)) return false;
        Word first = said.words().isEmpty() ? null : said.words().getFirst();
        return relatives.isEmpty() && !theirs.isEmpty()
                || first != null && first.name() && first.owns() && !theirs.isEmpty();
    }

    /** "The flight to Lisbon" for "the flight from Lisbon". */
    private boolean goesTheOtherWay(Clause said) {
        return !Collections.disjoint(names("to", question), names("from", said)) && !said.has(Set.of("to"))
                || !Collections.disjoint(names("from", question), names("to", said)) && !said.has(Set.of("from"));
    }

    /** The names right behind {@code preposition}. */
    private static Set<String> names(String preposition, Clause clause) {
        List<Word> words = clause.words();
        return IntStream.range(1, words.size())
                .filter(at -> words.get(at).name() && words.get(at - 1).text().equals(preposition))
                .mapToObj(at -> words.get(at).term())
                .collect(Collectors.toSet());
    }

    /** "Is Max allergic?", "What is Jonna's favourite dish?" */
    private boolean isTheUsersWhereANameIsAsked(Clause said) {
        List<Word> words = question.words();
        if (asked.contains(USER) || !said.isOfTheUser()) return false;
        for (int at = 1; at < words.size(); at++)
            if (words.get(at).name()
                    && Clause.AUXILIARIES.contains(words.get(at - 1).text()))
                return Relatives.in(said.subject()).isEmpty() && !isTheUser(words.get(at));
        return false;
    }

    private boolean isTheUser(Word name) {
        return known.stream()
                .filter(Update::reads)
                .map(Clause::of)
                .anyMatch(said -> said.isOfTheUser()
                        && said.has(NAMING)
                        && said.terms().contains(name.term())
                        && Relatives.in(said.words()).isEmpty());
    }

    /** Whether the question has "the sandbox cluster", and {@code said} another word in that place. */
    private boolean isOfASibling(Clause said) {
        List<Word> words = question.words();
        for (int at = 1; at + 1 < words.size(); at++) {
            Word before = words.get(at - 1);
            boolean definite = ARTICLES.contains(before.text()) || before.owns();
            if (definite && said.namesASiblingOf(words.subList(at, at + 2), asked)) return true;
        }
        return false;
    }
}
