"use strict";

// Claims as the console shows them: their sources, who stands behind them, and their lives.

/** Who told something and when, where the source is no document. */
function toldBy(uri) {
  const told = uri.match(/^agent:([^/]+)\/[^/]+\/[^/]+\/(\d{4}-\d{2}-\d{2})/);
  return told ? `told by ${told[1]} on ${told[2]}` : undefined;
}

const sourceLink = (source, words) => h("button", { class: "link small", type: "button", onclick: () => read(source, words) },
  toldBy(source.uri) ?? `${source.uri}, ${source.page ? "page " + source.page : "line " + source.line}`);

/** The headings above a source, without the time at which an agent said it. */
const headings = source => (source.heading ?? "").split(" \u203A ").filter(part => !/^\d{4}-\d{2}-\d{2}T/.test(part)).join(" \u203A ");

/** Claims that memory keeps and does not believe. */
const GONE = ["WITHDRAWN", "SUPERSEDED", "QUARANTINED", "REJECTED"];

/** A claim without the headings that it carries, for they stand beside its source. */
function said({ text, sources }) {
  const parts = headings(sources?.[0] ?? {}).split(" \u203A ").filter(Boolean);
  const carried = parts.map((_, index) => parts.slice(index).join(" / ") + ": ").find(words => text.startsWith(words));
  return carried ? text.slice(carried.length) : text;
}

/** The node's warning on words that give orders to a model: people paste them into one. */
const caution = claim => claim.caution ? h("p", { class: "small warn" }, `Quoted matter that ${claim.caution}.`) : "";

/** Where a claim was read. */
const sources = claim => h("div", {}, claim.sources.map(source => h("div", {}, sourceLink(source, claim.text && said(claim)), headings(source) ? dim("  " + headings(source)) : "")));

/** A claim beside another, with who stands behind it. */
const beside = (claim, ...lead) => h("div", { class: "side" },
  h("p", { class: "claim" }, ...lead, claim.text ? said(claim) : "a claim that this node does not know"), caution(claim),
  claim.support ? h("div", { class: "small " + mood(claim.support) }, claim.support) : "", sources(claim));

const WHAT = { REJECT: "Voted down", PROMOTE: "Agreed on", WITHDRAW: "Withdrawn by its source", CHALLENGE: "Challenged", EVIDENCE: "Further evidence", RESOLVE: "Its contest was over" };

/** The life of a claim, with what one can do about it. */
async function life(id, place, forgotten) {
  const claim = await call("history?" + query({ claim: id }));
  const note = h("div");
  const forget = h("button", { class: "plain bad", type: "button", onclick: () => {
    if (!confirm("Forget this on all nodes, for good?\n\n" + claim.text)) return;
    during(forget, note, async () => {
      const done = await call("memory/forget", { id });
      // an answer may show it still
      dialogue = undefined;
      for (const answer of document.querySelectorAll(".found")) answer.remove();
      const documents = claim.sources.filter(source => !source.uri.startsWith("agent:"));
      forgotten(h("p", { class: "good", role: "status" }, `Forgotten, by block ${done.height}.`),
        documents.length ? h("div", {}, dim("The text that it was read from still has it. Correct or withdraw that too:"), sources({ ...claim, sources: documents })) : "");
    });
  } }, "Forget for good");
  const rate = (vote, words) => h("button", { class: "plain", type: "button", onclick: event => during(event.target, note, async () => {
    await call("feedback", { claim: claim.id, vote });
    note.replaceChildren(h("p", { class: "small", role: "status" }, vote === "up" ? "Noted as right."
      : "Noted as wrong. It is still found until its source is corrected or withdrawn, or it is forgotten."));
  }) }, words);
  const agent = claim.sources.map(source => source.uri.match(/^agent:[^/]+/)?.[0]).find(Boolean);
  const withdraw = agent && h("button", { class: "plain", type: "button", onclick: () => {
    if (!confirm(`Withdraw all that ${agent.slice(6)} ever told?`)) return;
    during(withdraw, note, async () => {
      const done = await call("withdraw", { source: agent });
      note.replaceChildren(h("p", { class: "good", role: "status" }, `${count(done.documents, "word")} withdrawn; ${done.left} still wait for the heads.`));
    });
  } }, `Withdraw all of ${agent.slice(6)}`);
  place.replaceChildren(
    id === place.dataset.entry ? "" : h("p", { class: "claim" }, "Superseded by: " + claim.text),
    ...place.closest("li")?.querySelector(":scope > .side") ? [] : claim.against.map(other => beside(other, "But also: ")),
    h("ol", { class: "life" }, claim.events.map(event => h("li", {},
      h("strong", {}, event.against.length && event.what !== "REJECT" ? "Agreed on as a challenge" : WHAT[event.what] ?? event.what), dim(`  ${when(event.time)}${event.height ? ", block " + event.height : ""}`),
      event.text ? h("p", { class: "claim" }, "by: " + event.text) : "",
      event.against.map(text => h("p", { class: "claim" }, "against: " + text)), caution(event),
      h("div", { class: "votes" }, event.votes.map(vote => h("span", { class: vote.choice === "YES" ? "good" : vote.choice === "NO" ? "bad" : "dim", title: vote.reason },
        `${vote.head} ${vote.choice.toLowerCase()} ${vote.score.toFixed(2)}, ${vote.choice === "YES" ? "read " + count(vote.passages, "passage") : vote.reason}`))),
      sources(event)))),
    claim.supersededBy ? h("p", {}, h("button", { class: "link", type: "button", onclick: () => during(null, place, () => life(claim.supersededBy, place, (...words) => place.replaceChildren(...words))) }, "The life of what superseded it")) : "",
    claim.events.length ? "" : dim("The heads have not agreed on it."),
    ...claim.signatures.map(({ source, signer, record }) => h("p", { class: "dim small", title: "./darm branch proof agents " + record },
      `Signed by ${signer} in the name of ${source.slice(6).split("/")[0]}, session ${source.split("/")[2].replace(/^-$/, "unnamed")}`)),
    h("div", { class: "actions" }, speaker() ? "" : [rate("up", "Right"), rate("down", "Wrong")], claim.standing && !speaker() ? forget : "", withdraw),
    speaker() ? dim("To take a note of yours out, open its source and withdraw that.")
      : claim.standing ? "" : dim("No block has it. To take it out, open its source and withdraw that."), note);
}

function entryRow(entry) {
  const place = h("div", { "data-entry": entry.id });
  const details = h("details", {}, h("summary", { class: "small" }, "Who voted, what became of it; forget it"), place);
  const gone = GONE.includes(entry.standing);
  details.addEventListener("toggle", () => {
    if (details.open && !place.hasChildNodes()) during(null, place, () => life(entry.id, place, (...words) => row.replaceChildren(...words)));
  });
  const others = entry.contested ? [entry.contested] : entry.against ?? [];
  const row = h("li", {},
    h("p", { class: "claim" + (gone ? " gone" : "") }, said(entry)), caution(entry),
    h("div", {}, h("span", { class: "small " + mood(entry.support) }, entry.support),
      entry.time ? dim("  " + when(entry.time)) : ""),
    sources(entry),
    others.map(other => beside(other, "But also: ")),
    entry.outdatedBy ? beside(entry.outdatedBy, "Outdated by: ") : "",
    details);
  return row;
}

/** Claims of which one side only can be true. */
function conflictRow({ held, challenging, dueAt, tied }) {
  return h("li", {}, h("p", {}, "Only one of these can be true:"), [...held, ...challenging].map(claim => beside(claim)),
    dim(`${tied ? "As many agents say one as the other, so the next source decides it" : "Further sources that say the same are awaited until " + when(dueAt)}. To decide it now, open the source that is wrong, and correct or withdraw it.`));
}

const disputeRow = ({ claim, against }) => h("li", {}, beside(claim), against.map(other => beside(other, "But also: ")));

const votedDownRow = ({ claim, against }) => h("li", {}, beside(claim), against.map(held => beside(held, "Held instead: ")));

/** Only what documents say and the heads agreed on is green. */
const mood = words => /contested/.test(words) ? "warn" : /not agreed|not believed|against|withdrawn|superseded|word/.test(words) ? "dim" : "good";

const rows = entries => entries.length ? h("ul", { class: "rows" }, entries.map(entryRow)) : h("p", { class: "empty" }, "Nothing here.");
