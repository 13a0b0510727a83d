package dev.darm.gateway.port;

import dev.darm.agent.Answer;
import dev.darm.gateway.port.ProvenancePort.SignatureView;
import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.claim.SourceScope;
import dev.darm.memory.claim.Voices;
import dev.darm.memory.claim.WordSignature;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Collectors;

/** Says in a few words who stands behind a claim, so that nobody takes the word of one agent for what all agreed on. */
final class Support {

    private static final String CONTESTED = "contested; ";

    private Support() {}

    /** @param heads how many there are to agree */
    static String of(LongTermEntry entry, int heads) {
        String agreed = entry.votes() == 0
                ? "agreed on"
                // so few were no quorum of today's heads
                : 2 * entry.votes() <= heads
                        ? "agreed by %d, a quorum at the time".formatted(entry.votes())
                        : "agreed by %d of %d".formatted(entry.votes(), Math.max(heads, entry.votes()));
        String who = ofAgents(entry.sources()).orElse(agreed);
        return switch (entry.standing()) {
            case HELD -> who;
            case CONTESTED -> contested(who);
            case WITHDRAWN -> "withdrawn: no source says it any longer";
            case SUPERSEDED -> "superseded: the other side won";
            case QUARANTINED -> "not believed: what is known speaks against it";
        };
    }

    /** Who stands behind an answer; of several claims the weakest is not hidden by the others. */
    static String of(Answer answer, Collection<String> known) {
        List<String> all = new ArrayList<>(known);
        for (Answer.Step step : answer.path())
            if (step.commitment().isEmpty()) all.add(ofShortTerm(step.said().sources(), false));
        if (known.isEmpty() || answer.commitments().isEmpty()) all.add(ofShortTerm(answer.sources(), false));
        String who = all.stream().distinct().collect(Collectors.joining("; "));
        if (answer.otherwise().isEmpty() || !AgentSource.all(answer.sources())) return who;
        Voices voices = Voices.of(answer.sources());
        boolean contested = answer.otherwise().stream()
                .anyMatch(other -> Voices.of(other.said().sources()).mayContest(voices));
        return contested ? contested(who) : who;
    }

    /** {@code support} of a claim against which another stands. */
    static String contested(String support) {
        return support.startsWith(CONTESTED) ? support : CONTESTED + support;
    }

    /** Of a claim on which the heads have not agreed. */
    static String ofShortTerm(Collection<SourceRef> sources, boolean votedDown) {
        String who = ofAgents(sources).map(word -> word + "; ").orElse("");
        return who + (votedDown ? "the heads voted against it" : "not agreed on yet");
    }

    /** Whose word it is; empty where a document says it. */
    static Optional<String> ofAgents(Collection<SourceRef> sources) {
        Voices voices = Voices.of(sources);
        return voices.onlyAgents() ? Optional.of(word(voices.agents())) : Optional.empty();
    }

    /** Said at length where agents have no key of their own: the nodes that vouch for who said it. Empty where the agents signed it, or a document says it. */
    static String vouched(Collection<SourceRef> sources, List<SignatureView> signatures) {
        Voices voices = Voices.of(sources);
        if (!voices.onlyAgents() || voices.agents().stream().allMatch(WordSignature::isBy)) return "";
        boolean all = voices.agents().stream()
                .allMatch(agent -> WordSignature.isBy(agent)
                        || signatures.stream()
                                .anyMatch(one -> new SourceScope(AgentSource.SCHEME + agent).covers(one.source())));
        return signatures.isEmpty()
                ? "; this node has found no signature under it"
                : signatures.stream()
                        .map(SignatureView::signer)
                        .distinct()
                        .collect(Collectors.joining(
                                " and ",
                                all ? "; signed in that name by " : "; signed in some of these names by ",
                                ""));
    }

    private static String word(SortedSet<String> agents) {
        return agents.size() == 1
                ? (WordSignature.isBy(agents.first()) ? "one agent's signed word: " : "one agent's word: ")
                        + agents.first()
                : "the word of %d agents: %s".formatted(agents.size(), String.join(", ", agents));
    }
}
