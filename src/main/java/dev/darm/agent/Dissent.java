package dev.darm.agent;

import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.Audience;
import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.claim.SaidAt;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.claim.Voices;
import dev.darm.memory.encoding.HeadingScope;
import dev.darm.memory.encoding.NumberedThings;
import dev.darm.memory.encoding.ReleaseNotes;
import dev.darm.memory.encoding.SignedNames;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Tier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A claim that gives another value than the answer to what the question asks for: "The pool opens at 8" beside "The pool opens at 6". Nobody has decided
 * between them, so whoever asks is told both. What may be true beside the answer is none.
 */
public record Dissent(Candidate candidate, Age age) {

    /** The age of a claim, beside that of the answer. */
    public enum Age {
        NEWER,
        OLDER,
        /** One of them does not say when it was said, or both were said on one day. */
        UNKNOWN
    }

    private static final int MOST = 4;

    /** Those of {@code others} that disagree with {@code answer} and with each other, in their order. */
    static List<Dissent> from(Candidate answer, List<Candidate> others) {
        List<Candidate> found = new ArrayList<>();
        for (Candidate one : others)
            if (found.size() < MOST && between(answer, one) && found.stream().allMatch(before -> between(before, one)))
                found.add(one);
        return found.stream().map(one -> of(answer, one)).toList();
    }

    /** The same where a model answered from {@code cited}, of the claims that it had read; what is older than the answer was true before it. */
    static List<Dissent> from(List<Candidate> cited, List<Candidate> read) {
        List<Candidate> others =
                read.stream().filter(one -> !cited.contains(one)).toList();
        return cited.stream()
                .map(one -> from(
                        one,
                        others.stream()
                                .filter(other -> age(one, other) != Age.OLDER || !mayCorrect(one, other))
                                .toList()))
                .filter(dissent -> !dissent.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    /** The first of the claims that a model had {@code read} which one that it {@code cited} has outdated. */
    static Optional<Candidate> outdatedBy(List<Candidate> cited, List<Candidate> read) {
        return read.stream()
                .filter(old -> !cited.contains(old) && cited.stream().anyMatch(one -> outdates(one, old)))
                .findFirst();
    }

    /** Whether {@code one} says otherwise than {@code old}, on a later day. */
    static boolean outdates(Candidate one, Candidate old) {
        return !one.postdated() && age(one, old) == Age.OLDER && mayCorrect(one, old) && between(one, old);
    }

    /** Whether {@code later} may take the place of {@code earlier} by being later. An agent corrects only itself: else whoever writes last would win. Who said the same for another user does not count. */
    static boolean mayCorrect(Candidate later, Candidate earlier) {
        if (!later.told() || !earlier.told()) return !later.told();
        Voices said = areForTheSame(later, earlier)
                ? Voices.among(earlier.sources(), Audience.of(later.sources()))
                : voices(earlier);
        return voices(later).agents().containsAll(said.agents());
    }

    /** Whether an agent says otherwise than another agent or a document, and somebody is shown both. The heads need not hold that for a contest. */
    public static boolean disputes(Candidate one, Candidate other) {
        if (!one.told() && !other.told()) return false;
        boolean ofOneVoice = one.told() && other.told() && (mayCorrect(one, other) || mayCorrect(other, one));
        return !ofOneVoice && (between(one, other) || areWordsOnTwoVersions(one, other));
    }

    private static boolean areWordsOnTwoVersions(Candidate one, Candidate other) {
        return Stream.of(one, other).allMatch(word -> word.told() && word.standing() != Standing.QUARANTINED)
                && areForTheSame(one, other)
                && OneValue.nameTwoVersions(one.claim().text(), other.claim().text());
    }

    /** Whether {@code one} {@linkplain #disputes disputes} {@code other} with as much weight or more. */
    public static boolean contests(Candidate one, Candidate other) {
        return disputes(other, one)
                && Voices.among(one.sources(), Audience.of(other.sources()))
                        .mayContest(Voices.among(other.sources(), Audience.of(one.sources())));
    }

    static Voices voices(Candidate claim) {
        return Voices.of(claim.sources());
    }

    /** {@code other} beside {@code answer}. */
    static Dissent of(Candidate answer, Candidate other) {
        Age age = age(answer, other);
        if (age != Age.UNKNOWN) return new Dissent(other, age);
        return new Dissent(other, isEditOf(other, answer) ? Age.NEWER : isEditOf(answer, other) ? Age.OLDER : age);
    }

    /** Whether {@code one} waits for the heads, and was read in the very line where another version of its document has {@code agreed}. */
    private static boolean isEditOf(Candidate one, Candidate agreed) {
        SourceRef now = one.sources().getFirst();
        return one.tier() == Tier.STM
                && agreed.tier() == Tier.LTM
                && agreed.sources().stream()
                        .anyMatch(before -> before.uri().equals(now.uri())
                                && before.line() == now.line()
                                && !before.passage().equals(now.passage()));
    }

    /** Whether two claims speak of the same and cannot both be true. Two sentences of one passage were meant to be read together. */
    static boolean between(Candidate one, Candidate other) {
        if (one.standing() == Standing.QUARANTINED || other.standing() == Standing.QUARANTINED) return false;
        if (!HeadingScope.mayDisagree(one.claim().text(), other.claim().text())
                || !areForTheSame(one, other)
                || SignedNames.differ(one.claim().text(), other.claim().text())
                || NumberedThings.differ(one.claim().text(), other.claim().text())) return false;
        return HeadingScope.disagree(
                        place(one, other),
                        one.claim().text(),
                        place(other, one),
                        other.claim().text())
                && !inOnePassage(one, other);
    }

    /** Words for different projects or users are on different matters. */
    static boolean areForTheSame(Candidate one, Candidate other) {
        return !one.told() || !other.told() || Audience.of(one.sources()).meets(other.sources());
    }

    private static String place(Candidate one, Candidate other) {
        if (areOfOneChangelog(one, other)) return "";
        return one.told() ? HeadingScope.ofWord(one.heading(), other.heading()) : one.heading();
    }

    /** Its headings tell times of one thing apart, and not things. */
    private static boolean areOfOneChangelog(Candidate one, Candidate other) {
        return ReleaseNotes.version(one.heading()).isPresent()
                && ReleaseNotes.version(other.heading()).isPresent()
                && Document.whole(one.sources().getFirst().uri())
                        .equals(Document.whole(other.sources().getFirst().uri()));
    }

    private static boolean inOnePassage(Candidate one, Candidate other) {
        return one.sources().stream()
                .anyMatch(source -> other.sources().stream()
                        .anyMatch(second -> second.uri().equals(source.uri())
                                && second.passage().equals(source.passage())));
    }

    private static Age age(Candidate answer, Candidate other) {
        // words are dated to the second
        boolean words = answer.told()
                && other.told()
                && answer.said().isPresent()
                && other.said().isPresent();
        String said = words ? SaidAt.timeIn(answer.heading()) : day(answer);
        String second = words ? SaidAt.timeIn(other.heading()) : day(other);
        if (!tellTheOrder(said, second)) return Age.UNKNOWN;
        return second.compareTo(said) > 0 ? Age.NEWER : Age.OLDER;
    }

    /** Whether one of two {@linkplain Candidate#time times} is surely the later: a day is neither before nor behind its month. */
    static boolean tellTheOrder(String one, String other) {
        boolean inItsMonth = Math.min(one.length(), other.length()) <= "2026-03".length()
                && (one.startsWith(other) || other.startsWith(one));
        return !inItsMonth && !one.equals(other);
    }

    /** The day or month in which a source said so, the latest of several agents' words; empty where none tells. */
    private static String day(Candidate candidate) {
        return SaidAt.of(candidate.heading())
                .map(SaidAt::day)
                .orElseGet(() -> candidate.sources().stream()
                        .flatMap(source -> AgentSource.of(source.uri()).stream())
                        .map(AgentSource::day)
                        .max(String::compareTo)
                        .orElseGet(candidate::time));
    }
}
