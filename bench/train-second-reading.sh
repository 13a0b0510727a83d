#!/usr/bin/env bash
# Makes the adapter by which a small model reads the best claims a second time (src/main/resources/dev/darm/cli/encoder/second-reading.safetensors):
# MINUTES=48 bench/train-second-reading.sh QUESTIONS. It goes on from the reranker's adapter, and needs what bench/train-cross-encoder.sh needs.
# Run WEIGHTS=second bench/train-answers.sh afterwards.
. "$(dirname "$0")/lib.sh"
[ $# -eq 1 ] || { echo "usage: bench/train-second-reading.sh QUESTIONS   (the folder that bench/questions.sh fills)" >&2; exit 64; }
given "$1"
prepare
lessons=$(mktemp -d)
trap 'rm -rf "$lessons"' EXIT
everyday=()
for set in "${arguments[0]}"/{minutes,readmes,records,rules,talk,wikis}-1 "${arguments[0]}"/tables-{1,2}; do
  if [ -f "$set/answers.tsv" ]; then everyday+=("$set/answers.tsv"); else everyday+=("$set"); fi
done
answering 4g SecondReadingLessons "$lessons/rivals.jsonl" "${arguments[0]}"/choices-{1..31}/rivals.tsv
answering 4g SecondReadingLessons "$lessons/choices.jsonl" "${arguments[0]}"/choices-{1..31}/answers.tsv
answering 4g SecondReadingLessons "$lessons/notes.jsonl" bench/questions/notes/*-[1235].txt bench/questions/notes/{study,work}-4.txt
answering 4g SecondReadingLessons "$lessons/everyday.jsonl" "${everyday[@]}"
adapters=src/main/resources/dev/darm/cli/encoder
START=$adapters/cross-encoder.safetensors learning "$adapters/second-reading.safetensors" "${MINUTES:-48}" \
  "62:$lessons/rivals.jsonl" "24:$lessons/choices.jsonl" "7:$lessons/notes.jsonl" "7:$lessons/everyday.jsonl"
