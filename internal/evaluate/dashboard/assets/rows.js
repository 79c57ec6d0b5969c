// What the table of runs shows, without any element: which runs match, in which order, in which groups, and which of them is the best.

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

// Columns that every table can have. A setting's column is "s:" and its key.
export const fixed = [
  { key: "name", title: "run", of: (r) => r.name },
  { key: "phase", title: "state", of: (r) => phaseName(r.phase) },
  { key: "nll", title: "test NLL", unit: "nats", of: (r) => details(r).nll, least: true },
  { key: "chains", title: "verdict", of: (r) => details(r).chains },
  { key: "mmd2", title: "MMD²", of: (r) => details(r).mmd2, least: true },
  { key: "loss", title: "loss", of: (r) => details(r).loss },
  { key: "step", title: "steps", of: (r) => r.step },
  { key: "seconds", title: "time", of: (r) => details(r).seconds },
  { key: "started", title: "began", of: (r) => r.started },
];

const setting = (key) => ({ key: `s:${key}`, title: key, setting: key, of: (r) => details(r).settings?.[key] });

// Sections of an experiment that say how a run was measured, or follow from others: they are shown after what makes the model.
const lesser = /^(evaluate|backend|buffer|averaging|train\.(log_every|cut_every|frames))/;

// settingColumns are those of the settings in which runs differ, those that say most about the runs first. Of settings that change together, such as
// a number of chains and the size of a buffer that follows it, the first one represents all.
export function settingColumns(rows) {
  const keys = new Set(rows.flatMap((r) => Object.keys(details(r).settings ?? {}))), seen = new Set(), out = [];
  for (const key of keys) {
    const counts = new Map(), names = new Map();
    const pattern = rows.map((r) => {
      const value = details(r).settings?.[key];
      if (value !== undefined) counts.set(value, (counts.get(value) ?? 0) + 1);
      if (!names.has(value)) names.set(value, names.size);
      return names.get(value);
    }).join();
    if (counts.size < 2) continue;
    const n = [...counts.values()];
    out.push({ key, pattern, weight: n.reduce((a, b) => a + b, 0) - Math.max(...n) }); // runs without the usual value
  }
  out.sort((a, b) => lesser.test(a.key) - lesser.test(b.key) || b.weight - a.weight || collator.compare(a.key, b.key));
  return out.filter((c) => !seen.has(c.pattern) && seen.add(c.pattern)).map((c) => setting(c.key));
}

const texts = new WeakMap(); // of the rows, for searching

function textOf(row) {
  if (!texts.has(row)) {
    const d = details(row);
    texts.set(row, [fullName(row), phaseName(row.phase), d.sweep, d.why, d.note, ...tagsOf(row), ...Object.entries(d.settings ?? {}).map(([k, v]) => `${k}=${v}`)].join("\n").toLowerCase());
  }
  return texts.get(row);
}

// matching are the rows that have every word of a search somewhere: in the name, the state, a tag, the note, or as optimizer.lr=0.01.
export function matching(rows, search) {
  const words = search.toLowerCase().split(/\s+/).filter(Boolean);
  return words.length === 0 ? rows : rows.filter((r) => { const text = textOf(r); return words.every((w) => text.includes(w)); });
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

// sameData is equal for runs whose likelihoods can be compared: it has their settings of the data.
const sameData = (row) => Object.entries(details(row).settings ?? {}).filter(([k]) => k.startsWith("data.")).map(([k, v]) => `${k}=${v}`).join("\n");

// best has the ids of the runs with the least value of a column, one for each kind of data that several runs share.
export function best(rows, column) {
  const least = new Map();
  for (const row of rows) {
    const value = column.of(row), kind = sameData(row);
    if (value === undefined || value === null) continue;
    const now = least.get(kind) ?? { value: Infinity, n: 0 };
    least.set(kind, value < now.value ? { value, id: row.id, n: now.n + 1 } : { ...now, n: now.n + 1 });
  }
  return new Set([...least.values()].filter((l) => l.n > 1).map((l) => l.id));
}

// phases counts the states of a group's runs: "28 finished, 2 failed".
export function phases(rows) {
  const counts = new Map();
  for (const r of rows) counts.set(phaseName(r.phase), (counts.get(phaseName(r.phase)) ?? 0) + 1);
  return [...counts].sort((a, b) => b[1] - a[1]).map(([phase, n]) => `${n} ${phase}`).join(", ");
}
