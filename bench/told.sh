#!/usr/bin/env bash
# How questions on what an agent told its memory are answered, updates among it: bench/told.sh [--sentences] [--misses] FILE…, such as
# bench/questions/told/test.txt. The rules were made with the others in view; of test.txt and test2.txt only the totals were looked at.
. "$(dirname "$0")/lib.sh"
[ $# -gt 0 ] || { echo "usage: bench/told.sh [--sentences] [--misses] FILE…   (stories, such as bench/questions/told/test.txt)" >&2; exit 64; }
given "$@"
prepare
conditions
DARM_LOG_LEVEL=WARN acting dev.darm.agent.ToldBench "${arguments[@]}"
