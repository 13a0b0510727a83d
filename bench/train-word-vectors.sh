#!/usr/bin/env bash
# Makes the word vectors by which the router knows a question (src/main/resources/dev/darm/model/word-vectors.bin), in some three minutes.
# The sentence encoder reads each word of its vocabulary alone; kept are the 32 main axes of that, and frequent words count less (Arora et al. 2017).
# It needs a python3 with NumPy. Routers have learned on the axes of the file that there is: another one wants them taught anew.
. "$(dirname "$0")/lib.sh"
prepare
port=${PORT:-18560}
./darm encoder --port "$port" >/dev/null &
encoder=$!
trap 'kill "$encoder"' EXIT
"${PYTHON:-python3}" - "http://127.0.0.1:$port/api/embed" target/encoder/all-minilm-l6-v2-q-tokenizer.json src/main/resources/dev/darm/model/word-vectors.bin <<'PYTHON'
import json, struct, sys, time, urllib.request
import numpy

AXES, BATCH, SMOOTHING = 32, 16, 1e-3
address, tokenizer, target = sys.argv[1:]

def embed(words, tries=60):
    body = json.dumps({"model": "all-minilm-l6-v2", "input": words}).encode()
    try:
        return json.load(urllib.request.urlopen(urllib.request.Request(address, body, {"Content-Type": "application/json"})))["embeddings"]
    except OSError:
        if tries == 0:
            raise
        time.sleep(1)
        return embed(words, tries - 1)

def key(word):
    """FNV-1a, as a signed number."""
    value = 0xCBF29CE484222325
    for letter in word.encode():
        value = (value ^ letter) * 0x100000001B3 % 2**64
    return value - 2**64 * (value >= 2**63)

vocabulary = json.load(open(tokenizer, encoding="utf-8"))["model"]["vocab"]
# the vocabulary has the most frequent first
words = [word for word in sorted(vocabulary, key=vocabulary.get) if word.isascii() and word.isalpha() and len(word) > 1]
vectors = numpy.array([one for at in range(0, len(words), BATCH) for one in embed(words[at:at + BATCH])])
vectors -= vectors.mean(0)
axes = numpy.linalg.svd(vectors, full_matrices=False)[2][:AXES]
axes *= numpy.sign(axes.sum(1))[:, None]
often = 1 / (numpy.arange(len(words)) + 2.0)
table = vectors @ axes.T * (SMOOTHING / (SMOOTHING + often / often.sum()))[:, None]
table = numpy.round(table * 127 / abs(table).max()).astype(numpy.int8)
order = sorted(range(len(words)), key=lambda at: key(words[at]))
with open(target, "wb") as out:
    out.write(struct.pack(">ii%dq" % len(words), len(words), AXES, *(key(words[at]) for at in order)))
    out.write(table[order].tobytes())
print(len(words), "words")
PYTHON
