# Sourced by the benches: builds what is missing and runs a main of src/test/java/dev/darm/bench.
set -euo pipefail
cd -P "$(dirname "${BASH_SOURCE[0]}")/.."
. scripts/jdk.sh
JAVA_HOME=$(find_jdk) || { echo "no JDK $wanted or newer found" >&2; exit 69; }
export JAVA_HOME

# The documents of the corpus and the seed of its generator.
documents=${DOCUMENTS:-300}
seed=${SEED:-1}

prepare() {
  ./darm up --help >/dev/null
  if [ ! -d target/test-classes/dev/darm/bench ] ||
    [ -n "$(find src/test/java -newer target/test-classes/dev/darm/bench -print -quit)" ]; then
    mvn -B -q test-compile >&2
    touch target/test-classes/dev/darm/bench
  fi
}

conditions() {
  local processor
  processor=$(sed -n 's/^model name[^:]*: //p' /proc/cpuinfo 2>/dev/null | head -n 1)
  printf '%s\n' "# $(date -u +%Y-%m-%dT%H:%MZ), commit $(git rev-parse --short HEAD 2>/dev/null || echo unknown)$(git diff --quiet HEAD 2>/dev/null || echo ' with changes')" \
    "# $(nproc) processors (${processor:-unknown}), $(awk '/MemTotal/ {printf "%.0f GiB", $2 / 1048576}' /proc/meminfo), $(uname -sr)" \
    "# $("$JAVA_HOME/bin/java" -version 2>&1 | sed -n 2p), load at the start $(cut -d' ' -f1 /proc/loadavg)"
}

# Prints the conditions once, also when one bench runs another. `more` are further options for the bench's own JVM.
bench() {
  if [ -z "${DARM_BENCH_RUNS:-}" ]; then
    prepare
    conditions
  fi
  local main=$1
  shift
  "$JAVA_HOME/bin/java" -Xmx256m -XX:+UseSerialGC ${more:-} -cp target/test-classes:target/darm.jar "dev.darm.bench.$main" "$@"
}

# Sets `arguments` to what the user gave: options as they are, files by their whole paths, for the bench runs in another folder.
given() {
  local argument
  arguments=()
  for argument in "$@"; do
    case $argument in --*) arguments+=("$argument") ;; *) arguments+=("$(cd "$OLDPWD" && readlink -f "$argument")") ;; esac
  done
}

# Runs a main of the tests of dev.darm.agent in a heap of $1, with the sentence encoder at hand.
answering() {
  local heap=$1 main=$2
  shift 2
  "$JAVA_HOME/bin/java" "-Xmx$heap" -XX:+UseSerialGC --enable-native-access=ALL-UNNAMED -cp target/test-classes:target/darm.jar:target/encoder \
    "dev.darm.agent.$main" "$@" 2> >(grep -v -e WARNING: -e VectorizationProvider >&2)
}

# Has the reranker's model learn the adapter $1, for $2 minutes, from the lessons that follow.
learning() {
  local model=target/encoder/e5-small-v2-q
  # memory that was freed, and the code for each shape of a batch, are used again
  MALLOC_MMAP_THRESHOLD_=1000000000 MALLOC_TRIM_THRESHOLD_=2000000000 ONEDNN_PRIMITIVE_CACHE_CAPACITY=8192 LRU_CACHE_CAPACITY=8192 TOKENIZERS_PARALLELISM=false \
    "${PYTHON:-python3}" bench/cross-encoder/learn.py "$model.onnx" "$model-tokenizer.json" "$@"
}

# Runs a main of the tests that has actors, whose system is that of the tests.
acting() {
  [ target/bench-libraries -nt pom.xml ] || { mvn -B -q dependency:build-classpath -Dmdep.outputFile=target/bench-libraries >&2 && touch target/bench-libraries; }
  "$JAVA_HOME/bin/java" -Xmx1g -XX:+UseSerialGC --enable-native-access=ALL-UNNAMED -cp "target/test-classes:target/classes:target/encoder:$(<target/bench-libraries)" \
    "$@" 2> >(grep -v -e WARNING: -e VectorizationProvider >&2)
}

# The options by which `./darm sim` has the second compiler inline less. They suit whole nodes, and slow down a bench with one hot loop, a rival's most of all.
inlining() {
  grep '^-XX:.*Inline' scripts/sim.jvmopts
}

# Runs a bench in a JVM as the simulator needs it, with `heap` and `young` as its sizes and `more` as further options. Nodes log warnings only.
simulated() {
  if [ -z "${DARM_BENCH_RUNS:-}" ]; then
    prepare
    conditions
  fi
  local main=$1 agent mason
  [[ $main = *.* ]] || main=dev.darm.bench.$main
  shift
  agent=target/darm-agent.jar
  mason=${MAVEN_REPOSITORY:-$HOME/.m2/repository}
  mason=$(ls "$mason"/edu/gmu/cs/mason/*/mason-*.jar | head -n 1)
  DARM_LOG_LEVEL=WARN "$JAVA_HOME/bin/java" "-javaagent:$agent" -XX:+UnlockExperimentalVMOptions -XX:hashCode=2 \
    -XX:+UseSerialGC "-Xms$heap" "-Xmx$heap" ${young:+"-Xmn$young"} -XX:+UseCompactObjectHeaders \
    -XX:+UseTransparentHugePages --sun-misc-unsafe-memory-access=allow ${more:-} \
    -cp "target/test-classes:target/darm.jar:$mason" "$main" "$@" 2> >(grep -v -e WARNING: -e VectorizationProvider >&2)
}
