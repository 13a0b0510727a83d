#!/usr/bin/env bash
# What the electricity of simulated machines costs: the home lab's fleet for an hour of virtual time with seed 1, with two sites off the
# grid and with none, in turns. MINUTES and ROUNDS make it shorter or surer. An hour takes some minutes of processor time.
. "$(dirname "$0")/lib.sh"
heap=${HEAP:-2g}
simulated EnergyBench "${MINUTES:-60}" "${ROUNDS:-3}"
# and what reading its sensors costs a real node, compiled as that is
"$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -cp target/test-classes:target/darm.jar dev.darm.fabric.sensor.SensorBench target
