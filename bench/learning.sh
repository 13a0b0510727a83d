#!/usr/bin/env bash
# bench/learning.sh [text text [base.gguf …]]: what a decision by reward costs on graphs of up to a million states. With two text files instead: what the papers
# say of rounds, replay, reward and rank, tried on them; the rank also on each further base that `./darm adapter base` has made.
. "$(dirname "$0")/lib.sh"
given "$@"
[ $# -ne 1 ] || { echo "expected two text files and any bases, or nothing" >&2; exit 66; }
for file in ${arguments[@]+"${arguments[@]}"}; do [ -f "$file" ] || { echo "expected a file, found none at $file" >&2; exit 66; }; done
prepare
conditions

java=("$JAVA_HOME/bin/java" -XX:+UseSerialGC -cp target/test-classes:target/darm.jar)
if [ $# -eq 0 ]; then
  "${java[@]}" -Xms2g -Xmx2g -XX:TieredStopAtLevel=1 dev.darm.learning.reward.DecisionBench
else
  "${java[@]}" -Xmx256m --add-modules=jdk.incubator.vector dev.darm.learning.train.PaperStudies "${arguments[@]}"
fi
