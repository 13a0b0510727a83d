#!/usr/bin/env bash
# Makes the table of which words people ask with for which words of an answer (src/main/resources/dev/darm/memory/encoding/translations.bin): bench/train-translations.sh QUESTIONS,
# where `bench/questions.sh QUESTIONS choices-{1..31} wordings-{1..24}` has filled the folder. Run WEIGHTS=reading and then WEIGHTS=second bench/train-answers.sh afterwards.
. "$(dirname "$0")/lib.sh"
[ $# -eq 1 ] || { echo "usage: bench/train-translations.sh QUESTIONS   (the folder that bench/questions.sh fills)" >&2; exit 64; }
given "$1"
prepare
answering 2g TranslationTraining src/main/resources/dev/darm/memory/encoding/translations.bin bench/questions/thesaurus.txt \
  "${arguments[0]}"/choices-{1..31}/{answers,rivals}.tsv "${arguments[0]}"/wordings-{1..24}/answers.tsv bench/questions/notes/*-[1235].txt
