#!/usr/bin/env bash
# Three nodes of a plain Akka cluster: a virtual minute in a new JVM with one and with both compilers, ten minutes in a warm JVM,
# nodes that do nothing, and the first minute as three ordinary actor systems.
. "$(dirname "$0")/lib.sh"
heap=${HEAP:-1g}
for compilers in one both; do
  echo "# $compilers of the JVM's compilers"
  if [ "$compilers" = one ]; then more=-XX:TieredStopAtLevel=1; else more=$(inlining); fi
  simulated SimClusterBench minute
  export DARM_BENCH_RUNS=1
  simulated SimClusterBench warm
  simulated SimClusterBench bare
  simulated SimClusterBench bare-warm
done
bench SimClusterBench real
