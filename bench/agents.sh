#!/usr/bin/env bash
# Shared memory by the Model Context Protocol, beside the protocol's reference memory server on the same data: how long a question takes, and
# what becomes of the lies of one agent; and the console's first paint and load. Needs npm. SIZES="100 10000" bench/agents.sh; TRUE=10000 FALSE=1000 are told by four agents.
. "$(dirname "$0")/lib.sh"
prepare
conditions
clients=target/mcp-clients
mkdir -p "$clients"
[ -f "$clients/package.json" ] || echo '{}' >"$clients/package.json"
(cd "$clients" && npm install --no-audit --no-fund @modelcontextprotocol/sdk@1.32.3 @modelcontextprotocol/server-memory@2026.8.31 >npm.log 2>&1) ||
  { cat "$clients/npm.log" >&2; exit 69; }
cp bench/agents/*.mjs "$clients/"
work=$(mktemp -d)
deployment="$work/conf"
trap './darm down "$deployment" >/dev/null 2>&1 || true; rm -rf "$work"' EXIT
# each run has a fleet of its own
start() {
  ./darm down "$deployment" >/dev/null 2>&1 || true
  rm -rf "$work"/*
  cp -r cluster-configs/local "$deployment"
  sed -i 's#"../../data/local/"#"../data/"#g; s#"../../data/local#"../data#g' "$deployment"/*.conf
  echo 'darm.gateway.remembered-a-minute = 1000000' >>"$deployment/deployment.conf"
  echo 'darm.consolidation.contest-period = 1m' >>"$deployment/deployment.conf"
  ./darm up "$deployment" --no-feed >/dev/null
}
for size in ${SIZES:-100 10000}; do
  start
  node "$clients/questions.mjs" "$size" "$work/memory.jsonl" write
  ./darm ingest --deployment "$deployment" "$work/memory.jsonl" --wait >/dev/null
  echo "# at once, while the encoder may still be making sentence vectors"
  node "$clients/questions.mjs" "$size" "$work/memory.jsonl" ask "$PWD/darm" "$deployment" 0
  until ./darm status --deployment "$deployment" --json | grep -q '"sentence vectors due" *: *0'; do sleep 10; done
  echo "# at rest, with other questions"
  node "$clients/questions.mjs" "$size" "$work/memory.jsonl" ask "$PWD/darm" "$deployment" 1
done
if command -v chromium >/dev/null; then
  "$JAVA_HOME/bin/java" -cp target/test-classes:target/darm.jar dev.darm.journey.ConsoleBench http://127.0.0.1:8551 "$work/browser" "$(cut -d ' ' -f 1 "$work/data/run/node-1.pid")"
fi
start
node "$clients/poison.mjs" "${TRUE:-10000}" "${FALSE:-1000}" "$PWD/darm" "$deployment" "$work/poisoned.jsonl"
