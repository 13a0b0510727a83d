#!/usr/bin/env bash
# bench/adapters.sh [text text]: a step of training beside its matrix products alone, in a JVM as the simulator's and in one as a node's, and what training
# costs the questions of four real nodes. With two text files instead: what adapters gain and forget on them, by rank, with NF4, replay and a poisoner.
. "$(dirname "$0")/lib.sh"
given "$@"
[ $# -eq 0 ] || { [ $# -eq 2 ] && [ -f "${arguments[0]}" ] && [ -f "${arguments[1]}" ]; } || { echo "expected two text files, or none" >&2; exit 66; }
prepare
conditions

# Runs the main $2 in a JVM with the option $1.
with() {
  printf '\n## %s\n' "$1"
  "$JAVA_HOME/bin/java" -Xms256m -Xmx256m -XX:+UseSerialGC "$1" -cp target/test-classes:target/darm.jar "dev.darm.$2" "${@:3}"
}

if [ $# -eq 2 ]; then
  with --add-modules=jdk.incubator.vector learning.train.AdapterBench "${arguments[@]}"
else
  with --add-modules=jdk.incubator.vector neural.StepBench
  with -XX:TieredStopAtLevel=1 neural.StepBench
  DARM_BENCH_RUNS=1 bench TrainingBench "$documents" "$seed"
fi
