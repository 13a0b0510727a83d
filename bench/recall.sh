#!/usr/bin/env bash
# How often a quick search, as agents make it, has the answer first and among five, with sketches and with the sentence encoder alone:
# bench/recall.sh FILE…, the questions of bench/answers.sh.
. "$(dirname "$0")/lib.sh"
[ $# -gt 0 ] || { echo "usage: bench/recall.sh FILE…   (questions as for bench/answers.sh; all are counted together)" >&2; exit 64; }
given "$@"
prepare
conditions
answering 1g RecallBench "${arguments[@]}"
