"""Makes a quiz on manual pages, in the form of SQuAD.

usage: quizzes.py TLDR MAN OUT.json     TLDR: a copy of tldr-pages/tldr; MAN: a folder of manual pages, such as /usr/share/man/man1

Who wrote a tldr page said what a command does, and with which options: so the option's entry in the manual answers how to do that.
"""
import json
import os
import pathlib
import random
import re
import subprocess
import sys

# characters of a page; longer ones take long to read and give no more questions
LONGEST = 25_000
FORMS = ["How do I {what} with {command}?", "how can I {what}?", "which option of {command} lets me {what}?", "{command}: {what}", "What do I pass to {command} to {what}?"]


def examples(page):
    """What each example of a tldr page does, and the one or two options that it does it with."""
    for what, command in re.findall(r"^- (.+?):\n\n`(.+?)`$", page.read_text(encoding="utf-8"), re.M):
        what = re.sub(r"\[(\w)\]", r"\1", what).replace("`", "")
        command = re.sub(r"\{\{\[[^]]*?\|?([^]|]+)\]\}\}", r"\1", command)
        options = [word.split("=")[0] for word in re.split(r"[|;&>]", command)[0].split()[1:] if re.match("--?[A-Za-z]", word)]
        if 1 <= len(set(options)) <= 2 and all(one.startswith("--") or len(one) == 2 for one in options):
            yield what[0].lower() + what[1:], set(options)


def entries(text, options):
    """The entries of a manual page that begin with one of the options, up to the next that is no deeper."""
    lines = text.splitlines()
    for at, line in enumerate(lines):
        if any(re.match(rf"\s+(-[^.]*?[, ])?{re.escape(one)}(?![\w-])", line) for one in options):
            depth = len(line) - len(line.lstrip())
            end = at + 1
            while end < len(lines) and (not lines[end].strip() or len(lines[end]) - len(lines[end].lstrip()) > depth):
                end += 1
            yield " ".join(" ".join(lines[at:end]).split())


def manuals(tldr, man):
    pages = {re.sub(r"\.\d.*", "", page.name): page for page in sorted(pathlib.Path(man).iterdir())}
    for page in sorted(pathlib.Path(tldr, "pages", "common").glob("*.md")):
        if page.stem not in pages:
            continue
        environment = dict(os.environ, MANWIDTH="80", LC_ALL="C.UTF-8")
        text = subprocess.run(["man", "-l", pages[page.stem]], env=environment, capture_output=True, text=True).stdout
        if len(text) > LONGEST:
            continue
        paragraphs = []
        for what, options in examples(page):
            found = list(entries(text, options))
            if found:
                question = random.choice(FORMS).format(what=what, command=page.stem)
                # the entry's last words are in its last sentence, its first ones in what names the option
                answers = [{"text": " ".join(one.split()[:8])} for one in found]
                paragraphs.append({"context": " ".join(found), "qas": [{"question": question, "answers": answers}]})
        if paragraphs:
            yield {"name": page.stem + ".txt", "text": text, "paragraphs": paragraphs}


if __name__ == "__main__":
    if len(sys.argv) != 4:
        sys.exit(__doc__)
    random.seed(1)
    pathlib.Path(sys.argv[3]).write_text(json.dumps({"data": list(manuals(*sys.argv[1:3]))}), encoding="utf-8")
