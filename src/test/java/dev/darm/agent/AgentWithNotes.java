package dev.darm.agent;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.encoding.ClaimExtractor;
import dev.darm.memory.encoding.DocumentReader;
import dev.darm.memory.encoding.Encoder;
import dev.darm.memory.recall.Bench;
import dev.darm.memory.recall.Found;
import dev.darm.memory.recall.MemoryFilter;
import dev.darm.memory.recall.Portion;
import dev.darm.memory.recall.Recall;
import dev.darm.memory.recall.RecallMessage;
import dev.darm.metrics.Meter;
import dev.darm.model.TextModel;
import dev.darm.world.shell.WorldExtension;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A real agent before a real recall core, with notes in long-term memory. */
final class AgentWithNotes implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    final Bench memory;
    private final AgentWorld world;
    private final ActorRef<Object> inbox;
    private final TestProbe<Object> arrived;
    private final ActorRef<Agent.Command> agent;
    private final List<String> followed = new ArrayList<>();

    /** Of each search for the last question, whether it was a narrow one. */
    final List<Boolean> narrow = new ArrayList<>();

    /** For how many questions the reranker was asked, and for how many to read more than the best two. */
    int readings;

    int readingsOfAll;

    int secondReadings;

    AgentWithNotes(Optional<? extends Encoder> sentences) throws IOException {
        this(sentences, Optional.empty());
    }

    AgentWithNotes(Optional<? extends Encoder> sentences, Optional<TextModel> model) throws IOException {
        this(sentences, model, "");
    }

    /** @param settings of recall */
    AgentWithNotes(Optional<? extends Encoder> sentences, Optional<TextModel> model, String settings)
            throws IOException {
        world = new AgentWorld("", model);
        arrived = world.kit.createTestProbe(Object.class);
        memory = new Bench("a", Bench.settings(settings), sentences);
        inbox = arrived.getRef();
        Desk desk = world.desk;
        agent = world.kit.spawn(Agent.create(
                "a",
                AgentSettings.of(world.kit.system().settings().config().getConfig("darm")),
                new Desk(
                        desk.memory(),
                        desk.encoder(),
                        desk.laws(),
                        inbox.narrow(),
                        desk.knowledge(),
                        desk.longTerm(),
                        desk.shortTerm(),
                        desk.consolidator(),
                        desk.gate(),
                        desk.calibration(),
                        desk.tuning(),
                        desk.outcomes(),
                        desk.validity(),
                        desk.model(),
                        AnswerPolicy.USUAL)));
    }

    /** Returns the entries that the note became. */
    List<LongTermEntry> learn(String uri, String text) throws IOException {
        var read = (DocumentReader.Readable)
                DocumentReader.read(uri, text.getBytes(StandardCharsets.UTF_8), Instant.EPOCH);
        List<LongTermEntry> entries = read.parts().stream()
                .flatMap(part -> part.passages().stream())
                .flatMap(passage -> ClaimExtractor.extract(passage).stream())
                .map(claim -> Corpus.entry(claim, Standing.HELD).atLeast(0.97, 0, 3))
                .toList();
        for (LongTermEntry entry : entries) memory.learn(entry);
        return entries;
    }

    void learn(ExtractedClaim claim) throws IOException {
        memory.learn(Corpus.entry(claim, Standing.HELD).atLeast(0.97, 0, 3));
    }

    Answer ask(String question) throws IOException {
        return ask(question, MemoryFilter.NONE);
    }

    Answer ask(String question, MemoryFilter filter) throws IOException {
        followed.clear();
        narrow.clear();
        agent.tell(new Agent.Ask(question, filter, inbox.narrow()));
        while (true) {
            switch (arrived.receiveMessage(PATIENCE)) {
                case Answer answer -> {
                    return answer;
                }
                case Recall.Lookup asked -> {
                    Found found = memory.askUnread(asked.question(), asked.filter(), asked.breadth());
                    if (found instanceof Found.Context context) narrow.add(context.narrow());
                    asked.replyTo().tell(found);
                }
                case Recall.Read asked -> {
                    if (asked.found().unread() && asked.portion() instanceof Portion.Answers) readings++;
                    if (asked.portion() == Portion.Answers.ALL) readingsOfAll++;
                    if (asked.portion() instanceof Portion.Again) secondReadings++;
                    asked.replyTo().tell(memory.read(asked.question(), asked.found(), asked.portion()));
                }
                case Recall.Follow asked -> {
                    followed.add(asked.rest());
                    asked.replyTo().tell(memory.look(asked.rest(), asked.filter()));
                }
                case Recall.Search asked -> asked.replyTo().tell(memory.look(asked.text(), asked.filter()));
                case Recall.Reasoned told -> memory.keep(told.question(), told.chain(), told.confidence());
                case Recall.Answered told ->
                    memory.tell(new RecallMessage.Answered(told.question(), told.commitment()));
                case Object other -> throw new AssertionError("unexpected: " + other);
            }
        }
    }

    /** The questions that steps made of the last one. */
    List<String> followed() {
        return List.copyOf(followed);
    }

    /** Recall does not hear of it. */
    void feedback(Answer answer, boolean good) {
        TestProbe<Agent.Heeded> heeded = world.kit.createTestProbe();
        agent.tell(new Agent.Feedback(answer.id(), good, true, heeded.ref()));
        heeded.receiveMessage(PATIENCE);
        arrived.receiveMessage(PATIENCE);
    }

    long count(Meter meter) {
        return WorldExtension.of(world.kit.system()).meters().value(meter).orElse(0);
    }

    Optional<Course> explain(String id) {
        agent.tell(new Agent.Explain(id, inbox.narrow()));
        return arrived.expectMessageClass(Agent.Explained.class, PATIENCE).course();
    }

    @Override
    public void close() throws IOException {
        world.close();
        memory.close();
    }
}
