package dev.darm.memory.recall;

import dev.darm.codec.Hash;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Answers that are not to be given, or not to be learned by caches, for one question: those that somebody called bad, and those for which no reranker read, as it was
 * away or had just been started.
 */
final class UnwantedAnswers {

    private static final int MOST = 1_000;

    private final LinkedHashMap<Hash, Set<Hash>> bad = new LinkedHashMap<>();
    private final LinkedHashSet<String> unread = new LinkedHashSet<>();

    /** Somebody said that {@code claims} are no good answer to {@code question}; returns what others are to hear of. */
    List<Thumb> refuse(String question, List<Hash> claims) {
        return changes(Thumb.of(question), claims, false);
    }

    /** Somebody who had called {@code claims} a bad answer to {@code question} thinks better of it; returns what that changed. */
    List<Thumb> accept(String question, List<Hash> claims) {
        return changes(Thumb.of(question), claims, true);
    }

    /** The claims that were called a bad answer to {@code question}, sorted. */
    List<Hash> refused(String question) {
        return bad.isEmpty() ? List.of() : List.copyOf(bad.getOrDefault(Thumb.of(question), Set.of()));
    }

    private List<Thumb> changes(Hash question, List<Hash> claims, boolean good) {
        List<Thumb> changes = new ArrayList<>();
        for (Hash claim : claims) {
            Thumb thumb = new Thumb(question, claim, good);
            // a thumb down that is given again goes before what was said meanwhile at other nodes
            if (heed(thumb) || !good) changes.add(thumb);
        }
        return changes;
    }

    /** Returns whether it was news. */
    boolean heed(Thumb thumb) {
        Set<Hash> refused = bad.computeIfAbsent(thumb.question(), _ -> new TreeSet<>());
        boolean news = thumb.good() ? refused.remove(thumb.claim()) : refused.add(thumb.claim());
        if (refused.isEmpty()) bad.remove(thumb.question());
        if (bad.size() > Thumb.MOST) bad.pollFirstEntry();
        return news;
    }

    /** Whether an answer to {@code question} was bad, so that no cache may answer it. */
    boolean isRefused(String question) {
        return !refused(question).isEmpty();
    }

    /**
     * Takes note of what was found for {@code question}, and returns it without what is no good answer.
     *
     * @param readable whether a reranker reads such questions
     * @param asked whether it was asked to: what the words settle needs none
     */
    Found of(String question, Found found, boolean readable, boolean asked) {
        if (!(found instanceof Found.Context context)) return found;
        String key = Question.normalise(question);

        boolean notRead = readable
                && !context.candidates().isEmpty()
                && context.candidates().stream().allMatch(one -> one.likely().isEmpty());
        unread.remove(key);
        if (notRead && asked) unread.add(key);
        if (unread.size() > MOST) unread.removeFirst();
        List<Hash> refused = refused(question);
        if (refused.isEmpty() && !notRead) return found;
        Map<Boolean, List<Candidate>> candidates = context.candidates().stream()
                .collect(Collectors.partitioningBy(
                        one -> refused.contains(one.claim().id())));
        return new Found.Context(
                candidates.getOrDefault(false, List.of()),
                context.weights(),
                context.meant(),
                Stream.concat(context.unwanted().stream(), candidates.getOrDefault(true, List.of()).stream())
                        .toList(),
                context.known(),
                notRead,
                context.narrow());
    }

    /** Marks also a search that found nothing as unread: the sentence encoder might have found something. */
    static Found withoutEncoder(Found found) {
        if (!(found instanceof Found.Context none) || !none.candidates().isEmpty()) return found;
        return new Found.Context(List.of(), none.weights(), none.meant(), none.unwanted(), none.known(), true, false);
    }

    /** Whether caches may learn what answered {@code question}. */
    boolean mayBeLearned(String question) {
        return !isRefused(question) && !unread.contains(Question.normalise(question));
    }
}
