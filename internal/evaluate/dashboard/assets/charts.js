// Curves over the steps, drawn by uPlot. What is shown of a chart is what its options say:
//   key (by which the address knows it), title, unit, hint() (what will appear where there is nothing yet), range (of the y axis),
//   span() (first and last step of the runs: charts next to each other then have one scale)
//   curves(): [{ name, color, x, y }] at each update; faintly: false where only the mean of a noisy one is drawn
// The address has what a person has chosen: the steps that are zoomed to, for all charts, and the axis, the smoothing and the hidden curves of each.
import * as address from "./address.js";
import { el, number, swatch } from "./dom.js";
import { smoothed, smoothings } from "./curves.js";
import { theme } from "./colors.js";
import { menu, save, fileName } from "./menu.js";
import * as figure from "./figure.js";
import { pdf } from "./pdf.js";

const sync = "steps"; // all charts show the same step
const height = 196;    // of a chart, as in style.css

// zoomed are the steps that the address says; null: all.
function zoomed() {
  const [from, to] = (address.get("zoom") ?? "").split("..").map(Number);
  return to > from ? [from, to] : null;
}

export class Chart {
  constructor(options) {
    this.options = options;
    this.legend = el("ul", { class: "legend" });
    this.scale = el("button", { type: "button", class: "small", title: "Switch between a linear and a logarithmic axis", onclick: () => this.choose("log", !this.log) }, "log");
    this.whole = el("button", { type: "button", class: "small", hidden: true, onclick: () => this.zoom(null) }, "all steps");
    this.menu = menu(`Menu of the chart ${options.title}`, "⋯", (close) => this.choices(close));
    this.plot = el("div", { class: "plot", tabindex: "0", role: "img", onkeydown: (e) => this.key(e) });
    this.note = el("p", { class: "note" });
    this.place = el("span", { class: "note" });
    this.element = el("section", { class: "card chart" },
      el("div", { class: "head" }, el("h3", {}, options.title, options.unit ? el("span", { class: "unit" }, ` ${options.unit}`) : ""), this.place, this.whole, this.scale, this.menu),
      this.plot, this.legend, this.note);
    new ResizeObserver(() => this.fit()).observe(this.plot);
  }

  // chosen is what the address says of this chart: log=KEY, smooth=KEY:2.
  get log() { return this.positive && address.all("log").includes(this.options.key); }
  get smoothing() {
    const mine = address.all("smooth").find((s) => s.startsWith(`${this.options.key}:`));
    return smoothings[mine ? +mine.split(":").at(-1) : 1] ? +(mine?.split(":").at(-1) ?? 1) : 1;
  }

  choose(what, value) {
    const key = this.options.key, others = address.all(what).filter((v) => v.split(":")[0] !== key);
    address.set({ [what]: value === true ? [...others, key] : value === false || value === 1 ? others : [...others, `${key}:${value}`] });
  }

  // choices are the content of the menu.
  choices(close) {
    const axis = el("label", {}, el("input", { type: "checkbox", checked: this.log, disabled: !this.positive, onchange: (e) => this.choose("log", e.target.checked) }), "logarithmic axis");
    const smoothing = el("label", {}, "smoothing ", el("select", { onchange: (e) => this.choose("smooth", +e.target.value) }, smoothings.map(([name], i) => el("option", { value: String(i), selected: i === this.smoothing }, name))));
    const as = (kind, text) => el("button", { type: "button", class: "small", onclick: () => { close(); this.save(kind); } }, text);
    return [axis, smoothing, el("div", { class: "formats", role: "group", "aria-label": "Save the chart as" }, "save as ", as("png", "PNG"), as("svg", "SVG"), as("pdf", "PDF"), as("csv", "CSV"))];
  }

  // save gives the chart as a file, as it is shown; as CSV the values of the curves, without smoothing.
  async save(kind) {
    const xLabel = this.across, name = `${fileName([document.querySelector("h2")?.textContent, this.options.title].filter(Boolean).join(" "))}.${kind}`;
    if (kind === "csv") return save(name, figure.csv(xLabel, this.options.curves().filter((c) => c.x.length > 0)), "text/csv");
    const { x, y } = this.chart.scales;
    const drawn = figure.draw({ title: this.options.title, unit: this.options.unit, xLabel, curves: this.curves.filter((c) => !this.hides(c)), x: [x.min, x.max], y: [y.min, y.max], log: this.log });
    if (kind === "svg") return save(name, figure.svg(drawn), "image/svg+xml");
    return kind === "png" ? save(name, await figure.png(drawn)) : save(name, await pdf(drawn), "application/pdf");
  }

  update() {
    const raw = this.options.curves().filter((c) => c.x.length > 0), share = smoothings[this.smoothing][1];
    this.curves = raw.flatMap((c) => smoothed(c, share));
    this.positive = !this.options.range && this.curves.length > 0 && this.curves.every((c) => c.y.every((v) => v > 0));
    const hint = this.options.hint?.();
    this.element.hidden = this.curves.length === 0 && !hint;
    const bare = this.curves.length === 0;
    this.plot.hidden = this.legend.hidden = this.menu.hidden = bare;
    this.scale.hidden = bare || !this.positive || !this.log && !wide(this.curves);
    this.scale.setAttribute("aria-pressed", String(this.log));
    if (bare) {
      this.place.textContent = "";
      this.note.textContent = hint ?? "";
      return;
    }
    this.data = joined(this.curves);
    this.hidden = new Set(address.all("hide"));
    const shape = this.curves.map((c) => c.name + this.hides(c)).join("\n") + this.log + this.across;
    if (!this.chart || shape !== this.shape) {
      this.shape = shape;
      this.build();
    } else {
      this.chart.setData(this.data, false);
      this.frame();
    }
    this.values();
    this.describe();
  }

  // across is the name of the horizontal axis.
  get across() { return this.options.x?.() === "seconds" ? "seconds" : "step"; }

  hides(curve) { return this.hidden.has(`${this.options.key}:${curve.of ?? curve.name}`); }

  build() {
    this.chart?.destroy();
    const c = theme(), font = "11px system-ui, sans-serif";
    const axis = { stroke: c.muted, grid: { stroke: c.grid, width: 1 }, ticks: { show: false }, font };
    this.chart = new uPlot({
      width: this.plot.clientWidth || 300, height, padding: [10, 16, 0, 0], legend: { show: false },
      cursor: { sync: { key: sync }, drag: { x: true, y: false, setScale: false }, points: { size: 6, show: !this.options.quiet }, focus: { prox: this.options.quiet ? 12 : -1 } },
      focus: { alpha: this.options.quiet ? 0.25 : 1 }, // of many curves the one under the pointer stands out, and is named
      scales: { x: { time: false, auto: false }, y: { auto: false, distr: this.log ? 3 : 1 } },
      axes: [{ ...axis, size: 20, space: 60, label: this.across, labelFont: font, labelSize: 15, labelGap: 0, values: (_, ticks) => ticks.map(short) }, { ...axis, size: 52, values: (_, ticks) => ticks.map((v) => (v === null ? "" : short(v))) }],
      series: [{}, ...this.curves.map((s) => ({
        label: s.name, stroke: s.color, width: s.faint ? 1 : 1.75, alpha: s.faint ? 0.3 : 1, spanGaps: true, show: !this.hides(s),
        points: { show: s.x.length < 30, size: 4 },
      }))],
      hooks: {
        setCursor: [() => this.values()],
        setSeries: [(u, i) => { this.pointed = this.options.quiet && i ? this.curves[i - 1]?.name : ""; }],
        setSelect: [(u) => {
          if (u.select.width > 4) this.zoom([u.posToVal(u.select.left, "x"), u.posToVal(u.select.left + u.select.width, "x")]);
          u.setSelect({ left: 0, top: 0, width: 0, height: 0 }, false);
        }],
      },
    }, this.data, this.plot);
    this.chart.over.addEventListener("dblclick", () => this.zoom(null));
    this.names();
    this.frame();
  }

  // names makes the legend, whose buttons hide curves.
  names() {
    this.figures = [];
    if (this.options.quiet) return; // too many to be read
    const shown = this.curves.filter((c) => !c.faint), focused = [...this.legend.querySelectorAll("button")].indexOf(document.activeElement);
    this.legend.replaceChildren(...shown.map((c) => {
      const value = el("span", { class: "value" }), alone = shown.length === 1; // the title says what it is
      this.figures.push([this.curves.indexOf(c), value]);
      return el("li", {}, el("button", { type: "button", "aria-pressed": String(!this.hides(c)), title: "Show or hide", "aria-label": alone ? `${c.name}: show or hide` : undefined, onclick: () => {
        address.toggle("hide", `${this.options.key}:${c.name}`, !this.hides(c));
      } }, swatch(c.color), alone ? "" : `${c.name} `, value));
    }));
    this.legend.querySelectorAll("button")[focused]?.focus();
  }

  // values shows those under the cursor, else the last.
  values() {
    if (!this.figures || !this.chart) return;
    const at = this.chart.cursor.idx ?? this.data[0].length - 1;
    const held = this.chart.cursor.idx !== null && this.chart.cursor.idx !== undefined;
    for (const [i, out] of this.figures) {
      const y = this.data[i + 1];
      let k = at;
      while (k > 0 && (y[k] === null || y[k] === undefined)) k--; // of the last step that it was measured at
      out.textContent = this.figures.length === 1 ? `${number(y[k])} at ${this.spot(k)}` : number(y[k]); // one value has no name that explains it
    }
    this.place.textContent = held ? [this.pointed, this.spot(at)].filter(Boolean).join(", ") : "";
    this.note.textContent = this.beyond ? `${this.beyond} values lie beyond the axis` : "";
  }

  // spot names a place on the horizontal axis.
  spot(at) {
    const x = number(this.data[0].at(at));
    return this.across === "seconds" ? `${x} s` : `step ${x}`;
  }

  // frame sets both axes: the steps that are zoomed to, and what the curves need there. A few values that would press them flat are left out.
  frame() {
    const x = this.data[0];
    const [first, last] = this.options.span?.() ?? [x[0], x.at(-1)], all = [first, Math.max(last, first + 1)], range = zoomed(), apart = range && (range[0] >= all[1] || range[1] <= all[0]);
    const [from, to] = range && !apart ? range : all; // with a link from a longer run, a short run is shown whole
    this.whole.hidden = !range;
    const seen = [];
    this.curves.forEach((c, i) => {
      if (this.hides(c)) return;
      this.data[i + 1].forEach((v, k) => { if (v !== null && v !== undefined && x[k] >= from && x[k] <= to) seen.push(v); });
    });
    let lo = 0, hi = 1;
    this.beyond = 0;
    if (this.options.range) [lo, hi] = this.options.range;
    else if (seen.length > 0) {
      seen.sort((a, b) => a - b);
      [lo, hi] = [seen[0], seen.at(-1)];
      const cut = Math.floor(seen.length / 50), a = seen[cut], b = seen.at(-1 - cut);
      if (!this.log && b > a && hi - lo > 4 * (b - a)) {
        lo = Math.max(lo, a - 0.5 * (b - a)); hi = Math.min(hi, b + 0.5 * (b - a));
        this.beyond = seen.filter((v) => v < lo || v > hi).length;
      }
      const pad = this.log ? 0 : 0.06 * (hi - lo) || Math.abs(hi) * 0.1 || 1;
      [lo, hi] = this.log ? [lo / 1.2, hi * 1.2] : [lo - pad, hi + pad];
    }
    this.chart.batch(() => {
      this.chart.setScale("x", { min: from, max: to });
      this.chart.setScale("y", { min: lo, max: hi });
    });
  }

  zoom(range) { address.set({ zoom: range ? range.map((v) => +v.toPrecision(6)).join("..") : null }); }

  // key moves the cursor and zooms: what a mouse does, without one.
  key(e) {
    const u = this.chart, x = this.data?.[0];
    if (!u || e.ctrlKey || e.metaKey || e.altKey) return;
    const [from, to] = zoomed() ?? [x[0], x.at(-1)];
    const at = u.cursor.idx ?? x.length - 1, middle = x[at];
    const move = (i) => u.setCursor({ left: u.valToPos(x[Math.min(Math.max(i, 0), x.length - 1)], "x"), top: 10 });
    const jump = Math.max(1, Math.round(x.length / 50));
    const does = {
      ArrowLeft: () => move(at - jump), ArrowRight: () => move(at + jump), Home: () => move(0), End: () => move(x.length - 1),
      "+": () => this.zoom([Math.max(x[0], middle - (to - from) / 4), Math.min(x.at(-1), middle + (to - from) / 4)]),
      "-": () => this.zoom(to - from >= x.at(-1) - x[0] ? null : [Math.max(x[0], middle - (to - from)), Math.min(x.at(-1), middle + (to - from))]),
      "0": () => this.zoom(null), Escape: () => { this.zoom(null); u.setCursor({ left: -10, top: -10 }); },
    }[e.key];
    if (does) { e.preventDefault(); does(); }
  }

  fit() {
    if (this.chart && this.plot.clientWidth > 0 && this.plot.clientWidth !== this.chart.width) this.chart.setSize({ width: this.plot.clientWidth, height });
  }

  // describe tells users of screen readers where the curves end.
  describe() {
    const ends = this.curves.filter((c) => !c.faint).slice(0, 8).map((c) => `${c.name} ${number(c.y.at(-1))}`);
    this.plot.setAttribute("aria-label", `${this.options.title} up to ${this.spot(-1)}: ${ends.join(", ")}. Arrow keys read values, plus and minus zoom, 0 shows all.`);
  }
}

// wide says whether a logarithmic axis would help: all values are positive, and the largest is many times the least.
function wide(curves) {
  let lo = Infinity, hi = -Infinity;
  for (const c of curves) for (const v of c.y) { lo = Math.min(lo, v); hi = Math.max(hi, v); }
  return lo > 0 && hi > 20 * lo;
}

const short = (v) => (Math.abs(v) >= 10_000 ? `${+(v / 1000).toPrecision(4)}k` : Math.abs(v) < 1e-3 && v !== 0 ? v.toExponential(0) : String(+v.toPrecision(4))).replace("-", "−");

// joined puts curves with steps of their own on one axis.
function joined(curves) {
  const x = curves[0].x;
  if (curves.every((c) => c.x === x || (c.x.length === x.length && c.x.every((v, i) => v === x[i])))) return [x, ...curves.map((c) => c.y)];
  return uPlot.join(curves.map((c) => [c.x, c.y]));
}
