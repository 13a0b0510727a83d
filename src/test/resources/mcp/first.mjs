// A client of the first generation of the protocol: node first.mjs URL | COMMAND ARGUMENT…
import { Client } from "@modelcontextprotocol/sdk/client/index.js";
import { StreamableHTTPClientTransport } from "@modelcontextprotocol/sdk/client/streamableHttp.js";
import { StdioClientTransport } from "@modelcontextprotocol/sdk/client/stdio.js";

const [server, ...args] = process.argv.slice(2);
const client = new Client({ name: "first", version: "1" });
await client.connect(args.length ? new StdioClientTransport({ command: server, args, stderr: "ignore" }) : new StreamableHTTPClientTransport(new URL(server)));
const { tools } = await client.listTools();
const { resourceTemplates } = await client.listResourceTemplates();
const recalled = await client.callTool({ name: "recall", arguments: { text: "Where is the spare key?" } });
console.log(JSON.stringify({ tools: tools.length, templates: resourceTemplates.length, text: recalled.content[0].text }));
await client.close();
