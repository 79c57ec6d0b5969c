// What the table of runs shows, without any element: which runs match, in which order, and in which groups.
import { judging, present, summaryOf, titleOf, valueOf } from "./results.js";
import { hasSetting, shortener } from "./values.js";

const collator = new Intl.Collator("en", { numeric: true, sensitivity: "base" });

export const details = (row) => row.details ?? {};

// tagsOf are the labels that a run was given, which stay, and the tags that people have added.
export const tagsOf = (row) => [...(details(row).labels ?? []), ...(details(row).tags ?? [])];

// fullName tells a run from those of other sweeps: within its own sweep its name is often no more than a number.
export function fullName(row) {
  const { sweep } = details(row);
  return sweep && !row.name.startsWith(sweep) ? `${sweep}/${row.name}` : row.name;
}

// phaseName is a run's state in words.
export const phaseName = (phase) => (phase === "stopped" ? "stopped early" : phase);

export const byName = { key: "name", title: "run", of: (r) => r.name };

// columnsOf are the columns that some rows have, without their settings. Those that are "first" stand before the settings, and those that are "extra"
// are shown only on request.
export function columnsOf(figures, rows) {
  const results = present(figures, rows).map((f) => ({ key: f.key, title: titleOf(f), unit: f.key === "seconds" ? "" : f.unit, figure: true, of: (r) => valueOf(r, f.key),
    first: judging.includes(f.key) && f.key.endsWith("nll"), extra: ![...judging, "loss", "seconds"].includes(f.key) }));
  const others = [{ key: "chains", title: "verdict", first: true, of: (r) => summaryOf(r).verdict }, { key: "step", title: "steps", of: (r) => r.step }, { key: "started", title: "began", of: (r) => r.started }];
  return [byName, { key: "phase", title: "state", of: (r) => phaseName(r.phase) }, ...results, ...others.filter((c) => rows.some((r) => c.of(r) !== undefined))];
}

// setting is the column of a setting, whose key is "s:" and that of the setting.
function setting(key, rows) {
  const of = (r) => details(r).settings?.[key];
  return { key: `s:${key}`, title: key, setting: key, of, write: shortener(rows.map(of)) };
}

// saysNothing says whether a setting can differ between rows without making them differ: their names, and paths to the same data.
export const saysNothing = (key, rows) => key === "name" || key === "data.path" && rows.every((r) => summaryOf(r).data && summaryOf(r).data === summaryOf(rows[0]).data);

// Sections of an experiment that say how a run was measured, or follow from others: they are shown after what makes the model.
const lesser = /^(evaluate|backend|buffer|averaging|train\.(log_every|cut_every|frames))/;

// settingColumns are those of the settings in which runs differ, those that say most about the runs first. Of settings that change together, such as
// a number of chains and the size of a buffer that follows it, the first one represents all.
export function settingColumns(rows) {
  const first = new Map(), keys = new Set(), seen = new Set(), out = [];
  for (const { settings } of rows.map(details)) {
    for (const key in settings) if (!first.has(key)) first.set(key, settings[key]); else if (first.get(key) !== settings[key]) keys.add(key);
  }
  for (const key of keys) {
    if (saysNothing(key, rows)) continue;
    const counts = new Map(), names = new Map();
    const pattern = rows.map((r) => {
      const value = details(r).settings?.[key];
      if (value !== undefined) counts.set(value, (counts.get(value) ?? 0) + 1);
      if (!names.has(value)) names.set(value, names.size);
      return names.get(value);
    }).join();
    const n = [...counts.values()];
    out.push({ key, pattern, weight: n.reduce((a, b) => a + b, 0) - Math.max(...n) }); // runs without the usual value
  }
  out.sort((a, b) => lesser.test(a.key) - lesser.test(b.key) || b.weight - a.weight || collator.compare(a.key, b.key));
  return out.filter((c) => !seen.has(c.pattern) && seen.add(c.pattern)).map((c) => setting(c.key, rows));
}

const texts = new WeakMap(); // of the rows, for searching

function textOf(row) {
  if (!texts.has(row)) {
    const d = details(row);
    texts.set(row, [fullName(row), phaseName(row.phase), d.sweep, d.why, d.note, summaryOf(row).verdict, ...tagsOf(row)].join("\n").toLowerCase());
  }
  return texts.get(row);
}

// hasWord says whether a row has a word of a search: a part of its name, state, tags or note, a setting such as lr=0.01, or a value such as mala.
function hasWord(row, word) {
  const settings = details(row).settings ?? {}, [, key, value] = /^([^=]+)=(.*)$/.exec(word) ?? [];
  if (key) return hasSetting(settings, key, value) || textOf(row).split(/[\s/,;]+/).includes(word);
  return textOf(row).includes(word) || /^[a-z]/.test(word) && Object.values(settings).includes(word);
}

// matching are the rows that have every word of a search.
export function matching(rows, search) {
  const words = search.toLowerCase().replace(/\s*=\s*/g, "=").match(/(\[[^\]]*\]|\S)+/g) ?? [];
  return rows.filter((row) => words.every((word) => hasWord(row, word)));
}

const numberOf = (v) => (typeof v === "number" ? v : typeof v === "string" && v.trim() !== "" ? Number(v) : NaN);

// sorted orders rows by a column; those without a value come last in both directions.
export function sorted(rows, column, down) {
  const missing = (v) => v === undefined || v === null || v === "";
  return rows.map((row) => [row, column.of(row)]).sort(([, a], [, b]) => {
    if (missing(a) || missing(b)) return missing(a) - missing(b);
    const [x, y] = [numberOf(a), numberOf(b)];
    const order = Number.isNaN(x) || Number.isNaN(y) ? collator.compare(a, b) : x - y;
    return down ? -order : order;
  }).map(([row]) => row);
}

// ways to group, by the value of the address. A setting can be one too.
export function groupOf(row, by) {
  const d = details(row);
  if (by === "none") return [];
  if (by === "phase") return [phaseName(row.phase)];
  if (by === "tag") return tagsOf(row).length ? tagsOf(row) : ["no tag"];
  if (by?.startsWith("s:")) return [`${by.slice(2)}: ${d.settings?.[by.slice(2)] ?? "–"}`];
  return d.sweep ? [d.sweep] : []; // sweeps are folded unless the user chooses another grouping
}

// grouped puts rows into groups, each where its first row is. A row without a group stays a row.
export function grouped(rows, by) {
  const out = [], groups = new Map();
  for (const row of rows) {
    const names = groupOf(row, by);
    if (names.length === 0) out.push({ row });
    for (const name of names) {
      if (!groups.has(name)) {
        groups.set(name, { group: name, rows: [] });
        out.push(groups.get(name));
      }
      groups.get(name).rows.push(row);
    }
  }
  return out;
}

// phases counts the states of a group's runs: "28 finished, 2 failed".
export function phases(rows) {
  const counts = new Map();
  for (const r of rows) counts.set(phaseName(r.phase), (counts.get(phaseName(r.phase)) ?? 0) + 1);
  return [...counts].sort((a, b) => b[1] - a[1]).map(([phase, n]) => `${n} ${phase}`).join(", ");
}
