#!/usr/bin/env bash
# What four simulated heads earn with and without tuning, and the τ_c that it advises for each class of claims. SEEDS (5) for each.
. "$(dirname "$0")/lib.sh"
heap=${HEAP:-1g}
simulated TuningBench "${SEEDS:-5}"
