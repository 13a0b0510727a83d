// The same random calls to the reference memory server and to another; fails at the first after which their graphs differ:
// node mirror.mjs SEED STEPS FILE COMMAND ARGUMENT…, where the reference server keeps its graph in FILE
import { deepStrictEqual } from "node:assert";
import { Client } from "@modelcontextprotocol/sdk/client/index.js";
import { StdioClientTransport } from "@modelcontextprotocol/sdk/client/stdio.js";

const [seed, steps, file, command, ...args] = process.argv.slice(2);
const NAMES = ["Ottla Vern", "ledger_service", "Ledger Service", "_cache", "R2-gateway", "src/lib/tide.ts"];
const KINDS = ["person", "service", "source_file"];
const RELATIONS = ["calls", "depends_on", "is owned by"];
const OBSERVATIONS = [
  "listens on port 7001", "listens on port 7002", "Born in 1961", "born in 1962", "v2.4.1", "takes the flag -q", "takes the flag -Q", "Was moved in May. It is faster now.",
  "Steps:\n1. drain\n2. restart", "`retry()` throws on char*", "Is it still needed?", "TODO: ask Ottla", "not deprecated", "deprecated", "costs $4/month (2 vCPU)",
];

let state = Number(seed);
const below = count => (state = (state * 48271) % 2147483647) % count;
const one = list => list[below(list.length)];
const some = (list, most) => [...new Set(Array.from({ length: below(most + 1) }, () => one(list)))];

/** A call that makes sense in `graph`. DARM adds to an entity that is created again, where the reference server ignores the call. */
function nextCall({ entities, relations }) {
  const missing = NAMES.filter(name => !entities.some(entity => entity.name === name));
  const chance = below(10);
  if (entities.length < 2 || (chance < 2 && missing.length))
    return ["create_entities", { entities: [{ name: one(missing), entityType: one(KINDS), observations: some(OBSERVATIONS, 3) }] }];
  const { name, observations } = one(entities);
  if (chance < 5) return ["add_observations", { observations: [{ entityName: name, contents: some(OBSERVATIONS, 3) }] }];
  if (chance < 7) return ["delete_observations", { deletions: [{ entityName: name, observations: some(observations.length ? observations : OBSERVATIONS, 3) }] }];
  if (chance < 8) return ["create_relations", { relations: [{ from: name, to: one(entities).name, relationType: one(RELATIONS) }] }];
  if (chance < 9 && relations.length) return ["delete_relations", { relations: [one(relations)] }];
  return ["delete_entities", { entityNames: [name] }];
}

async function connect(server) {
  const client = new Client({ name: "mirror", version: "1" });
  await client.connect(new StdioClientTransport({ ...server, stderr: "ignore" }));
  return client;
}

async function call(client, name, input) {
  const result = await client.callTool({ name, arguments: input });
  if (result.isError) throw new Error(`${name} ${JSON.stringify(input)}: ${result.content[0].text}`);
  return result.structuredContent;
}

/** Without what only DARM says, and in an order that both can give. */
async function graphOf(client) {
  const { entities, relations } = await call(client, "open_nodes", { names: NAMES });
  const ordered = list => list.sort((a, b) => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1));
  return {
    entities: ordered(entities.map(({ name, entityType, observations }) => ({ name, entityType, observations }))),
    relations: ordered(relations.map(({ from, to, relationType }) => ({ from, to, relationType }))),
  };
}

const reference = await connect({ command: process.execPath, args: ["node_modules/@modelcontextprotocol/server-memory/dist/index.js"], env: { MEMORY_FILE_PATH: file } });
const other = await connect({ command, args });
try {
  let graph = await graphOf(reference);
  for (let step = 1; step <= Number(steps); step++) {
    const [name, input] = nextCall(graph);
    console.log(step, name, JSON.stringify(input));
    await Promise.all([call(reference, name, input), call(other, name, input)]);
    graph = await graphOf(reference);
    deepStrictEqual(await graphOf(other), graph);
  }
  console.log("the same graph after each call");
} finally {
  await Promise.all([reference.close(), other.close()]);
}
