#!/usr/bin/env bash
# How many questions that take two claims are answered, and how many that only look so: bench/steps.sh [--sentences] [--all] FILE…, files such as
# bench/questions/steps/unseen.json. With --sentences the sentence encoder takes part; --all prints each answer.
. "$(dirname "$0")/lib.sh"
[ $# -gt 0 ] || { echo "usage: bench/steps.sh [--sentences] [--all] FILE…" >&2; exit 64; }
given "$@"
prepare
conditions
# the agent is an actor, and its system that of the tests
mvn -B -q dependency:build-classpath -Dmdep.outputFile=target/bench-libraries >&2
"$JAVA_HOME/bin/java" -Xmx1g -XX:+UseSerialGC --enable-native-access=ALL-UNNAMED -cp "target/test-classes:target/classes:$(<target/bench-libraries)" \
  dev.darm.agent.StepsBench "${arguments[@]}" 2> >(grep -v -e WARNING: -e VectorizationProvider >&2)
