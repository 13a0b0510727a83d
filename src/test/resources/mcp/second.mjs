// A client of the second generation of the protocol, which asks the server first: node second.mjs URL | COMMAND ARGUMENT…
import { Client, StreamableHTTPClientTransport } from "@modelcontextprotocol/client";
import { StdioClientTransport } from "@modelcontextprotocol/client/stdio";

const [server, ...args] = process.argv.slice(2);
const client = new Client({ name: "second", version: "1" }, { versionNegotiation: { mode: "auto" } });
await client.connect(args.length ? new StdioClientTransport({ command: server, args, stderr: "ignore" }) : new StreamableHTTPClientTransport(new URL(server)));
const { tools } = await client.listTools();
const { resourceTemplates } = await client.listResourceTemplates();
const recalled = await client.callTool({ name: "recall", arguments: { text: "Where is the spare key?" } });
const version = client.getNegotiatedProtocolVersion();
console.log(JSON.stringify({ tools: tools.length, templates: resourceTemplates.length, text: recalled.content[0].text, version }));
await client.close();
