package dev.darm.gateway.port;

import dev.darm.agent.Answer;
import dev.darm.agent.Find;
import dev.darm.codec.Hash;
import dev.darm.gateway.port.GatewayPort.AnswerView;
import dev.darm.gateway.port.GatewayPort.ContestView;
import dev.darm.gateway.port.GatewayPort.FindView;
import dev.darm.gateway.port.GatewayPort.LearningView;
import dev.darm.gateway.port.GatewayPort.NearView;
import dev.darm.gateway.port.GatewayPort.OtherwiseView;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.recall.Candidate;
import java.util.Map;

/** Answers as users see them. */
final class AnswerViews {

    private AnswerViews() {}

    /** @param support of the entries of long-term memory that were found, by claim id */
    static FindView of(Find find, Map<Hash, String> support) {
        Candidate claim = find.claim();
        Hash id = claim.claim().id();
        String known = support.get(id);
        return new FindView(
                id.hex(),
                claim.claim().text(),
                MemoryViews.sources(claim.sources(), claim.heading()),
                GatewayPort.Tier.valueOf(claim.tier().name()),
                claim.standing().name(),
                known == null ? Support.ofShortTerm(claim.sources(), claim.standing() == Standing.QUARANTINED) : known,
                Answer.Contest.of(claim.standing(), claim.counterpart())
                        .map(AnswerViews::of)
                        .orElse(null),
                find.score());
    }

    private static ContestView of(Answer.Contest other) {
        return new ContestView(other.text().isEmpty() ? null : other.text(), MemoryViews.sources(other.sources(), ""));
    }

    private static NearView of(Answer.Near near) {
        return new NearView(
                near.text(),
                MemoryViews.sources(near.sources(), near.heading()),
                Support.ofAgents(near.sources()).orElse(null));
    }

    private static OtherwiseView of(Answer.Otherwise other) {
        Answer.Near said = other.said();
        return new OtherwiseView(
                said.text(),
                MemoryViews.sources(said.sources(), said.heading()),
                other.age().name(),
                Support.ofAgents(said.sources()).orElse(null));
    }

    /** The answer that {@code node} gave, while the fleet was {@code learning}; a late one is refused. */
    static AnswerView of(Answer answer, String support, String node, LearningView learning) {
        if (answer.late()) throw Refusal.lateAnswer();
        String inference =
                switch (answer.inference()) {
                    case CACHE -> answer.by().isEmpty() ? "recalled" : "recalled:" + answer.by();
                    case EXTRACTIVE -> "extractive";
                    case MODEL -> "model:" + answer.by();
                };
        return new AnswerView(
                answer.id(),
                answer.abstained() ? null : answer.text(),
                answer.abstained(),
                Learning.reason(answer.reason(), learning),
                answer.unsupported(),
                answer.nearest().stream().map(AnswerViews::of).toList(),
                MemoryViews.sources(answer.sources(), answer.heading()),
                answer.before().map(AnswerViews::of).orElse(null),
                answer.contested().map(AnswerViews::of).orElse(null),
                answer.otherwise().stream().map(AnswerViews::of).toList(),
                answer.path().stream().map(step -> of(step.said())).toList(),
                answer.abstained() ? null : support,
                Learning.isOver(learning) ? null : learning,
                answer.confidence(),
                answer.tier().map(Enum::name).orElse(null),
                inference,
                answer.latencyMicros() / 1000.0,
                node);
    }
}
