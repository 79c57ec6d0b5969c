// Several runs next to each other: the server's comparison, their results, and their curves laid over each other.
import * as address from "./address.js";
import { el, replace, swatch } from "./dom.js";
import { Chart } from "./charts.js";
import { column, compared, measured, least, span } from "./curves.js";
import { ordered, theme } from "./colors.js";
import { rankedRuns, sheet } from "./results.js";
import { SettingPlots } from "./settings.js";
import * as tables from "./tables.js";

const few = 8; // runs that have colours and names of their own

// Of lists the worst is compared: the pair that swaps least, the rung that accepts least.
const worst = { pair: "lowest pair", rung: "lowest rung" };

// Curves whose meaning depends on the kind of loss: each kind has a chart of its own.
const ofLoss = ["loss", "test_loss"];
const kindOf = (run, key) => (ofLoss.includes(key) && run.about?.settings?.find((s) => s.key === "loss.kind")?.value) || "";

export class CompareView {
  constructor(store, ids) {
    this.chosen = () => ids.map((id) => store.runs.get(id)).filter(Boolean);
    this.runs = () => this.chosen().filter((r) => r.row);
    this.store = store;
    this.charts = new Map();
    this.plots = new SettingPlots();
    const axis = (value, text) => el("label", {}, el("input", { type: "radio", name: "x", value, checked: value === this.x, onchange: () => address.set({ x: value === "seconds" ? value : null, zoom: null }) }), text);
    this.faults = el("div", { class: "verdict bad", role: "status" });
    this.sheet = el("section", { class: "card sheet-of-settings" }, el("p", { class: "empty" }, "Loading."));
    this.table = el("section", { class: "card results", hidden: true });
    this.grid = el("div", { class: "grid" });
    this.element = el("div", {}, el("div", { class: "title" }, el("h2", {}, `${ids.length} runs`), el("div", { class: "toggles", role: "radiogroup", "aria-label": "Horizontal axis" }, axis("step", "by step"), axis("seconds", "by time")),
      this.scale = el("p", { class: "note", hidden: true }, "From the worst setting ", [0, 0.25, 0.5, 0.75, 1].map((t) => swatch(ordered(4 * t, 5))), " to the best; grey ones are not ranked. Point at a curve for its name.")),
      this.faults, this.sheet, this.table, this.plots.element, this.grid);
  }

  get x() { return address.get("x") === "seconds" ? "seconds" : "step"; }

  update() {
    const runs = this.runs(), table = (this.compared = this.store.compared ?? this.compared); // what is drawn stays until the server sends it again
    const names = tables.names(runs), colors = this.colors(runs);
    replace(this.faults, this.chosen().filter((r) => r.fault).map((r) => el("p", {}, r.fault)));
    this.scale.hidden = runs.length <= few || rankedRuns(table).length === 0;
    this.sheet.hidden = runs.length === 0 && this.faults.hasChildNodes() || runs.length > 0 && !runs.some((r) => r.row.details?.summary);
    this.table.hidden = !table || runs.length === 0;
    if (!this.table.hidden) {
      replace(this.sheet, ...sheet("Settings", table));
      tables.eachRun(this.table, runs, names, colors, table);
      this.plots.update(runs, names, colors, table);
    }
    const keys = new Set(runs.flatMap(measured)), before = this.charts;
    if (keys.size === 0) return; // what is drawn stays until the server sends it again
    this.charts = new Map(compared.filter((key) => keys.has(key)).flatMap((key) => {
      const kinds = [...new Set(runs.filter((r) => r.keys.has(key)).map((r) => kindOf(r, key)))];
      return kinds.map((kind) => {
        const id = kinds.length > 1 ? `${key}.${kind}` : key;
        return [id, before.get(id) ?? this.chart(id, key, kinds.length > 1 ? kind : undefined)];
      });
    }));
    if ([...before.keys()].join() !== [...this.charts.keys()].join()) this.grid.replaceChildren(...[...this.charts.values()].map((c) => c.element));
    for (const c of this.charts.values()) c.update();
  }

  // chart draws a key for the runs with a kind of loss, or without one for all.
  chart(id, key, kind) {
    const { title, unit, by, range } = column(key);
    return new Chart({ key: id, title: [title, worst[by], kind].filter(Boolean).join(", "), unit, range, x: () => this.x, span: () => span(this.runs(), this.x), quiet: this.runs().length > few, curves: () => {
      const runs = this.runs(), names = tables.names(runs), colors = this.colors(runs);
      return runs.flatMap((r, i) => {
        if (kind !== undefined && kindOf(r, key) !== kind) return [];
        const [x, y] = r.points(by ? least(key) : key, this.x);
        return { name: names[i], color: colors[i], x, y, faintly: runs.length <= few };
      });
    } });
  }

  // colors are those of the runs. Of many it says which are good: the seeds of the best setting have the coldest one.
  colors(runs) {
    const { series, muted } = theme(), ranked = (this.compared?.settings ?? []).filter((s) => s.rank);
    if (runs.length <= few || ranked.length === 0) return runs.map((_, i) => series[i % series.length]);
    const colors = new Map(ranked.flatMap((s, i) => (s.runs ?? []).map((id) => [id, ordered(ranked.length - 1 - i, ranked.length)])));
    return runs.map((r) => colors.get(r.id) ?? muted);
  }
}
