package dev.darm.gateway.port;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import dev.darm.agent.Answer;
import dev.darm.agent.Find;
import dev.darm.agent.SourceExcerpt;
import dev.darm.codec.Hash;
import dev.darm.gateway.port.GatewayPort.AnswerView;
import dev.darm.gateway.port.GatewayPort.FindView;
import dev.darm.gateway.port.GatewayPort.SurroundingsView;
import dev.darm.gateway.port.ProvenancePort.SideView;
import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.knowledge.Deception;
import dev.darm.memory.library.Library;
import dev.darm.memory.recall.MemoryFilter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Answers and finds with what is read from the library: their {@link Citations}, and the {@link SourceExcerpt} around an answer. */
final class SurroundingsViews {

    private static final CompletionStage<Optional<SurroundingsView>> NONE =
            CompletableFuture.completedStage(Optional.empty());

    /** The answer is there, and waits for no node that is away. */
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    /** Enough for the sources of 100,000 short claims, which take ten times as much themselves. */
    private static final long CITED_BYTES = 32 << 20;

    private final DocumentViews documents;
    private final ProvenanceViews memory;

    SurroundingsViews(ActorRef<Library.Command> library, ActorSystem<?> system, ProvenanceViews memory) {
        this.documents = new DocumentViews(library, system, PATIENCE, new CitedDocuments(CITED_BYTES));
        this.memory = memory;
    }

    /** {@code answer} with its surroundings and with who stands behind it, as {@code node} gives it while {@code pending} is still to be learned. */
    CompletionStage<AnswerView> shown(
            String question,
            MemoryFilter filter,
            Answer answer,
            String node,
            CompletionStage<Learning.Pending> pending) {
        return memory.sides(AnswerViews.shown(answer), filter)
                .thenCompose(known -> cited(AnswerViews.said(answer), filter, known)
                        .thenCompose(citations -> of(question, filter, answer, citations)
                                .thenCombine(
                                        pending,
                                        (around, left) ->
                                                new AnswerViews(known, citations).of(answer, around, node, left))));
    }

    /** {@code finds} with who stands behind them. */
    CompletionStage<List<FindView>> shown(List<Find> finds, MemoryFilter filter) {
        return memory.sides(AnswerViews.shown(finds), filter)
                .thenCompose(known -> cited(
                                finds.stream().map(AnswerViews::said).toList(), filter, known)
                        .thenApply(citations -> finds.stream()
                                .map(new AnswerViews(known, citations)::of)
                                .toList()));
    }

    private CompletionStage<Citations> cited(
            List<Citations.Said> said, MemoryFilter filter, Map<Hash, SideView> known) {
        return filter.past().isPresent()
                ? CompletableFuture.completedStage(Citations.AS_LEARNED)
                : Citations.of(said, known, documents);
    }

    /** Empty also where the document does not come in time. */
    private CompletionStage<Optional<SurroundingsView>> of(
            String question, MemoryFilter filter, Answer answer, Citations citations) {
        // the library has a document as it is today
        if (answer.inference() == Answer.Inference.MODEL || filter.past().isPresent()) return NONE;
        Stream<SourceRef> sources = answer.abstained()
                ? answer.nearest().stream()
                        .limit(1)
                        .flatMap(near -> near.sources().stream().map(one -> citations.today(near.text(), one)))
                : answer.mentions().stream().map(one -> citations.today(answer.text(), one.source()));
        Optional<SourceRef> first =
                sources.filter(one -> filter.admits(one.uri())).findFirst();
        if (first.isEmpty()) return NONE;
        // what comes nearest is shown with its code, but not with its list
        String said = answer.abstained() ? answer.nearest().getFirst().text() : answer.text();
        SourceRef source = first.get();
        String heading = answer.abstained()
                ? answer.nearest().getFirst().heading()
                : answer.mentions().getFirst().heading();
        if (AgentSource.of(source.uri()).isPresent()) return NONE;
        boolean part = SourceExcerpt.mayExist(question, answer.abstained() && !said.endsWith("\u2026") ? "" : said)
                || SourceExcerpt.isOfATopic(question, source.uri(), heading);
        // of a sentence that several paragraphs have, none is known to be the one that is asked about
        boolean paragraph = !answer.abstained()
                && answer.sources().stream()
                                .filter(one -> filter.admits(one.uri()))
                                .count()
                        == 1
                && SourceExcerpt.mayNotSayAll(question, said);
        if (!part && !paragraph) return NONE;
        Optional<Document> read = citations.document(source.uri());
        return (read.isPresent()
                        ? CompletableFuture.completedStage(read)
                        : part ? documents.current(source.uri()) : documents.ifSoon(source.uri()))
                .thenCompose(document -> {
                    List<Passage> passages = document.map(Document::passages).orElse(List.of());
                    Optional<SourceExcerpt> whole =
                            part ? SourceExcerpt.of(question, passages, source.passage()) : Optional.empty();
                    if (whole.isPresent()) return around(whole.get(), passages, source.passage(), filter);
                    return paragraph
                            ? SourceExcerpt.paragraph(passages, source)
                                    .map(own -> unlessInDoubt(own, filter))
                                    .orElse(NONE)
                            : NONE;
                })
                .exceptionally(late -> Optional.empty());
    }

    private CompletionStage<Optional<SurroundingsView>> around(
            SourceExcerpt whole, List<Passage> document, Hash passage, MemoryFilter filter) {
        return unlessInDoubt(whole, filter)
                .thenCompose(shown -> shown.isPresent()
                        ? CompletableFuture.completedStage(shown)
                        : SourceExcerpt.stepsAlone(document, passage)
                                .map(steps -> unlessInDoubt(steps, filter))
                                .orElse(NONE));
    }

    /**
     * A document still has what was forgotten or voted down, so its text is shown only where memory holds all of it for this asker. An order to a model in the form of a
     * question is no claim, and nobody has voted on it.
     */
    private CompletionStage<Optional<SurroundingsView>> unlessInDoubt(SourceExcerpt around, MemoryFilter filter) {
        if (Deception.overrides(around.text())) return NONE;
        return memory.entries(around.claims())
                .thenApply(known -> Optional.of(new SurroundingsView(around.text()))
                        .filter(any ->
                                around.claims().stream().map(known::get).allMatch(entry -> isHeld(entry, filter))));
    }

    private static boolean isHeld(@Nullable LongTermEntry entry, MemoryFilter filter) {
        return entry != null
                && entry.standing() == LongTermEntry.Standing.HELD
                && entry.sources().stream().anyMatch(one -> filter.admits(one.uri()));
    }
}
