#!/usr/bin/env bash
# How long questions take while four nodes learn a folder of Markdown, and how long that learning takes: bench/ask-while-learning.sh FOLDER. The sentence encoder must run (./darm encoder).
. "$(dirname "$0")/lib.sh"
[ $# -eq 1 ] || { echo "usage: bench/ask-while-learning.sh FOLDER" >&2; exit 64; }
given "$1"
bench AskWhileLearningBench "${arguments[0]}"
