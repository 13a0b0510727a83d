package dev.darm.gateway.port;

import dev.darm.agent.team.TeamResult;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** Remembers which agent got which answer, so that no agent reads what another has asked (DARM-ANN 3.0 §17.6). Ids of answers can be guessed. */
public final class Askers {

    /** More than the agents of a node remember, as it is shipped. The oldest give way, and are then nobody's. */
    private static final int MOST_ANSWERS = 16_384;

    private final Map<String, String> byAnswer = new LinkedHashMap<>();

    /** Notes that {@code caller} got the answer {@code id}. */
    public synchronized void got(Caller caller, String id) {
        caller.agent().ifPresentOrElse(agent -> byAnswer.put(id, agent), () -> byAnswer.remove(id));
        if (byAnswer.size() > MOST_ANSWERS)
            byAnswer.remove(byAnswer.keySet().iterator().next());
    }

    /** {@code id}, when the caller is no agent or got that answer itself; else throws {@link Refusal}, whether there is such an answer or not. */
    public synchronized String own(Caller caller, String id) {
        if (caller.agent().isEmpty() || caller.agent().get().equals(byAnswer.get(id))) return id;
        throw new Refusal(
                403,
                "not-yours",
                "%s got no answer with the id '%s' from this node"
                        .formatted(caller.agent().get(), id),
                "the id of one of its latest answers, asked with its own token; an operator can use `./darm explain`");
    }

    /** Notes that {@code caller} gets the answer of a job, if that has one by now; returns the job. */
    public CompletionStage<JobView> got(Caller caller, CompletionStage<JobView> look) {
        return look.thenApply(job -> {
            if (job.result() instanceof TeamResult result
                    && result.id() != null
                    && caller.agent().isPresent()) got(caller, result.id());
            return job;
        });
    }
}
