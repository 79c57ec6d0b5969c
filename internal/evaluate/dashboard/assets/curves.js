// What the metrics of runs are, and their curves: those of single numbers, and of lists with a number for each rung or pair of rungs. The table of
// columns is the program's own, package runlog: a new column shows by itself.
import { columns } from "./metrics.js";
import { capital } from "./dom.js";
import { ordered } from "./colors.js";

const known = new Map(columns.map((c) => [c.key, c]));

const ofChains = ["energy_data", "energy_model"];
const ofWork = ["grad_norm"]; // drawn for every run, and still a matter of the optimizer

// column describes a key: { key, title, unit, by, panel, name, range, level }. The level is where the page shows it: model, sampling,
// machinery, or rest for what few people look at.
export function column(key) {
  const c = known.get(key) ?? { key, title: key.replaceAll("_", " "), only: "detail" };
  const level = c.only === "detail" ? "rest" : c.by || ofChains.includes(key) ? "sampling" : ofWork.includes(key) ? "machinery" : "model";
  return { ...c, title: capital(c.title), group: capital(c.panel || c.title), unit: c.unit === "share" ? "" : c.unit, range: c.unit === "share" || key === "beta" ? [0, 1] : undefined, level };
}

// measured are the keys that a run's records have, in the order of the table.
export function measured(run) {
  const there = new Set(run.keys);
  for (const key of ["step", "seconds"]) there.delete(key);
  return [...columns.map((c) => c.key).filter((k) => there.delete(k)), ...there];
}

// compared are the keys that runs are compared by.
export const compared = columns.filter((c) => !c.only).map((c) => c.key);

// Choices of smoothing: the mean over a share of the curve.
export const smoothings = [["none", 0], ["light", 1 / 50], ["medium", 1 / 16], ["strong", 1 / 6]];

// smoothed gives a noisy curve as its mean, and on request each value too, fainter, below it.
export function smoothed(curve, share) {
  const { name, color, x, y } = curve, n = Math.round(y.length * share);
  if (n < 2) return [curve];
  const sums = [0];
  for (const v of y) sums.push(sums.at(-1) + v);
  const mean = y.map((_, i) => {
    const from = Math.max(0, i - n), to = Math.min(y.length, i + n + 1);
    return (sums[to] - sums[from]) / (to - from);
  });
  const each = curve.faintly === false ? [] : [{ name: `${name}, each`, of: name, color, x, y, faint: true }];
  return [...each, { ...curve, y: mean }];
}

// span has the first and the last step, or second, of some runs.
export function span(runs, x = "step") {
  const ends = runs.map((r) => r.all).filter((all) => all.length > 0);
  return ends.length ? [Math.min(...ends.map((all) => all[0][x])), Math.max(...ends.map((all) => all.at(-1)[x]))] : undefined;
}

// one is the curve of a key.
export function one(run, key, name, color) {
  const [x, y] = run?.points(key) ?? [[], []];
  return { name, color, x, y };
}

// several are the curves of a key with a list. by says whether it has a number for each rung or for each pair of neighbours.
export function several(run, key, by) {
  const n = run?.last(key)?.length ?? 0;
  return Array.from({ length: n }, (_, i) => {
    const [x, y] = run.points((r) => r[key]?.[i]);
    return { name: by === "pair" ? `rungs ${i}–${i + 1}` : by === "rung" ? `rung ${i}` : `${i + 1}`, color: ordered(i, n), x, y, faintly: false };
  });
}

// least is the smallest number of a list: of the pair or the rung that does worst.
export const least = (key) => (r) => (r[key]?.length ? Math.min(...r[key]) : undefined);
