#!/usr/bin/env bash
# What --as-of and --source add to a search by words, with 1,000 to 100,000 claims.
. "$(dirname "$0")/lib.sh"
prepare
conditions
"$JAVA_HOME/bin/java" @scripts/node.jvmopts -cp target/test-classes:target/darm.jar dev.darm.memory.recall.FilterBench 1000 10000 100000
