"use strict";

// A question, its answer, and what one can say to that.

const ages = { NEWER: "is newer", OLDER: "is older", UNKNOWN: "nothing tells which is newer" };

const stages = { RRC: "Retrieval cache", STM: "Short-term memory", LTM: "Long-term memory", STEP: "Step", MODEL: "Model", THOUGHT: "Reasoning", RANKER: "Choice", GATE: "Skepticism gate", DEBATE: "Debate", REWARD: "Reward" };

/** The button that shows the way of a question through the tiers. */
function why(answer) {
  const course = h("div", { "aria-live": "polite" });
  const button = h("button", { class: "link small", type: "button", onclick: () => during(button, course, async () => {
    const told = await call("answers/" + encodeURIComponent(answer.id));
    course.replaceChildren(...told.stages.map(stage => h("div", { class: "side" }, h("p", { class: "small" }, `${stages[stage.stage]}: ${stage.said}`),
      stage.claims.map(claim => h("p", { class: "claim" }, said(claim), " ", dim(claim.support))))));
  }) }, answer.abstained ? "Why no answer?" : "How was this found?");
  return h("div", {}, button, course);
}

/** The other steps, the command or the rest of a list; where lines are indented, their columns may matter. */
function surroundings({ surroundings: lines }, title) {
  return lines ? h("div", { class: "side" }, dim(title), h("p", { class: /^[ \t]/m.test(said(lines)) ? "claim code" : "claim" }, said(lines)), caution(lines)) : "";
}

/** Of a row with more cells, a phone would show nothing else. */
const mostCells = 6;

/** The answer; of a wide row only the cells that name it or have a word of the question, where one is the column asked for, and all of it on demand. */
function shortly(text, question) {
  const whole = h("p", { class: "answer" }, text);
  const cells = text.split(/; (?=[^:;]{1,60}: )/);
  if (cells.length <= mostCells || text.includes("\n")) return whole;
  const words = some => (some.replace(/(\p{Ll})(\p{Lu})/gu, "$1 $2").toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []).filter(word => /...|\d/.test(word) && !/^(the|and|for|name|number|which|what|when|where|who|how|many|much|does|did|was|are|has|have)$/.test(word));
  const asked = new Set(words(question));
  const head = cell => cell.slice(0, cell.indexOf(": "));
  const isAsked = some => words(some).some(word => asked.has(word));
  const shown = cells.filter((cell, at) => at === 0 || /^((first|last|full|sur|display)[ _]?)?name$|^title$/i.test(head(cell)) || isAsked(cell));
  const there = new Set(words(shown.join(" ")));
  // a column whose value the question gives only tells the row, and a word that no cell has may mean any
  const answers = cell => isAsked(head(cell)) && !isAsked(cell.slice(head(cell).length));
  if (!cells.some(answers) || [...asked].some(word => !there.has(word)) || shown.length === cells.length) return whole;
  return h("div", {}, h("p", { class: "answer" }, shown.join("\n")), h("details", { class: "small" }, h("summary", {}, "The whole row"), h("p", { class: "claim" }, text)));
}

function answered(answer, place, question) {
  if (answer.abstained) {
    const unsure = answer.nearest.length && /^Not sure/.test(answer.reason ?? "Not sure");
    const remark = unsure && (answer.reason ?? "").replace(/^Not sure[^.]*\.? ?/, "");
    place.replaceChildren(
      h("p", { class: "answer" }, unsure ? "Not sure. These come nearest:" : "No answer: " + (answer.reason ?? "memory holds nothing on this")),
      answer.nearest.length && !unsure ? dim("What comes nearest:") : "",
      remark ? dim(remark) : "",
      ...answer.nearest.map(near => beside(near)),
      surroundings(answer, "The first of them in its source:"),
      answer.unvalidated ? swarmAnswer(answer.unvalidated) : "",
      why(answer));
    return;
  }
  const thanks = h("span", { role: "status" });
  const rate = (vote, words) => h("button", { class: "plain", type: "button", onclick: event => during(event.target, thanks, async () => {
    await call("feedback", { answer: answer.id, vote });
    thanks.replaceChildren(vote === "up" ? dim("Thank you.") : h("span", { class: "small" }, speaker() ? "Counted. With a personal token the answer stays as it is." : "It is no answer to this question any longer.", " To put it right, ",
      answer.sources.length && !speaker() ? [h("button", { class: "link", type: "button", onclick: () => read(answer.sources[0], said(answer)) }, "open its source"), " or "] : "", h("a", { href: "#documents" }, "write a note"), "."));
  }) }, words);
  place.replaceChildren(
    shortly(said(answer), answer.understood ?? question), caution(answer),
    answer.reason ? h("p", { class: "small warn" }, "Note: " + answer.reason) : "",
    surroundings(answer, "In its source:"),
    h("div", {}, h("span", { class: "small " + (answer.contested ? "warn" : mood(answer.support)) }, answer.support),
      answer.learned && !answer.said ? dim(`  learned ${when(answer.learned)},`) : "",
      dim(`  confidence ${answer.confidence.toFixed(2)}, ${answer.latencyMs.toFixed(0)} ms on ${answer.node}`)),
    sources(answer),
    ...answer.path.map(step => beside(step, "Because: ")),
    answer.before ? beside(answer.before, "Earlier it was: ") : "",
    ...answer.otherwise.map(other => beside(other, h("span", { class: "warn" }, `Another source says otherwise, and ${ages[other.age]}: `))),
    answer.contested ? beside(answer.contested, "Contested by: ") : "",
    // last, for on a phone it would push what says otherwise off the screen
    ...answer.nearest.map(near => beside(near, "Also: ")),
    h("div", { class: "actions" }, rate("up", "Good answer"), rate("down", "Wrong answer"),
      h("a", { class: "small", href: "#memory?" + query({ words: answer.text }) }, "Who says so?"), thanks),
    why(answer));
}

const earlier = [];

/** The question and its answer; there is one, so that who looks at a source finds the answer again. */
let dialogue;

function askForm() {
  return dialogue ??= newAskForm();
}

/** An answer from before a change would look as if that had failed; its question stays. */
function dropAnswer() {
  const place = dialogue?.lastElementChild;
  if (place?.hasChildNodes()) place.replaceChildren(h("p", { class: "dim" }, "You have changed memory since. Ask again for what it says now."));
}

function newAskForm() {
  const input = h("input", { id: "question", type: "search", autocomplete: "off", required: true, "aria-label": "Question", placeholder: "Ask what the swarm knows" });
  const day = h("input", { id: "as-of", type: "date" });
  const button = h("button", {}, "Ask");
  const place = h("div", { "aria-live": "polite" });
  const form = h("form", { class: "ask", onsubmit: event => {
    event.preventDefault();
    // the keyboard of a phone would cover the answer
    if (matchMedia("(pointer: coarse)").matches) input.blur();
    place.replaceChildren(h("p", { class: "dim" }, "Asking \u2026"));
    const question = input.value.trim();
    during(button, place, async () => {
      const answer = await call("ask", { question, after: earlier.slice(-5), "as-of": day.value });
      answered(answer, place, question);
      if (answer.understood) place.prepend(h("p", { class: "small" }, `Understood as: ${answer.understood} `,
        h("button", { class: "link", type: "button", onclick: () => { earlier.length = 0; input.value = question; form.requestSubmit(); } }, "Ask it as it stands")));
      earlier.push(question);
    }, true);
  } }, input, button);
  // a day that is hidden would go on to count
  const past = h("details", { class: "small", ontoggle: () => past.open || (day.value = "") }, h("summary", {}, "Ask for a day of the past"), h("label", {}, "As of ", day));
  return h("section", {}, form, past, place);
}
