package dev.darm.memory.claim;

import java.util.Optional;

/**
 * The project and the user for whom an agent asks. What agents told for another one is left out, and documents never are. That keeps
 * matters apart and is no secret: who names neither is shown everything.
 */
public record Asker(Optional<String> project, Optional<String> user) {

    /** Empty when neither is named. */
    public static Optional<Asker> of(Optional<String> project, Optional<String> user) {
        return project.isEmpty() && user.isEmpty() ? Optional.empty() : Optional.of(new Asker(project, user));
    }

    /** Whether what the source {@code uri} says is for this asker. */
    public boolean sees(String uri) {
        return AgentSource.of(uri)
                .map(word -> isOfProject(word) && isOfUser(word))
                .orElse(true);
    }

    private boolean isOfProject(AgentSource word) {
        return project.isEmpty()
                || word.project().equals(AgentSource.NONE)
                || word.project().equals(project.get());
    }

    private boolean isOfUser(AgentSource word) {
        return user.isEmpty()
                || AgentSource.user(word.agent()).map(user.get()::equals).orElse(true);
    }
}
