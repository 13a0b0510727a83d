package dev.darm.swarm;

import dev.darm.codec.WireTypes;
import dev.darm.swarm.answer.PollMessage;
import dev.darm.swarm.answer.Slate;
import dev.darm.swarm.answer.SwarmRefusal;
import dev.darm.swarm.census.Census;
import dev.darm.swarm.census.Specimen;
import dev.darm.swarm.genome.Lineage;
import dev.darm.swarm.genome.MemoryVector;
import dev.darm.swarm.genome.QuestionVector;
import dev.darm.swarm.life.AgentState;
import dev.darm.swarm.life.Career;
import dev.darm.swarm.life.DivisionMessage;
import dev.darm.swarm.life.Vacancy;
import java.util.List;

/** The messages between the hosts of a swarm; ids from 1100. Append only. */
public final class SwarmWire implements WireTypes {

    @Override
    public int firstId() {
        return 1100;
    }

    @Override
    public List<Class<?>> classes() {
        return List.of(
                SwarmCommand.Judge.class,
                SwarmCommand.Adopt.class,
                SwarmCommand.ListAgents.class,
                SwarmCommand.ListMemories.class,
                SwarmCommand.Advert.class,
                SwarmCommand.WantEdition.class,
                SwarmCommand.EditionIs.class,
                SwarmCommand.Dividing.class,
                SwarmCommand.Polling.class,
                SwarmCommand.Counted.class,
                SwarmReply.Done.class,
                SwarmReply.Refused.class,
                SwarmReply.AgentPage.class,
                SwarmReply.MemoryPage.class,
                SwarmRefusal.class,
                SwarmRefusal.Kind.class,
                CharterEdition.class,
                Allotment.Size.class,
                Vacancy.class,
                AgentState.class,
                Lineage.class,
                MemoryVector.class,
                Career.class,
                QuestionVector.class,
                Slate.class,
                DivisionMessage.Offer.class,
                DivisionMessage.Decline.class,
                DivisionMessage.Prepared.class,
                DivisionMessage.Commit.class,
                DivisionMessage.Abort.class,
                DivisionMessage.Done.class,
                PollMessage.Poll.class,
                PollMessage.Voices.class,
                PollMessage.Voice.class,
                PollMessage.Judgement.class,
                Census.class,
                Census.Service.class,
                Specimen.class,
                PollMessage.Bundle.class);
    }
}
