package dev.darm.cli.sim;

import dev.darm.node.DarmNode;
import dev.darm.scenario.Plan;
import dev.darm.scenario.Scenario;
import dev.darm.scenario.run.RunOptions;
import dev.darm.scenario.run.RunResult;
import dev.darm.scenario.run.Simulation;
import dev.darm.sim.weave.SimulationAgent;
import java.util.List;

/** Carries out runs for the commands: the simulator, or what a test puts in its place. */
@FunctionalInterface
interface Simulator {

    RunResult run(Scenario scenario, Plan plan, RunOptions options);

    /** The JVM options that are missing for a run that can be repeated. */
    default List<String> missing() {
        return List.of();
    }

    /** The simulator. */
    Simulator REAL = new Simulator() {
        @Override
        public RunResult run(Scenario scenario, Plan plan, RunOptions options) {
            DarmNode.quietLibraries();
            return Simulation.run(scenario, plan, options);
        }

        @Override
        public List<String> missing() {
            return SimulationAgent.missing();
        }
    };
}
