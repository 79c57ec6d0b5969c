// What the table of runs shows, without any element: which runs match, in which order, and in which groups.
import { summaryOf, titleOf, valueOf } from "./results.js";
import { hasSetting, hasValue, shortener } from "./values.js";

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

export const byPhase = { key: "phase", title: "state", of: (r) => phaseName(r.phase) };

const others = { chains: { title: "verdict", of: (r) => summaryOf(r).verdict }, step: { title: "steps", of: (r) => r.step }, started: { title: "began", of: (r) => r.started } };

// columnsOf makes the columns that the server lists, as far as some rows fill them, or for a setting differ in it. Those that are "extra" are shown only on
// request.
export function columnsOf(listed, figures, rows) {
  return listed.flatMap(({ key, extra }) => {
    if (key.startsWith("s:")) {
      const setting = key.slice(2), of = (r) => details(r).settings?.[setting];
      return rows.some((r) => of(r) !== of(rows[0])) ? { key, extra, title: setting, setting, of, write: shortener(rows.map(of)) } : [];
    }
    const f = figures.find((figure) => figure.key === key);
    const column = f ? { title: titleOf(f), unit: key === "seconds" ? "" : f.unit, figure: true, of: (r) => valueOf(r, key) } : others[key];
    return rows.some((r) => column?.of(r) !== undefined) ? { key, extra, ...column } : [];
  });
}

const texts = new WeakMap(); // of the rows, for searching

function textOf(row) {
  if (!texts.has(row)) {
    const d = details(row);
    texts.set(row, [fullName(row), phaseName(row.phase), d.sweep, d.why, d.note, summaryOf(row).verdict, ...tagsOf(row)].join("\n").toLowerCase());
  }
  return texts.get(row);
}

// hasWord says whether a row has a word of a search: a part of its name, state, tags or note, a setting such as lr=0.01, or a value such as denoising.
function hasWord(row, word) {
  const settings = details(row).settings ?? {}, [, key, value] = /^([^=]+)=(.*)$/.exec(word) ?? [];
  if (key) return hasSetting(settings, key, value) || textOf(row).split(/[\s/,;]+/).includes(word);
  return textOf(row).includes(word) || hasValue(settings, word);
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
