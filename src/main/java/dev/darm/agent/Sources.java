package dev.darm.agent;

import dev.darm.codec.Hash;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Found;
import dev.darm.memory.recall.Question;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The claims that a model is given for a question, and how they were come by.
 *
 * @param context what memory found for the question as it was asked
 * @param path the steps that led to some of {@code claims}
 * @param last whether the model has had memory searched once more
 */
record Sources(Found.Context context, List<Candidate> claims, List<Bridge> path, boolean last) {

    /** Those that are true of the time that is asked about. */
    static Sources of(TimeOfQuestion timely, Found.Context context) {
        return new Sources(context, ModelInference.sources(timely.question(), timely.found()), List.of(), false);
    }

    /** The claims of {@code steps}, then what was found for the question that they leave, then the best of these. */
    Sources along(List<Bridge> steps, TimeOfQuestion left) {
        List<Candidate> taken = steps.stream().map(Bridge::claim).toList();
        if (taken.stream().anyMatch(ModelInference::overrides)) return this;
        List<Candidate> all = new ArrayList<>(taken);
        for (Candidate one : ModelInference.sources(left.question(), left.found()))
            if (!isAmong(one, all)) all.add(one);
        claims.stream()
                .limit(ModelInference.READ_AGAIN)
                .filter(one -> !isAmong(one, all))
                .forEachOrdered(all::add);
        return new Sources(context, all, steps, last);
    }

    /** For the second try, with what was found for {@code instead}; empty when that is nothing new. */
    Optional<Sources> further(String instead, TimeOfQuestion timely) {
        List<Candidate> further =
                ModelInference.further(instead, VoidDocuments.without(timely.question(), timely.found()), claims);
        return further.isEmpty() ? Optional.empty() : Optional.of(new Sources(context, further, path, true));
    }

    /** The model's answer before the gate. It has the path for its reason where it cites a claim on the name that the path leads to. */
    Gated answer(String id, String question, ModelInference.Accepted accepted, String model, long micros) {
        List<Candidate> steps = path.stream().map(Bridge::claim).toList();
        List<Candidate> beyond =
                accepted.cited().stream().filter(one -> !isAmong(one, steps)).toList();
        boolean led = !path.isEmpty() && beyond.stream().anyMatch(path.getLast()::leadsTo);
        List<Candidate> reason = led ? steps : List.of();
        List<Candidate> cited = led ? beyond : accepted.cited();
        Answer answer = Answer.modelled(
                        id,
                        question,
                        new ModelInference.Accepted(accepted.text(), cited, accepted.cut(), accepted.confidence()),
                        claims,
                        model,
                        micros)
                .reachedBy(reason);
        if (accepted.cut() > 0)
            answer = answer.flagged("sentences of the model that no source bears out, left out: " + accepted.cut());
        String slips = Slips.remark(question, context);
        if (!slips.isEmpty()) answer = answer.flagged(slips);
        List<Hash> restsOn = Stream.concat(reason.stream(), cited.stream())
                .map(one -> one.claim().id())
                .toList();
        Question asked = context.question(led ? path.getLast().question() : question);
        return Gated.of(
                answer,
                restsOn,
                Ranker.shipped().judge(asked, cited, context.weights()).disagreement());
    }

    private static boolean isAmong(Candidate one, List<Candidate> some) {
        return some.stream().anyMatch(other -> other.claim().equals(one.claim()));
    }
}
