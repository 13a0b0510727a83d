#!/usr/bin/env bash
# How many questions that take two claims are answered, and how many that only look so: bench/steps.sh [--sentences] [--all] FILE…, files such as
# bench/questions/steps/unseen.json, or folders mixed-* as bench/questions.sh brings them. With --sentences the sentence encoder takes part; --all prints each answer.
. "$(dirname "$0")/lib.sh"
[ $# -gt 0 ] || { echo "usage: bench/steps.sh [--sentences] [--all] FILE…" >&2; exit 64; }
given "$@"
prepare
conditions
acting dev.darm.agent.StepsBench "${arguments[@]}"
