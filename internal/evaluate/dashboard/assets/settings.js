// Which setting matters: for each one that was varied, a small plot of the figure that ranks them over its values.
import { capital, el, number, replace } from "./dom.js";
import { rankedRuns, textOf, valueOf } from "./results.js";
import { valuesOf } from "./tables.js";

const fewest = 6; // runs that are needed to see a pattern
const most = 8;   // plots
const size = { width: 240, height: 130, left: 40, right: 8, top: 8, bottom: 30 };

const svg = (tag, attributes, ...children) => {
  const e = document.createElementNS("http://www.w3.org/2000/svg", tag);
  for (const [k, v] of Object.entries(attributes)) e.setAttribute(k, v);
  e.append(...children);
  return e;
};

const letter = 6.2; // mean width

// axis places the values of a setting between 0 and 1. Many numbers lie where they belong on a linear or logarithmic axis; a few of them, and
// words, have equal distances. ticks are texts with their places.
function axis(kinds, width, write) {
  const v = kinds.map(Number), lo = Math.min(...v), hi = Math.max(...v);
  if (kinds.length <= 5 || !v.every(Number.isFinite)) {
    const every = Math.ceil(kinds.length / 5), room = Math.floor((width * every) / kinds.length / letter) - 1, at = (k) => (kinds.indexOf(k) + 0.5) / kinds.length;
    const text = (k) => { const s = write(k); return s.length > room ? `${s.slice(0, Math.max(room - 1, 1))}…` : s; };
    return { at, ticks: kinds.filter((_, i) => i % every === 0).map((k) => [at(k), text(k), k]) };
  }
  const log = lo > 0 && hi / lo >= 100, of = log ? Math.log10 : (x) => x, [a, b] = [of(lo), of(hi)], at = (k) => 0.04 + (0.92 * (of(+k) - a)) / (b - a);
  const rough = (b - a) / 4, power = 10 ** Math.floor(Math.log10(rough)), step = log ? Math.ceil(rough) : [1, 2, 5, 10].find((m) => m * power >= rough) * power;
  const ticks = [];
  for (let t = Math.ceil(a / step - 1e-9); t * step <= b + 1e-9 * step; t++) ticks.push(+(log ? 10 ** (t * step) : t * step).toPrecision(6));
  return { at, ticks: ticks.map((t) => [at(t), String(t), t]) };
}

export class SettingPlots {
  constructor() {
    this.board = el("div", { class: "settingplots" });
    this.element = el("section", { class: "card", hidden: true }, (this.title = el("h3")), this.board);
  }

  update(runs, names, colors, compared) {
    const by = runs[0].store.figures.find((f) => f.key === compared.by), ranked = new Set(rankedRuns(compared));
    const points = runs.map((r, i) => ({ r, name: names[i], color: colors[i], y: valueOf(r.row, by?.key) })).filter((p) => ranked.has(p.r.id) && p.y !== undefined);
    const keys = valuesOf(runs, compared.keys).filter((d) => new Set(d.values).size < runs.length || d.values.every((v) => Number.isFinite(+v)));
    this.element.hidden = points.length < fewest || keys.length === 0;
    const look = this.element.hidden ? "" : JSON.stringify([points.map((p) => [p.r.id, p.y, p.color]), keys]);
    if (look === this.look) return;
    this.look = look;
    if (this.element.hidden) return;
    replace(this.title, `${capital(by.title)} over each setting `, el("span", { class: "unit" }, `${by.unit ? `${by.unit}, ` : ""}${by.higher ? "higher" : "lower"} is better; a line joins the medians`));
    this.board.replaceChildren(...keys.slice(0, most).map((d) => this.plot(d, points, runs, by)));
  }

  plot({ key, values, write }, points, runs, by) {
    const of = new Map(runs.map((r, i) => [r, values[i]]));
    const kinds = [...new Set(values)].sort((a, b) => a.localeCompare(b, "en", { numeric: true }) || 0);
    if (kinds.every((k) => Number.isFinite(+k))) kinds.sort((a, b) => a - b);
    const ys = points.map((p) => p.y).sort((a, b) => a - b), lo = ys[0], usual = ys[Math.floor(0.9 * (ys.length - 1))], worst = ys.at(-1);
    const hi = Math.max(worst - lo > 4 * (usual - lo) && usual > lo ? usual : worst, lo + 1e-9), pad = 0.08 * (hi - lo); // a few that diverged would press the rest flat
    const { width, height, left, right, top, bottom } = size;
    const { at, ticks } = axis(kinds, width - left - right, write), x = (k) => left + at(k) * (width - left - right), y = (v) => height - bottom - ((Math.min(v, hi) - lo + pad) / (hi - lo + 2 * pad)) * (height - top - bottom);
    const medians = kinds.map((k) => { const mine = points.filter((p) => of.get(p.r) === k).map((p) => p.y).sort((a, b) => a - b); return mine.length ? [x(k), y(mine[mine.length >> 1])] : null; }).filter(Boolean);
    const drawing = svg("svg", { viewBox: `0 0 ${width} ${height}`, role: "img", "aria-label": `${by.title} over ${key}: ${kinds.map((k) => { const v = Math.min(...points.filter((p) => of.get(p.r) === k).map((p) => p.y)); return `${k} at best ${number(v)}`; }).join(", ")}` },
      ...[lo, hi].map((v) => svg("text", { x: left - 6, y: y(v) + 4, "text-anchor": "end" }, number(v))),
      svg("line", { x1: left, x2: width - right, y1: height - bottom, y2: height - bottom }),
      ...ticks.map(([t, text, whole]) => svg("text", { x: left + t * (width - left - right), y: height - bottom + 14, "text-anchor": "middle" }, text, svg("title", {}, String(whole)))),
      svg("polyline", { points: medians.map((m) => m.join()).join(" ") }),
      ...points.map((p) => svg("circle", { cx: x(of.get(p.r)), cy: y(p.y), r: 3.2, fill: p.color }, svg("title", {}, `${p.name}: ${key} ${of.get(p.r)}, ${by.title} ${textOf(p.r.row, by.key)}`))));
    return el("figure", {}, el("figcaption", {}, key), drawing);
  }
}
