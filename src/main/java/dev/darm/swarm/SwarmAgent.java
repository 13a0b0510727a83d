package dev.darm.swarm;

import dev.darm.actor.HostedActors;
import dev.darm.swarm.answer.PanelCore;
import dev.darm.swarm.answer.Slate;
import dev.darm.swarm.genome.MemoryVector;
import dev.darm.swarm.genome.QuestionVector;
import dev.darm.swarm.life.Resident;

/**
 * One agent of a swarm: it chooses among stored responses by what its network gave, and keeps its memory vector. Its host runs the networks of a
 * panel as one batch, and its colony keeps its fitness.
 */
final class SwarmAgent extends HostedActors.Actor<SwarmAgent.Command> {

    sealed interface Command {}

    record Choose(PanelCore.Seat seat, float[] response, Slate slate) implements Command {}

    record Learn(QuestionVector question, double advantage) implements Command {}

    /** The replies of agents. */
    interface Host {
        void chose(PanelCore.Seat seat, int choice);

        void learned(Resident agent, MemoryVector memory);
    }

    private final Host host;

    /** Only handed back to the host, which alone looks into it. */
    private final Resident self;

    private MemoryVector memory;

    SwarmAgent(Host host, Resident self, MemoryVector memory) {
        this.host = host;
        this.self = self;
        this.memory = memory;
    }

    @Override
    protected void receive(Command command) {
        switch (command) {
            case Choose(PanelCore.Seat seat, float[] response, Slate slate) -> host.chose(seat, slate.choose(response));
            case Learn(QuestionVector question, double advantage) -> {
                memory = memory.after(question, advantage);
                host.learned(self, memory);
            }
        }
    }
}
