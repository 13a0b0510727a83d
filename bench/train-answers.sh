#!/usr/bin/env bash
# Makes the weights by which nodes judge answers (src/main/resources/dev/darm/agent/answers*.json): bench/train-answers.sh QUESTIONS xquad.en.json xquad.de.json xquad.es.json,
# where `bench/questions.sh QUESTIONS round-1 minutes-chats-tables guides-{1..6} guides-27` has filled the folder. With WORDS=false only those that weigh the reranker are made.
. "$(dirname "$0")/lib.sh"
[ $# -gt 1 ] || { echo "usage: bench/train-answers.sh QUESTIONS FILE…   (the folder of bench/questions.sh, and xquad.en.json before other languages)" >&2; exit 64; }
given "$@"
prepare
JAVA_TOOL_OPTIONS="-Dwords=${WORDS:-true}" answering 2g RankerTraining src/main/resources/dev/darm/agent "${arguments[@]}"
