#!/usr/bin/env bash
# Whether a swarm learns by selection: `controls` (the default) beside the founder and a swarm without selection, `sigma` at other rates of
# mutation, `liars` against made-up children, `niches` by specialising. SEEDS (20, at least 4) makes it shorter or surer; a run takes some ten seconds.
. "$(dirname "$0")/lib.sh"
heap=${HEAP:-1g}
more=--add-modules=jdk.incubator.vector
case "${1:-controls}" in
  controls)
    scenario=evolution
    family=("evolution:" "no selection:settings.start.selection = 0" "the founder:settings.start.sigma = 0")
    ;;
  sigma)
    scenario=evolution
    family=()
    for sigma in 0.001 0.003 0.01 0.03 0.1 0.3; do family+=("$sigma:settings.start.sigma = $sigma"); done
    ;;
  liars)
    scenario=liars
    family=("selection:" "no selection:settings.start.selection = 0")
    ;;
  niches)
    scenario=niches
    family=("specialists:" "asked by chance:settings.poll.candidates = 1" "the founder:settings.start.sigma = 0" "no selection:settings.start.selection = 0" "the paper's selection:settings.start.selection = 0.1")
    ;;
  *) echo "expected controls, sigma, liars or niches" >&2; exit 64 ;;
esac
simulated EvolutionBench "sim/swarm-$scenario.conf" "${SEEDS:-20}" "${family[@]}"
