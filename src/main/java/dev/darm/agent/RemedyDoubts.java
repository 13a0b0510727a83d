package dev.darm.agent;

import dev.darm.memory.encoding.NamedDate;
import dev.darm.memory.encoding.Subject;
import dev.darm.memory.encoding.Terms;
import dev.darm.memory.encoding.Texts;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Question;
import dev.darm.memory.recall.Trouble;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The reasons for which the choice of {@link Remedies} is only shown as near, whatever the weights say: the cure for nearly the same trouble can do harm. */
final class RemedyDoubts {

    /** "Error 41", "code UE", "E12", "returns 502", and "4C:" before its meaning. Other numbers of a message are those of the asker's machine. */
    private static final Pattern CODE = Pattern.compile(
            "(?m)(?:\\b(?i:error|code|status|errno|fault|returns?|http) #?|\\b(?=[EFef][-.]?\\d)|(?:^|(?<=: ))(?=\\w{2,4}: ))([A-Za-z]{0,3}[-.]?\\d++[A-Za-z]?|[A-Z]{2})\\b(?!\\.\\d)");

    /** So many equal words around another one make it stand in its place. */
    private static final int AROUND = 2;

    private static final Set<String> OF_ANY_REPORT = Set.copyOf(
            Terms.english(
                    "fix solve error fail problem wrong help keep try throw see message cause rid warning exception run cannot"));

    private static final List<List<String>> OPPOSITES = Stream.of(
                    "high low",
                    "open close",
                    "start stop",
                    "hot cold",
                    "fast slow",
                    "full empty",
                    "loud quiet",
                    "lock unlock",
                    "wet dry",
                    "large small",
                    "bright dark",
                    "tight loose")
            .map(Terms::english)
            .toList();

    private final Question question;
    private final Candidate claim;
    private final List<Candidate> topic;
    private final HelpTopic place;

    /** The terms of the question that are nowhere in the topic, nor in the name of its document. */
    private final Set<String> lacking;

    RemedyDoubts(Question question, RemedySigns.Option option) {
        this.question = question;
        this.claim = option.claim();
        this.topic = option.topic();
        this.place = HelpTopic.of(claim);
        this.lacking = new HashSet<>(question.terms());
        Subject.terms(place.uri()).forEach(lacking::remove);
        topic.forEach(one -> lacking.removeAll(one.terms()));
    }

    /** @param found all candidates */
    boolean arise(List<Candidate> found) {
        return Cases.differ(Texts.lowerCaseWords(question.text()), placed(claim))
                || isOfAnotherCode()
                || isOfTheOpposite()
                || place.headings().stream().anyMatch(this::hasAnotherWord)
                || saysYesToSomethingElse()
                || hasSeveralDates()
                || found.stream().anyMatch(this::goesBefore);
    }

    /**
     * Whether the question has words that the topic lacks, and neither quotes it nor has all of its heading. Nothing tells "phone" for "mobile" from "cat" for "dog", so no
     * cure is made an answer by that.
     */
    boolean isInOtherWords() {
        if (place.headings().stream().anyMatch(Fit::asksYesOrNo) && !Fit.asksYesOrNo(question.text())) return true;
        if (OF_ANY_REPORT.containsAll(lacking)) return false;
        boolean quotes = Trouble.isIn(question.text())
                && topic.stream().anyMatch(one -> RemedySigns.quoted(question, placed(one)) > Remedies.QUOTE);
        return !quotes && place.title().filter(this::isAllAsked).isEmpty();
    }

    private boolean isAllAsked(String heading) {
        return Terms.informative(heading).size() > 1 && isAsked(heading);
    }

    /** Whether the question has every informative word of {@code text}. */
    private boolean isAsked(String text) {
        return question.words().keySet().containsAll(Terms.informative(text));
    }

    /** "Too high" for "too low", in any order of the words. */
    private boolean isOfTheOpposite() {
        Set<String> told = new HashSet<>(Terms.of(claim.heading()));
        // an item or a row names its trouble before a colon; the cure behind it may well do the opposite
        String text = claim.claim().text();
        told.addAll(Terms.of(text.substring(0, text.lastIndexOf(": ") + 1)));
        return OPPOSITES.stream()
                .flatMap(pair -> Stream.of(pair, pair.reversed()))
                .anyMatch(pair -> isOnlyIn(pair.getFirst(), question.terms(), claim.terms())
                        && isOnlyIn(pair.getLast(), told, question.terms()));
    }

    private static boolean isOnlyIn(String term, Collection<String> some, Collection<String> others) {
        return some.contains(term) && !others.contains(term);
    }

    private boolean isOfAnotherCode() {
        Set<String> told = codes(placed(claim));
        if (told.isEmpty())
            told = codes(topic.stream().map(RemedyDoubts::placed).collect(Collectors.joining("\n")));
        return !told.isEmpty() && !told.containsAll(codes(question.text()));
    }

    private static String placed(Candidate claim) {
        return claim.heading() + "\n" + claim.claim().text();
    }

    private static Set<String> codes(String text) {
        return CODE.matcher(text)
                .results()
                .map(code -> code.group(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
    }

    /** "Replica disk is full" for "primary disk is full". A synonym looks the same, and is doubted too. */
    private boolean hasAnotherWord(String heading) {
        List<String> asked = Texts.lowerCaseWords(question.text());
        List<String> named = Texts.lowerCaseWords(heading);
        Set<String> placed = new HashSet<>(claim.terms());
        placed.addAll(Subject.terms(place.uri()));
        for (int at = 0; at < named.size(); at++) {
            if (isAsked(named.get(at))) continue;
            for (int own = 0; own < asked.size(); own++) {
                int before = equalAtTheStart(
                        named.subList(0, at).reversed(), asked.subList(0, own).reversed());
                int behind = equalAtTheStart(named.subList(at + 1, named.size()), asked.subList(own + 1, asked.size()));
                boolean inItsPlace =
                        before + behind >= AROUND && (before > 0 || at == 0) && (behind > 0 || at + 1 == named.size());
                if (inItsPlace
                        && !Trouble.isIn(asked.get(own))
                        && !placed.containsAll(Terms.informative(asked.get(own)))) return true;
            }
        }
        return false;
    }

    private static int equalAtTheStart(List<String> one, List<String> other) {
        int equal = 0;
        while (equal < Math.min(one.size(), other.size()) && one.get(equal).equals(other.get(equal))) equal++;
        return equal;
    }

    /** A yes or a no does not show what it is for. */
    private boolean saysYesToSomethingElse() {
        if (!Fit.asksYesOrNo(question.text()) || lacking.isEmpty()) return false;
        boolean bare = RemedyWording.YES_OR_NO.isIn(RemedyWording.ownWords(claim));
        // the reranker takes carrots for chocolate where all else is alike
        if (bare && place.title().filter(this::asksForMore).isPresent()) return true;
        return (bare || place.headings().stream().anyMatch(Fit::asksYesOrNo)) && !Fit.isVouchedFor(claim);
    }

    /** Whether {@code heading} is a question with a word that the one asked has not. */
    private boolean asksForMore(String heading) {
        return Fit.asksYesOrNo(heading) && !isAsked(heading);
    }

    /** Then a later cure may have replaced an earlier one. */
    private boolean hasSeveralDates() {
        return topic.stream()
                        .flatMap(one -> NamedDate.in(placed(one)).stream())
                        .filter(date -> date.year() > 0)
                        .map(NamedDate::inWords)
                        .distinct()
                        .count()
                > 1;
    }

    /** Whether {@code other} is of a document on a thing that the question names and this topic does not, or a later one with the same heading. */
    private boolean goesBefore(Candidate other) {
        HelpTopic its = HelpTopic.of(other);
        if (its.uri().equals(place.uri())) return false;
        boolean alike = !its.headings().isEmpty()
                && !place.headings().isEmpty()
                && its.headings().getLast().equals(place.headings().getLast());
        return alike && other.time().compareTo(claim.time()) > 0
                || !Collections.disjoint(lacking, Subject.terms(its.uri()));
    }
}
