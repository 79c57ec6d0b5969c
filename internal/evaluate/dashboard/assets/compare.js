// Several runs next to each other: the settings in which they differ, their results, and their curves laid over each other.
import * as address from "./address.js";
import { el, swatch } from "./dom.js";
import { Chart } from "./charts.js";
import { column, compared, measured, least, one, span } from "./curves.js";
import { ordered, theme } from "./colors.js";
import { SettingPlots } from "./settings.js";
import * as tables from "./tables.js";

const few = 8; // runs that have colours and names of their own

// Of lists the worst is compared: the pair that swaps least, the rung that accepts least.
const worst = { pair: "lowest pair", rung: "lowest rung" };

export class CompareView {
  constructor(store, ids) {
    this.runs = () => ids.map((id) => store.runs.get(id)).filter(Boolean);
    this.charts = new Map();
    this.plots = new SettingPlots();
    const axis = (value, text) => el("label", {}, el("input", { type: "radio", name: "x", value, checked: value === this.x, onchange: () => address.set({ x: value === "seconds" ? value : null, zoom: null }) }), text);
    this.table = el("section", { class: "card results" });
    this.grid = el("div", { class: "grid" });
    this.element = el("div", {}, el("div", { class: "title" }, el("h2", {}, `${ids.length} runs`), el("div", { class: "toggles", role: "radiogroup", "aria-label": "Horizontal axis" }, axis("step", "by step"), axis("seconds", "by time")),
      ids.length > few ? el("p", { class: "note" }, "From the worst run ", [0, 0.25, 0.5, 0.75, 1].map((t) => swatch(ordered(4 * t, 5))), " to the best, by test NLL. Point at a curve for its name.") : ""),
      this.table, this.plots.element, this.grid);
  }

  get x() { return address.get("x") === "seconds" ? "seconds" : "step"; }

  update() {
    const runs = this.runs(), names = tables.names(runs), colors = this.colors(runs);
    tables.comparison(this.table, runs, names, colors);
    this.plots.update(runs, names, colors);
    const keys = new Set(runs.flatMap(measured));
    for (const key of compared) {
      if (!keys.has(key) || this.charts.has(key)) continue;
      const { title, unit, by, range } = column(key);
      const chart = new Chart({ key, title: by ? `${title}, ${worst[by]}` : title, unit, range, x: () => this.x, span: () => span(this.runs(), this.x), quiet: runs.length > few, curves: () => this.curves(key, by) });
      this.charts.set(key, chart);
      this.grid.append(...compared.map((k) => this.charts.get(k)?.element).filter(Boolean)); // in their order, whichever came first
    }
    for (const c of this.charts.values()) c.update();
  }

  curves(key, by) {
    const runs = this.runs(), names = tables.names(runs), colors = this.colors(runs);
    return runs.map((r, i) => {
      const [x, y] = r.points(by ? least(key) : key, this.x);
      return { ...one(null, key, names[i], colors[i]), x, y, faintly: runs.length <= few };
    });
  }

  // colors are those of the runs. Of many it says which are good: the likeliest has the coldest one.
  colors(runs) {
    const series = theme().series;
    if (runs.length <= few) return runs.map((_, i) => series[i]);
    const rank = runs.map((r, i) => [r.nll ?? Infinity, i]).sort(([a], [b]) => b - a).map(([, i]) => i);
    return runs.map((_, i) => ordered(rank.indexOf(i), runs.length));
  }
}
