#!/usr/bin/env bash
# Time to agreement and safety of seven heads for each τ_c, with up to two that are silent or lie. SEEDS (200) for each figure.
. "$(dirname "$0")/lib.sh"
prepare
conditions
"$JAVA_HOME/bin/java" -Xmx512m -XX:+UseSerialGC -cp target/test-classes:target/darm.jar dev.darm.memory.consolidation.Thresholds "${SEEDS:-200}"
