package dev.darm.swarm;

import akka.actor.typed.ActorRef;
import dev.darm.codec.Hash;
import dev.darm.codec.WireMessage;
import dev.darm.memory.encoding.CorpusStatistics;
import dev.darm.memory.encoding.NgramEncoder;
import dev.darm.swarm.answer.Lesson;
import dev.darm.swarm.answer.PollMessage;
import dev.darm.swarm.answer.Slate;
import dev.darm.swarm.answer.SwarmRefusal;
import dev.darm.swarm.census.Census;
import dev.darm.swarm.census.Specimen;
import dev.darm.swarm.genome.Lineage;
import dev.darm.swarm.genome.MemoryVector;
import dev.darm.swarm.genome.QuestionVector;
import dev.darm.swarm.genome.ResponseVector;
import dev.darm.swarm.life.AgentState;
import dev.darm.swarm.life.Career;
import dev.darm.swarm.life.DivisionMessage;
import dev.darm.swarm.life.Vacancy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** One of each message between the hosts of a swarm. */
public final class SwarmSamples {

    private SwarmSamples() {}

    public static List<WireMessage> messages(ActorRef<SwarmReply> replyTo) {
        float[] vector = new NgramEncoder(512, CorpusStatistics.PRIOR).vector("The mill grinds.");
        Lineage lineage = Lineage.of(300, 2);
        Career career = new Career(0.75, 9, 4, 1, 60, "mills", 3);
        List<AgentState> agents = List.of(new AgentState(lineage, MemoryVector.BLANK, career));
        List<Specimen> sample = List.of(new Specimen(lineage, "beta/2", career, 1));
        Census.Service service = new Census.Service(3, 2, 1, 7, new TreeMap<>(Map.of("bad-feedback", 1L)));
        List<WireMessage> all = new ArrayList<>(List.of(
                new SwarmCommand.Judge("beta-s1", true, replyTo),
                new SwarmCommand.Adopt("beta", 7, "beta/2", agents, replyTo),
                new SwarmCommand.ListAgents("beta", "beta/2", -3, replyTo),
                new SwarmCommand.ListMemories("beta", Optional.of(Hash.ZERO), replyTo),
                new SwarmCommand.Advert(new Allotment.Size("beta", 2, 256, 11), 7, 1, new Vacancy(9, 5, 256, 0.25, 1)),
                new SwarmCommand.WantEdition("beta"),
                new SwarmCommand.EditionIs("beta", new CharterEdition(7, 1, Optional.empty())),
                new SwarmCommand.Counted(
                        "beta",
                        7,
                        new Census(2, 1, 1, 3, 2, 2, 0.75, Collections.nCopies(20, 0L), sample, sample, service)),
                new SwarmReply.Done(),
                new SwarmReply.Refused(SwarmRefusal.Kind.CONFLICT.because("stopped", "a start")),
                new SwarmReply.AgentPage(agents, List.of("beta/2")),
                new SwarmReply.MemoryPage(
                        List.of(new Lesson("mills", "The mill grinds.").entry(vector, Instant.EPOCH)))));
        for (DivisionMessage message : List.of(
                new DivisionMessage.Offer(1, Lineage.of(300).id(), lineage, MemoryVector.BLANK, 0.5),
                new DivisionMessage.Decline(1),
                new DivisionMessage.Prepared(1),
                new DivisionMessage.Commit(1),
                new DivisionMessage.Abort(1),
                new DivisionMessage.Done(1))) all.add(new SwarmCommand.Dividing("beta", 7, message));
        for (PollMessage message : List.of(
                new PollMessage.Poll(
                        1,
                        new QuestionVector(vector),
                        new Slate(List.of(new Slate.Choice(ResponseVector.of(vector), 0.4))),
                        3),
                new PollMessage.Voices(1, List.of(new PollMessage.Voice(lineage.id(), 0, 0.75))),
                new PollMessage.Judgement(1, 0, true, "mills"),
                new PollMessage.Bundle(
                        List.of(new PollMessage.Voices(1, List.of()), new PollMessage.Voices(2, List.of())))))
            all.add(new SwarmCommand.Polling("beta", 7, message));
        return all;
    }
}
