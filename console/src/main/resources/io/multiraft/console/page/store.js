// The cluster as the server streams it: nodes, groups, and what the groups do.

import {address} from "./server.js";

export const SAMPLES = 120;
export const SAMPLE_MILLIS = 2000;

// Names in the order that people expect: team-2 before team-10.
const orderOf = group => `${group.namespace}/${group.name}`.replace(/\d+/g, digits => digits.padStart(9, "0"));

export class Store extends EventTarget {
  cluster = "";
  nodes = [];
  problems = [];
  groups = new Map();
  ordered = [];
  state = "connecting"; // then "live" or "lost"
  #source = null;
  #moves = [];
  #fresh = false;
  #sorted = false;
  #before = new Map(); // while all groups are sent again

  open(cluster) {
    if (this.cluster !== cluster) {
      this.cluster = cluster;
      this.nodes = [];
      this.problems = [];
      this.groups.clear();
      this.#before.clear();
      this.ordered = [];
      this.#fresh = true;
    }
    this.#source?.close();
    const source = this.#source = new EventSource(address([cluster, "stream"]));
    const on = (event, take) => source.addEventListener(event, message => take(JSON.parse(message.data)));
    on("cluster", view => {
      this.nodes = view.nodes;
      this.problems = view.problems;
    });
    on("reset", () => {
      this.#before = new Map([...this.#before, ...this.groups]); // the connection may break before all are here
      this.groups = new Map();
      this.#sorted = false;
    });
    on("groups", rows => rows.forEach(row => this.#take(row)));
    on("removed", keys => {
      keys.forEach(key => this.groups.delete(key));
      this.#sorted = false;
    });
    on("usage", rows => rows.forEach(row => {
      const group = this.groups.get(row.key);
      if (group) group.usage = row;
    }));
    on("done", () => this.#done());
    source.onerror = () => {
      this.state = "lost";
      this.dispatchEvent(new Event("state"));
    };
  }

  close() {
    this.#source?.close();
    this.#source = null;
    if (this.state === "live") this.state = "connecting";
  }

  #take(row) {
    const group = this.groups.get(row.key) ?? this.#before.get(row.key) ?? {lastLeader: 0};
    if (!this.groups.has(row.key)) {
      this.groups.set(row.key, group);
      this.#sorted = false;
    }
    if (group.lastLeader && row.leader && group.lastLeader !== row.leader) {
      this.#moves.push({group, from: group.lastLeader, to: row.leader});
    }
    Object.assign(group, row, {
      order: orderOf(row),
      lastLeader: row.leader || group.lastLeader,
      at: new Map(row.members.map(member => [member.node, member.state])),
    });
  }

  #done() {
    this.#before = new Map();
    if (!this.#sorted) {
      this.ordered = [...this.groups.values()].sort((a, b) => a.order < b.order ? -1 : a.order > b.order ? 1 : 0);
      this.#sorted = true;
    }
    const moves = this.#fresh ? [] : this.#moves;
    this.#moves = [];
    this.#fresh = false;
    // a chart's samples are evenly spaced, so it cannot continue after a gap
    if (this.state !== "live") this.groups.forEach(group => delete group.samples);
    this.state = "live";
    this.dispatchEvent(new CustomEvent("change", {detail: {moves}}));
  }

  // Keeps the last minutes of each group that does something, for its chart.
  sample() {
    if (this.state !== "live") return;
    for (const group of this.groups.values()) {
      const writes = group.usage?.writes ?? 0;
      const reads = group.usage?.reads ?? 0;
      if (!group.samples && writes === 0 && reads === 0) continue;
      group.samples ??= {writes: [], reads: []};
      for (const [name, value] of [["writes", writes], ["reads", reads]]) {
        const samples = group.samples[name];
        samples.push(value);
        if (samples.length > SAMPLES) samples.shift();
      }
    }
  }

  nodeName(id) {
    return this.nodes.find(node => node.id === id)?.name ?? (id ? `node ${id}` : "");
  }
}
