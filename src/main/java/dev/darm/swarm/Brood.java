package dev.darm.swarm;

import dev.darm.actor.HostedActors;
import dev.darm.swarm.life.Resident;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The actors of a node's agents. */
final class Brood {

    private final SwarmAgent.Host host;
    private final HostedActors<SwarmAgent.Command> hosted;
    private final Map<Resident, SwarmAgent> actors = new HashMap<>();

    Brood(HostGround ground, SwarmAgent.Host host) {
        this.host = host;
        this.hosted = new HostedActors<>(
                ground.world()::nanoTime,
                failure -> ground.context().getLog().error("an agent failed on a message", failure));
    }

    void add(Resident agent) {
        actors.put(agent, new SwarmAgent(host, agent, agent.state().memory()));
    }

    /** For one that lives. */
    void tell(Resident agent, SwarmAgent.Command command) {
        hosted.tell(Objects.requireNonNull(actors.get(agent)), command);
    }

    /** It still answers what it was asked before. */
    void end(Resident agent) {
        actors.remove(agent);
    }

    /** See {@link HostedActors#run}. */
    Optional<Duration> run() {
        return hosted.run();
    }
}
