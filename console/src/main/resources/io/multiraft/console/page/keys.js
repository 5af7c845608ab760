// The keys of a group as a tree, read part by part and followed live, with the value of the one that is open.

import {decode, encode, toBytes, toName, toText} from "./bytes.js";
import {ask, attempt, field} from "./dialog.js";
import {el, setText} from "./dom.js";
import {bytes as size, count, plural, time} from "./format.js";
import {address, get, post} from "./server.js";
import {describe} from "./value.js";

const REFRESH_MILLIS = 300;
const RETRY_MILLIS = 2000;
const MAX_PENDING = 10_000; // changes; a page that is not seen gets no frames

export class Keys {
  #path;
  #readOnly;
  #tree;
  #value;
  #news;
  #prefix;
  #root;
  #open = null; // the key whose value is shown
  #openChanged = false;
  #shown = 0; // revision of the value that is shown
  #reads = 0; // of values; only the latest is shown
  #editing = false;
  #closed = false;
  #source = null;
  #listing = new AbortController(); // ends what is read of another prefix
  #pending = []; // changes for the next frame
  #frame = null;
  #stale = new Set();
  #timer = null;
  #visible = () => document.hidden ? this.#unfollow() : this.#follow();

  constructor(host, path, readOnly) {
    this.#path = path;
    this.#readOnly = readOnly;
    this.#prefix = el("input", {type: "text", placeholder: "Prefix, such as /registry/pods/", spellcheck: "false", autocomplete: "off", "aria-label": "Prefix",
      onchange: () => this.#begin()});
    this.#news = el("span", {class: "news", role: "status"});
    this.#tree = el("div", {class: "tree", role: "tree", "aria-label": "Keys", onkeydown: event => this.#key(event), onclick: event => this.#click(event)});
    this.#value = el("div", {class: "value"});
    host.replaceChildren(
      el("div", {class: "tools"}, this.#prefix, readOnly ? null : el("button", {type: "button", onclick: () => this.#create()}, "New key")),
      this.#tree, this.#news, this.#value);
    document.addEventListener("visibilitychange", this.#visible);
    this.#begin();
  }

  close() {
    this.#closed = true;
    document.removeEventListener("visibilitychange", this.#visible);
    clearTimeout(this.#timer);
    this.#listing.abort();
    this.#unfollow();
  }

  // Shows the keys below the prefix.
  #begin() {
    this.#listing.abort();
    this.#listing = new AbortController();
    this.#root = {key: encode(toBytes(this.#prefix.value)), level: 0, host: this.#tree, entries: new Map(), pages: 1};
    this.#tree.replaceChildren();
    this.#follow();
  }

  // The keys are read once their changes are followed, so none is missed between.
  #follow() {
    this.#unfollow();
    const source = this.#source = new EventSource(`${address([...this.#path, "changes"])}?${new URLSearchParams({prefix: this.#root.key})}`);
    source.onopen = () => {
      setText(this.#news, "Live: changes appear as they happen");
      this.#openChanged = this.#open !== null;
      this.#markStale(this.#root);
      this.#readSoon(0);
    };
    source.onerror = () => {
      setText(this.#news, "Not live at present");
      if (source.readyState !== EventSource.CLOSED) return; // the browser tries again
      this.#load(this.#root); // shows the keys nevertheless, or why not
      setTimeout(() => source === this.#source && this.#follow(), RETRY_MILLIS);
    };
    source.addEventListener("changes", event => this.#queue(JSON.parse(event.data)));
  }

  #unfollow() {
    this.#source?.close();
    this.#source = null;
    this.#takePending(); // following again reads everything
  }

  // Marks a folder and those in it that are open.
  #markStale(folder) {
    this.#stale.add(folder);
    for (const row of folder.entries.values()) {
      if (row.children) this.#markStale(row);
    }
  }

  // Reads a folder: one reading after the other, as an older answer must not come last.
  #load(folder) {
    return folder.reading = Promise.resolve(folder.reading).then(() => this.#read(folder));
  }

  // Reads as many pages as the user has asked for.
  async #read(folder) {
    const isShown = () => folder === this.#root || folder.element?.isConnected;
    try {
      const entries = [];
      let from = "";
      for (let page = 0; isShown() && (page === 0 || from) && page < folder.pages; page++) {
        const listing = await get([...this.#path, "keys"], {prefix: folder.key, from}, this.#listing.signal);
        entries.push(...listing.entries);
        from = listing.next;
      }
      if (isShown()) this.#merge(folder, entries, from !== "");
      return true;
    } catch (failure) {
      if (!isShown() || this.#closed) return true;
      if (folder === this.#root && folder.entries.size === 0) {
        folder.host.replaceChildren(el("p", {class: "problem"}, failure.message));
      } else {
        setText(this.#news, failure.message);
      }
      return false;
    }
  }

  // Rows that stay keep their focus and open folders.
  #merge(folder, entries, hasMore) {
    const seen = new Map(entries.map(entry => {
      const row = folder.entries.get(entry.key) ?? this.#row(folder, entry);
      this.#fill(row, entry);
      return [entry.key, row];
    }));
    for (const [key, row] of folder.entries) {
      if (!seen.has(key)) {
        row.element.remove();
        row.children?.remove();
      }
    }
    folder.entries = seen;
    if (folder.parent && seen.size === 0) this.#readSoon(REFRESH_MILLIS, folder.parent); // has this folder no more
    folder.more?.remove();
    folder.more = hasMore ? el("button", {type: "button", class: "more", onclick: () => this.#more(folder)}, "More") : null;
    const elements = [...folder.entries.values()].flatMap(row => row.children ? [row.element, row.children] : [row.element]);
    if (folder.more) elements.push(folder.more);
    if (folder === this.#root && elements.length === 0) {
      elements.push(el("p", {class: "none"}, this.#prefix.value ? "No key begins with this prefix." : "This group has no keys yet."));
    }
    arrange(folder.host, elements);
    if (!this.#tree.querySelector("[tabindex='0']")) this.#tree.querySelector(".key")?.setAttribute("tabindex", 0);
  }

  #more(folder) {
    folder.pages++;
    this.#load(folder);
  }

  #row(folder, entry) {
    const name = toName(decode(entry.key).subarray(decode(folder.key).length)) || "(the prefix itself)";
    const element = el("div", {class: "key", role: "treeitem", tabindex: -1, "aria-level": folder.level + 1, "data-key": entry.key},
      el("i"), el("span", {}, name), el("small"));
    element.style.paddingInlineStart = `${8 + folder.level * 16}px`;
    const row = {element, key: entry.key, level: folder.level + 1, isFolder: entry.keys > 0, entries: new Map(), pages: 1, parent: folder};
    element.row = row;
    if (row.isFolder) element.setAttribute("aria-expanded", "false");
    return row;
  }

  #fill(row, entry) {
    if (entry.modRevision < row.modRevision) return; // a change was told while the folder was read
    row.modRevision = entry.modRevision;
    setText(row.element.lastElementChild, entry.keys ? plural(entry.keys, "key") : entry.version > 1 ? `version ${count(entry.version)}` : "");
  }

  async #toggle(row, open) {
    row.element.setAttribute("aria-expanded", open);
    if (row.children) {
      row.children.hidden = !open;
    } else if (open) {
      row.children = row.host = el("div", {role: "group"});
      row.element.after(row.children);
      if (!await this.#load(row)) this.#readSoon(RETRY_MILLIS, row);
    }
  }

  #click(event) {
    const row = event.target.closest(".key")?.row;
    if (row) this.#enter(row);
  }

  #enter(row) {
    this.#focus(row.element);
    if (row.isFolder) {
      this.#toggle(row, row.element.getAttribute("aria-expanded") !== "true");
    } else {
      this.#show(row.key);
    }
  }

  #focus(element) {
    this.#tree.querySelector("[tabindex='0']")?.setAttribute("tabindex", -1);
    element.setAttribute("tabindex", 0);
    element.focus();
  }

  #key(event) {
    const row = event.target.row;
    if (!row) return;
    const shown = [...this.#tree.querySelectorAll(".key")].filter(element => element.offsetParent);
    const at = shown.indexOf(row.element);
    const open = row.element.getAttribute("aria-expanded") === "true";
    const go = element => element && this.#focus(element);
    const work = {
      ArrowDown: () => go(shown[at + 1]),
      ArrowUp: () => go(shown[at - 1]),
      Home: () => go(shown[0]),
      End: () => go(shown.at(-1)),
      ArrowRight: () => row.isFolder && !open ? this.#toggle(row, true) : go(shown[at + 1]),
      ArrowLeft: () => open ? this.#toggle(row, false) : go(row.parent.element),
      Enter: () => this.#enter(row),
      " ": () => this.#enter(row),
    }[event.key];
    if (work) {
      event.preventDefault();
      work();
    }
  }

  #queue(changes) {
    for (const change of changes) this.#pending.push(change);
    if (this.#pending.length >= MAX_PENDING) {
      this.#apply(this.#takePending());
    } else {
      this.#frame ??= requestAnimationFrame(() => this.#apply(this.#takePending()));
    }
  }

  #takePending() {
    cancelAnimationFrame(this.#frame);
    this.#frame = null;
    return this.#pending.splice(0);
  }

  // Changed keys light up; a folder with new or deleted keys is read again.
  #apply(changes) {
    const last = changes.at(-1);
    setText(this.#news, `${time(Date.now())}  ${last.version ? "put" : "delete"} ${toName(decode(last.key))}`);
    const rows = [...this.#tree.querySelectorAll(".key")].map(element => element.row);
    // "a/" can be a key and a folder
    const keys = new Map(rows.filter(row => !row.isFolder).map(row => [row.key, row]));
    const folderOf = folderFinder(this.#root, rows);
    const lit = new Set();
    for (const {key, version, revision} of changes) {
      const row = keys.get(key);
      if (row && version) {
        this.#fill(row, {version, modRevision: revision});
        lit.add(row.element);
      }
      if (!row || version <= 1) {
        // a folder's number of keys comes with the folder above
        for (let folder = folderOf(key); folder; folder = folder.parent) this.#stale.add(folder);
      }
      if (key === this.#open) {
        this.#openChanged = version > 0;
        if (!version && !this.#editing) this.#showNone("The key no longer exists");
      }
    }
    light([...lit]);
    this.#readSoon();
  }

  // Reads what changed, and once more what changes meanwhile.
  #readSoon(millis = REFRESH_MILLIS, ...folders) {
    folders.forEach(folder => this.#stale.add(folder));
    this.#timer ??= setTimeout(() => this.#readChanged(), millis);
  }

  async #readChanged() {
    const folders = [...this.#stale];
    this.#stale.clear();
    if (this.#openChanged && !this.#editing) this.#show(this.#open, true);
    this.#openChanged = false;
    const failed = [];
    for (const folder of folders) {
      if (!await this.#load(folder)) failed.push(folder);
    }
    this.#timer = null;
    if (this.#closed) return;
    if (failed.length > 0) {
      this.#readSoon(RETRY_MILLIS, ...failed);
    } else if (this.#openChanged || this.#stale.size > 0) {
      this.#readSoon();
    }
  }

  async #show(key, isNews = false) {
    const read = ++this.#reads;
    this.#open = key;
    this.#editing = false;
    if (!isNews) this.#shown = 0;
    for (const element of this.#tree.querySelectorAll(".key")) element.setAttribute("aria-selected", element.dataset.key === key);
    let stored;
    try {
      stored = await get([...this.#path, "key"], {key});
    } catch (failure) {
      if (read === this.#reads) this.#showNone(failure.message);
      return;
    }
    if (read !== this.#reads || this.#editing || stored.modRevision === this.#shown) return;
    this.#shown = stored.modRevision;
    const bytes = decode(stored.value);
    const {kind, text, content} = describe(bytes);
    const facts = [kind, size(bytes.length), `version ${count(stored.version)}`, `revision ${count(stored.modRevision)}`, stored.lease && `lease ${stored.lease}`];
    this.#value.replaceChildren(
      el("header", {},
        el("h3", {}, toName(decode(key))),
        this.#readOnly ? null : el("div", {class: "actions"},
          text === null || !lineEnd(text) ? null : el("button", {type: "button", onclick: () => this.#edit(stored, text)}, "Edit"),
          el("button", {type: "button", onclick: () => this.#delete(stored)}, "Delete"))),
      el("p", {class: "facts"}, facts.filter(Boolean).join(" · ")),
      el("pre", {tabindex: 0}, content));
    if (isNews) light([this.#value]);
  }

  #showNone(...text) {
    this.#reads++;
    this.#shown = 0;
    this.#value.replaceChildren(...text.map(line => el("p", {class: "none"}, line)));
  }

  #edit(stored, text) {
    this.#editing = true;
    const area = el("textarea", {spellcheck: "false", "aria-label": "Value"});
    area.value = text;
    const save = async () => {
      const value = toBytes(area.value.replaceAll("\n", lineEnd(text)));
      const answer = await ask({title: "Replace the value?", confirm: "Put", text: [
        `Writes ${size(value.length)} to ${toName(decode(stored.key))}, replacing version ${count(stored.version)}.`,
        "Nothing is written if somebody else has changed it meanwhile."]});
      if (answer && await attempt("Writing…", () => post([...this.#path, "put"], {key: stored.key, value: encode(value), expected: stored.modRevision}), "Written")
        && this.#open === stored.key) {
        this.#show(stored.key);
      }
    };
    this.#value.querySelector("pre").replaceWith(area);
    this.#value.querySelector(".actions").replaceChildren(
      el("button", {type: "button", class: "primary", onclick: save}, "Put"),
      el("button", {type: "button", onclick: () => this.#show(stored.key)}, "Cancel"));
    area.focus();
  }

  async #delete(stored) {
    const name = toName(decode(stored.key));
    const answer = await ask({title: "Delete this key?", confirm: "Delete", danger: true, text: [
      `Deletes ${name}. Clients see that immediately.`, "Nothing is deleted if somebody else has changed it meanwhile."]});
    if (answer && await attempt("Deleting…", () => post([...this.#path, "delete"], {key: stored.key, expected: stored.modRevision}), `Deleted ${name}`)
      && this.#open === stored.key) {
      this.#open = null;
      this.#openChanged = false;
      this.#showNone();
    }
  }

  async #create() {
    const answer = await ask({title: "New key", confirm: "Put", text: ["Writes the key unless it exists already."], fields: [
      field("Key", el("input", {name: "key", required: true, value: toText(decode(this.#root.key)) ?? "", spellcheck: "false", autocomplete: "off"})),
      field("Value", el("textarea", {name: "value", rows: 6, spellcheck: "false"}))]});
    if (!answer) return;
    const key = encode(toBytes(answer.get("key")));
    // a form sends line ends as in mail
    const value = encode(toBytes(answer.get("value").replaceAll("\r\n", "\n")));
    if (await attempt("Writing…", () => post([...this.#path, "put"], {key, value, expected: 0}), `Written ${answer.get("key")}`)) this.#show(key);
  }
}

// How the lines of a text end, which a text area forgets; null if that cannot be restored.
function lineEnd(text) {
  if (!text.includes("\r")) return "\n";
  return /[\r\n]/.test(text.replaceAll("\r\n", "")) ? null : "\r\n";
}

// Puts elements in order and removes others. What is at its place is not touched, as it may have the focus.
function arrange(host, elements) {
  let at = host.firstChild;
  for (const element of elements) {
    if (element === at) {
      at = at.nextSibling;
    } else {
      host.insertBefore(element, at);
    }
  }
  while (at) {
    const next = at.nextSibling;
    at.remove();
    at = next;
  }
}

// Returns a function that finds the innermost folder that was read and would have a key. Rows are in the tree's order.
function folderFinder(root, rows) {
  const folders = rows.filter(row => row.children).map(row => ({row, prefix: atob(row.key)}));
  return key => {
    const text = atob(key);
    return folders.findLast(({prefix}) => text.startsWith(prefix))?.row ?? root;
  };
}

function light(elements) {
  elements.forEach(element => element.classList.remove("lit"));
  void elements[0]?.offsetWidth; // one layout starts all animations again
  elements.forEach(element => element.classList.add("lit"));
}
