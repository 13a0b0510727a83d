#!/usr/bin/env bash
# Makes the weights by which nodes find the cause or the cure of a trouble: bench/train-remedies.sh QUESTIONS, where `bench/questions.sh QUESTIONS trouble-{1..7}` has filled
# the folder. They build on those of bench/train-answers.sh, so run this after that.
. "$(dirname "$0")/lib.sh"
[ $# -eq 1 ] || { echo "usage: bench/train-remedies.sh QUESTIONS   (the folder of bench/questions.sh)" >&2; exit 64; }
given "$1"
prepare
answering 1g RemedyTraining src/main/resources/dev/darm/agent/remedies.json "${arguments[0]}"/trouble-{1..7}
