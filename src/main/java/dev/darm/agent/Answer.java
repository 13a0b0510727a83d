package dev.darm.agent;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.Mention;
import dev.darm.memory.claim.SaidAt;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Found;
import dev.darm.memory.recall.Tier;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An agent's reply to a question: an answer with its sources, or an abstention with its reason.
 *
 * @param id by which feedback names it
 * @param question as asked
 * @param text the answer; empty for an abstention
 * @param sources where the answer was read, sorted; empty for an abstention
 * @param headings the headings above each of the first of them, as far as they are known; one is empty where there are none
 * @param confidence 0 to 1; 0 for an abstention
 * @param tier the memory that served it; empty for an abstention
 * @param inference how it came about
 * @param by the model that wrote it, of {@link Inference#MODEL}; the node whose shard of the Rapid Retrieval Cache had it,
 *     of {@link Inference#CACHE}, empty when this node had it; empty otherwise
 * @param abstained whether memory holds nothing that supports an answer
 * @param late whether memory did not say in time what it holds; then nothing is known, and this is no abstention
 * @param reason why it abstained, or why a configured model did not write the answer; empty when there is nothing to say
 * @param unsupported the words of the question that found no support, as asked
 * @param contested a claim that contradicts the answer; both were agreed on and evidence has not decided
 * @param commitments of the long-term entries that the answer rests on, so that the caches can learn the question
 * @param latencyMicros from question to answer, in microseconds
 * @param before what was said of the same earlier, where the answer is the newer of two
 * @param nearest of an abstention: what comes nearest, empty when nothing does; of an answer: what is true of the same beside it; the best
 *     first
 * @param otherwise what others say of the same that cannot be true beside the answer, where nothing tells which is right
 * @param path the claims by which the question led to the answer, in their order; empty where the answer stands by itself
 */
public record Answer(
        String id,
        String question,
        String text,
        List<SourceRef> sources,
        List<String> headings,
        double confidence,
        Optional<Tier> tier,
        Inference inference,
        String by,
        boolean abstained,
        boolean late,
        String reason,
        List<String> unsupported,
        Optional<Contest> contested,
        List<Hash> commitments,
        long latencyMicros,
        Optional<Near> before,
        List<Near> nearest,
        List<Otherwise> otherwise,
        List<Step> path) {

    /**
     * A claim that may answer, shown where no answer is sure.
     *
     * @param heading the headings above it; empty when there are none
     */
    public record Near(String text, List<SourceRef> sources, String heading) {

        static Near of(Candidate candidate) {
            return new Near(candidate.claim().text(), candidate.sources(), candidate.heading());
        }
    }

    /** Another value than the answer's, and its age beside the answer. */
    public record Otherwise(Near said, Dissent.Age age) {

        private static List<Otherwise> of(List<Dissent> all) {
            return all.stream()
                    .map(one -> new Otherwise(Near.of(one.candidate()), one.age()))
                    .toList();
        }
    }

    /**
     * A claim that says who or what a question means.
     *
     * @param commitment of its entry in long-term memory; empty while the heads have not agreed on it
     */
    public record Step(Near said, Optional<Hash> commitment) {

        private static Step of(LongTermEntry entry) {
            return new Step(
                    new Near(entry.claim().text(), entry.sources(), entry.heading()), Optional.of(entry.commitment()));
        }
    }

    /** How an answer came about. */
    public enum Inference {
        /** The Rapid Retrieval Cache had it. */
        CACHE,
        /** The best supported claim, verbatim; also of an abstention. */
        EXTRACTIVE,
        /** A model wrote it, and it passed the check against its sources. */
        MODEL
    }

    /**
     * The other side of a contested answer.
     *
     * @param text what it says; empty where this node does not know it
     * @param sources where that was read
     * @param heading above the first of them; empty when there is none
     */
    public record Contest(String text, List<SourceRef> sources, String heading) {

        public static Optional<Contest> of(LongTermEntry.Standing standing, Optional<LongTermEntry> counterpart) {
            boolean contested = standing == LongTermEntry.Standing.CONTESTED;
            return counterpart
                    .map(other -> new Contest(other.claim().text(), other.sources(), other.heading()))
                    .or(() -> contested ? Optional.of(new Contest("", List.of(), "")) : Optional.empty());
        }
    }

    public Answer {
        sources = List.copyOf(sources);
        headings = List.copyOf(headings);
        unsupported = List.copyOf(unsupported);
        commitments = List.copyOf(commitments);
        nearest = List.copyOf(nearest);
        otherwise = List.copyOf(otherwise);
        path = List.copyOf(path);
        if (confidence < 0 || confidence > 1) throw new IllegalArgumentException("confidence " + confidence);
        if (abstained != sources.isEmpty())
            throw new IllegalArgumentException("an answer has sources and an abstention has none");
    }

    /** The answer of the Rapid Retrieval Cache. */
    public static Answer cached(String id, String question, Found.Hit hit, long latencyMicros) {
        LongTermEntry entry = hit.entry();
        return new Answer(
                id,
                question,
                entry.claim().text(),
                entry.sources(),
                entry.headings(),
                hit.confidence(),
                Optional.of(Tier.RRC),
                Inference.CACHE,
                hit.shardOf().orElse(""),
                false,
                false,
                "",
                List.of(),
                Contest.of(entry.standing(), hit.counterpart()),
                List.of(entry.commitment()),
                latencyMicros,
                Optional.empty(),
                List.of(),
                List.of(),
                hit.path().stream().map(Step::of).toList());
    }

    /**
     * Creates the answer that extraction found, or the abstention when it found none.
     *
     * @param remark why a configured model did not write the answer, or what did not answer in time; empty where there is nothing to say
     */
    public static Answer extracted(
            String id, String question, Extraction.Outcome outcome, String remark, long latencyMicros) {
        return switch (outcome) {
            case Extraction.Supported(
                    Candidate candidate,
                    double support,
                    double confidence,
                    Optional<Candidate> before,
                    List<Candidate> also,
                    List<Dissent> otherwise,
                    double _) -> {
                // the other side of what changed with time is what it was
                Optional<Contest> contest = Contest.of(candidate.standing(), candidate.counterpart())
                        .filter(rival -> before.isEmpty()
                                || SaidAt.timeIn(rival.heading()).compareTo(SaidAt.timeIn(candidate.heading())) >= 0
                                        && !rival.text().isEmpty()
                                        && !rival.text()
                                                .equals(before.get().claim().text()));
                // what contests the answer is shown as that
                Predicate<Near> other = near ->
                        contest.map(Contest::text).filter(near.text()::equals).isEmpty();
                yield new Answer(
                        id,
                        question,
                        candidate.claim().text(),
                        candidate.sources(),
                        List.of(candidate.heading()),
                        confidence,
                        Optional.of(candidate.tier()),
                        Inference.EXTRACTIVE,
                        "",
                        false,
                        false,
                        remark,
                        List.of(),
                        contest,
                        candidate.commitment().stream().toList(),
                        latencyMicros,
                        before.map(Near::of),
                        also.stream().map(Near::of).filter(other).toList(),
                        Otherwise.of(otherwise).stream()
                                .filter(one -> other.test(one.said()))
                                .toList(),
                        List.of());
            }
            case Extraction.Unsupported(List<String> terms, String reason, List<Candidate> nearest, double _) ->
                none(
                        id,
                        question,
                        false,
                        remark.isEmpty() ? reason : reason + " (" + remark + ")",
                        terms,
                        latencyMicros,
                        nearest.stream().map(Near::of).toList());
        };
    }

    /**
     * Creates the answer that a model wrote and the check accepted.
     *
     * @param read the claims that the model had
     */
    public static Answer modelled(
            String id,
            String question,
            ModelInference.Accepted accepted,
            List<Candidate> read,
            String model,
            long latencyMicros) {
        Map<SourceRef, String> places = new TreeMap<>();
        for (Candidate one : accepted.cited()) {
            one.sources().forEach(source -> places.putIfAbsent(source, ""));
            places.put(one.sources().getFirst(), one.heading());
        }
        return new Answer(
                id,
                question,
                accepted.text(),
                List.copyOf(places.keySet()),
                List.copyOf(places.values()),
                accepted.confidence(),
                Optional.of(accepted.tier()),
                Inference.MODEL,
                model,
                false,
                false,
                "",
                List.of(),
                accepted.cited().stream()
                        .flatMap(one -> Contest.of(one.standing(), one.counterpart()).stream())
                        .findFirst(),
                accepted.cited().stream()
                        .flatMap(one -> one.commitment().stream())
                        .toList(),
                latencyMicros,
                Dissent.outdatedBy(accepted.cited(), read).map(Near::of),
                List.of(),
                Otherwise.of(Dissent.from(accepted.cited(), read)),
                List.of());
    }

    /** Memory did not say in time what it holds. */
    public static Answer late(String id, String question, long latencyMicros) {
        return none(id, question, true, "memory did not answer in time", List.of(), latencyMicros, List.of());
    }

    private static Answer none(
            String id,
            String question,
            boolean late,
            String reason,
            List<String> unsupported,
            long latencyMicros,
            List<Near> nearest) {
        return new Answer(
                id,
                question,
                "",
                List.of(),
                List.of(),
                0,
                Optional.empty(),
                Inference.EXTRACTIVE,
                "",
                true,
                late,
                reason,
                unsupported,
                Optional.empty(),
                List.of(),
                latencyMicros,
                Optional.empty(),
                nearest,
                List.of(),
                List.of());
    }

    /** The commitments of its steps and of itself, in their order, as far as long-term memory has them. */
    public List<Hash> restsOn() {
        return Stream.concat(path.stream().flatMap(step -> step.commitment().stream()), commitments.stream())
                .toList();
    }

    /** Whether a cache would give all of it again: that tells one claim, with its own confidence, and nothing of other values or of how a name was read. */
    boolean isFitForACache() {
        if (!otherwise.isEmpty() || !nearest.isEmpty() || Slips.isToldIn(reason)) return false;
        // a guess would come back as all but certain
        if (path.isEmpty()) return commitments.size() == 1 && confidence >= Agent.SURE_ENOUGH_TO_CACHE;
        return restsOn().size() > path.size() && before.isEmpty();
    }

    /** The headings above its first source; empty when there are none. */
    public String heading() {
        return headings.isEmpty() ? "" : headings.getFirst();
    }

    /** Its sources, each with its headings as far as they are known. */
    public List<Mention> mentions() {
        return IntStream.range(0, sources.size())
                .mapToObj(at -> new Mention(sources.get(at), at < headings.size() ? headings.get(at) : ""))
                .toList();
    }

    /** No answer, for this one is too uncertain; what a source says comes nearest. */
    Answer withheld(long micros) {
        return none(
                id,
                question,
                false,
                "What memory holds on this is too uncertain to say.",
                List.of(),
                micros,
                inference == Inference.MODEL ? List.of() : List.of(new Near(text, sources, heading())));
    }

    /** The same answer, said with a doubt. */
    public Answer flagged(String doubt) {
        return with(confidence, reason.isEmpty() ? doubt : reason + "; " + doubt, path);
    }

    /** The same with further values that others give. */
    Answer against(List<Dissent> dissent) {
        return with(
                confidence,
                reason,
                path,
                Stream.concat(otherwise.stream(), Otherwise.of(dissent).stream())
                        .distinct()
                        .toList());
    }

    /** The same with the confidence that outcomes speak for, 0 to 1. */
    Answer calibrated(double likely) {
        return abstained ? this : with(likely, reason, path);
    }

    /** The same as the answer to a question that led to it by {@code steps}: it is no surer than each of them. */
    Answer reachedBy(List<Candidate> steps) {
        double sure = confidence;
        for (Candidate step : steps) sure *= step.confidence();
        return with(
                sure,
                reason,
                steps.stream()
                        .map(step -> new Step(Near.of(step), step.commitment()))
                        .toList());
    }

    private Answer with(double confidence, String reason, List<Step> path) {
        return with(confidence, reason, path, otherwise);
    }

    private Answer with(double confidence, String reason, List<Step> path, List<Otherwise> otherwise) {
        return new Answer(
                id,
                question,
                text,
                sources,
                headings,
                confidence,
                tier,
                inference,
                by,
                abstained,
                late,
                reason,
                unsupported,
                contested,
                commitments,
                latencyMicros,
                before,
                nearest,
                otherwise,
                path);
    }
}
