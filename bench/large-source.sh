#!/usr/bin/env bash
# One large file, as the reference memory server of the Model Context Protocol writes it, is fed to four nodes and withdrawn again: how long each takes, and
# what a node holds in between. ENTITIES sets its size (default 30000); DARM names the launcher of another build.
. "$(dirname "$0")/lib.sh"
darm=${DARM:-./darm}
conditions
work=$(mktemp -d)
deployment="$work/conf"
trap '"$darm" down "$deployment" >/dev/null 2>&1 || true; rm -rf "$work"' EXIT
cp -r cluster-configs/local "$deployment"
sed -i 's#"../../data/local#"../data#g' "$deployment"/*.conf
awk -v count="${ENTITIES:-30000}" 'BEGIN {
  split("ka lo mir ten vos ral sun der pol gri fen hal bru net sil tor", syllable, " ")
  split("repairs accordions,maps old harbours,keeps bees,restores clocks", trade, ",")
  for (i = 0; i < count; i++) {
    name = "A"
    for (place = 0; place < 5; place++) name = name syllable[int(i / 16 ^ place) % 16 + 1]
    printf "{\"type\":\"entity\",\"name\":\"%s\",\"entityType\":\"person\",\"observations\":[\"%s in workshop %d\"]}\n", name, trade[i % 4 + 1], i
  }
}' >"$work/memory.jsonl"
mapfile -t nodes < <("$darm" up "$deployment" --no-feed | sed -n 's/^node-[0-9] started (process \([0-9]*\).*/\1/p')
used() { ps -o times= -p "${nodes[*]}" | awk '{ sum += $1 } END { print sum }'; }
timed() {
  local began=$SECONDS before
  before=$(used)
  "$darm" "$@" --deployment "$deployment" >"$work/said" 2>&1 || tail -n 1 "$work/said"
  echo "$1: $((SECONDS - began)) s, and $(($(used) - before)) s of the nodes' processor time"
  "$darm" status --deployment "$deployment" | grep '^memory'
}
timed ingest --wait "$work/memory.jsonl"
"$JAVA_HOME/bin/jcmd" "${nodes[-1]}" GC.class_histogram | awk 'END { printf "live heap of a node: %.0f MB in %.1f million objects\n", $3 / 1e6, $2 / 1e6 }'
timed withdraw --source "$work/memory.jsonl" --timeout 200
