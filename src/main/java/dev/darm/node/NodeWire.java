package dev.darm.node;

import dev.darm.codec.WireTypes;
import java.util.List;

/** The messages in which nodes speak of themselves; ids from 700. Append only. */
public final class NodeWire implements WireTypes {

    @Override
    public int firstId() {
        return 700;
    }

    @Override
    public List<Class<?>> classes() {
        return List.of(
                ClockWatch.Ask.class,
                ClockWatch.Reads.class,
                TauTuner.Proposed.class,
                TauTuner.Signed.class,
                ClockWatch.AskConfirmed.class);
    }
}
