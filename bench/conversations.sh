#!/usr/bin/env bash
# For how many questions on long conversations recall finds a message that holds the answer: bench/conversations.sh [--sentences] [--quick] FILE…, the
# files of data/locomo10.zip of snap-research/locomo. With --sentences the sentence encoder takes part; --quick searches as agents do. No weights learned from them; the signs of recall were chosen on conversations other than 42, 49 and 50.
. "$(dirname "$0")/lib.sh"
[ $# -gt 0 ] || { echo "usage: bench/conversations.sh [--sentences] [--quick] FILE…   (conversations of LoCoMo, such as 42.json)" >&2; exit 64; }
given "$@"
prepare
conditions
answering 1g ConversationBench "${arguments[@]}"
