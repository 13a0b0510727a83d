#!/usr/bin/env bash
# What the graph of things behind `./darm graph` costs a node with up to 100,000 claims. Compiled as nodes are.
. "$(dirname "$0")/lib.sh"
prepare
conditions
acting -XX:TieredStopAtLevel=1 -XX:+UseCompactObjectHeaders -XX:MarkSweepDeadRatio=0 dev.darm.memory.knowledge.TraversalBench
