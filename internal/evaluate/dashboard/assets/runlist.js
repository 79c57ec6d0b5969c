// The table of runs. It is the whole page if no run is chosen, and otherwise a narrow list next to the chosen ones.
import * as address from "./address.js";
import { Columns } from "./columns.js";
import { el, replace, number, duration, began, clock } from "./dom.js";
import * as results from "./results.js";
import * as rows from "./rows.js";

const around = 15; // rows that the table has above and below the visible ones: of thousands, only these are laid out

export class RunList {
  constructor(store, choose) {
    this.store = store;
    this.choose = choose;
    this.ticked = new Set(); // in the whole table, before they are compared
    this.open = new Set();   // groups
    this.made = new Map();   // rows of the table by key: { row, look, element }
    this.top = el("tr", { class: "gap", "aria-hidden": "true" }, el("td", { colspan: "99" })); // in the place of rows that are not seen
    this.bottom = this.top.cloneNode(true);
    this.search = el("input", { type: "search", "aria-label": "Search runs", value: address.get("search") ?? "", oninput: () => address.set({ search: this.search.value }) });
    this.by = el("select", { "aria-label": "Group runs", onchange: () => address.set({ group: this.by.value }) });
    this.picked = new Columns();
    this.compare = el("button", { type: "button", class: "primary", hidden: true, onclick: () => this.choose([...this.ticked]) });
    this.counted = el("span", { class: "note", role: "status" });
    this.head = el("tr");
    this.body = el("tbody");
    this.scroll = el("div", { class: "runs-scroll", onscroll: () => this.follow() }, el("table", { class: "runs", id: "runs" }, el("thead", {}, this.head), this.body));
    this.element = el("div", { class: "runlist" }, el("div", { class: "tools" }, this.search, el("label", { class: "group" }, "group ", this.by), this.picked.element, this.compare, this.counted), this.scroll, (this.sheets = el("div", { class: "sheets" })));
    new ResizeObserver(() => { if (this.whole) this.update(true, this.chosen); }).observe(this.element);
  }

  // update draws what has changed. whole: the table is all of the page.
  update(whole, chosen) {
    if (!whole) this.ticked = new Set(chosen);
    else if (!this.whole) this.ticked.clear();
    this.element.hidden = this.store.rows.size === 0; // before its width is read
    const room = whole ? this.element.clientWidth : 0;
    const look = [this.store.listed, whole, room, address.get("search"), address.get("group"), address.get("sort"), address.all("column").join(), [...this.ticked].join("\n"), [...this.open].join("\n"), chosen.join("\n")].join("\0");
    if (look === this.look) return;
    [this.look, this.whole, this.chosen] = [look, whole, chosen];
    const search = address.get("search") ?? "";
    if (this.search.value !== search) this.search.value = search; // the browser has gone back
    const all = [...this.store.rows.values()], found = rows.matching(all, search), listed = rows.columnsOf(this.store.columns, this.store.figures, found);
    this.brief = room < 700; // the state is under the name
    this.element.classList.toggle("brief", this.brief);
    const [key, down] = this.order(), every = [rows.byName, ...(this.brief ? [] : [rows.byPhase]), ...listed];
    this.every = every;
    this.columns = whole ? this.picked.of(every, key, room) : [rows.byName];
    const column = [rows.byName, rows.byPhase, ...listed].find((c) => c.key === key);
    const shown = new Set(found), ordered = column ? rows.sorted(found, column, down) : this.store.order.map((id) => this.store.rows.get(id)).filter((r) => shown.has(r));
    this.heads(key, down);
    this.groups(listed.filter((c) => c.setting));
    const by = address.get("group") ?? "sweep";
    this.items = rows.grouped(ordered, by).flatMap((item) => {
      if (!item.group) return [item];
      item.compared = by === "sweep" ? this.store.sweeps.get(item.group) : undefined;
      const places = new Map(results.rankedRuns(item.compared).map((id, i) => [id, i])), place = (row) => places.get(row.id) ?? places.size;
      if (!key) item.rows = rows.sorted(item.rows, rows.byName, false).sort((a, b) => place(a) - place(b));
      return this.open.has(item.group) ? [item, ...item.rows.map((row) => ({ row, within: item.group }))] : [item];
    });
    replace(this.sheets, this.items.filter((item) => whole && item.compared && this.open.has(item.group))
      .map((item) => el("section", { class: "card sheet-of-settings" }, results.sheet(`Settings of ${item.group}`, item.compared))));
    this.widths = [];
    for (const th of this.head.children) th.style.minWidth = "";
    this.draw();
    const excess = this.scroll.scrollWidth - this.scroll.clientWidth;
    if (excess > 1 && whole && !this.brief && this.picked.leaveOut(excess, (c) => this.widths[this.columns.indexOf(c) + 1])) { // the first one is that of the ticks
      this.columns = this.picked.of(every, key, room);
      this.heads(key, down);
      this.draw();
    }
    const n = found.length;
    this.search.placeholder = whole ? "Search: a name, failed, lr=0.01 …" : "Search";
    this.counted.textContent = all.length === 0 || !whole && n === all.length ? "" : n === all.length ? `${number(n)} ${n === 1 ? "run" : "runs"}` : `${number(n)} of ${number(all.length)} runs`;
    this.compare.hidden = !whole || this.ticked.size === 0;
    this.compare.textContent = this.ticked.size > 1 ? `Compare ${this.ticked.size} runs` : "Open the run";
  }

  // order is by which column the rows are sorted, and whether the largest comes first.
  order() {
    const sort = address.get("sort") ?? "";
    return [sort.replace(/^-/, ""), sort.startsWith("-")];
  }

  heads(key, down) {
    const look = this.columns.map((c) => c.key).join() + key + down + this.brief;
    if (look === this.headed) return;
    this.headed = look;
    this.made.clear(); // rows have other cells now
    this.body.replaceChildren(this.top, this.bottom);
    this.height = 0;
    this.widths = [];
    const next = (c) => (c.key !== key ? c.key : down ? "" : `-${c.key}`); // up, down, and back to the newest first
    this.head.replaceChildren(el("th", { class: "tick" }, el("span", { class: "unseen" }, "compare")), ...this.columns.map((c) => el("th", { scope: "col", "aria-sort": c.key === key ? (down ? "descending" : "ascending") : undefined },
      el("button", { type: "button", title: `${c.setting ?? c.title}: sort`, onclick: () => address.set({ sort: next(c) }) }, shortTitle(c, this.every), c.unit ? el("small", {}, ` ${c.unit}`) : "", c.key === key ? (down ? " ↓" : " ↑") : ""))));
  }

  groups(settings) {
    const options = [["sweep", "by sweep"], ["none", "not"], ["phase", "by state"], ["tag", "by tag"], ...settings.slice(0, 20).map((c) => [c.key, `by ${c.setting}`])];
    const now = address.get("group") ?? "sweep", look = options.join() + now;
    if (look === this.grouping) return;
    this.grouping = look;
    this.by.replaceChildren(...options.map(([value, text]) => el("option", { value, selected: value === now }, text)));
  }

  // follow draws other rows while the user scrolls, before the present ones run out.
  follow() {
    const at = this.scroll.scrollTop / (this.height || 36), end = at + this.scroll.clientHeight / (this.height || 36), margin = around / 3;
    if (this.from > 0 && at < this.from + margin || this.to < this.items.length && end > this.to - margin) this.draw();
  }

  // draw puts the rows into the table that are seen, and some around them. Rows that were made are kept as long as they look the same.
  draw() {
    const height = this.height || 36, from = Math.max(0, Math.min(Math.floor(this.scroll.scrollTop / height), this.items.length) - around);
    const shown = this.items.slice(from, from + Math.ceil(Math.max(this.scroll.clientHeight, 600) / height) + 2 * around);
    [this.from, this.to] = [from, from + shown.length];
    const now = shown.map((item, i) => {
      const element = this.rowOf(item);
      element.setAttribute("aria-rowindex", String(from + i + 2));
      return element;
    });
    const stays = new Set(now);
    for (const e of [...this.body.children]) if (!stays.has(e) && e !== this.top && e !== this.bottom) e.remove();
    let next = this.top.nextSibling;
    for (const e of now) { // what is in its place is not touched: it may have the focus
      if (e === next) next = next.nextSibling;
      else this.body.insertBefore(e, next);
    }
    this.scroll.firstChild.setAttribute("aria-rowcount", String(this.items.length + 1));
    if (!this.height && now.length > 0) this.height = (now.at(-1).offsetTop + now.at(-1).offsetHeight - now[0].offsetTop) / now.length;
    const gap = (row, rows) => { row.hidden = rows <= 0; row.firstChild.style.height = `${rows * (this.height || 36)}px`; };
    gap(this.top, from);
    gap(this.bottom, this.items.length - from - shown.length);
    const widths = [...this.head.children].map((th) => th.getBoundingClientRect().width); // not rounded: their sum would be wider than the table
    widths.forEach((wide, i) => { if (wide > (this.widths[i] ?? 0)) this.head.children[i].style.minWidth = `${this.widths[i] = wide}px`; }); // columns do not jump while the user scrolls
  }

  // rowOf is the element of a run or a group. It is made again when it looks different, and keeps the focus.
  rowOf(item) {
    const key = item.group ? `group ${item.group}` : `${item.within ?? ""}\n${item.row.id}`;
    const look = item.group ? `${item.rows.map((r) => this.store.changed.get(r.id)).join()} ${this.open.has(item.group)} ${item.rows.filter((r) => this.ticked.has(r.id)).length} ${this.chosen.length > 0} ${item.compared?.at}`
      : `${this.store.changed.get(item.row.id)} ${this.ticked.has(item.row.id)} ${this.chosen.includes(item.row.id)} ${this.columns.map((c) => c.write?.(c.of(item.row))).join()}`;
    const before = this.made.get(key);
    if (before?.look === look) return before.element;
    const element = item.group ? this.groupRow(item) : this.runRow(item), parts = "a, button, input";
    const place = [...(before?.element.querySelectorAll(parts) ?? [])].indexOf(document.activeElement);
    this.made.set(key, { look, element });
    if (before?.element.isConnected) before.element.replaceWith(element);
    if (place >= 0) element.querySelectorAll(parts)[place]?.focus({ preventScroll: true });
    return element;
  }

  tick(ids, on) {
    for (const id of ids) on ? this.ticked.add(id) : this.ticked.delete(id);
    if (this.whole) this.update(true, this.chosen);
    else this.choose([...this.ticked]);
  }

  runRow({ row, within }) {
    const tick = el("input", { type: "checkbox", checked: this.ticked.has(row.id), "aria-label": `Compare ${row.name}`, onchange: () => this.tick([row.id], tick.checked) });
    const element = el("tr", { class: [phaseClass(row.phase), within ? "within" : ""].join(" "), "aria-current": this.chosen.includes(row.id) ? "true" : undefined }, el("td", { class: "tick" }, tick),
      this.columns.map((c) => this.cell(c, row, within)));
    return element;
  }

  cell(c, row, within) {
    const d = rows.details(row), value = c.of(row);
    switch (c.key) {
      case "name": return el("td", { class: "name" }, el("a", { href: address.href([row.id]), title: row.id }, within === d.sweep ? row.name : rows.fullName(row)), rows.tagsOf(row).map((t) => el("span", { class: "tag" }, t)),
        !this.brief ? (d.note ? el("small", { title: d.note }, d.note) : "") : el("small", {}, [state(row), !this.whole && results.valueOf(row, "nll") !== undefined ? `NLL ${results.textOf(row, "nll")}` : ""].filter(Boolean).join(", ")));
      case "phase": return el("td", { class: "state" }, el("span", { class: `phase ${phaseClass(row.phase)}` }, state(row)), d.why ? el("small", { title: d.why }, d.why.replace(/^(stopped|interrupted):? /, "")) : "");
      case "started": return el("td", { title: clock(value) }, began(value));
      default: return el("td", { "data-key": c.key, title: typeof value === "string" ? value : results.missingOf(row, c.key) }, textOf(c, row));
    }
  }

  // groupRow is a group folded into one row: how its runs are, and of a sweep the means of the setting with the first rank, unless the search hides it.
  groupRow({ group, rows: of, compared }) {
    const open = this.open.has(group), ids = of.map((r) => r.id);
    const top = compared?.settings?.find((s) => s.rank === 1 && (s.runs ?? []).every((id) => ids.includes(id))), seeds = top ? of.filter((r) => top.runs?.includes(r.id)) : of;
    const tick = el("input", { type: "checkbox", checked: ids.every((id) => this.ticked.has(id)), indeterminate: ids.some((id) => this.ticked.has(id)) && !ids.every((id) => this.ticked.has(id)), "aria-label": `Compare the runs of ${group}`, onchange: () => this.tick(ids, tick.checked) });
    return el("tr", { class: "folded", "aria-current": !open && ids.some((id) => this.chosen.includes(id)) ? "true" : undefined }, el("td", { class: "tick" }, tick), this.columns.map((c) => {
      if (c.key === "name") return el("td", { class: "name" }, el("button", { type: "button", "aria-expanded": String(open), onclick: () => { open ? this.open.delete(group) : this.open.add(group); this.update(this.whole, this.chosen); } }, group), el("small", {}, `${of.length} ${of.length === 1 ? "run" : "runs"}${this.brief ? `, ${rows.phases(of)}` : ""}`));
      if (c.key === "phase") return el("td", { class: "state" }, rows.phases(of));
      if (c.key === "started") return el("td", {}, began(of.map(c.of).filter(Boolean).sort()[0]));
      if (c.key === "seconds") return el("td", {}, duration(of.reduce((sum, r) => sum + (c.of(r) ?? 0), 0)));
      const title = top && `of ${top.name}, the best setting`;
      if (c.figure) return el("td", { title }, top && c.key === compared.by ? el("span", { class: "note" }, "best setting ") : "", top?.cells[c.key]);
      if (!c.setting || seeds.length === 0) return el("td");
      const values = new Set(seeds.map(c.of));
      return el("td", { title }, values.size === 1 ? textOf(c, seeds[0]) : el("span", { class: "note" }, `${values.size} values`));
    }));
  }
}

// textOf is what a row has in a column.
function textOf(column, row) {
  const value = column.of(row);
  return column.figure ? results.textOf(row, column.key) : column.setting ? column.write(value) : typeof value === "number" ? number(value) : value ?? "–";
}

const phaseClass = (phase) => (/^[a-z]+$/.test(phase) ? phase : "");

const state = (row) => (row.phase === "running" && row.steps ? `${Math.floor((100 * row.step) / row.steps)} %` : rows.phaseName(row.phase));

// shortTitle is the last part of a setting's key where that is enough to tell it from all columns, also from those that are left out.
function shortTitle(column, all) {
  const last = (c) => (c.setting ? c.setting.split(".").at(-1) : c.title);
  return column.setting && all.filter((c) => last(c) === last(column)).length === 1 ? last(column) : column.title;
}
