"use strict";

// Documents: to write, to feed, to read, to correct and to take back.

/** The claims that a document makes now, without those that it made once, and how many others the heads do not believe. */
async function taughtBy(uri) {
  const { entries } = await call("memory?" + query({ source: uri, limit: 1000 }));
  return { claims: entries.filter(entry => !GONE.includes(entry.standing)), refused: entries.filter(entry => ["REJECTED", "QUARANTINED"].includes(entry.standing)).length };
}

/** Characters of the longest text that is corrected here: one that is kept in parts would lose all but the first. */
const LONGEST_DRAFT = 20_000;

/** The text of a passage without the headings that a node wrote before a key with capitals, or before the first head of a table. */
function unplaced({ heading, text }) {
  const words = new Set((heading ?? "").match(/[\p{L}\p{N}]+/gu));
  return text.replace(/^(\| (?=.*\n\|? ?:?-)|\s*(?:[-*+] )?(?=[^:\n]+: (?:\p{Lu}\p{L}* )+\p{Lu}\p{L}+: ))([^:|\n]+): /gmu,
    (whole, mark, place) => place.match(/[\p{L}\p{N}]+/gu)?.every(word => words.has(word)) ? mark : whole);
}

const lineBehind = passage => passage.line + passage.text.split("\n").length;
const isCode = passage => /^\s*(```|~~~)|^ {4}/.test(passage.text);

/** The passages without what a node has read twice: long code is also read as its lead-in, its commands and its settings, and a table as its first column. */
function readOnce(passages) {
  let endOfCode = 0;
  let endOfAny = 0;
  return passages.flatMap((passage, at) => {
    const next = passages[at + 1];
    const listed = passage.text.match(/^[^\n]*:\u2028- ([^\u2028]*)$/);
    const derived = passage.text.includes("\u2028");
    if (passage.line < (derived ? endOfAny : endOfCode)) return [];
    if (!derived) endOfAny = Math.max(endOfAny, lineBehind(passage));
    if (next && isCode(next) && !next.text.includes("\u2028") && next.line < lineBehind(passage)) {
      const lead = passage.text.replace(/\n*(```|~~~)[^]*$/, "");
      // a lead-in of a few words has its place before it
      const place = lead.match(/^([^\n]+): (?=[^\n]+:$)/);
      const text = place?.[1].split(" / ").every(part => passage.heading?.split(" \u203A ").includes(part)) ? lead.slice(place[0].length) : lead;
      return text ? [{ ...passage, text }] : [];
    }
    if (isCode(passage)) endOfCode = lineBehind(passage);
    return [listed && passage.heading ? { ...passage, text: listed[1] } : passage];
  });
}

/** A document as a text that says the same when it is fed again; undefined where it would not. */
function writtenOut({ uri, passages }) {
  if (passages.some(recordOf)) return undefined;
  const markdown = /\.(md|mdx|markdown)$/i.test(uri);
  const lines = [];
  let above = [];
  for (const passage of readOnce(passages)) {
    const headings = (passage.heading ?? "").split(" \u203A ").filter(part => part && (markdown || !uri.includes(part)));
    if (headings.length && !markdown) return undefined;
    let same = 0;
    while (same < headings.length - 1 && headings[same] === above[same]) same++;
    if (headings.join("\n") !== above.join("\n"))
      for (let level = same; level < headings.length; level++) lines.push("", "#".repeat(level + 1) + " " + headings[level]);
    above = headings;
    // where a blank line was, or a heading
    if (lines.length && (markdown || passage.line > lines.length + 1)) lines.push("");
    lines.push(...unplaced(passage).split("\n"));
  }
  const text = lines.join("\n").trim();
  return !text || text.length > LONGEST_DRAFT || /\.(jsonl?|ndjson)$/i.test(uri) ? undefined : text;
}

/** Where a claim stands now: an edited document has other passages than the one that it was read from. */
function placeOf(source, words, passages) {
  if (!source.passage || passages.some(passage => passage.hash === source.passage)) return source;
  const now = passages.find(passage => words && passage.text.includes(words));
  return now ? { passage: now.hash, line: now.line + now.text.slice(0, now.text.indexOf(words)).split("\n").length - 1 } : source;
}

const RULE = /^\s*\|?\s*:?-+:?\s*(\|\s*:?-+:?\s*)*\|?\s*$/;
const cellsOf = line => line.trim().replace(/^\||(?<!\\)\|$/g, "").split(/(?<!\\)\|/).map(cell => cell.trim().replaceAll("\\|", "|"));

/** The `lines` of a table in Markdown, from its head on, with the row at `marked` marked; on a phone each row is a card. */
function tableOf(lines, marked) {
  const head = cellsOf(lines[0]);
  return h("div", { class: "scroll" }, h("table", { class: "cards" }, h("thead", {}, h("tr", {}, head.map(name => h("th", {}, name)))),
    h("tbody", {}, lines.map((line, at) => at < 2 ? "" : h("tr", at === marked ? { class: "marked", "data-line": line } : {},
      cellsOf(line).map((cell, column) => h("td", { "data-head": head[column] || undefined }, cell)))))));
}

/** The head, the rule and the one row of a passage that was a record of CSV, YAML or JSON; undefined for any other. */
function recordOf({ text }) {
  const lines = text.split("\u2028");
  return lines.length === 3 && RULE.test(lines[1]) && lines[1].includes("|") ? lines : undefined;
}

const markInReader = () => $("reader-text").querySelector("mark, .marked");

/** A passage; the line from which a claim was read is marked in it. */
function passageText(passage, source) {
  // what somebody told is one line, whose own lines are parted by another sign
  const text = passage.text.replaceAll("\u2028", "\n");
  const look = { class: isCode(passage) ? "passage code" : "passage" };
  const lines = text.split("\n");
  const at = source.line - passage.line;
  if (!isCode(passage) && text === passage.text && lines.length > 2 && RULE.test(lines[1]) && lines.every(line => line.includes("|"))) {
    const table = tableOf(unplaced(passage).split("\n"), passage.hash === source.passage ? at : -1);
    return h(passage.hash === source.passage && !table.querySelector(".marked") ? "mark" : "div", look, table);
  }
  if (passage.hash !== source.passage) return h("div", look, text);
  if (at < 0 || at >= lines.length || text !== passage.text) return h("mark", look, text);
  return h("div", look, lines.slice(0, at).join("\n"), h("mark", {}, lines[at]), lines.slice(at + 1).join("\n"));
}

/** Opens a document at the passage that says `words`. */
async function read(source, words) {
  const { uri } = source;
  const [, folder, name] = toldBy(uri) ? [, "", toldBy(uri)] : uri.match(/^([^#]*\/(?=[^#]))?(.*)$/s);
  $("reader-title").replaceChildren(name);
  $("reader-folder").textContent = folder ? "in " + folder : "";
  $("reader-text").replaceChildren(dim("Reading …"));
  if (!$("reader").open) $("reader").showModal();
  // "back" is how one closes it on a phone, and must not leave the page with the answer
  if (!history.state?.reader) history.pushState({ reader: [source, words] }, "");
  await during(null, $("reader-text"), async () => {
    const whole = await call("documents/text?" + query({ uri }));
    const passages = readOnce(whole.passages);
    let place = placeOf(source, words, whole.passages);
    if (whole.passages.some(passage => passage.hash === place.passage) && !passages.some(passage => passage.hash === place.passage))
      place = { line: place.line, passage: passages.findLast(passage => passage.line <= place.line)?.hash };
    let heading = "";
    let open;
    const parts = passages.flatMap(passage => {
      if (!passage.heading && /^\(page \d+\)$/.test(passage.text)) return [dim(passage.text)];
      const above = headings(passage);
      const title = above && above !== heading ? [h("h3", {}, above)] : [];
      heading = above;
      const record = recordOf(passage);
      if (!record) {
        open = undefined;
        return [...title, passageText(passage, place)];
      }
      const table = tableOf(record, passage.hash === place.passage ? 2 : -1);
      if (!title.length && open?.head === record[0]) {
        open.rows.append(table.querySelector("tbody tr"));
        return [];
      }
      open = { head: record[0], rows: table.querySelector("tbody") };
      return [...title, h("div", { class: "passage" }, table)];
    });
    $("reader-text").replaceChildren(...(parts.length ? [...parts, readerActions(whole)] : [dim("This document says nothing any longer.")]));
    markInReader()?.scrollIntoView({ block: "center" });
  });
}

/** What one can do about a document, or about what somebody told. */
function readerActions(whole) {
  const { uri } = whole;
  const told = toldBy(uri);
  if (speaker() && !told) return h("p", { class: "dim small" }, "It takes the token of the nodes to correct or withdraw a document. A note of yours that says otherwise is shown beside its answers.");
  const note = h("div", { role: "status" });
  const text = told ? undefined : writtenOut(whole);
  const edit = text === undefined ? "" : h("button", { class: "plain", type: "button", onclick: () => {
    const line = markInReader()?.dataset.line ?? markInReader()?.textContent ?? "";
    draft = { uri, text, corrects: uri, at: line && text.indexOf(line) + line.length, before: draft.corrects ? draft.before : draft };
    history.replaceState(null, "", "#documents");
    go();
  } }, "Correct it");
  const withdraw = h("button", { class: "plain bad", type: "button", onclick: () => {
    if (!confirm(`Withdraw ${told ? "what was " + told : uri}?\n\nNo node answers from it any longer.`)) return;
    during(withdraw, note, async () => {
      for (let looks = 20, left = 1; looks && left; looks--) {
        ({ left } = await call("withdraw", { source: uri }));
        note.replaceChildren(h("p", { class: left ? "" : "good" }, left ? `The heads withdraw it: ${count(left, "claim")} left …` : "Withdrawn: no node answers from it any longer."));
        if (left) await new Promise(resolve => setTimeout(resolve, 1500));
      }
      dropAnswer();
      if (view.listed) view.listed();
    });
  } }, "Withdraw it");
  return h("div", {}, h("div", { class: "actions" }, edit, withdraw),
    edit || told ? "" : h("p", { class: "dim small" }, "To correct it, feed the edited file under the same name."), note);
}

const BLANK = { uri: "", text: "", corrects: undefined, at: 0 };

/** The note that is being written, or the document that is corrected, with the note that was `before` it; it is still there after a look at another view. */
let draft = BLANK;

/** The form for notes; `put` tells whether it took one. */
function noteForm(put) {
  const what = h("span");
  const hint = h("p", { class: "dim small" }, "If it came from a file, correct that too: when the file is fed again, it takes the place of this text.");
  const text = h("textarea", { required: true, placeholder: "One thing a line: The spare key is in the blue mug." });
  const name = h("input", { autocomplete: "off", placeholder: "the day and the time" });
  const button = h("button");
  const cancel = h("button", { class: "plain", type: "button", onclick: () => show(draft.before ?? BLANK) }, "Cancel");
  const show = shown => {
    draft = shown;
    text.value = draft.text;
    name.value = draft.uri;
    text.rows = draft.corrects ? 12 : 4;
    what.textContent = draft.corrects ? "Correct the text" : "Write a note";
    button.textContent = draft.corrects ? "Save" : "Put in";
    cancel.hidden = hint.hidden = !draft.corrects;
  };
  show(draft);
  const form = h("form", { class: "note", oninput: () => { draft = { ...draft, text: text.value, uri: name.value }; }, onsubmit: async event => {
    event.preventDefault();
    button.disabled = true;
    // a name without a letter gives the note no title
    const uri = name.value.trim() || `notes/${new Date().toLocaleString("sv").replaceAll(":", ".")}.txt`;
    if (await put(uri, text.value, draft.corrects)) {
      show(draft.before ?? BLANK);
      dropAnswer();
    }
    button.disabled = false;
  } }, h("label", {}, what, text), h("label", {}, "Its name", name), hint, h("div", { class: "actions" }, button, cancel));
  if (draft.corrects) requestAnimationFrame(() => {
    text.focus();
    // at the end of the line that somebody looked at
    text.setSelectionRange(draft.at, draft.at);
  });
  return form;
}

/** All of long-term memory to a file, and such a file in again. */
function exportSection(imported) {
  const note = h("div", { role: "status" });
  const save = h("button", { class: "plain", type: "button", onclick: () => during(save, note, async () => {
    const lines = [];
    for (let page = {}, first = true; first || page.next !== undefined; first = false) {
      page = await call("memory/export" + (first ? "" : "?before=" + page.next));
      for (const entry of page.entries) lines.push(JSON.stringify(entry) + "\n");
      note.replaceChildren(dim(count(lines.length, "claim") + " …"));
    }
    const href = URL.createObjectURL(new Blob(lines, { type: "application/x-ndjson" }));
    h("a", { href, download: "memory.jsonl" }).click();
    setTimeout(() => URL.revokeObjectURL(href), 60_000);
    note.replaceChildren(h("p", { class: "good" }, `${count(lines.length, "claim")} exported.`));
  }) }, "Export all");
  const chosen = h("input", { type: "file", accept: ".jsonl,.ndjson", onchange: () => during(null, note, async () => {
    const [file] = chosen.files;
    if (!file) return;
    const lines = (await file.text()).split("\n");
    chosen.value = "";
    const entries = lines.flatMap((line, at) => {
      try {
        return line.trim() ? [JSON.parse(line)] : [];
      } catch {
        throw new Error(`${file.name}, line ${at + 1}: this is no JSON. Expected: a file that “Export all” wrote.`);
      }
    });
    note.replaceChildren(h("progress"));
    const done = await call("memory/import", { name: file.name, entries });
    note.replaceChildren(h("p", { class: "good" }, `Fed ${count(done.documents, "document")} and told ${count(done.words, "word")} of agents. The heads vote on it now.`),
      ...done.refused.map(why => h("p", { class: "bad" }, why)));
    imported();
  }) });
  return h("section", { id: "export" }, h("h2", {}, "To and from another fleet"), h("div", { class: "actions" }, save), h("label", {}, "Import an export", chosen), note);
}

/** Bytes of the largest file that a node makes text of, and characters of the texts that are fed by one request. */
const LARGEST_FILE = 32 << 20;
const BATCH = 1_000_000;

/** The documents in a file, and in words what it holds beside them. What may be more than plain text is read by the node, which knows the formats. */
async function documentsIn(file) {
  const start = await file.slice(0, 8192).text();
  if (/\.(pdf|doc[xm]|xls[xm]|ppt[xm]|ppsx|od[stp]|rtf|epub|eml|mbox|jex|enex|ics|vcf|srt|vtt|ipynb|x?html?|json)$/i.test(file.name) || /^(%PDF-|From |\{\\rtf|\s*(<\?xml[^>]*>\s*)?<mediawiki)/.test(start) || /^((Received|Message-ID|MIME-Version):|={10}\r?$)/im.test(start)) {
    if (file.size > LARGEST_FILE) throw new Error(`It has ${bytes(file.size)}, more than a node reads: feed it with ./darm ingest.`);
    const converted = await call("convert?" + query({ name: file.name }), file);
    if (converted.documents.length) return converted;
  }
  if (start.includes("\0")) throw new Error("This is no text. Expected: text in UTF-8, HTML, PDF, Word (.docx), Excel (.xlsx), PowerPoint (.pptx), LibreOffice (.odt, .ods, .odp), EPUB or mail.");
  const content = await file.arrayBuffer();
  try {
    return { documents: [{ uri: file.name, text: new TextDecoder("utf-8", { fatal: true }).decode(content) }] };
  } catch {
    throw new Error("This is not UTF-8: save it so, or convert it, for instance with iconv.");
  }
}

/** Feeds `documents`, as many at once as a node takes; `far` hears how many are in. Resolves to their receipts. */
async function ingested(documents, far) {
  const receipts = [];
  while (receipts.length < documents.length) {
    let size = 0;
    const some = documents.slice(receipts.length, receipts.length + 200).filter(({ text }, at) => (size += text.length) <= BATCH || !at);
    receipts.push(...(await call("ingest", { documents: some })).results);
    far(receipts.length);
  }
  return receipts;
}

/** The name `uri` as `documents` would leave it: whether anything may be lost, and the volumes or mails that they lack. Of several parts the texts are not compared. */
async function replaced(uri, documents) {
  const parts = (await call("documents?" + query({ below: uri }))).documents.filter(name => name === uri || name.startsWith(uri + "#"));
  const names = new Set(documents.map(one => one.uri));
  const gone = parts.filter(name => !names.has(name));
  if (gone.length || parts.some(name => name !== uri)) return { loses: true, gone };
  const there = await send("documents/text?" + query({ uri }));
  const all = documents[0].text.replaceAll("\r\n", "\n");
  return { loses: there.ok && (await there.json()).passages.some(passage => !all.includes(unplaced(passage))), gone };
}

async function documentsView(main) {
  const fed = h("ul", { class: "rows", "aria-live": "polite" });
  const list = h("section");
  const input = h("input", { type: "file", multiple: true, "aria-label": "Files", onchange: async () => {
    const files = [...input.files];
    await feed(files);
    // else the same file, edited, could not be chosen again
    input.value = "";
  } });
  const drop = h("div", { class: "drop",
    ondragover: event => { event.preventDefault(); drop.classList.add("over"); }, ondragleave: () => drop.classList.remove("over"),
    ondrop: event => { event.preventDefault(); drop.classList.remove("over"); feed([...event.dataTransfer.files]); } },
    h("p", {}, "Drop files here, or choose them:"), input,
    h("p", { class: "dim small" }, "Notes, tables, web pages, PDF, Word, Excel, PowerPoint, LibreOffice, EPUB, mail, calendars, contacts, subtitles and exported chats. For whole folders there is ./darm ingest."));

  const note = noteForm(async (uri, text, corrects) => {
    const own = !corrects && (token() || await openDoor()) && speaker();
    const taking = own ? tell(text) : take(uri, async () => ({ documents: [{ uri, text }] }), uri === corrects);
    // on a phone its row lies below the window
    if (fed.firstChild.getBoundingClientRect().bottom > innerHeight - 80) fed.firstChild.scrollIntoView({ block: "center" });
    const taken = await taking;
    documents();
    return taken;
  });
  main.replaceChildren(h("section", {}, h("h1", {}, "Documents"), note,
    speaker() ? h("p", { class: "dim small" }, "Your login is for notes. To add files, log in with the token of the nodes.") : drop, fed), exportSection(() => documents()), list);

  /** Feeds the documents of one name and shows what becomes of them; whether they were taken. */
  const take = async (uri, content, known) => {
    const progress = h("progress");
    const state = h("div", {}, progress);
    let taken = false;
    fed.prepend(h("li", {}, h("strong", {}, uri), state));
    await during(null, state, async () => {
      const { documents: texts, leftOut } = await content();
      const { loses, gone = [] } = known ? {} : await replaced(uri, texts);
      if (loses && !confirm(`There is another ${uri} already. Replace it?\n\nWhat only the old one says is withdrawn.`)) {
        state.replaceChildren(dim("Left as it was. Under another name both are kept."));
        return;
      }
      const isLeftOut = ({ status }) => status === "SKIPPED" || status === "FAILED";
      const receipts = await ingested(texts, far => { progress.value = far / texts.length; });
      if (receipts.every(isLeftOut)) throw new Error(receipts[0].reason);
      // the old goes only when all of the new is in
      if (!receipts.some(isLeftOut)) receipts.push(...await ingested(gone.map(name => ({ uri: name, text: "" })), () => {}));
      const left = receipts.filter(isLeftOut);
      taken = true;
      const warning = left.length ? `${left.length} of its ${receipts.length} parts are left out: ${left[0].reason}` : receipts.find(one => one.warning)?.warning;
      const news = warning ? `Warning: ${warning}. ` : receipts.every(({ status }) => status === "UNCHANGED") ? "Nothing new in it. " : "";
      taught(uri, state, (leftOut ? `Not read: ${leftOut}. ` : "") + news);
    });
    return taken;
  };
  /** The same for who has no right to feed: it is what somebody said then, under their own name. */
  const tell = async words => {
    const state = h("div", {}, h("progress"));
    let source;
    fed.prepend(h("li", {}, h("strong", {}, `Told by ${speaker()}`), state));
    await during(null, state, async () => {
      ({ source } = await call("remember", { text: words }));
      taught(source, state, "");
    });
    return source !== undefined;
  };
  const feed = async files => {
    for (const file of files) await take(file.name, () => documentsIn(file));
    documents();
  };
  const taught = (uri, state, before, looks = 0) => during(null, state, async () => {
    // first, or claims that were read before the text was studied would pass for all
    const waiting = (await status()).learning;
    const { claims, refused } = await taughtBy(uri);
    const agreed = claims.filter(entry => entry.tier === "LTM").length;
    // a text is studied within seconds where no other waits
    const done = !waiting.documents && (claims.length ? agreed === claims.length : looks > 3);
    state.replaceChildren(h("a", { href: "#memory?" + query({ source: uri }) },
      before + (refused ? `The heads voted against ${count(refused, "claim")} of it. ` : "") + (claims.length ? `It taught ${count(claims.length, "claim")}, ${done ? "all agreed on" : agreed + " agreed on so far"}` : !done ? "It is being read …" : refused ? ""
        : "It taught nothing, for no sentence in it says how something is. “Buy tyres” is no statement, “The bike needs tyres” is one.")));
    const again = () => state.isConnected && (document.hidden ? setTimeout(again, 3000) : taught(uri, state, before, looks + 1));
    if (!done) setTimeout(again, looks < 20 ? 3000 : 15_000);
  }, true);
  const documents = () => during(null, list, async () => {
    const [all, told] = await Promise.all([call("documents?limit=1000"), call("documents?" + query({ below: "agent:", limit: 1 }))]);
    const documents = all.documents.filter(uri => !uri.startsWith("agent:"));
    list.replaceChildren(h("h2", {}, count(all.all, "document")),
      told.all ? h("p", {}, h("a", { class: "small", href: "#memory?" + query({ source: "agent:" }) }, `Agents told ${count(told.all, "thing")} besides`)) : "",
      h("ul", { class: "rows" }, documents.map(uri => h("li", {},
        h("button", { class: "link", type: "button", onclick: () => read({ uri }) }, uri), "  ",
        h("a", { class: "small", href: "#memory?" + query({ source: uri }) }, "what it taught")))));
  }, true);
  await documents();
  return { listed: documents };
}
