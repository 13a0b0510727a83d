"""Fits a vector to each word piece, so that the sum over a question points where the sentence encoder's vector does: learn.py MODEL QUESTIONS TABLE.

The start is a linear map of what the encoder says of each piece alone, which also serves the pieces that no question has. Ridge regression then moves
each piece by the questions that have it. The sets by which answers are measured are left out.
"""
import json, re, struct, sys
from pathlib import Path

import numpy, onnxruntime, scipy.sparse
from tokenizers import Tokenizer

model, folder, target = sys.argv[1:]
KEPT_BACK = re.compile(r"-test/|german|french|spanish|-4\.txt|exam-")
BEGIN, END, MOST_PIECES, BATCH = 101, 102, 60, 32
SMOOTHING, RIDGE, STEPS, LARGEST = 1e-3, 0.3, 20, 7

tokenizer = Tokenizer.from_file(model + "-tokenizer.json")
tokenizer.no_padding()
session = onnxruntime.InferenceSession(model + ".onnx")


def texts():
    found = set()
    for path in Path(folder).rglob("*"):
        if KEPT_BACK.search(path.as_posix()):
            continue
        if path.name == "questions.json":
            found |= {one["question"] for one in json.loads(path.read_text())}
        elif path.name == "answers.tsv":
            found |= {line.split("\t", 1)[1] for line in path.read_text().splitlines()}
        elif path.suffix == ".txt" and path.parent.name in ("notes", "paraphrases"):
            found |= {part for line in path.read_text().splitlines() if line[:1] != "#" for part in line.removeprefix("? ").split(" | ") if part}
    return sorted(found)


def unit(vectors):
    return vectors / numpy.linalg.norm(vectors, axis=1, keepdims=True)


def read(rows):
    """The encoder's vector of each list of pieces."""
    vectors = numpy.zeros((len(rows), 384), numpy.float32)
    for length in {len(row) for row in rows}:
        places = [at for at, row in enumerate(rows) if len(row) == length]
        for first in range(0, len(places), BATCH):
            some = places[first:first + BATCH]
            pieces = numpy.array([[BEGIN, *rows[at], END] for at in some])
            inputs = {"input_ids": pieces, "attention_mask": numpy.ones_like(pieces), "token_type_ids": numpy.zeros_like(pieces)}
            vectors[some] = session.run(None, inputs)[0].mean(1)
    return unit(vectors)


def counted(rows):
    ends = numpy.cumsum([0, *map(len, rows)])
    return scipy.sparse.csr_matrix((numpy.ones(ends[-1], numpy.float32), numpy.concatenate(rows), ends), (len(rows), tokenizer.get_vocab_size()))


def fit(counts, wanted, alone):
    often = numpy.asarray(counts.sum(0)).ravel() / counts.sum()
    weights = numpy.sqrt(SMOOTHING / (SMOOTHING + often))[:, None]
    signs = (numpy.hstack([alone - alone.mean(0), numpy.ones((len(alone), 1))]) * weights).astype(numpy.float32)
    counts = scipy.sparse.diags(1 / numpy.linalg.norm(counts @ signs[:, :-1], axis=1)) @ counts
    sums = counts @ signs
    table = signs @ numpy.linalg.solve(sums.T @ sums + 0.1 * numpy.eye(sums.shape[1]), sums.T @ wanted).astype(numpy.float32)
    # conjugate gradients, for all dimensions at once
    diagonal = numpy.asarray(counts.power(2).sum(0)).T + RIDGE
    rest = counts.T @ (wanted - counts @ table)
    way = rest / diagonal
    size = (rest * way).sum(0)
    for _ in range(STEPS):
        effect = counts.T @ (counts @ way) + RIDGE * way
        step = size / ((way * effect).sum(0) + 1e-20)
        table += step * way
        rest -= step * effect
        before, size = size, (rest * rest / diagonal).sum(0)
        way = rest / diagonal + size / (before + 1e-20) * way
    return table


def key(piece):
    """FNV-1a, as a signed number."""
    value = 0xCBF29CE484222325
    for letter in piece.encode():
        value = (value ^ letter) * 0x100000001B3 % 2**64
    return value - 2**64 * (value >= 2**63)


chance = numpy.random.default_rng(1)
rows = [one.ids[:MOST_PIECES] for one in tokenizer.encode_batch(texts(), add_special_tokens=False)]
chance.shuffle(rows)
tried, rows = rows[:2000], rows[2000:]
# agents search by keywords too: every third question again without the commonest pieces
common = set(numpy.argsort(-numpy.asarray(counted(rows).sum(0)).ravel())[:60])
rows += filter(None, ([piece for piece in row if piece not in common] for row in rows[::3]))
table = fit(counted(rows), read(rows), read([[piece] for piece in range(tokenizer.get_vocab_size())]))

# four bits a coordinate, in steps of a third of the row's deviation
scales = table.std(1, keepdims=True) / 3
steps = numpy.clip(numpy.round(table / scales), -LARGEST, LARGEST).astype(numpy.int8)
print(len(rows), "texts; mean cosine on others:", (unit(counted(tried) @ (steps * scales)) * read(tried)).sum(1).mean())
pieces = {key(piece): at for piece, at in tokenizer.get_vocab().items() if piece.isascii() and (len(piece) == 1 or piece[0] != "[")}
order = [pieces[one] for one in sorted(pieces)]
with open(target, "wb") as out:
    out.write(struct.pack(">ii%dq" % len(order), len(order), steps.shape[1], *sorted(pieces)))
    out.write(scales[order].astype(">f4").tobytes())
    out.write((steps[order, 0::2] & 15 | steps[order, 1::2] << 4).tobytes())
