"use strict";

// The swarm of dividing agents: a question to it, its population, niches and lineages.

/** An element of a drawing. */
function figure(tag, attributes, ...children) {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
  element.append(...children.flat());
  return element;
}

/** A drawing of 1000 by 300, with words for both ends of its width. */
function drawing(label, left, right, parts) {
  return [figure("svg", { class: "drawing", viewBox: "0 0 1000 300", preserveAspectRatio: "none", role: "img", "aria-label": label }, parts),
    h("p", { class: "ends" }, dim(left), dim(right))];
}

/** An answer of the swarm, with the buttons by which it learns. */
function swarmAnswer(answer) {
  if (!answer.text) return h("p", { class: "answer" }, "No sentence of the swarm comes near this, or all that do were voted down.");
  const actions = h("div", { class: "actions", role: "status" });
  const rate = (vote, words) => h("button", { class: "plain", type: "button", onclick: event => during(event.target, actions, async () => {
    await call("swarm/feedback", { answer: answer.id, vote });
    actions.replaceChildren(dim("Thank you."));
  }) }, words);
  actions.append(rate("up", "Good answer"), rate("down", "Wrong answer"));
  return h("div", { class: "side" }, h("p", { class: "claim" }, answer.text), h("span", { class: "small warn" }, "unvalidated"),
    dim(` ${answer.topic}${answer.heading ? ` (${answer.heading})` : ""}; similarity to the question ${answer.similarity.toFixed(2)}; from ${count(answer.agents, "agent")} of the swarm`), actions);
}

function swarmForm() {
  const input = h("input", { type: "search", autocomplete: "off", required: true, "aria-label": "Question", placeholder: "Ask the agents" });
  const button = h("button", {}, "Ask");
  const place = h("div", { "aria-live": "polite" });
  return h("section", {}, h("form", { class: "ask", onsubmit: event => {
    event.preventDefault();
    during(button, place, async () => place.replaceChildren(swarmAnswer(await call("swarm/ask", { question: input.value }))));
  } }, input, button), place);
}

function swarmTable(heads, rows) {
  if (!rows.length) return h("p", { class: "empty" }, "None before the first good answer.");
  return h("div", { class: "scroll" }, h("table", {}, h("thead", {}, h("tr", {}, heads.map(head => h("th", {}, head)))),
    h("tbody", {}, rows.map(row => h("tr", {}, row.map(cell => h("td", {}, String(cell))))))));
}

function swarmParts({ population, past, muller, niches, top }) {
  const part = (title, ...children) => h("section", {}, h("h2", {}, title), ...children);
  const overTime = (label, parts) => past.length < 2 ? h("p", { class: "empty" }, "Drawn after the second census.")
    : drawing(label, when(past[0].at), when(past.at(-1).at), parts);
  const highest = Math.max(1, ...past.map(moment => moment.births));
  const kinds = [["agents", "good"], ["births", "dim"], ["deaths", "bad"]];
  const curves = kinds.map(([key, colour]) => figure("polyline", { class: colour,
    points: past.map((moment, index) => `${1000 * index / Math.max(1, past.length - 1)},${297 - 290 * moment[key] / highest}`).join(" ") }));
  const fullest = Math.max(1, ...population.histogram);
  const bars = population.histogram.map((agents, bin) => figure("rect", { x: 50 * bin + 3, width: 44, y: 300 - 300 * agents / fullest, height: 300 * agents / fullest },
    figure("title", {}, count(agents, "agent"))));
  const bands = muller.map(band => figure("polygon", { points: band.points, fill: band.colour }, figure("title", {}, band.lineage)));
  const percent = share => Math.round(100 * share) + " %";
  return [
    h("div", { class: "columns" },
      part("Population", h("p", { class: "ends" }, kinds.map(([key, colour]) => h("span", { class: colour }, `${population[key].toLocaleString()} ${key}`))),
        overTime("Agents, births and deaths over time", curves.reverse()), dim(`From 0 to ${highest.toLocaleString()}, since this node started.`)),
      part("Fitness", h("p", {}, `${population.fitness.toFixed(2)} on average; ${population.liked.toLocaleString()} of ${count(population.judged, "judged answer")} were good`),
        drawing("Agents by their fitness", "0", "1", bars))),
    part("Lineages", h("p", {}, dim("The height of a band is the share of a lineage, drawn within that of its ancestor. Grey ones stayed small; point at one for its name.")), overTime("Muller plot", bands)),
    part("Niches", swarmTable(["Topic", "Agents", "Leading lineage", "Its share here", "Elsewhere"],
      niches.map(niche => [niche.topic.split("/").pop(), niche.agents, niche.lineage, percent(niche.here), percent(niche.elsewhere)]))),
    part("The fittest", swarmTable(["Fitness", "Judged", "Device", "Lineage"],
      top.slice(0, 8).map(agent => [agent.fitness.toFixed(3), agent.judged, agent.device, agent.lineage])))];
}

async function swarmView(main) {
  const state = h("p", { class: "dim", role: "status" });
  const form = swarmForm();
  const parts = h("div");
  const show = async () => {
    const swarm = await call("swarm");
    state.replaceChildren(...{
      none: ["There is none. Start one with a text: ", h("code", {}, "./darm swarm start examples/corpus")],
      training: [`The founder learns: ${swarm.percent} %`],
      filling: ["It is being given its sentences and agents."],
      running: [`Runs on ${count(swarm.population.devices, "device")}, in generation ${swarm.population.generation.toFixed(1)} on average.`],
      stopped: ["Stopped. To go on: ", h("code", {}, "./darm swarm start")] }[swarm.phase], " " + swarm.trouble);
    form.hidden = swarm.phase !== "running";
    parts.replaceChildren(...swarm.founder ? swarmParts(swarm) : []);
  };
  main.replaceChildren(h("h1", {}, "Swarm"), state, form, parts);
  await show();
  return { show };
}
