// Distinct questions to DARM and to the reference memory server: questions.mjs SIZE FILE write | ask DARM DEPLOYMENT ROUND (0 or 1)
import { writeFileSync } from "node:fs";
import { Client } from "@modelcontextprotocol/sdk/client/index.js";
import { StdioClientTransport } from "@modelcontextprotocol/sdk/client/stdio.js";

const [size, file, what, darm, deployment, round] = process.argv.slice(2);
const count = Number(size);
const SYLLABLES = ["ka", "lo", "mir", "ten", "vos", "ral", "sun", "der", "pol", "gri", "fen", "hal", "bru", "net", "sil", "tor"];
const TRADES = ["repairs accordions", "maps old harbours", "keeps bees", "restores clocks", "teaches Welsh", "builds kites", "prints maps", "tunes bells"];
const OTHER_WORDS = ["mends instruments", "charts ports", "looks after hives", "fixes timepieces", "gives language lessons", "makes flying toys", "produces atlases", "adjusts chimes"];
const BY_NAME = [who => `What does ${who} do?`, who => `Who is ${who}?`, who => who, who => `What is ${who} doing?`, who => `Where is ${who}?`, who => `What about ${who}?`];
const PEOPLE = ["friend", "neighbour", "colleague", "cousin", "visitor", "student"];
const DAYS = ["today", "these days", "on weekends", "for money", "at night", "in winter"];
const ROOMS = ["room", "hall", "shed", "studio", "barn", "cabin"];

/** A name that no other number has. */
const name = number => {
  let word = "";
  for (let left = number, i = 0; i < 5; i++, left = Math.floor(left / 16)) word += SYLLABLES[left % 16];
  return word[0].toUpperCase() + word.slice(1);
};

if (what === "write") {
  const lines = [];
  for (let i = 0; i < count; i++)
    lines.push(JSON.stringify({ type: "entity", name: name(i), entityType: "person", observations: [TRADES[i % 8] + " in workshop " + i] }));
  writeFileSync(file, lines.join("\n") + "\n");
  process.exit(0);
}

const percentile = (times, share) => times[Math.min(times.length - 1, Math.floor(times.length * share))].toFixed(1);

async function measure(title, transport, call, right) {
  const client = new Client({ name: "bench", version: "1" });
  await client.connect(transport);
  const times = [];
  let found = 0;
  for (let i = 0; i < 250; i++) {
    const one = Math.floor((i * 7919 + 13) % count);
    const begun = performance.now();
    const result = await client.callTool(call(one, 3 * round + i % 3, i));
    if (i >= 50) times.push(performance.now() - begun);
    if (result.content[0].text.includes(right(one, i))) found++;
  }
  times.sort((a, b) => a - b);
  console.log(`${title.padEnd(34)} ${String(count).padStart(7)} entities: median ${percentile(times, 0.5)} ms, 99 % ${percentile(times, 0.99)} ms; found ${found} of 250`);
  await client.close();
  return times;
}

const workshop = one => "workshop " + one;
await measure("reference memory server", new StdioClientTransport({ command: process.execPath,
  args: ["node_modules/@modelcontextprotocol/server-memory/dist/index.js"].map(path => new URL(path, import.meta.url).pathname),
  env: { ...process.env, MEMORY_FILE_PATH: file }, stderr: "ignore" }), one => ({ name: "search_nodes", arguments: { query: name(one) } }), workshop);
const door = () => new StdioClientTransport({ command: darm, args: ["mcp", "--deployment", deployment], env: { ...process.env, DARM_NO_BUILD: "1" }, stderr: "ignore" });
const recall = text => ({ name: "recall", arguments: { text, most: 5 } });
// three wordings a round, so that no question comes twice among a hundred entities
const kinds = [];
kinds.push(await measure("DARM, recall by a name", door(), (one, wording) => recall(BY_NAME[wording](name(one))), workshop));
// the reference server finds nothing by these
kinds.push(await measure("DARM, recall in other words", door(), (one, wording) => recall(`Who ${OTHER_WORDS[one % 8]} in ${ROOMS[wording]} ${one}?`), workshop));
// without a number, by which the words alone would find it; 288 wordings
const anyOne = (at, last) => `Which ${PEOPLE[Math.floor(at / 8) % 6]} ${last} ${DAYS[Math.floor(at / 48) % 6]}${round === "1" ? "?" : ""}`;
kinds.push(await measure("DARM, recall without a name", door(), (one, _, at) => recall(anyOne(at, TRADES[at % 8])), (one, at) => TRADES[at % 8]));
kinds.push(await measure("DARM, recall without a shared word", door(), (one, _, at) => recall(anyOne(at, OTHER_WORDS[at % 8])), (one, at) => TRADES[at % 8]));
const all = kinds.flat().sort((a, b) => a - b);
console.log(`${"DARM, all four kinds together".padEnd(34)} ${String(count).padStart(7)} entities: median ${percentile(all, 0.5)} ms, 99 % ${percentile(all, 0.99)} ms`);
