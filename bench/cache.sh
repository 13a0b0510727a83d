#!/usr/bin/env bash
# The time of an answer with and without the cache, by words alone and with the sentence encoder; and what triage takes. Compiled as nodes are.
. "$(dirname "$0")/lib.sh"
prepare
conditions
with_actors() { acting -XX:TieredStopAtLevel=1 "$@"; }
echo "# by words alone"
with_actors dev.darm.agent.CacheBench
echo "# with the sentence encoder"
with_actors dev.darm.agent.CacheBench --sentences
with_actors dev.darm.memory.recall.HitBench
echo "# the same with both compilers"
acting --add-modules=jdk.incubator.vector dev.darm.memory.recall.HitBench
with_actors dev.darm.memory.shortterm.TriageBench
