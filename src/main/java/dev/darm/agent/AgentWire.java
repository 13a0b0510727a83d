package dev.darm.agent;

import dev.darm.codec.WireTypes;
import dev.darm.memory.claim.FedNames;
import java.util.List;

/** The messages of agents to other nodes. */
public final class AgentWire implements WireTypes {

    @Override
    public int firstId() {
        return 450;
    }

    @Override
    public List<Class<?>> classes() {
        return List.of(Backlog.Tell.class, Backlog.CountOf.class, FedNames.class, Backlog.AskedNearby.class);
    }
}
