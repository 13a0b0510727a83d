"use strict";

// ---------------------------------------------------------------- small things

const $ = id => document.getElementById(id);

/** An element; everything that came from outside is put in as text, never as markup. */
function h(tag, attributes = {}, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (value === undefined || value === false || value === null) continue;
    if (name.startsWith("on")) element.addEventListener(name.slice(2), value);
    else element.setAttribute(name, value === true ? "" : value);
  }
  element.append(...children.flat().filter(child => child !== undefined && child !== null && child !== ""));
  return element;
}

const dim = (...children) => h("span", { class: "dim small" }, ...children);
const count = (number, one, many = one + "s") => `${number.toLocaleString()} ${number === 1 ? one : many}`;
const when = iso => new Date(iso).toLocaleString(undefined, { dateStyle: "medium", timeStyle: "short" });
const bytes = size => size >= 1e9 ? (size / 1e9).toFixed(1) + " GB" : Math.round(size / 1e6) + " MB";
const duration = seconds => seconds < 90 ? `${Math.round(seconds)} s` : seconds < 5400 ? `${Math.round(seconds / 60)} min`
  : seconds < 172800 ? `${Math.round(seconds / 3600)} h` : `${Math.round(seconds / 86400)} days`;

// ------------------------------------------------------------------- the node

const root = new URL("darm/", document.baseURI);
const token = () => sessionStorage.getItem("darm-token");

/** The agent whose token this is; undefined for a node's own, which may feed documents. */
const speaker = (of = token()) => of?.match(/^([^~]+)~/)?.[1];

/** Milliseconds after which a node that does not say how it is counts as gone: one that stands still, or a phone out of reach, never says so. */
const PATIENCE = 15_000;
let silence = new AbortController();

async function send(path, body) {
  const headers = {};
  if (token()) headers.Authorization = "Bearer " + token();
  const file = body instanceof Blob;
  if (body) headers["Content-Type"] = file ? "application/x-darm-file" : "application/json";
  // what changes something is waited for: it may have been done
  const signal = path === "status" ? AbortSignal.timeout(PATIENCE) : !body || path === "ask" || path === "recall" ? silence.signal : undefined;
  try {
    return await fetch(new URL(path, root), { method: body ? "POST" : "GET", headers, body: file ? body : body && JSON.stringify(body), signal });
  } catch {
    lost();
    throw Object.assign(new Error("This node does not answer. It may be starting again, or this device is out of its network."), { away: true, passing: true });
  }
}

/** What needs a token waits until there is one, and is sent again. */
async function call(path, body) {
  let reply = await send(path, body);
  if (reply.status === 401) logOut();
  if (reply.status === 401 && await openDoor()) reply = await send(path, body);
  if (reply.status === 401) throw Object.assign(new Error("This needs the token: log in first."), { locked: true });
  const json = await reply.json();
  if (reply.ok) return json;
  const error = json.error ?? {};
  throw Object.assign(new Error(`${error.message ?? "The node answered " + reply.status}${error.expected ? `. Expected: ${error.expected}` : ""}`), { passing: reply.status === 503 });
}

const query = values => new URLSearchParams(Object.entries(values).filter(([, value]) => value)).toString();

/** Links to the console of other nodes, where this page was opened at the address that nodes know this one by. */
function elsewhere() {
  const members = known?.members ?? [];
  if (members.find(member => member.name === known.node)?.http !== location.origin) return " Every other node has this page too.";
  const others = members.filter(member => member.http && member.reachable && member.name !== known.node).slice(0, 5);
  return h("span", {}, others.length ? " Go on at " : "", others.flatMap((member, index) => [index ? ", " : "", h("a", { href: member.http + "/" + location.hash }, member.name)]));
}

/** By its place, the reading that failed while the node was away or starting: it is done again when that is over. */
const owed = new Map();

/** Does `work` while its button waits; what goes wrong is shown in `place`. Work that only reads may be done `again`. */
async function during(button, place, work, again = false) {
  if (button) button.disabled = true;
  owed.delete(place);
  try {
    await work();
  } catch (error) {
    place.replaceChildren(h("p", { class: "bad", role: "alert" }, error.message, error.away ? elsewhere() : ""));
    if (again && error.passing) owed.set(place, () => during(button, place, work, again));
  } finally {
    if (button) button.disabled = false;
  }
}

// ---------------------------------------------------------------------- log-in

let entered;

/** Resolves to whether somebody logged in. */
function openDoor() {
  if (!$("door").open) {
    $("door-note").textContent = $("door-link").textContent = $("token").value = "";
    $("door-help").hidden = false;
    $("door").showModal();
    entered = new Promise(resolve => $("door").addEventListener("close", () => resolve($("door").returnValue === "in"), { once: true }));
  }
  return entered;
}

/** A link of `./darm agent --link` fills in its token and waits for a tap: anybody's page may link here, and must not choose in whose name one speaks. */
function followLink() {
  const linked = location.hash.startsWith("#login?") && new URLSearchParams(location.hash.slice("#login?".length)).get("token");
  if (!linked) return;
  history.replaceState(null, "", location.pathname + "#overview");
  openDoor();
  $("door-help").hidden = true;
  $("token").value = linked;
  // no sentence of a stranger's stands in this dialog
  const name = speaker(linked)?.match(/^\S{1,64}$/)?.[0];
  $("door-link").textContent = name ? `The link has filled in the token of ${name}.` : "The link has filled in a token.";
}

function showLogin() {
  $("login").textContent = token() ? "Log out" : "Log in";
}

function logOut() {
  sessionStorage.removeItem("darm-token");
  showLogin();
}

$("login").addEventListener("click", () => token() ? logOut() : openDoor());
$("door-close").addEventListener("click", () => $("door").close("out"));
$("door-form").addEventListener("submit", async event => {
  event.preventDefault();
  sessionStorage.setItem("darm-token", $("token").value.trim());
  try {
    // changes nothing, and is refused without a token that the node knows
    const reply = await send("ingest", { documents: [] });
    if (reply.status === 401) throw new Error("This node does not know that token.");
    if (reply.status === 503 && (await reply.json()).error?.code === "starting") throw new Error("This node is starting, and cannot check the token yet. Try again in a moment.");
    $("token").value = "";
    $("door").close("in");
    if (locked) location.reload();
  } catch (error) {
    sessionStorage.removeItem("darm-token");
    $("door-note").textContent = error.message;
  }
  showLogin();
});

// ----------------------------------------------------------------------- views

/** What keeps the fleet from being well, in words; the worst first. */
function troubles(status) {
  const found = [];
  if (!status.ready) found.push("This node is not ready for work yet.");
  for (const member of status.members) if (!member.reachable) found.push(`${member.name} does not answer.`);
  for (const name of status.absent) if (!status.asleep[name]) found.push(`${name} is not there.`);
  if (status.waiting) found.push("The chain is waiting: " + status.waiting);
  return found;
}

const last = list => list[list.length - 1];

/** The nodes that are there and slow, each with what it measured of itself in the last minute. */
function slow(fleet, status) {
  const here = fleet.nodes.filter(node => status.members.some(member => member.name === node.name && member.reachable));
  return here.flatMap(node => {
    const why = [last(node.processor) >= 0.9 && `it uses ${(100 * last(node.processor)).toFixed(0)} % of its processors`,
      last(node.uplinkMillis) >= 500 && `others take ${(last(node.uplinkMillis) / 1000).toFixed(1)} s to answer it`].filter(Boolean);
    return why.length ? h("p", {}, h("a", { class: "warn", href: "#fleet" }, `${node.name} is slow`), `: ${why.join(", and ")}.`) : [];
  });
}

function learning(status) {
  const { documents, claims, secondsLeft } = status.learning;
  if (!documents && !claims) return "";
  const waits = [documents && count(documents, "document") + " to read", claims && count(claims, "claim") + " to agree on"].filter(Boolean).join(", ");
  return h("p", {}, `Learning: ${waits}${secondsLeft ? `, about ${duration(secondsLeft)}` : ""}.`, h("progress", { "aria-label": "Learning" }));
}

/** The columns of the fleet that are there when a node knows such a figure. */
const ELECTRICITY = [
  ["Temperature", "celsius", power => `${power.celsius.toFixed(0)} \u00B0C`],
  ["Draws", "watts", power => `${power.watts.toFixed(1)} W`],
  ["Fed by", "supply", power => power.supply === "GRID" ? "the grid" : "its battery"],
  ["Battery", "charge", power => `${(100 * power.charge).toFixed(0)} %${power.secondsLeft ? `, ${duration(power.secondsLeft)} left` : ""}`],
  ["Sun", "sunWatts", power => `${power.sunWatts.toFixed(0)} W`],
  ["Forecast", "leastCharge", power => `down to ${(100 * power.leastCharge).toFixed(0)} %${power.secondsToSun ? `, sun in ${duration(power.secondsToSun)}` : ""}`],
];

const joules = energy => energy >= 1e6 ? (energy / 1e6).toFixed(1) + " MJ" : energy >= 1e3 ? (energy / 1e3).toFixed(1) + " kJ" : energy + " J";

/** The energy that the fleet uses, in a sentence. */
function used({ joulesADay, joulesAnAnswer, joulesAClaim, without }) {
  const each = [joulesAnAnswer && joules(joulesAnAnswer) + " an answer", joulesAClaim && joules(joulesAClaim) + " a promoted claim"].filter(Boolean);
  return [`The fleet uses ${joules(joulesADay)} a day (${(joulesADay / 3.6e6).toFixed(2)} kWh)`, ...each].join(", ") + (without.length ? `; not measured: ${without.join(", ")}.` : ".");
}

/** Warnings of the electricity and the origins of the watts, each once behind its nodes. */
function powerNotes(nodes) {
  const notes = (look, of) => {
    const names = new Map();
    for (const { name, power } of nodes) for (const words of of(power ?? {})) names.set(words, [...names.get(words) ?? [], name]);
    return [...names].map(([words, those]) => h("p", { class: look }, `${those.join(", ")}: ${words}`));
  };
  return [...notes("bad", power => power.warnings ?? []), ...notes("dim small", power => power.wattsFrom ? ["watts: " + power.wattsFrom] : [])];
}

/** Claims that the list of memory shows at first. */
const PAGE = 100;

const views = {
  swarm: swarmView,

  async overview(main) {
    const well = h("section", { "aria-live": "polite" });
    const known = h("section");
    const newest = h("section");
    main.replaceChildren(askForm(), h("div", { class: "columns thirds" }, well, known), newest);
    // nodes tell of themselves once a minute, and the page does not wait for that
    let fleet = { nodes: [] }, fleetAt = 0, latest;
    const judge = status => {
      const bad = troubles(status), lagging = slow(fleet, status);
      const members = status.members.filter(member => member.reachable).length;
      well.replaceChildren(
        h("h1", { class: bad.length || lagging.length ? "warn" : "good" },
          bad.length ? (bad.length === 1 ? "One thing needs a look" : `${bad.length} things need a look`) : lagging.length ? "All is well, but slow" : "All is well"),
        ...bad.map(words => h("p", {}, words)),
        ...lagging,
        status.waiting ? h("p", {}, "Questions are answered meanwhile; what is new is agreed on when the chain moves again.") : "",
        h("p", { class: "dim" }, `${members} of ${members + status.absent.length + status.members.filter(member => !member.reachable).length} nodes are here${Object.keys(status.asleep).length ? `, ${Object.keys(status.asleep).join(", ")} sleeping` : ""}, at block ${status.height.toLocaleString()}.`),
        learning(status));
    };
    const show = async status => {
      if (Date.now() - fleetAt > 60_000) {
        fleetAt = Date.now();
        call("fleet?last=1").catch(() => fleet).then(told => { fleet = told; judge(latest); });
      }
      judge(latest = status);
      const contested = status.counts["ltm contests"] ?? 0;
      // without what agents told, and what was withdrawn
      const documents = (await call("documents?limit=1")).all;
      known.replaceChildren(h("h2", {}, "Memory"),
        h("p", {}, h("a", { href: "#memory" }, count(status.counts["ltm held"] ?? 0, "claim") + " agreed on")),
        h("p", {}, h("a", { href: "#documents" }, count(documents, "document"))),
        contested ? h("p", {}, h("a", { class: "warn", href: "#memory?standing=CONTESTED" }, count(contested, "contest") + " to decide")) : h("p", { class: "dim" }, "No contest to decide. ", h("a", { href: "#memory?standing=CONTESTED" }, "Where agents disagree")));
    };
    const learned = async () => {
      // somebody reads there
      if (newest.querySelector("details[open]")) return;
      const entries = (await call("memory?tier=ltm&limit=20")).entries.filter(entry => !GONE.includes(entry.standing)).slice(0, 5);
      newest.replaceChildren(h("h2", {}, "Learned last"), entries.length ? rows(entries)
        : h("p", {}, "Memory is empty. ", h("a", { href: "#documents" }, "Write a note or choose a file"), ", then ask about it."));
    };
    // a node that still reads its chain shows no memory, and the rest of the page tells how far it is
    await Promise.all([show(await status()), learned().catch(error => newest.replaceChildren(h("h2", {}, "Learned last"), h("p", { class: "dim" }, error.message)))]);
    const gone = () => well.replaceChildren(h("h1", { class: "bad" }, "This node does not answer"),
      h("p", {}, "It may be starting again, or this device is out of its network. This page goes on by itself when it is back.", elsewhere()));
    return { show, learned, gone };
  },

  async memory(main, asked) {
    const list = h("section", { "aria-live": "polite" });
    const field = (name, words, attributes = {}) => h("label", { class: attributes.class }, words, h("input", { name, value: asked.get(name) ?? "", ...attributes, class: undefined }));
    const choice = (name, words, options) => h("label", {}, words, h("select", { name }, Object.entries(options)
      .map(([value, text]) => h("option", { value, selected: asked.get(name) === value }, text))));
    const form = h("form", { class: "filters", role: "search", onsubmit: event => { event.preventDefault(); look(); }, onchange: () => look() },
      field("words", "Find", { class: "grow", type: "search", placeholder: "words or a question" }),
      field("source", "From", { placeholder: "a document, or an agent" }),
      choice("standing", "Standing", { "": "any", HELD: "agreed on", CONTESTED: "contested", WITHDRAWN: "withdrawn", SUPERSEDED: "superseded", QUARANTINED: "not believed" }),
      choice("tier", "Memory", { "": "all", ltm: "long-term", stm: "short-term" }),
      field("since", "Since", { type: "date" }),
      h("button", {}, "Find"));
    main.replaceChildren(h("section", {}, h("h1", {}, "Memory"), form), list);
    const look = (limit = PAGE) => during(null, list, async () => {
      const { words, source: from, standing, tier, since } = Object.fromEntries(new FormData(form));
      const source = from && await sourceNamed(from);
      history.replaceState(null, "", "#memory?" + query({ words, source, standing, tier, since }));
      if (limit === PAGE) list.replaceChildren(dim("Looking …"));
      if (standing === "CONTESTED" && !(words || source || tier || since)) {
        const { conflicts, disputes, votedDown } = await call("conflicts");
        list.replaceChildren(h("h2", {}, count(conflicts.length, "contest")), conflicts.length ? h("ul", { class: "rows" }, conflicts.map(conflictRow)) : disputes.length ? "" : h("p", { class: "empty" }, "Nothing is contested."),
          ...disputes.length ? [h("h2", {}, "Said lately by agents, and otherwise by others"), h("ul", { class: "rows" }, disputes.map(disputeRow))] : [],
          ...votedDown.length ? [h("h2", {}, "Voted down lately, as far as this node read it"), h("ul", { class: "rows" }, votedDown.map(votedDownRow))] : []);
        return;
      }
      const filter = Object.fromEntries(Object.entries({ source, standing, tier, since }).filter(([, value]) => value));
      // a search finds only what is believed, so the others are looked through for these very letters
      const found = words && !GONE.includes(standing) ? (await call("recall", { text: words, most: 30, ...filter })).found : (await call("memory?" + query({ text: words, ...filter, limit }))).entries;
      const cut = !words && found.length === limit;
      const answer = h("div", { class: "found" }), heading = h("h2", {}, (cut ? "The newest " : "") + count(found.length, "claim"));
      list.replaceChildren(heading, rows(found), source && !found.length ? dim("From takes the name of an agent, or that of a document or folder as Documents lists it.") : "", !cut ? "" : limit < 10 * PAGE
        ? h("button", { class: "plain", type: "button", onclick: () => look(Math.min(3 * limit, 10 * PAGE)) }, "Show more")
        : dim("Words, a source or a day find the older ones."));
      // a thumb is for a claim as the answer to something, so the words are asked as well
      if (!words.trim() || !found.length) return;
      const asks = words.trim().endsWith("?");
      await during(null, answer, async () => {
        const reply = await call("ask", { question: words, ...filter });
        if (asks || !reply.abstained) answered(reply, answer, words);
      });
      if (answer.hasChildNodes() && list.contains(heading)) heading.before(answer);
    }, true);
    await look();
    return {};
  },

  documents: documentsView,

  async fleet(main) {
    const table = h("section");
    const curves = h("section");
    main.replaceChildren(table, curves);
    const show = async now => {
      const fleet = await call("fleet");
      const vitals = Object.fromEntries(fleet.nodes.map(node => [node.name, node]));
      const seats = Object.fromEntries(now.validators.map(seat => [seat.name, seat]));
      const electricity = ELECTRICITY.filter(([, key]) => fleet.nodes.some(node => node.power?.[key] !== undefined));
      const head = ["Node", "State", "Role", "Processor", "Memory", "Free disk", "Claims", "Block", "Uplink", ...electricity.map(([title]) => title), "Version", "Decides"];
      const line = (name, state, mood, roles = []) => {
        // what one that is away said last is not how it is
        const node = mood === "good" ? vitals[name] : undefined;
        const power = node?.power ?? {};
        const cells = [roles.join(", "), ...node ? [(100 * last(node.processor)).toFixed(0) + " %", bytes(last(node.memoryBytes)), bytes(node.freeDiskBytes),
          last(node.claims).toLocaleString(), node.height.toLocaleString(), last(node.uplinkMillis) ? last(node.uplinkMillis).toFixed(1) + " ms" : "",
          ...electricity.map(([, key, words]) => power[key] === undefined ? "" : words(power)), node.version] : new Array(7 + electricity.length).fill("")];
        return h("tr", {}, h("td", {}, h("strong", {}, name)), h("td", { class: mood }, state), cells.map((cell, index) => h("td", { "data-head": head[index + 2] }, cell)),
          h("td", { "data-head": "Decides", class: seats[name] && !seats[name].connected ? "bad" : "" }, seats[name] ? (seats[name].connected ? "yes" : "out of touch") : "no"));
      };
      table.replaceChildren(h("h1", {}, "Fleet"), h("div", { class: "scroll" }, h("table", { class: "cards" }, h("thead", {}, h("tr", {}, head.map(words => h("th", {}, words)))),
        h("tbody", {}, now.absent.map(name => now.asleep[name] ? line(name, `sleeps until ${when(now.asleep[name])}`, "dim") : line(name, "is not there", "bad")),
          [...now.members].sort((one, other) => one.reachable - other.reachable)
            .map(member => line(member.name, member.reachable ? member.status.toLowerCase() : "does not answer", member.reachable ? "good" : "bad", member.roles))))),
        fleet.energy ? h("p", {}, used(fleet.energy)) : "", ...powerNotes(fleet.nodes),
        h("p", { class: "small" }, "Akka Management on this node: ", h("a", { href: "cluster/members" }, "members"), ", ", h("a", { href: "ready" }, "health"), ", and the shards of ",
          h("a", { href: "cluster/shards/short-term-memory" }, "short-term memory"), ` (${count(now.counts["stm claims"] ?? 0, "claim")}) and of the `,
          h("a", { href: "cluster/shards/cache" }, "fleet's cache"), ` (${count(now.counts["rrc shard entries"] ?? 0, "claim")}).`));
      await draw(curves, fleet.nodes);
    };
    await show(await status());
    return { show, seldom: true };
  },

  async chain(main) {
    const check = h("div", { role: "status" });
    const button = h("button", { type: "button", onclick: () => during(button, check, async () => {
      const result = await call("chain/verify");
      check.replaceChildren(h("p", { class: result.valid ? "good" : "bad" }, result.valid ? `All ${count(result.height, "block")} are valid.` : `Block ${result.height}: ${result.fault}`));
    }) }, "Check every block");
    const blocks = h("section");
    main.replaceChildren(h("section", {}, h("h1", {}, "Chain"), button, check), blocks);
    const show = async () => {
      const chain = await call("chain");
      blocks.replaceChildren(h("h2", {}, `${chain.chainId}, ${count(chain.height, "block")}`), h("ul", { class: "rows" }, chain.newest.map(block => h("li", {},
        h("strong", {}, `Block ${block.height}`), dim(`  ${when(block.time)}, proposed by ${block.proposer}, signed by ${block.signers.join(", ")}`),
        block.payloads.flatMap(payload => [h("p", { class: "claim" }, payload.claim ?? payload.kind), caution(payload)]), h("code", { class: "dim" }, block.hash)))));
    };
    await show();
    return { learned: show };
  },

  async branches(main) {
    const records = h("section", { hidden: true });
    const all = await call("branches");
    const open = (name, from) => during(null, records, async () => {
      records.hidden = false;
      const page = (await call("branches/records?" + query({ branch: name, from, limit: 50 }))).records;
      records.replaceChildren(h("h2", {}, name), h("ul", { class: "rows" }, page.map(record => h("li", {},
        h("p", { class: "claim" }, typeof record.value === "string" ? record.value : JSON.stringify(record.value)), dim(`${record.author}, ${record.time}`)))),
        page.length === 50 ? h("button", { class: "plain", type: "button", onclick: () => open(name, from + 50) }, "More") : "");
    });
    main.replaceChildren(h("section", {}, h("h1", {}, "Branches"),
      h("p", { class: "dim" }, `Records that nodes sign at their own speed, also while they are cut off. ${count(all.pending, "batch", "batches")} not anchored in the chain yet.`),
      all.branches.length ? h("ul", { class: "rows" }, all.branches.map(branch => h("li", {},
        h("button", { class: "link", type: "button", onclick: () => open(branch.name, 0) }, branch.name), dim(`  ${count(branch.records, "record")}`),
        branch.equivocators ? h("span", { class: "bad" }, `  ${count(branch.equivocators, "author")} contradicted themselves`) : "")))
        : h("p", { class: "empty" }, "There is none. ./darm branch append makes one.")), records);
    return {};
  },

  async events(main) {
    const list = h("ul", { class: "rows" });
    const row = (event, time) => h("li", {}, dim(time + "  "), h("strong", {}, GONE.includes(event.data.standing) ? "no longer held" : event.type), " ",
      event.data.text ?? event.data.name ?? event.data.height ?? "", " ", dim(event.data.status ?? event.data.standing ?? ""), caution(event.data));
    const told = () => list.replaceChildren(...(happened.length ? happened.map(event => row(event, event.at.toLocaleTimeString())) : [h("li", { class: "empty" }, "Nothing yet.")]));
    told();
    const [chain, memory] = await Promise.all([call("chain"), call("memory?" + query({ limit: 50 }))]);
    const before = [...chain.newest.map(block => ({ type: "block", time: block.time, data: { height: block.height } })),
      ...memory.entries.filter(entry => entry.time).map(entry => ({ type: "learned", time: entry.time, data: entry }))]
      .sort((one, other) => new Date(other.time) - new Date(one.time)).slice(0, 50);
    main.replaceChildren(h("section", {}, h("h1", {}, "Events"), h("p", { class: "dim" }, "What has happened since this page was opened."), list),
      h("section", {}, h("h2", {}, "Before"), before.length ? h("ul", { class: "rows" }, before.map(event => row(event, when(event.time)))) : h("p", { class: "empty" }, "Nothing.")));
    return { told };
  },
};

// ---------------------------------------------------------------------- curves

/** The whole name of a source: "alice" is the agent of that name, and "plan.md" the one document that ends so, where there is one. */
async function sourceNamed(name) {
  const below = async start => (await call("documents?" + query({ below: start, limit: 1 }))).all;
  if (await below(`agent:${name}/`)) return "agent:" + name;
  if (name.startsWith("agent:") || await below(name)) return name;
  const ending = (await call("documents")).documents.filter(uri => uri.endsWith("/" + name));
  return ending.length === 1 ? ending[0] : name;
}

let library;
const COLOURS = ["#2a9d8f", "#e76f51", "#5e81f4", "#c28a00", "#b455c4", "#4c9f38", "#d64580", "#7a8793"];

/** The library for curves is fetched when somebody looks at them. */
function curveLibrary() {
  library ??= new Promise((resolve, reject) => {
    document.head.append(h("link", { rel: "stylesheet", href: new URL("console/curves.css", root) }),
      h("script", { src: new URL("console/curves.js", root), onload: () => resolve(uPlot), onerror: () => reject(new Error("the curves cannot be fetched")) }));
  });
  return library;
}

/** The library holds on to each until it is destroyed. */
const plots = [];

const curveSize = place => ({ width: Math.max(260, place.clientWidth - 42), height: 150 });

addEventListener("resize", () => {
  for (const plot of plots) if (plot.root.isConnected) plot.setSize(curveSize(plot.root.parentNode.parentNode));
});

async function draw(place, nodes) {
  if (nodes.every(node => node.times.length < 2)) {
    place.replaceChildren(h("h2", {}, "The last day"), h("p", { class: "empty" }, "Curves begin when two minutes are over."));
    return;
  }
  const Plot = await curveLibrary();
  for (const plot of plots.splice(0)) plot.destroy();
  const minutes = [...new Set(nodes.flatMap(node => node.times.map(time => Math.floor(time / 60) * 60)))].sort((one, other) => one - other);
  const at = new Map(minutes.map((minute, index) => [minute, index]));
  const ink = getComputedStyle(document.body).color;
  const curve = (title, key, scale, unit) => {
    if (!nodes.some(node => node[key])) return [];
    const box = h("div", { class: "curve" });
    const data = [minutes, ...nodes.map(node => {
      const line = new Array(minutes.length).fill(null);
      node.times.forEach((time, index) => {
        const value = node[key]?.[index] ?? null;
        if (value !== null) line[at.get(Math.floor(time / 60) * 60)] = scale(value);
      });
      return line;
    })];
    const axis = { stroke: ink, grid: { stroke: "#8884", width: 1 }, ticks: { stroke: "#8884" } };
    const options = { ...curveSize(place), legend: { show: false }, spanGaps: true,
      axes: [axis, { ...axis, size: 60, values: (plot, ticks) => ticks.map(tick => tick.toLocaleString() + unit) }],
      series: [{}, ...nodes.map((node, index) => ({ label: node.name, stroke: COLOURS[index % COLOURS.length], width: 2, points: { show: false } }))] };
    requestAnimationFrame(() => plots.push(new Plot(options, data, box)));
    return [h("h3", {}, title), box];
  };
  place.replaceChildren(h("h2", {}, "The last day"),
    h("p", { class: "votes" }, nodes.map((node, index) => h("span", {}, h("span", { style: `color: ${COLOURS[index % COLOURS.length]}` }, "\u25CF "), node.name))),
    ...curve("Processor", "processor", share => 100 * share, " %"), ...curve("Memory", "memoryBytes", size => size / 1e6, " MB"), ...curve("Claims", "claims", number => number, ""), ...curve("Uplink: time until another node answers", "uplinkMillis", time => time, " ms"),
    ...curve("Electricity that the machine draws", "watts", watts => watts, " W"), ...curve("Charge of the battery", "charge", share => 100 * share, " %"),
    ...curve("Sun on the panels", "sunWatts", watts => watts, " W"), ...curve("Temperature of the processor", "celsius", degrees => degrees, " \u00B0C"));
}

// ------------------------------------------------------------------ going round

let view = {};
let known;
let away = false;
let unready = false;
/** Whether the node shows nothing without a token, and nobody wanted to log in; it is not asked again until somebody does. */
let locked = false;
let asking;
const happened = [];

/** The status, asked for once however many want it. */
function status() {
  asking ??= call("status").finally(() => { asking = undefined; });
  return asking;
}

/** The node does not answer: nothing on the page may look as if it did. */
function lost() {
  away = true;
  silence.abort();
  silence = new AbortController();
  $("health").textContent = "does not answer";
  $("health").className = "pill bad";
  view.gone?.();
}

async function refresh() {
  if (document.hidden || locked) return;
  try {
    known = await status();
    const back = away, started = unready && known.ready;
    away = false;
    unready = !known.ready;
    document.title = `${known.node}: DARM`;
    $("where").replaceChildren(known.node, h("span", { class: "wide" }, " in " + known.deployment));
    const bad = troubles(known).length;
    $("health").textContent = bad ? "needs a look" : "well";
    $("health").className = "pill " + (bad ? "warn" : "good");
    if (view.show && !(view.seldom && Date.now() - (view.shown ?? 0) < 60_000)) {
      view.shown = Date.now();
      await view.show(known);
    }
    if ((back || started) && view.failed) go();
    else if (back || started) for (const [place, again] of [...owed]) place.isConnected ? again() : owed.delete(place);
    if (started) await view.learned?.();
  } catch (error) {
    locked = error.locked;
    if (locked) {
      $("health").textContent = "log in to look";
      $("health").className = "pill warn";
      if ($("main").querySelector("[role=alert]") === null) $("main").prepend(h("p", { class: "bad", role: "alert" }, "What stands here is no longer kept up to date: log in first."));
      // one that answers with an error is no better off; send() has shown the other case
    } else if (!error.away) lost();
  }
}

async function go() {
  followLink();
  const [name, asked] = location.hash.slice(1).split(/\?(.*)/s);
  const chosen = Object.hasOwn(views, name) ? name : "overview";
  for (const link of document.querySelectorAll("nav a")) {
    if (link.hash !== "#" + chosen) link.removeAttribute("aria-current");
    else {
      link.setAttribute("aria-current", "page");
      link.scrollIntoView({ inline: "center", block: "nearest" });
    }
  }
  $("reader").close();
  view = { failed: true };
  const main = $("main");
  main.replaceChildren(h("p", { class: "dim" }, "…"));
  await during(null, main, async () => {
    const opened = await views[chosen](main, new URLSearchParams(asked ?? ""));
    if (document.querySelector("nav a[aria-current]").hash === "#" + chosen) view = opened;
  });
}

let stream;
let soon = 0;

/** Nothing is asked of the node while nobody looks. */
async function listen() {
  if (document.hidden) return stream?.abort();
  if (stream) return;
  const own = stream = new AbortController();
  refresh();
  try {
    // not by EventSource, which cannot show a token
    const reply = await fetch(new URL("events", root), { headers: token() ? { Authorization: "Bearer " + token() } : {}, signal: own.signal });
    const reader = reply.body.pipeThrough(new TextDecoderStream()).getReader();
    for (let rest = "", part; !(part = await reader.read()).done;) {
      const events = (rest + part.value).split("\n\n");
      rest = events.pop();
      events.forEach(hear);
    }
  } catch {
    // whether the node is gone is for the status to tell
  }
  stream = undefined;
  if (own.signal.aborted) return listen();
  refresh();
  setTimeout(listen, 5000);
}

/** One server-sent event, as its lines. */
function hear(lines) {
  const [type, data] = ["event", "data"].map(field => lines.split("\n").find(line => line.startsWith(field + ":"))?.slice(field.length + 1).trim());
  if (!["block", "learned", "forgotten", "member"].includes(type)) return;
  happened.unshift({ type, at: new Date(), data: JSON.parse(data) });
  happened.length = Math.min(happened.length, 200);
  view.told?.();
  if (soon) return;
  soon = setTimeout(() => {
    soon = 0;
    refresh();
    // a node that is away is shown as that already
    Promise.resolve(view.learned?.()).catch(() => {});
  }, 2000);
}

/** "/" leads to the search, and 1 to 8 to the views. */
document.addEventListener("keydown", event => {
  if (event.ctrlKey || event.altKey || event.metaKey || document.querySelector("dialog[open]") || /^(INPUT|SELECT|TEXTAREA)$/.test(event.target.tagName)) return;
  if (/^[1-9]$/.test(event.key)) document.querySelectorAll("nav a")[event.key - 1]?.click();
  if (event.key !== "/") return;
  const field = document.querySelector("main input[type=search]");
  if (!field) return;
  event.preventDefault();
  field.focus();
});
document.addEventListener("visibilitychange", listen);
addEventListener("hashchange", go);
document.querySelector(".skip").addEventListener("click", event => {
  event.preventDefault();
  $("main").focus();
});
addEventListener("online", refresh);
$("reader").addEventListener("click", event => { if (event.target === $("reader")) $("reader").close(); });
$("reader").addEventListener("close", () => { if (history.state?.reader && !$("reader").open) history.back(); });
const showReader = () => history.state?.reader ? read(...history.state.reader) : $("reader").close();
addEventListener("popstate", showReader);
showLogin();
go();
showReader();
listen();
setInterval(refresh, 15_000);
