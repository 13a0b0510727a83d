package dev.darm.agent;

import static dev.darm.agent.QuestionWord.lower;

import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.claim.SaidAt;
import dev.darm.memory.encoding.Language;
import dev.darm.memory.encoding.Terms;
import dev.darm.memory.knowledge.RelationLaw;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Found;
import dev.darm.memory.recall.Question;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A step on the way to an answer: a claim that says who or what a question means by a description or by {@linkplain OtherName another name}. "The treasurer is Ada Brandt" makes "Where was the
 * treasurer born?" the question "Where was Ada Brandt born?". Claims and the names in them are a graph, and this is one edge of it (DARM-ANN 6.0 §9.1).
 * English only, and it prefers no step to a doubtful one.
 *
 * @param claim that ties the description to the name
 * @param description the informative terms of the question that the name takes the place of
 * @param question what is left to ask
 * @param turned whether the claim has the relation the other way round, so that this is no step to take
 * @param key where the name is that of a row: then that row answers, and the question is only words to find it by
 */
record Bridge(
        Candidate claim,
        Set<String> description,
        String name,
        String question,
        boolean turned,
        Optional<ForeignKey> key) {

    private static final Set<String> OWNING = Set.of("our", "my", "s");
    private static final Pattern WITHOUT_LAST_NAME = Pattern.compile("\\b\\p{Lu}\\p{Ll}++\\b(?! \\p{Lu})");

    private static final Set<String> ARTICLES = Set.of("the", "our", "my", "their", "his", "her", "its", "your");
    private static final Set<String> RELATIVES = Set.of("that", "which", "who", "where", "whom");
    private static final Set<String> PREPOSITIONS = Set.of("on", "in", "at", "for", "to", "with", "from", "by");

    /** A longer text is no question that describes one thing. */
    static final int MOST_CHARS = 400;

    Bridge(Candidate claim, Set<String> description, String name, String question, boolean turned) {
        this(claim, description, name, question, turned, Optional.empty());
    }

    /** The descriptions in {@code text} that {@code found} has a name for, in either direction. */
    static List<Bridge> all(String text, Found.Context found, List<RelationLaw> laws) {
        Question question = found.question(text);
        if (question.words().isEmpty()
                || question.text().length() > MOST_CHARS
                || question.language() != Language.ENGLISH) return List.of();
        List<QuestionWord> words = QuestionWord.allOf(question.text());
        boolean describes = words.stream()
                .anyMatch(
                        word -> ARTICLES.contains(word.lower()) || word.lower().equals("s"));
        List<Bridge> bridges = new ArrayList<>();
        for (Candidate candidate : found.candidates()) {
            if (candidate.standing() == Standing.QUARANTINED) continue;
            for (OtherName other : OtherName.in(candidate.claim()))
                of(candidate, other, question, words).ifPresent(bridges::add);
            if (describes && mentionsAny(candidate, question))
                for (Naming naming : Naming.in(candidate.claim(), laws, term -> indexOf(term, words) >= 0))
                    of(candidate, naming, question, words).ifPresent(bridges::add);
        }
        return bridges;
    }

    /**
     * The same as far as they bear on {@code direct}. An answer with every word of the question has each description too, so only its own claim can offer a step;
     * that spares reading all the others, which takes as long as judging them.
     */
    static List<Bridge> beside(Extraction.Outcome direct, String text, Found.Context found, List<RelationLaw> laws) {
        boolean settled = direct instanceof Extraction.Supported answer
                && answer.candidate().terms().containsAll(found.question(text).terms())
                && all(text, found.with(List.of(answer.candidate())), laws).isEmpty();
        return settled ? List.of() : all(text, found, laws);
    }

    /** The one step among {@code all}: the longest description that fits, where all agree on its name or one is the latest. */
    private static Optional<Bridge> find(List<Bridge> all) {
        List<Bridge> bridges = new ArrayList<>(all);
        bridges.removeIf(Bridge::turned);
        int longest = bridges.stream()
                .mapToInt(bridge -> bridge.description.size())
                .max()
                .orElse(0);
        bridges.removeIf(bridge -> bridge.description.size() < longest);
        // what only agents say does not go before a document
        if (bridges.stream().anyMatch(bridge -> !bridge.claim.told())) bridges.removeIf(bridge -> bridge.claim.told());
        return bridges.stream()
                .filter(bridge -> bridges.stream().allMatch(bridge::outweighs))
                .findFirst();
    }

    private static boolean mentionsAny(Candidate candidate, Question question) {
        for (String term : Terms.of(candidate.claim().text()))
            for (String asked : question.words().keySet()) if (Naming.same(asked, term)) return true;
        return false;
    }

    private boolean outweighs(Bridge other) {
        if (name.equalsIgnoreCase(other.name)) return claim.standing() != Standing.CONTESTED;
        if (claim.postdated() != other.claim.postdated()) return other.claim.postdated();
        Optional<SaidAt> said = claim.said();
        Optional<SaidAt> then = other.claim.said();
        return said.isPresent() && then.isPresent() && said.get().compareTo(then.get()) > 0;
    }

    /** The step to take of {@link #all} that a question offers; none where {@code direct} answers it and has the description itself. */
    static Optional<Bridge> next(List<Bridge> all, Extraction.Outcome direct) {
        return find(all)
                .filter(bridge -> !(direct instanceof Extraction.Supported answer
                        && !answer.candidate().claim().equals(bridge.claim.claim())
                        && answer.candidate().terms().containsAll(bridge.description)));
    }

    /** {@code direct}, but only as what comes near where memory has the relation of the question just the other way round, and the answer lacks it. */
    static Extraction.Outcome unlessTurned(List<Bridge> bridges, Extraction.Outcome direct) {
        if (!(direct instanceof Extraction.Supported answer)) return direct;
        if (!bridges.stream().allMatch(Bridge::turned)) return direct;
        return bridges.stream()
                .filter(bridge ->
                        !answer.candidate().terms().containsAll(bridge.description) || bridge.isOnlyTheStep(answer))
                .findFirst()
                .<Extraction.Outcome>map(bridge -> answer.doubted(List.of(bridge.claim)))
                .orElse(direct);
    }

    /** The answer to what is left to ask, from all that was found for it but this step's own claim. A first name will do where nobody else has it. */
    Extraction.Outcome answer(TimeOfQuestion timely, double caution) {
        Found.Context found = timely.found();
        if (key.isPresent()) return key.get().rows(found);
        boolean namesake = firstName().stream()
                .anyMatch(first -> found.candidates().stream()
                        .flatMap(one ->
                                Naming.FULL_NAME.matcher(one.claim().text()).results())
                        .anyMatch(other ->
                                other.group(1).equals(first) && !other.group().equals(name)));
        List<Candidate> others = found.candidates().stream()
                .filter(one -> !one.claim().equals(claim.claim()) && !(namesake && hasFirstNameOnly(one)))
                .toList();
        Found.Context rest = new Found.Context(
                others, found.weights(), found.meant(), List.of(), found.known(), found.unread(), false);
        Extraction.Outcome outcome = Extraction.of(timely.question(), rest, caution);
        if (!leadsTo(outcome) && others.stream().anyMatch(this::hasFirstNameOnly))
            outcome = Extraction.of(timely.question().replace(name, firstName().orElseThrow()), rest, caution);
        return outcome instanceof Extraction.Supported answer && hasOnlyTheName(answer.candidate())
                ? answer.doubted(List.of())
                : outcome;
    }

    /** Whether nothing but the name speaks for {@code one}: no word, no thing of the kind that is asked for, and no reranker. Without this step's claim beside it, the only other one on that name would seem to answer anything. */
    private boolean hasOnlyTheName(Candidate one) {
        List<String> left = left();
        return one.likely().isEmpty()
                && Fit.of(Question.of(question)).kind(one) != Kinds.Finding.THERE
                && !left.isEmpty()
                && left.stream()
                        .noneMatch(term ->
                                one.terms().stream().anyMatch(said -> Naming.same(term, said) || Fit.near(term, said)));
    }

    /** The terms of what is left to ask. */
    private List<String> left() {
        return Terms.informative(question.replace(name, "it"));
    }

    private Optional<String> firstName() {
        Matcher full = Naming.FULL_NAME.matcher(name);
        // "St Ives" and "El Paso" have none
        return full.matches() && full.group(1).length() > 2 ? Optional.of(full.group(1)) : Optional.empty();
    }

    private boolean hasFirstNameOnly(Candidate one) {
        return !one.terms().containsAll(Terms.of(name))
                && firstName()
                        .filter(first -> WITHOUT_LAST_NAME
                                .matcher(one.claim().text())
                                .results()
                                .anyMatch(word -> word.group().equals(first)))
                        .isPresent();
    }

    /** The answer that is left where this step led to {@code outcome}, which is none: the row of a key comes nearer than what {@code direct} has. */
    Extraction.Outcome insteadOf(Extraction.Outcome outcome, Extraction.Outcome direct) {
        return key.filter(one -> !one.leaves(direct)).isPresent()
                        && outcome instanceof Extraction.Unsupported near
                        && !near.nearest().isEmpty()
                ? outcome
                : direct;
    }

    /** {@code direct} as it stands where this step leads nowhere: what is said of somebody else is no answer, but only comes near; and so does the step. */
    Extraction.Outcome withoutOthers(Extraction.Outcome direct) {
        if (!(direct instanceof Extraction.Supported answer)) return direct;
        boolean other =
                !leadsTo(direct) && Collections.disjoint(answer.candidate().terms(), description);
        return other || isOnlyTheStep(answer) ? answer.doubted(List.of(claim)) : direct;
    }

    /** Whether {@code answer} is this step's claim, and has nothing of what is left to ask. */
    private boolean isOnlyTheStep(Extraction.Supported answer) {
        List<String> left = left();
        return answer.candidate().claim().equals(claim.claim())
                && !left.isEmpty()
                && Collections.disjoint(left, Terms.of(claim.claim().text()));
    }

    /** Whether {@code outcome} is an answer that speaks of the name, or stands under it. */
    boolean leadsTo(Extraction.Outcome outcome) {
        return outcome instanceof Extraction.Supported answer && leadsTo(answer.candidate());
    }

    /** Whether {@code one} speaks of the name, or stands under it. */
    boolean leadsTo(Candidate one) {
        return one.terms().containsAll(Terms.of(name)) || hasFirstNameOnly(one);
    }

    /** The step from the other name of a thing, where the question has all of it and no more, to its name. */
    private static Optional<Bridge> of(Candidate claim, OtherName named, Question question, List<QuestionWord> words) {
        List<String> name = Terms.informative(named.name());
        if (name.isEmpty() || Terms.of(question.text()).containsAll(name)) return Optional.empty();
        // "The barn, also known as the icebox, was built in 1931" needs no step
        if (!OtherName.asksForMore(question, claim)) return Optional.empty();
        List<String> other = QuestionWord.allOf(named.other()).stream()
                .map(QuestionWord::lower)
                .toList();
        int first = Collections.indexOfSubList(
                words.stream().map(QuestionWord::lower).toList(), other);
        if (other.isEmpty() || first < 1) return Optional.empty();
        int last = first + other.size() - 1;
        // "the bill" is not Bill
        if (other.size() == 1
                && Character.isUpperCase(named.other().charAt(0))
                && !isLarge(words, first, question)
                && (ARTICLES.contains(lower(words, first - 1))
                        || Character.isUpperCase(question.text().charAt(0)))) return Optional.empty();
        // "Old Growler II" is another
        if (isLarge(words, first - 1, question) || isLarge(words, last + 1, question)) return Optional.empty();
        return rewritten(claim, named.name(), question, words.subList(first, last + 1), false);
    }

    private static Optional<Bridge> of(Candidate claim, Naming naming, Question question, List<QuestionWord> words) {
        if (Terms.of(question.text()).containsAll(Terms.of(naming.name()))) return Optional.empty();
        List<String> place = naming.form() == Naming.Form.PLACED ? List.of() : Terms.of(claim.heading());
        List<Integer> found = new ArrayList<>();
        for (String term : naming.terms()) {
            int at = indexOf(term, words);
            if (at < 0) return Optional.empty();
            found.add(at);
        }
        int first = Collections.min(found);
        int last = Collections.max(found);
        if (!hasForm(naming, words, first, last)) return Optional.empty();
        // "the treasurer of the sailing club": the claim or its headings must say of what
        Predicate<QuestionWord> told =
                word -> naming.further().containsAll(word.terms()) || place.containsAll(word.terms());
        while (first > 0 && words.get(first - 1).isInformative(question) && told.test(words.get(first - 1))) first--;
        while (lower(words, first - 1).equals("s") && first > 1 && told.test(words.get(first - 2))) first -= 2;
        while (isLarge(words, first, question)
                && isLarge(words, first - 1, question)
                && told.test(words.get(first - 1))) first--;
        if (lower(words, last + 1).equals("of")) {
            int of = ARTICLES.contains(lower(words, last + 2)) ? last + 3 : last + 2;
            if (of >= words.size() || words.get(of).terms().isEmpty() || !told.test(words.get(of)))
                return Optional.empty();
            last = of;
            while (last + 1 < words.size()
                    && words.get(last + 1).isInformative(question)
                    && told.test(words.get(last + 1))) last++;
            // "of the sailing club" is not "of the sailing school"
            if (last + 1 < words.size()
                    && words.get(last + 1).isInformative(question)
                    && naming.goesOnAfter(words.get(last).terms())) return Optional.empty();
        }
        for (int at = first; at <= last; at++)
            if (!found.contains(at) && words.get(at).isInformative(question) && !told.test(words.get(at)))
                return Optional.empty();
        // "the manager of Pim Aldous" goes on where the claim was taken by its first names, "of Pim Oakes" is another
        while (isLarge(words, last, question) && isLarge(words, last + 1, question))
            if (!told.test(words.get(++last))) return Optional.empty();
        if (PREPOSITIONS.contains(naming.last()) && lower(words, last + 1).equals(naming.last())) last++;
        boolean turned = naming.directed() && !runsAlike(naming, found, words.subList(first, last + 1));
        if (naming.form() == Naming.Form.OURS) {
            turned = !Set.of("we", "i").contains(lower(words, first - 1));
            if (!turned) first--;
        }
        int from = beginning(words, first, naming.directed(), question);
        if (from < 1 || isLarge(words, from, question) && isLarge(words, from - 1, question)) return Optional.empty();
        return rewritten(claim, naming.name(), question, words.subList(from, last + 1), turned);
    }

    /** Whether the words from {@code first} to {@code last}, which have the terms of {@code naming}, stand as its form wants them. */
    private static boolean hasForm(Naming naming, List<QuestionWord> words, int first, int last) {
        if (!naming.cut().isEmpty() && lower(words, last + 1).equals(naming.cut())) return false;
        return switch (naming.form()) {
            case PLAIN, PLACED, OURS -> true;
            case OWNED -> OWNING.contains(lower(words, last - 1));
            case DOER ->
                Naming.isDoer(lower(words, first)) && !lower(words, first - 1).equals("s");
        };
    }

    /** Whether there is a word at that place, not the first, and it begins with a capital. */
    private static boolean isLarge(List<QuestionWord> words, int at, Question question) {
        return at > 0
                && at < words.size()
                && Character.isUpperCase(question.text().charAt(words.get(at).from()));
    }

    private static Optional<Bridge> rewritten(
            Candidate claim, String name, Question question, List<QuestionWord> phrase, boolean turned) {
        Set<String> description = new TreeSet<>();
        for (QuestionWord word : phrase) description.addAll(word.terms());
        description.retainAll(question.words().keySet());
        if (phrase.stream().anyMatch(word -> Naming.doubts(word.lower())) || description.isEmpty())
            return Optional.empty();
        String before = question.text().substring(0, phrase.getFirst().from());
        String after = question.text().substring(phrase.getLast().to());
        // "Where does the director work?" asks for more than the description, by a verb that any question may have
        boolean asksMore = description.size() < question.words().size()
                || question.asks() != Question.Asks.THING
                        && question.asks() != Question.Asks.WHO
                        && !Terms.carrying(before + after).isEmpty();
        return asksMore
                ? Optional.of(new Bridge(claim, description, name, before + name + after, turned))
                : Optional.empty();
    }

    /** Whether the question names the two ends of a relation in the order of the claim: who backs up whom. "By" and "'s" turn it round, and what runs on a machine is what it runs. */
    private static boolean runsAlike(Naming naming, List<Integer> found, List<QuestionWord> phrase) {
        boolean turned = phrase.stream()
                .anyMatch(word -> word.lower().equals("by") || word.lower().equals("s"));
        boolean hosted = naming.last().equals("on")
                && phrase.stream().noneMatch(word -> word.lower().equals("on"));
        return found.getFirst() < found.getLast() == (turned == (naming.passive() || hosted));
    }

    /** Where the description begins whose first word of the claim stands at {@code first}: at "the" of "the server that hosts …"; −1 where it is none. */
    private static int beginning(List<QuestionWord> words, int first, boolean clause, Question question) {
        int at = first;
        while (clause && Naming.isCopula(lower(words, at - 1)) && RELATIVES.contains(lower(words, at - 2))) at--;
        boolean definite = ARTICLES.contains(lower(words, at - 1));
        int owner = first;
        while (isLarge(words, owner, question) && isLarge(words, owner + 1, question)) owner++;
        boolean owned = lower(words, owner + 1).equals("s");
        if (definite) at--;
        if (!clause) return definite || owned ? at : -1;
        boolean relative = RELATIVES.contains(lower(words, at - 1));
        // the noun before the clause, which the claim need not have
        int noun = relative ? at - 2 : at - 1;
        if (noun > 0
                && ARTICLES.contains(lower(words, noun - 1))
                && (relative || words.get(noun).isInformative(question))) return noun - 1;
        // "the founder of Acme", "Acme's founder"
        return definite && Naming.isDoer(lower(words, first)) || owned ? at : -1;
    }

    private static int indexOf(String term, List<QuestionWord> words) {
        for (int at = 0; at < words.size(); at++)
            for (String asked : words.get(at).terms()) if (Naming.same(asked, term)) return at;
        return -1;
    }
}
