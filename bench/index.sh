#!/usr/bin/env bash
# Indexes of vectors side by side, with plots in target/index.html: bench/index.sh [FILE DIMENSIONS]
# FILE holds vectors as little-endian floats; without it they are made up. ENTRIES (10000), INDEXES, COSINE (0.95, of a hit) and BEAM (100, of jvector and Lucene) choose; NODE=1 compiles as nodes do.
. "$(dirname "$0")/lib.sh"
given "${@:1:1}"
prepare
conditions
if [ -n "${NODE:-}" ]; then compiling=-XX:TieredStopAtLevel=1; else compiling=--add-modules=jdk.incubator.vector; fi
"$JAVA_HOME/bin/java" "-Xmx${HEAP:-3g}" -XX:+UseSerialGC -XX:MarkSweepDeadRatio=0 -XX:+UseCompactObjectHeaders "$compiling" -Dstdout.encoding=UTF-8 -cp target/test-classes:target/darm.jar dev.darm.bench.IndexBench \
  target/index.html "${ENTRIES:-10000}" "${INDEXES:-exact,signs,four-bits,pq,hnsw,lsh,jvector,lucene,euclidean-lsh,learned}" ${arguments[@]+"${arguments[@]}"} "${@:2}"
