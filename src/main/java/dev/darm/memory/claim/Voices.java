package dev.darm.memory.claim;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Those who say a claim: documents and agents, each once however often it says it. So one agent that repeats itself stays one voice.
 *
 * @param documents by their URIs, without the number of a part
 * @param agents by their names
 */
public record Voices(SortedSet<String> documents, SortedSet<String> agents) {

    /** Agents at least that must say alike to contest what a document says. */
    private static final int AGENTS_AGAINST_A_DOCUMENT = 2;

    public Voices {
        documents = Collections.unmodifiableSortedSet(documents);
        agents = Collections.unmodifiableSortedSet(agents);
    }

    public static Voices of(Collection<SourceRef> sources) {
        TreeSet<String> documents = new TreeSet<>();
        TreeSet<String> agents = new TreeSet<>();
        for (SourceRef source : sources)
            AgentSource.of(source.uri())
                    .ifPresentOrElse(
                            word -> agents.add(word.agent()), () -> documents.add(Document.whole(source.uri())));
        return new Voices(documents, agents);
    }

    /** Those of {@code sources} that are shown to somebody of {@code audience}: a word for another project is no voice here. */
    public static Voices among(Collection<SourceRef> sources, Audience audience) {
        return of(sources.stream()
                .filter(source -> audience.meets(List.of(source)))
                .toList());
    }

    /** Whether no document says it. */
    public boolean onlyAgents() {
        return documents.isEmpty();
    }

    /** Whether these weigh enough to contest what {@code others} say: one agent does not against a document, nor fewer agents against more. */
    public boolean mayContest(Voices others) {
        if (!onlyAgents()) return true;
        return agents.size() >= (others.onlyAgents() ? others.agents.size() : AGENTS_AGAINST_A_DOCUMENT);
    }
}
