package dev.darm.memory.claim;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The projects and users to whom a claim is shown. What a document says, or an agent that works for neither, is shown to all. */
public final class Audience {

    private static final Asker ANYBODY = new Asker(Optional.empty(), Optional.empty());

    public static final Audience ALL = new Audience(Set.of(ANYBODY));

    public static final Audience NOBODY = new Audience(Set.of());

    private final Set<Asker> askers;

    private Audience(Set<Asker> askers) {
        this.askers = askers;
    }

    /** That of a claim with these sources; nobody where there are none. */
    public static Audience of(Collection<SourceRef> sources) {
        Set<Asker> askers = new HashSet<>();
        for (SourceRef source : sources) {
            Asker asker = AgentSource.of(source.uri()).map(Audience::behind).orElse(ANYBODY);
            if (asker.equals(ANYBODY)) return ALL;
            askers.add(asker);
        }
        return new Audience(askers);
    }

    private static Asker behind(AgentSource word) {
        return new Asker(
                Optional.of(word.project()).filter(project -> !project.equals(AgentSource.NONE)),
                AgentSource.user(word.agent()));
    }

    public boolean isAll() {
        return this == ALL;
    }

    /** Whether somebody who names a project and a user is in both. */
    public boolean meets(Audience other) {
        for (Asker one : askers)
            for (Asker two : other.askers)
                if (agree(one.project(), two.project()) && agree(one.user(), two.user())) return true;
        return false;
    }

    /** Whether somebody who names a project and a user is in this, and is shown what one of {@code sources} says. */
    public boolean meets(Collection<SourceRef> sources) {
        return isAll() ? !sources.isEmpty() : meets(of(sources));
    }

    /** Whether this is shown one of {@code sources} that nobody of {@code before} is shown. */
    public boolean meetsMoreOf(Collection<SourceRef> sources, Audience before) {
        return !before.isAll()
                && sources.stream().anyMatch(source -> meets(List.of(source)) && !before.meets(List.of(source)));
    }

    /** Whether everybody of {@code other} is in this too. */
    public boolean includes(Audience other) {
        return other.askers.stream()
                .allMatch(theirs -> askers.stream()
                        .anyMatch(ours ->
                                (ours.project().isEmpty() || ours.project().equals(theirs.project()))
                                        && (ours.user().isEmpty() || ours.user().equals(theirs.user()))));
    }

    private static boolean agree(Optional<String> one, Optional<String> other) {
        return one.isEmpty() || other.isEmpty() || one.equals(other);
    }
}
