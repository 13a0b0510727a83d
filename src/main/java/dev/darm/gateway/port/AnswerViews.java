package dev.darm.gateway.port;

import dev.darm.agent.Answer;
import dev.darm.agent.Find;
import dev.darm.codec.Hash;
import dev.darm.gateway.port.GatewayPort.AnswerView;
import dev.darm.gateway.port.GatewayPort.ContestView;
import dev.darm.gateway.port.GatewayPort.FindView;
import dev.darm.gateway.port.GatewayPort.NearView;
import dev.darm.gateway.port.GatewayPort.OtherwiseView;
import dev.darm.gateway.port.GatewayPort.SurroundingsView;
import dev.darm.gateway.port.ProvenancePort.SideView;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.encoding.NoteMonth;
import dev.darm.memory.recall.Candidate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Answers as users see them. */
final class AnswerViews {

    private final Map<Hash, SideView> known;
    private final Citations citations;

    /**
     * @param known the entries that are {@linkplain #shown(Answer) shown}
     * @param citations of what is {@linkplain #said(Answer) said}
     */
    AnswerViews(Map<Hash, SideView> known, Citations citations) {
        this.known = known;
        this.citations = citations;
    }

    /** The claims of {@code answer} whose places are shown. */
    static List<Citations.Said> said(Answer answer) {
        Stream<Citations.Said> own = Stream.of(new Citations.Said(answer.text(), answer.mentions()));
        return Stream.concat(own, beside(answer).map(AnswerViews::said)).toList();
    }

    static Citations.Said said(Find find) {
        return said(near(find.claim()));
    }

    private static Answer.Near near(Candidate claim) {
        return new Answer.Near(claim.claim().text(), claim.sources(), claim.heading());
    }

    private static Citations.Said said(Answer.Near near) {
        return new Citations.Said(near.text(), MemoryViews.mentions(near.sources(), near.heading()));
    }

    private static Stream<Answer.Near> beside(Answer answer) {
        return Stream.of(
                        answer.nearest().stream(),
                        answer.before().stream(),
                        answer.otherwise().stream().map(Answer.Otherwise::said),
                        answer.path().stream().map(Answer.Step::said))
                .flatMap(some -> some);
    }

    FindView of(Find find) {
        Candidate claim = find.claim();
        Hash id = claim.claim().id();
        SideView entry = known.get(id);
        String support = entry == null
                ? Support.ofShortTerm(claim.sources(), claim.standing() == Standing.QUARANTINED)
                : entry.support();
        return new FindView(
                id.hex(),
                citations.wording(said(find)),
                citations.sources(said(find)),
                GatewayPort.Tier.valueOf(claim.tier().name()),
                claim.standing().name(),
                find.against().isPresent() ? Support.contested(support) : support,
                Answer.Contest.of(claim.standing(), claim.counterpart())
                        .map(this::of)
                        .or(() -> find.against().map(other -> contest(near(other))))
                        .orElse(null),
                find.outdatedBy().map(newer -> of(near(newer))).orElse(null),
                find.score());
    }

    /** The ids of the claims of long-term memory that stand in {@code finds}, on either side. */
    static List<Hash> shown(List<Find> finds) {
        List<Hash> ids = new ArrayList<>();
        for (Find find : finds) {
            find.claim()
                    .commitment()
                    .ifPresent(any -> ids.add(find.claim().claim().id()));
            find.claim().counterpart().ifPresent(other -> ids.add(other.claim().id()));
            find.against().ifPresent(other -> ids.add(other.claim().id()));
        }
        return ids;
    }

    /** The commitments on which {@code answer} rests, and the ids of the claims that stand beside it. */
    static List<Hash> shown(Answer answer) {
        Stream<String> beside = beside(answer).map(Answer.Near::text);
        Stream<String> other =
                answer.contested().stream().map(Answer.Contest::text).filter(text -> !text.isEmpty());
        return Stream.concat(
                        answer.restsOn().stream(), Stream.concat(beside, other).map(AnswerViews::id))
                .toList();
    }

    private static Hash id(String claim) {
        return Claim.of(claim).id();
    }

    private ContestView of(Answer.Contest other) {
        if (other.text().isEmpty()) return new ContestView(null, null, List.of(), null);
        return contest(new Answer.Near(other.text(), other.sources(), other.heading()));
    }

    private ContestView contest(Answer.Near other) {
        NearView side = of(other);
        return new ContestView(side.id(), side.text(), side.sources(), side.support());
    }

    private NearView of(Answer.Near near) {
        Hash id = id(near.text());
        SideView entry = known.get(id);
        return new NearView(
                id.hex(),
                citations.wording(said(near)),
                citations.sources(said(near)),
                entry == null ? Support.ofShortTerm(near.sources(), false) : entry.support());
    }

    private OtherwiseView of(Answer.Otherwise other) {
        NearView said = of(other.said());
        return new OtherwiseView(
                said.id(), said.text(), said.sources(), other.age().name(), said.support());
    }

    private List<String> claims(Answer answer) {
        if (answer.abstained()) return List.of();
        return answer.inference() == Answer.Inference.MODEL
                ? entries(answer.commitments()).map(SideView::id).toList()
                : List.of(id(answer.text()).hex());
    }

    private Stream<SideView> entries(List<Hash> commitments) {
        return commitments.stream().map(known::get).filter(Objects::nonNull);
    }

    /** The answer that {@code node} gave, while {@code pending} was still to be learned; a late one is refused. */
    AnswerView of(Answer answer, Optional<SurroundingsView> around, String node, Learning.Pending pending) {
        if (answer.late()) throw Refusal.lateAnswer();
        String inference = switch (answer.inference()) {
            case CACHE -> answer.by().isEmpty() ? "recalled" : "recalled:" + answer.by();
            case EXTRACTIVE -> "extractive";
            case MODEL -> "model:" + answer.by();
        };
        Citations.Said own = new Citations.Said(answer.text(), answer.mentions());
        return new AnswerView(
                answer.id(),
                answer.abstained() ? null : citations.wording(own),
                claims(answer),
                answer.abstained(),
                pending.behind(answer.reason()),
                answer.unsupported(),
                answer.nearest().stream().map(this::of).toList(),
                citations.sources(own),
                answer.before().map(this::of).orElse(null),
                answer.contested().map(this::of).orElse(null),
                answer.otherwise().stream().map(this::of).toList(),
                answer.path().stream().map(step -> of(step.said())).toList(),
                around.orElse(null),
                answer.abstained()
                        ? null
                        : Support.of(
                                answer,
                                entries(answer.restsOn()).map(SideView::support).toList()),
                answer.mentions().stream()
                        .findFirst()
                        .flatMap(first -> NoteMonth.orExactTime(
                                first.heading(), first.source().uri()))
                        .orElse(null),
                entries(answer.commitments()).findFirst().map(SideView::learned).orElse(null),
                Learning.isOver(pending.learning()) ? null : pending.learning(),
                answer.confidence(),
                answer.tier().map(Enum::name).orElse(null),
                inference,
                answer.latencyMicros() / 1000.0,
                node);
    }
}
