#!/usr/bin/env bash
# What the router saves and loses on recorded outcomes of a small and a large model: bench/routing.sh FILE…
# Each FILE is a table with a heading line and the columns question, whether the small one was right, and whether the large one was (True or False), such as
# routellm/evals/gsm8k/gsm8k_responses.csv and routellm/evals/mmlu/responses/*.csv of lm-sys/RouteLLM.
. "$(dirname "$0")/lib.sh"
[ $# -gt 0 ] || { echo "usage: bench/routing.sh FILE…   (tables of question, small, large)" >&2; exit 64; }
given "$@"
prepare
conditions
outcomes=$(mktemp)
trap 'rm -f "$outcomes"' EXIT
python3 - "${arguments[@]}" >"$outcomes" <<'PYTHON'
import csv, json, sys
for name in sys.argv[1:]:
    for row in list(csv.reader(open(name, newline="", encoding="utf-8")))[1:]:
        print(json.dumps({"question": row[0], "small": row[1] == "True", "large": row[2] == "True"}))
PYTHON
# the one compiler of a node
"$JAVA_HOME/bin/java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp target/test-classes:target/darm.jar dev.darm.model.RoutingBench "$outcomes"
