// What an operator does with groups and nodes. Each says first what it will do.

import {ask, attempt, field} from "./dialog.js";
import {el} from "./dom.js";
import {bytes, count, plural} from "./format.js";
import {address, get, post, upload} from "./server.js";

const NAME = "[a-z0-9]([\\-a-z0-9]*[a-z0-9])?"; // browsers refuse an unescaped "-" in a pattern
const DOWNLOAD_POLL_MILLIS = 500;
const DOWNLOAD_START_MILLIS = 60_000;

export async function moveLeader(store, group, report) {
  const others = group.members.filter(member => member.node !== group.leader && member.state !== "learner");
  const now = store.nodeName(group.leader);
  if (!group.leader || others.length === 0) {
    await ask({title: `${group.name} cannot move its leader`, cancel: "Close",
      text: [group.leader ? "The group has no other voting member." : "The group has no leader at present."]});
    return;
  }
  const best = others.findIndex(member => member.state === "follower");
  const answer = await ask({
    title: `Move the leader of ${group.name}`,
    text: [
      `${now} leads it now. The node that you choose takes over immediately. Writes pause for a moment; none are lost.`,
      report?.preferredLeader && `The RaftGroup names ${report.preferredLeader} as its preferred leader, so the operator will move the leadership back there.`,
    ],
    fields: [el("fieldset", {}, others.map((member, i) => el("label", {class: "choice"},
      el("input", {type: "radio", name: "node", value: member.node, checked: i === Math.max(0, best)}),
      el("b", {}, store.nodeName(member.node)), el("span", {}, member.state === "follower" ? "in sync" : member.state))))],
    confirm: "Move leader",
  });
  if (!answer) return;
  const node = Number(answer.get("node"));
  await attempt(`Moving the leader of ${group.name}…`,
    () => post([store.cluster, "groups", group.key, "leader"], {node}),
    `${store.nodeName(node)} leads ${group.name}`);
}

export async function drain(store, node) {
  const here = [...store.groups.values()].filter(group => group.at.has(node.id));
  const led = here.filter(group => group.leader === node.id).length;
  const answer = await ask(node.drained ? {
    title: `End the drain of ${node.name}`,
    text: ["The node can lead groups and get new members again. In Kubernetes, the operator moves leaders back to it in about a minute."],
    confirm: "End drain",
  } : {
    title: `Drain ${node.name}`,
    text: [
      `It leads ${plural(led, "group")}. Their leaders move to other nodes, and writes pause for a moment.`,
      `Its ${plural(here.length, "member")} keep serving as followers, and it gets no new ones. You can end the drain here. Restarting the node also ends it.`,
    ],
    confirm: `Drain ${node.name}`,
  });
  if (!answer) return;
  await attempt(node.drained ? "Ending the drain…" : `Draining ${node.name}…`,
    () => post([store.cluster, "nodes", node.id], {drain: !node.drained}),
    node.drained ? `${node.name} is no longer drained` : `${node.name} is drained; its leaders are moving to other nodes`);
}

export async function backup(store, group) {
  const size = group.usage?.size;
  const answer = await ask({
    title: `Back up ${group.name}`,
    text: [
      `Downloads all keys with their history as of now${size ? `, about ${bytes(size)}` : ""}. The group keeps serving.`,
      "Anyone with the file can read everything in it.",
    ],
    confirm: "Download",
  });
  if (!answer) return;
  await attempt(`Backing up ${group.name}…`, () => download(store.cluster, group), `The backup of ${group.name} was downloaded`);
}

// A backup can be GiBs, so the browser writes it to disk itself. Only the server can tell how that went.
async function download(cluster, group) {
  const id = crypto.randomUUID();
  el("a", {href: `${address([cluster, "groups", group.key, "backup"])}?download=${id}`, download: `${group.name}.backup`}).click();
  const deadline = Date.now() + DOWNLOAD_START_MILLIS;
  for (;;) {
    await new Promise(resolve => setTimeout(resolve, DOWNLOAD_POLL_MILLIS));
    const {state, error} = await get([cluster, "downloads", id]);
    if (state === "DONE") return;
    if (state === "FAILED") throw new Error(`The backup of ${group.name} failed: ${error}`);
    if (state === "UNKNOWN" && Date.now() > deadline) throw new Error("The browser has not started the download");
  }
}

export async function restore(store, group, fromFile) {
  const name = el("input", {name: "name", required: true, pattern: NAME, maxlength: 63, value: `${group.name}-restored`,
    title: "Small letters, digits and '-', not first or last"});
  const effects = [`Creates a new group from the backup. ${group.name} does not change.`,
    "Revisions continue from the backup: clients that remember newer ones must restart."];
  if (fromFile) {
    const answer = await ask({title: "Restore a backup as a new group", text: effects, confirm: "Create group", fields: [
      field("File of a backup, or of etcdctl snapshot save", el("input", {type: "file", name: "file", required: true})),
      field("Name of the new group", name)]});
    if (!answer) return;
    await attempt("Sending the backup…",
      () => upload([store.cluster, "restore"], {name: answer.get("name")}, answer.get("file")),
      `${answer.get("name")} was created from the backup`);
    return;
  }
  const path = [store.cluster, "groups", group.key]; // the page may show another cluster once the backups are read
  let backups;
  try {
    backups = await get([...path, "backups"]);
  } catch (failure) {
    backups = [];
    effects.splice(0, 2, failure.message);
  }
  if (backups.length === 0) {
    await ask({title: `${group.name} has no stored backups`, cancel: "Close",
      text: [...effects.slice(0, effects.length === 1 ? 1 : 0), "A RaftBackup takes and stores them. The manual's page on backups shows how."]});
    return;
  }
  const choice = el("select", {name: "backup"}, backups.map((one, i) =>
    el("option", {value: i}, `${one.time.replace("T", " ").replace("Z", " UTC")} · revision ${count(one.revision)} · ${bytes(one.bytes)} · ${one.schedule}`)));
  const answer = await ask({title: `Restore a backup of ${group.name}`, text: effects, confirm: "Create RaftGroup",
    fields: [field("Backup", choice), field("Name of the new RaftGroup", name)]});
  if (!answer) return;
  await attempt("Creating the RaftGroup…",
    () => post([...path, "restore"], {backup: backups[answer.get("backup")], name: answer.get("name")}),
    `RaftGroup ${answer.get("name")} was created; it becomes ready once the backup is restored`);
}
