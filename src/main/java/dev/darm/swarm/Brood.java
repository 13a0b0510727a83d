package dev.darm.swarm;

import dev.darm.actor.HostedActors;
import dev.darm.swarm.life.Resident;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/** The actors of a node's agents. */
final class Brood {

    private final SwarmAgent.Host host;
    private final HostedActors<SwarmAgent.Command> hosted;

    Brood(HostGround ground, SwarmAgent.Host host) {
        this.host = host;
        this.hosted = new HostedActors<>(
                ground.world()::nanoTime,
                failure -> ground.context().getLog().error("an agent failed on a message", failure));
    }

    void add(Resident agent) {
        agent.attach(new SwarmAgent(host, agent, agent.state().memory()));
    }

    /** For one that was added. One that has ended still answers what it was asked before. */
    void tell(Resident agent, SwarmAgent.Command command) {
        hosted.tell((SwarmAgent) Objects.requireNonNull(agent.attachment()), command);
    }

    /** See {@link HostedActors#run}. */
    Optional<Duration> run() {
        return hosted.run();
    }
}
