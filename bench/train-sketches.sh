#!/usr/bin/env bash
# Makes the table by which a node sketches the sentence vector of a question (src/main/resources/dev/darm/memory/encoding/word-pieces.bin), in some five minutes.
# It needs a python3 with NumPy, SciPy, onnxruntime and tokenizers.
. "$(dirname "$0")/lib.sh"
prepare
"${PYTHON:-python3}" bench/sketches/learn.py target/encoder/all-minilm-l6-v2-q bench/questions src/main/resources/dev/darm/memory/encoding/word-pieces.bin
