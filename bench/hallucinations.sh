#!/usr/bin/env bash
# True, false, half-true and forged claims before seven heads, of which some collude: how many become long-term memory. CLAIMS (10000) in each row.
# First the protocol alone, then whole nodes in the simulator.
. "$(dirname "$0")/lib.sh"
prepare
conditions
"$JAVA_HOME/bin/java" -Xmx512m -XX:+UseSerialGC -cp target/test-classes:target/darm.jar dev.darm.memory.consolidation.Hallucinations "${CLAIMS:-10000}"
echo
heap=${HEAP:-4g}
DARM_BENCH_RUNS=1 simulated dev.darm.scenario.run.InjectedClaims "${CLAIMS:-10000}"
