#!/usr/bin/env bash
# The client for the Model Context Protocol in jsonv-ts takes an error of JSON-RPC for a call that went well and gave nothing.
#
# Seen with jsonv-ts 0.11.1. The specification ("Tools", error handling) has a server answer the call of an unknown tool with an error object, here with the code
# -32602 and the status 200. `callTool` neither throws nor hands that error on: its promise resolves to undefined, so the message of the server never reaches the caller.
set -euo pipefail
command -v npm >/dev/null || { echo "needs npm" >&2; exit 69; }
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
echo '{"type": "module"}' >package.json
npm install --no-audit --no-fund jsonv-ts@0.11.1 >/dev/null 2>&1
cat >client.js <<'JS'
import { createServer } from "node:http";
import { json } from "node:stream/consumers";
import { McpClient } from "jsonv-ts/mcp";

const server = createServer(async (request, response) => {
  const { id, params } = await json(request);
  const reply = params.name === "tide" ? { result: { content: [{ type: "text", text: "high" }] } } : { error: { code: -32602, message: "no such tool" } };
  response.writeHead(200, { "Content-Type": "application/json" }).end(JSON.stringify({ jsonrpc: "2.0", id, ...reply }));
});
server.listen(0, "127.0.0.1", async () => {
  const client = new McpClient({ url: `http://127.0.0.1:${server.address().port}/` });
  for (const name of ["tide", "wind"])
    console.log(name, await client.callTool({ name }).then(result => "resolves to " + JSON.stringify(result), error => "throws " + error.message));
  process.exit(0);
});
JS
said=$(node client.js)
echo "$said"
grep -q '^tide resolves to .*high' <<<"$said" || { echo "this has changed: a good call fails" >&2; exit 1; }
grep -qx 'wind resolves to undefined' <<<"$said" || { echo "this has changed: the error is told" >&2; exit 1; }
