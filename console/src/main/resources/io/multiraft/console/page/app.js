// Puts the parts of the page together.

import {forgetColors} from "./colors.js";
import {ask} from "./dialog.js";
import {byId, el, options, setText} from "./dom.js";
import {count, plural, rate} from "./format.js";
import {GroupPane} from "./group.js";
import {GroupList} from "./list.js";
import {NodeHeads} from "./nodes.js";
import {Picture} from "./picture.js";
import {filterOf, matcher, withFilter} from "./query.js";
import {get} from "./server.js";
import {RANK, STATES} from "./states.js";
import {SAMPLE_MILLIS, Store} from "./store.js";

const LOST_MILLIS = 3000;
const HIDDEN_MILLIS = 10000;
const MAX_FLASHES = 200;

const SORTS = {
  worst: ["Worst first", (a, b) => RANK[a.health] - RANK[b.health]],
  name: ["Name", () => 0],
  writes: ["Most writes", (a, b) => (b.usage?.writes ?? 0) - (a.usage?.writes ?? 0)],
  size: ["Largest", (a, b) => (b.usage?.size ?? b.used) - (a.usage?.size ?? a.used)],
  lag: ["Most lag", (a, b) => (b.usage?.lag ?? 0) - (a.usage?.lag ?? 0)],
};

const store = new Store();
let about = {version: "", readOnly: false, clusters: []};
let lostTimer = null;
let hiddenTimer = null;

const query = byId("query");
const picture = new Picture(store, {host: byId("cells"), base: byId("base"), motion: byId("motion"), tip: byId("tip"), open});
const list = new GroupList(byId("list"), store, open);
const heads = new NodeHeads(byId("nodes"), store, {
  choose: name => filter("leader", filterOf(query.value, "leader").toLowerCase() === `:${name.toLowerCase()}` ? "" : `:${name}`),
  readOnly: () => about.readOnly,
});
const pane = new GroupPane(byId("group"), store, {
  close: () => open(null),
  changed: tab => remember({tab}),
  readOnly: () => about.readOnly,
  restoresFiles: () => about.clusters.find(cluster => cluster.id === store.cluster)?.restoresFiles ?? false,
});

// What is shown is in the address after #, so that reloading and going back work.
const place = () => new URLSearchParams(location.hash.slice(1));

function remember(changes, isStep = false) {
  const next = place();
  for (const [name, value] of Object.entries(changes)) {
    if (value) next.set(name, value);
    else next.delete(name);
  }
  history[isStep ? "pushState" : "replaceState"](null, "", `#${next}`);
}

function open(group) {
  const before = document.activeElement;
  remember({group: group?.key, tab: group && group === pane.group ? pane.tab : ""}, true);
  showPlace();
  if (group && before?.closest("#list, #cells")) byId("group").querySelector(".back").focus();
  if (!group) byId("list").focus();
}

function showPlace() {
  const group = store.groups.get(place().get("group"));
  byId("main").classList.toggle("reading", Boolean(group));
  byId("group").hidden = !group;
  byId("groups").hidden = Boolean(group);
  if (group) {
    pane.open(group, place().get("tab") ?? "overview");
  } else if (pane.group) {
    pane.close();
  }
  update();
}

function filter(name, value) {
  query.value = withFilter(query.value, name, value);
  typed();
}

function typed() {
  remember({q: query.value.trim()});
  byId("list").scrollTop = 0;
  update();
}

function update() {
  const matches = matcher(query.value, id => store.nodeName(id).toLowerCase());
  const shown = store.ordered.filter(matches);
  const [, compare] = SORTS[byId("sort").value];
  list.show([...shown].sort(compare), pane.group);
  setText(byId("shown"), shown.length === store.groups.size ? plural(shown.length, "group") : `${count(shown.length)} of ${plural(store.groups.size, "group")}`);
  heads.update(filterOf(query.value, "leader").slice(1).toLowerCase());
  states();
  filters();
  totals();
  notices();
  picture.show(shown, pane.group); // takes the height that the parts above leave
  pane.update();
}

let due = null;
let rested = 0;

// Changes come many times a second. Showing them takes a quarter of the time at most, however slow the machine is.
function updateSoon() {
  due ??= setTimeout(() => {
    due = null;
    const begin = performance.now();
    update();
    const end = performance.now();
    rested = end + Math.max(60, 3 * (end - begin));
  }, rested - performance.now());
}

function states() {
  const numbers = new Map();
  for (const group of store.groups.values()) numbers.set(group.health, (numbers.get(group.health) ?? 0) + 1);
  const chosen = filterOf(query.value, "state").slice(1).toLowerCase();
  const chips = STATES.filter(([state]) => numbers.has(state) || state === chosen || state === "healthy");
  const host = byId("states");
  const key = chips.map(([state]) => state).join(" ");
  if (host.dataset.key !== key) {
    host.dataset.key = key;
    host.replaceChildren(...chips.map(([state, label, tone]) => el("button", {type: "button", "data-state": state,
      onclick: () => filter("state", filterOf(query.value, "state") === `:${state}` ? "" : `:${state}`)},
    el("i", {class: `mark ${tone}`}), el("b"), ` ${label.toLowerCase()}`)));
  }
  for (const chip of host.children) {
    setText(chip.children[1], count(numbers.get(chip.dataset.state) ?? 0));
    chip.setAttribute("aria-pressed", chip.dataset.state === chosen);
  }
}

// Each select edits the filter of its name in the search field.
const FILTERS = {
  ns: () => [["", "Any namespace"], ...[...new Set(store.ordered.map(group => group.namespace))].map(name => [`:${name}`, name])],
  leader: () => [["", "Any leader"], ...store.nodes.map(node => [`:${node.name}`, node.name])],
  lag: () => [["", "Any lag"], [">0", "Lag above 0"], [">100", "Lag above 100"], [">1000", "Lag above 1,000"]],
  size: () => [["", "Any size"], [">1M", "Above 1 MiB"], [">100M", "Above 100 MiB"], [">50%", "Above 50 % of quota"], [">80%", "Above 80 % of quota"]],
};

function filters() {
  const host = byId("filters");
  if (!host.firstChild) {
    host.append(...Object.keys(FILTERS).map(name => el("select", {"data-name": name, "aria-label": FILTERS[name]()[0][1],
      onchange: event => filter(name, event.target.value)})));
  }
  for (const select of host.children) {
    const choices = FILTERS[select.dataset.name]();
    const chosen = filterOf(query.value, select.dataset.name);
    if (chosen && !choices.some(([value]) => value === chosen)) choices.push([chosen, select.dataset.name + chosen]);
    options(select, choices, chosen);
    select.classList.toggle("chosen", Boolean(chosen));
    select.hidden = choices.length <= 2 && select.dataset.name === "ns" && !chosen;
  }
}

function totals() {
  let writes = 0;
  let reads = 0;
  let counted = false;
  for (const {usage} of store.groups.values()) {
    if (!usage) continue;
    counted = true;
    writes += usage.writes;
    reads += usage.reads;
  }
  const host = byId("totals");
  if (!host.firstChild) {
    host.append(...["writes/s", "reads/s"].map(label => el("div", {}, el("dt", {}, label), el("dd"))));
  }
  [writes, reads].forEach((number, i) => setText(host.children[i].lastElementChild, rate(number)));
  host.hidden = !counted;
}

function notices() {
  const lost = store.state === "lost" && lostTimer === "over";
  const text = lost ? "The console does not answer. If you have stopped it, start it again and open the address that it prints."
    : store.problems.map(problem => `${problem.reason}: ${problem.message}`).join("  ");
  const notice = byId("notice");
  notice.hidden = !text;
  notice.classList.toggle("bad", lost);
  setText(notice, text);
  document.body.classList.toggle("lost", lost);
}

function legend() {
  const scale = el("select", {id: "scale", onchange: event => {
    picture.scale = event.target.value;
    picture.draw();
  }}, [["state", "State"], ["writes", "Writes"], ["size", "Size"], ["lag", "Lag"]].map(([value, label]) => el("option", {value}, label)));
  byId("legend").append(
    ...[["leader", "leader"], ["follower", "follower"], ["warn", "behind"], ["bad", "down"]].map(([color, label]) =>
      el("span", {}, el("i", {class: color}), label)),
    el("label", {}, el("span", {class: "word"}, "Colour "), scale));
}

store.addEventListener("change", event => {
  if (lostTimer) clearTimeout(lostTimer);
  lostTimer = null;
  const wanted = place().get("group");
  if (store.groups.has(wanted) && pane.group !== store.groups.get(wanted)) showPlace();
  updateSoon();
  const {moves} = event.detail;
  if (moves.length === 0) return;
  const index = new Map(picture.groups.map((group, i) => [group, i]));
  const column = new Map(store.nodes.map((node, i) => [node.id, i]));
  moves.forEach(({group, from, to}, i) => {
    if (index.has(group) && column.has(from) && column.has(to)) {
      picture.motion.fly(index.get(group), column.get(from), column.get(to), i * Math.min(20, 1500 / moves.length));
    }
  });
});

store.addEventListener("state", () => {
  lostTimer ??= setTimeout(() => {
    lostTimer = "over";
    notices();
  }, LOST_MILLIS);
});

// Groups that are written to flash where they are led, the busier the more often.
setInterval(() => {
  store.sample();
  if (document.hidden || store.state !== "live") return;
  const column = new Map(store.nodes.map((node, i) => [node.id, i]));
  picture.groups.map((group, index) => ({group, index}))
    .filter(({group}) => group.usage?.writes > 0 && column.has(group.leader))
    .sort((a, b) => b.group.usage.writes - a.group.usage.writes)
    .slice(0, MAX_FLASHES)
    .forEach(({group, index}) => {
      const times = Math.min(4, 1 + Math.floor(Math.log10(1 + group.usage.writes)));
      for (let i = 0; i < times; i++) picture.motion.flash(index, column.get(group.leader), Math.random() * SAMPLE_MILLIS);
    });
}, SAMPLE_MILLIS);

// Browsers allow few connections to one server, and a page that nobody sees needs none.
document.addEventListener("visibilitychange", () => {
  clearTimeout(hiddenTimer);
  if (document.hidden) {
    hiddenTimer = setTimeout(() => store.close(), HIDDEN_MILLIS);
  } else if (store.cluster) {
    store.open(store.cluster);
  }
});

const prefersDark = matchMedia("(prefers-color-scheme: dark)");

// The first press chooses the other one, the second what the system prefers.
byId("theme").addEventListener("click", () => {
  const {style} = document.documentElement;
  style.colorScheme = style.colorScheme ? "" : prefersDark.matches ? "light" : "dark";
  forgetColors();
  update();
});
prefersDark.addEventListener("change", () => {
  forgetColors();
  update();
});

byId("help").addEventListener("click", () => ask({title: "Keys and filters", cancel: "Close", text: [
  el("dl", {class: "help"}, [
    ["/", "search"], ["↑ ↓ ← →", "move in the list, the picture and the keys"], ["Enter", "open"], ["Esc", "back"],
    ["ns:prod", "groups of a namespace"], ["state:problem", "groups with a problem; also state:no-leader, state:degraded, …"],
    ["leader:demo-1", "groups that a node leads"], ["lag>100", "groups with a member that has not applied so many entries"],
    ["size>100M  size>80%", "large groups, in bytes or of their quota"], ["writes>10", "groups with more writes per second"],
  ].map(([term, meaning]) => [el("dt", {}, term), el("dd", {}, meaning)])),
  about.version && `Version ${about.version}`]}));

document.addEventListener("keydown", event => {
  const typing = event.target.matches("input, textarea, select");
  if (byId("dialog").open || event.ctrlKey || event.metaKey || event.altKey) return;
  if (event.key === "/" && !typing) {
    event.preventDefault();
    query.focus();
    query.select();
  } else if (event.key === "?" && !typing) {
    byId("help").click();
  } else if (event.key === "Escape" && event.target === query) {
    query.value = "";
    typed();
    byId("list").focus();
  } else if (event.key === "Escape" && pane.group && !typing) {
    open(null);
  } else if (event.key === "Enter" && event.target === query && list.groups.length > 0) {
    open(list.groups[0]);
  }
});

query.addEventListener("input", typed);
byId("sort").append(...Object.entries(SORTS).map(([value, [label]]) => el("option", {value}, label)));
byId("sort").addEventListener("change", update);
byId("cluster").addEventListener("change", event => {
  remember({cluster: event.target.value, group: "", tab: "", q: ""}, true);
  begin();
});
addEventListener("popstate", begin);
legend();

function begin() {
  const cluster = about.clusters.find(one => one.id === place().get("cluster")) ?? about.clusters[0];
  query.value = place().get("q") ?? "";
  byId("cluster").value = cluster.id;
  setText(byId("name"), about.clusters.length < 2 ? cluster.id : "");
  document.title = `${cluster.id} · Multiraft`;
  if (store.cluster !== cluster.id) {
    byId("dialog").close(); // its question was about the other cluster
    pane.close();
    store.open(cluster.id);
  }
  showPlace();
}

try {
  about = await get(["clusters"]);
  options(byId("cluster"), about.clusters.map(cluster => [cluster.id, cluster.id]), "");
  byId("cluster").hidden = about.clusters.length < 2;
  begin();
} catch (failure) {
  byId("notice").hidden = false;
  setText(byId("notice"), failure.message);
}
