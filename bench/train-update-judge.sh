#!/usr/bin/env bash
# Makes the adapter by which a small model judges whether a later note takes the place of an earlier one
# (src/main/resources/dev/darm/cli/encoder/updates.safetensors), from bench/questions/updates: PASSES=3 bench/train-update-judge.sh.
# A pass takes a quarter of an hour on two processors. It goes on from the adapter for answers, or from START=FILE,
# and needs a python3 with PyTorch, onnx, tokenizers and safetensors.
. "$(dirname "$0")/lib.sh"
prepare
model=target/encoder/e5-small-v2-q
adapters=src/main/resources/dev/darm/cli/encoder
START=${START:-$adapters/cross-encoder.safetensors} "${PYTHON:-python3}" -B bench/cross-encoder/learn_updates.py \
  "$model.onnx" "$model-tokenizer.json" "$adapters/updates.safetensors" "${PASSES:-3}" bench/questions/updates/*.txt
