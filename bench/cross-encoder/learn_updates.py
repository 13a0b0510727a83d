"""Teaches e5-small-v2 to judge whether a later note takes the place of an earlier one, as a second adapter of the form that learn.py makes.

usage: [START=ADAPTER.safetensors] learn_updates.py MODEL.onnx TOKENIZER.json ADAPTER.safetensors PASSES PAIRS…

A file of PAIRS has blocks of lines. An earlier note stands behind "=", and below it notes that outdate it behind "+" and notes that leave it true behind "-".
Where a block has several earlier notes, all that belongs to one leaves the others true. Every twentieth block is kept back, and says after each pass how far the model has come.
"""
import os
import random
import statistics
import sys

import torch
from safetensors.torch import load_file
from torch.nn import functional

from learn import CrossEncoder, Lessons, tensors

RATE, BATCH, KEPT_BACK = 1e-3, 32, 20
# in a pass each earlier note is read beside one update and so many other notes
OTHERS = 2
# the share of the earlier notes that also get a note of another block: most later notes are on something else
UNRELATED = 0.15


def blocks_in(path):
    """Of each block its earlier notes, each with those that outdate it and those that do not."""
    for block in open(path, encoding="utf-8").read().strip().split("\n\n"):
        notes = []
        for line in block.strip().splitlines():
            if line[:2] not in (("= ", "+ ", "- ") if notes else ("= ",)):
                sys.exit(f'{path}: expected "=", or below it "+" or "-", at {line}')
            if line[0] == "=":
                notes.append((line[2:], [], []))
            else:
                notes[-1][1 if line[0] == "+" else 2].append(line[2:])
        for earlier, _, others in notes:
            # the update of another note teaches most
            others += [text for one in notes if one[0] != earlier for text in [one[0], *one[1], *one[1]]]
        yield notes


def drawn(blocks):
    pairs = []
    for at, block in enumerate(blocks):
        for earlier, updates, others in block:
            pairs.append((earlier, random.choice(updates), True))
            pairs += [(earlier, later, False) for later in dict.fromkeys(random.sample(others, OTHERS))]
            if random.random() < UNRELATED:
                elsewhere = random.choice(blocks[(at + random.randrange(1, len(blocks))) % len(blocks)])
                pairs.append((earlier, random.choice(elsewhere[1]), False))
    return pairs


def batches(lessons, pairs):
    """Pairs of like length together, in any order."""
    read = sorted(((lessons.pair(earlier, later), float(outdates)) for earlier, later, outdates in pairs), key=lambda one: len(one[0]) + 4 * random.random())
    some = [read[at : at + BATCH] for at in range(0, len(read), BATCH)]
    random.shuffle(some)
    return [(tensors([pieces for pieces, _ in one]), torch.tensor([outdates for _, outdates in one])) for one in some]


def tell(reader, kept):
    with torch.no_grad():
        logits, outdates = torch.cat([reader(*pieces) for pieces, _ in kept]), torch.cat([right for _, right in kept])
    found, imagined = (int(((logits > 0) & (outdates == kind)).sum()) for kind in (1, 0))
    loss = functional.binary_cross_entropy_with_logits(logits, outdates)
    print(f"kept back: found {found} of {int(outdates.sum())} updates, imagined {imagined} among {int((1 - outdates).sum())} others, loss {loss:.3f}", flush=True)


def main(model, tokenizer, adapter, passes, *files):
    random.seed(os.environ.get("START", ""))
    torch.manual_seed(1)
    reader, lessons = CrossEncoder(model), Lessons(tokenizer, [])
    blocks = [block for path in files for block in blocks_in(path)]
    kept = batches(lessons, drawn(blocks[::KEPT_BACK]))
    del blocks[::KEPT_BACK]
    with torch.no_grad():
        for name, values in (load_file(os.environ["START"]) if "START" in os.environ else {}).items():
            reader.learned[name].copy_(values)
        reader.bias -= reader(*kept[0][0]).median()
    parameters = list(reader.learned.values())
    optimizer = torch.optim.AdamW(parameters, weight_decay=0.01, fused=True)
    losses = []
    for _ in range(int(passes)):
        one_pass = batches(lessons, drawn(blocks))
        for pieces, outdates in one_pass:
            done = len(losses) / (int(passes) * len(one_pass))
            optimizer.param_groups[0]["lr"] = RATE * min(1, (len(losses) + 1) / 30) * (1 - done)
            loss = functional.binary_cross_entropy_with_logits(reader(*pieces), outdates)
            loss.backward()
            torch.nn.utils.clip_grad_norm_(parameters, 1.0)
            optimizer.step()
            optimizer.zero_grad()
            losses.append(loss.item())
            if len(losses) % 50 == 0:
                print(f"{done:4.0%}: {len(losses) * BATCH} pairs, loss {statistics.mean(losses[-50:]):.3f}", flush=True)
        tell(reader, kept)
        reader.save(adapter)


if __name__ == "__main__":
    if len(sys.argv) < 6:
        sys.exit(__doc__)
    main(*sys.argv[1:])
