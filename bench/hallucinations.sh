#!/usr/bin/env bash
# True, false, half-true and forged claims before seven heads, of which some collude: how many become long-term memory. CLAIMS (10000) in each row.
. "$(dirname "$0")/lib.sh"
prepare
conditions
"$JAVA_HOME/bin/java" -Xmx512m -XX:+UseSerialGC -cp target/test-classes:target/darm.jar dev.darm.memory.consolidation.Hallucinations "${CLAIMS:-10000}"
