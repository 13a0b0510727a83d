#!/usr/bin/env bash
# What seven simulated heads earn with and without tuning, and the τ_c that they come to for each class of claims. SEEDS (5) for each.
. "$(dirname "$0")/lib.sh"
heap=${HEAP:-1g}
simulated TuningBench "${SEEDS:-5}"
