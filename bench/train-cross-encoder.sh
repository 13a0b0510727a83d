#!/usr/bin/env bash
# Makes the adapter by which a small model judges answers (src/main/resources/dev/darm/cli/encoder/cross-encoder.safetensors):
# MINUTES=60 bench/train-cross-encoder.sh QUESTIONS SHARE:FILE…. QUESTIONS is the folder that bench/questions.sh fills,
# and each FILE has questions in the form of SQuAD, drawn SHARE times for every 94 of the others. It needs a python3 with PyTorch, onnx,
# tokenizers and safetensors (PYTHON names another, such as that of `micromamba create -p FOLDER -c conda-forge pytorch-cpu onnx tokenizers safetensors`).
# Two runs give slightly other weights, for they learn as long as they are given. With START=FILE it goes on from that adapter.
# Run bench/train-answers.sh afterwards.
. "$(dirname "$0")/lib.sh"
[ $# -ge 1 ] || { echo "usage: bench/train-cross-encoder.sh QUESTIONS [SHARE:FILE…]   (such as 3:new_wiki_v1.0.json of SQuADShifts)" >&2; exit 64; }
more=()
for one in "${@:2}"; do
  given "${one#*:}"
  more+=("${one%%:*}:${arguments[0]}")
done
given "$1"
prepare
lessons=$(mktemp -d)
trap 'rm -rf "$lessons"' EXIT
# the other sets and notes are kept for the weights of the ranker, and to measure
answering 4g CrossEncoderLessons "$lessons/choices.jsonl" "${arguments[0]}"/choices-{1..31}
answering 4g CrossEncoderLessons "$lessons/documents.jsonl" "${arguments[0]}"/{manuals,handbooks,devices,everyday-life,work}
answering 4g CrossEncoderLessons "$lessons/guides.jsonl" "${arguments[0]}"/guides-{9..20}
answering 4g CrossEncoderLessons "$lessons/asked.jsonl" "${arguments[0]}"/guides-{21..26} "${arguments[0]}"/guides-{29..32}
answering 4g CrossEncoderLessons "$lessons/notes.jsonl" bench/questions/notes/*-[1235].txt bench/questions/notes/{study,work}-4.txt
answering 4g CrossEncoderLessons "$lessons/rows.jsonl" "${arguments[0]}"/tables-{1..3} "${arguments[0]}"/records-{1,2}
answering 4g CrossEncoderLessons "$lessons/everyday.jsonl" "${arguments[0]}"/{minutes,readmes,rules,wikis}-{1,2} "${arguments[0]}"/talk-1
learning src/main/resources/dev/darm/cli/encoder/cross-encoder.safetensors "${MINUTES:-60}" \
  "64:$lessons/choices.jsonl" "5:$lessons/guides.jsonl" "6:$lessons/asked.jsonl" "2:$lessons/documents.jsonl" "10:$lessons/notes.jsonl" "3:$lessons/rows.jsonl" "4:$lessons/everyday.jsonl" "${more[@]}"
