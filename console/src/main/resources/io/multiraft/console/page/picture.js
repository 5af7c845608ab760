// The picture of the whole: a column for each node, and each group at the same place in every column.

import {between, colors} from "./colors.js";
import {bytes, rate} from "./format.js";
import {el, setText} from "./dom.js";
import {TONE, sentence} from "./states.js";
import {fit, place} from "./layout.js";
import {Motion} from "./motion.js";

const STEPS = 12; // of a colour scale
const SMALL = 8; // pixels
const MARGIN = 4; // around the cells, for what marks them

// How strong a group is on each scale, from 0 to 1.
const logarithmic = (value, most) => value > 0 ? Math.min(1, Math.log10(1 + value) / Math.log10(1 + most)) : 0;
const SCALES = {
  writes: group => logarithmic(group.usage?.writes ?? 0, 10000),
  size: group => group.usage?.quota ? Math.min(1, group.usage.size / group.usage.quota) ** 0.5 : group.used / 100,
  lag: group => logarithmic(group.usage?.lag ?? 0, 10000),
};

export class Picture {
  groups = [];
  scale = "state";
  #store;
  #host;
  #base;
  #tip;
  #layout = null;
  #pointed = -1;
  #opened = null;
  #drawing = false;

  constructor(store, {host, base, motion, tip, open}) {
    this.#store = store;
    this.#host = host;
    this.#base = base;
    this.#tip = tip;
    this.motion = new Motion(motion, () => this.#layout);
    new ResizeObserver(() => this.#arrange()).observe(host.parentElement);
    host.addEventListener("pointermove", event => this.#point(this.#hit(event), event));
    host.addEventListener("pointerleave", () => this.#point(-1));
    host.addEventListener("click", event => {
      const group = this.groups[this.#hit(event)];
      if (group) open(group);
    });
    host.addEventListener("keydown", event => this.#key(event, open));
    host.addEventListener("blur", () => this.#point(-1));
  }

  // The groups to show, in their order.
  show(groups, opened) {
    const same = groups.length === this.groups.length && this.#layout?.nodes === this.#store.nodes.length;
    if (!same || groups.some((group, i) => group !== this.groups[i])) this.motion.clear();
    this.groups = groups;
    this.#opened = opened;
    if (same && this.#layout.top === this.#host.offsetTop) {
      this.draw();
    } else {
      this.#arrange();
    }
  }

  #arrange() {
    const nodes = this.#store.nodes.length;
    const pane = this.#host.parentElement;
    const width = this.#host.clientWidth;
    if (!nodes) this.#erase();
    if (!nodes || !width) return;
    const below = this.#host.nextElementSibling.offsetHeight;
    const top = this.#host.offsetTop;
    const height = Math.max(pane.clientHeight - top - below - 30, 160);
    const gap = width / nodes < 90 ? 6 : width / nodes < 200 ? 12 : 20;
    const column = Math.floor((width - gap * (nodes - 1)) / nodes);
    this.#layout = {nodes, top, gap, column, ...fit(this.groups.length, column, height)};
    const rows = Math.max(1, Math.ceil(this.groups.length / this.#layout.perRow));
    const size = {width, height: rows * this.#layout.pitchY};
    this.#host.style.height = `${size.height}px`;
    this.#host.parentElement.style.setProperty("--gap", `${gap}px`);
    for (const canvas of [this.#base, this.motion.canvas]) {
      const density = devicePixelRatio;
      const [width, height] = [size.width + 2 * MARGIN, size.height + 2 * MARGIN];
      canvas.width = Math.round(width * density);
      canvas.height = Math.round(height * density);
      canvas.style.inset = `${-MARGIN}px`;
      canvas.style.width = `${width}px`;
      canvas.style.height = `${height}px`;
      const context = canvas.getContext("2d");
      context.scale(density, density);
      context.translate(MARGIN, MARGIN);
    }
    this.draw();
  }

  #erase() {
    this.#layout = null;
    this.#host.style.height = "";
    for (const canvas of [this.#base, this.motion.canvas]) {
      canvas.getContext("2d").clearRect(-MARGIN, -MARGIN, canvas.width, canvas.height);
      canvas.style.height = "0";
    }
    this.#point(-1);
  }

  // Draws with the next frame, however often it is called before.
  draw() {
    if (this.#drawing) return;
    this.#drawing = true;
    requestAnimationFrame(() => {
      this.#drawing = false;
      if (this.#layout) this.#paint();
    });
  }

  #paint() {
    const layout = this.#layout;
    const context = this.#base.getContext("2d");
    context.clearRect(-MARGIN, -MARGIN, this.#base.width, this.#base.height);
    const byColor = new Map();
    this.groups.forEach((group, index) => {
      this.#store.nodes.forEach((node, column) => {
        const color = this.#color(group, group.at.get(node.id));
        if (!byColor.has(color)) byColor.set(color, []);
        byColor.get(color).push(place(layout, column, index));
      });
    });
    const radius = layout.named ? 4 : layout.width >= 10 ? 2 : 0;
    // among thousands of small cells, those with a problem are drawn last and larger
    const loud = new Set([colors().bad, colors().warn]);
    const inOrder = [...byColor].sort(([a], [b]) => loud.has(a) - loud.has(b));
    for (const [color, places] of inOrder) {
      const more = layout.width < SMALL && loud.has(color) ? 2 : 0;
      context.beginPath();
      for (const {x, y} of places) {
        if (radius) {
          context.roundRect(x, y, layout.width, layout.height, radius);
        } else {
          context.rect(x - more, y - more, layout.width + 2 * more, layout.height + 2 * more);
        }
      }
      context.fillStyle = color;
      context.fill();
    }
    if (layout.named) this.#names(context);
    this.#ring();
  }

  #color(group, state) {
    const color = colors();
    if (!state) return color.quiet;
    if (state === "failed" || state === "down") return color.bad;
    if (state === "behind") return color.warn;
    if (state === "unseen") return color.line;
    if (this.scale !== "state") {
      return state === "leader" || this.scale === "lag"
        ? between(color.quiet, color.leader, Math.round(SCALES[this.scale](group) * STEPS) / STEPS)
        : color.quiet;
    }
    const tone = TONE[group.health];
    if (state === "leader") return tone === "bad" ? color.bad : tone === "warn" && group.health !== "degraded" ? color.warn : color.leader;
    if (group.leader) return color.follower;
    return this.#layout.width < SMALL ? color.bad : between(color.follower, color.bad, 0.55);
  }

  #names(context) {
    const layout = this.#layout;
    const color = colors();
    context.font = `500 12.5px ${getComputedStyle(document.body).fontFamily}`;
    context.textBaseline = "middle";
    this.groups.forEach((group, index) => {
      this.#store.nodes.forEach((node, column) => {
        const state = group.at.get(node.id);
        if (!state) return;
        const {x, y} = place(layout, column, index);
        context.fillStyle = state === "follower" || state === "learner" || state === "unseen" ? color["on-follower"] : color["on-leader"];
        const text = state === "leader" ? `${group.name} ★` : group.name;
        context.fillText(shorten(context, text, layout.width - 18), x + 9, y + layout.height / 2 + 1);
      });
    });
  }

  // Marks the places of the group that is pointed at, and of the one that is open.
  #ring() {
    const opened = this.#opened ? this.groups.indexOf(this.#opened) : -1;
    this.motion.mark([opened, this.#pointed].filter(index => index >= 0));
  }

  #hit(event) {
    const layout = this.#layout;
    if (!layout) return -1;
    const box = this.#host.getBoundingClientRect();
    const x = event.clientX - box.left;
    const inColumn = x % (layout.column + layout.gap);
    const column = Math.floor(inColumn / layout.pitchX);
    const row = Math.floor((event.clientY - box.top) / layout.pitchY);
    const index = row * layout.perRow + column;
    return inColumn < layout.column && column < layout.perRow && index < this.groups.length ? index : -1;
  }

  #point(index, event) {
    if (index !== this.#pointed) {
      this.#pointed = index;
      this.#ring();
    }
    const group = this.groups[index];
    this.#tip.hidden = !group;
    if (!group) return;
    this.#describe(group);
    const pane = this.#host.parentElement.getBoundingClientRect();
    const at = event
      ? {x: event.clientX - pane.left, y: event.clientY - pane.top}
      : {x: place(this.#layout, 0, index).x, y: place(this.#layout, 0, index).y + this.#host.offsetTop - this.#host.parentElement.scrollTop};
    const x = Math.min(Math.max(4, at.x + 14), pane.width - this.#tip.offsetWidth - 8);
    const y = at.y + 22 + this.#tip.offsetHeight > pane.height ? at.y - this.#tip.offsetHeight - 12 : at.y + 22;
    this.#tip.style.transform = `translate(${Math.round(x)}px, ${Math.round(y + this.#host.parentElement.scrollTop)}px)`;
  }

  #describe(group) {
    const facts = [sentence(group, id => this.#store.nodeName(id))];
    if (group.usage?.writes) facts.push(`${rate(group.usage.writes)} writes/s`);
    if (group.usage?.size) facts.push(bytes(group.usage.size));
    const text = facts.join(" · ");
    if (this.#tip.dataset.key !== group.key) {
      this.#tip.dataset.key = group.key;
      this.#tip.replaceChildren(el("b", {}, group.name), ` ${group.namespace}`, el("span"));
    }
    setText(this.#tip.lastElementChild, text);
  }

  #key(event, open) {
    const steps = {ArrowLeft: -1, ArrowRight: 1, ArrowUp: -(this.#layout?.perRow ?? 1), ArrowDown: this.#layout?.perRow ?? 1};
    if (event.key in steps) {
      const next = this.#pointed < 0 ? 0 : this.#pointed + steps[event.key];
      if (next >= 0 && next < this.groups.length) this.#point(next);
      event.preventDefault();
    } else if (event.key === "Enter" && this.groups[this.#pointed]) {
      open(this.groups[this.#pointed]);
    }
  }
}

function shorten(context, text, width) {
  if (context.measureText(text).width <= width) return text;
  let length = text.length;
  while (length > 1 && context.measureText(text.slice(0, length) + "…").width > width) length--;
  return text.slice(0, length) + "…";
}
