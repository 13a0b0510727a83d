#!/usr/bin/env bash
# Brings the documents that the questions in bench/questions are about, from the public repositories that their sources.tsv name and from the manual pages of this machine, so that bench/answers.sh and the
# scripts that train can read them: bench/questions.sh FOLDER [SET…]. None of the documents is part of DARM.
set -euo pipefail
here=$(cd -P "$(dirname "$0")/questions" && pwd)
[ $# -gt 0 ] || { echo "usage: bench/questions.sh FOLDER [SET…]   (sets: $(cd "$here" && dirname -- */sources.tsv | tr '\n' ' '))" >&2; exit 64; }
mkdir -p "$1"
out=$(cd "$1" && pwd)
shift
[ $# -gt 0 ] || mapfile -t sets < <(cd "$here" && dirname -- */sources.tsv)
[ $# -eq 0 ] || sets=("$@")
for set in "${sets[@]}"; do
  mkdir -p "$out/$set/docs"
  cp "$here/$set"/* "$out/$set"
  while IFS=$'\t' read -r repository commit _ path document; do
    mkdir -p "$(dirname "$out/$set/docs/$document")"
    if [ "$repository" = man ]; then
      MANWIDTH=80 man -P cat "$path" | col -b >"$out/$set/docs/$document" || { echo "$path is not installed; it is in Debian's package $commit" >&2; exit 69; }
      continue
    fi
    clone="$out/.git/$repository"
    if ! git --git-dir="$clone" cat-file -e "$commit" 2>/dev/null; then
      git init -q --bare "$clone"
      git --git-dir="$clone" fetch -q --depth 1 --filter=blob:limit=1m "https://github.com/$repository" "$commit"
    fi
    git --git-dir="$clone" show "$commit:$path" >"$out/$set/docs/$document"
    # a manual page as people read it
    if [[ $path =~ \.[1-8](\.in)?$ ]]; then
      page=$(mktemp)
      MANWIDTH=80 man -P cat -l "$out/$set/docs/$document" | col -b >"$page"
      mv "$page" "$out/$set/docs/$document"
    fi
  done <"$here/$set/sources.tsv"
  echo "$out/$set: $(find "$out/$set/docs" -type f | wc -l) documents"
done
