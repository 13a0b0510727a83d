package dev.darm;

import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/** Gives each property half of its tries, unless the run is {@link Thorough}. Most draw anew in each run. */
public final class FewerTries implements AroundPropertyHook {

    /** Of jqwik, for a property that names none. */
    private static final int USUAL = 1_000;

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        int tries = context.attributes().tries().orElse(USUAL);
        context.attributes().setTries(Thorough.or(Math.ceilDiv(tries, 2), tries));
        return property.execute();
    }
}
