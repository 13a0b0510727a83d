#!/usr/bin/env bash
# The HTTP client for the Model Context Protocol in atp-mcp-adapter reads the text of a tool's result as JSON where it can, and so changes versions and long numbers.
#
# Seen with @mondaydotcomorg/atp-mcp-adapter 0.19.17. By the specification ("Tools", text content) such a result is text; structured data has a field of its own.
# `MCPHttpConnector.callTool` gives the number 3.1 for the text "3.10", and 12345678901234567000 for "12345678901234567890". It also leaves `isError` out, so that
# a call which failed gives the same value as one that went well with the same text.
set -euo pipefail
command -v npm >/dev/null || { echo "needs npm" >&2; exit 69; }
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
echo '{"type": "module"}' >package.json
npm install --no-audit --no-fund --ignore-scripts @mondaydotcomorg/atp-mcp-adapter@0.19.17 @modelcontextprotocol/sdk@1.32.3 >/dev/null 2>&1
cat >client.js <<'JS'
import { createServer } from "node:http";
import { json } from "node:stream/consumers";
import { MCPHttpConnector } from "@mondaydotcomorg/atp-mcp-adapter";

const text = words => [{ type: "text", text: words }];
const results = {
  release: { content: text("3.10") },
  serial: { content: text("12345678901234567890") },
  good: { content: text("closed") },
  failed: { content: text("closed"), isError: true },
};
const server = createServer(async (request, response) => {
  const { id, params } = await json(request);
  response.writeHead(200, { "Content-Type": "application/json" }).end(JSON.stringify({ jsonrpc: "2.0", id, result: results[params?.name] ?? {} }));
});
server.listen(0, "127.0.0.1", async () => {
  const client = new MCPHttpConnector(`http://127.0.0.1:${server.address().port}/`);
  for (const name of Object.keys(results)) console.log(name, JSON.stringify(await client.callTool(name, {})));
  process.exit(0);
});
JS
said=$(node client.js)
echo "$said"
grep -qx 'release 3.1' <<<"$said" && grep -qx 'serial 12345678901234567000' <<<"$said" || { echo "this has changed: text stays text" >&2; exit 1; }
grep -qx 'good "closed"' <<<"$said" && grep -qx 'failed "closed"' <<<"$said" || { echo "this has changed: a failure is told" >&2; exit 1; }
