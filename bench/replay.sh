#!/usr/bin/env bash
# What replay and triage cost the questions of a busy node: p50, p99. DOCUMENTS and SEED set the corpus.
. "$(dirname "$0")/lib.sh"
bench ReplayBench "$documents" "$seed"
