// What is known of runs in words and numbers: figures at the top, members, checkpoints, events, files, settings, and a comparison.
import { ticket } from "./access.js";
import { el, replace, number, prose, duration, clock, bytes, swatch, percent, table } from "./dom.js";
import * as results from "./results.js";
import { phaseName } from "./rows.js";
import { shortener } from "./values.js";

export const running = (s) => s?.phase === "running";

// figures are the tiles at the top of a run's page.
export function figures(parent, run) {
  const s = run.state, row = run.row, rate = results.summaryOf(row).steps_per_second, pace = run.last("steps_per_second");
  const left = pace > 0 && s.steps > s.step && running(s) ? (s.steps - s.step) / pace : undefined;
  const tile = (label, value, note) => el("div", { class: "tile" }, el("dt", {}, label), el("dd", {}, value, note ? el("small", {}, note) : ""));
  const shown = results.present(run.store.figures, [row]).filter((f) => ["validation_nll", "nll", "gain", "mmd2", "loss"].includes(f.key));
  replace(parent,
    ...shown.map((f) => {
      const [value, error] = results.textOf(row, f.key).split(" ± ");
      return tile(f.title, value, f.key === "loss" ? "mean of the last records" : [error && ` ± ${error}`, f.unit].filter(Boolean).join(" "));
    }),
    tile("step", number(s.step), s.steps ? `of ${number(s.steps)}` : ""),
    tile(left === undefined ? "time" : "time left", left === undefined ? results.textOf(row, "seconds") : duration(left), rate ? `${rate >= 10 ? number(Math.round(rate)) : +rate.toPrecision(2)} steps/s` : ""),
  );
}

// card fills a card, or hides it if there is nothing to show.
function card(parent, title, there, content) {
  parent.hidden = !there;
  if (there) replace(parent, el("h3", {}, title), content());
}

export function members(parent, run) {
  const all = run.state?.members ?? [];
  card(parent, "Members", all.length > 0, () => table(["name", "state", "work", "waits"], all.map((m) => [
    el("span", { title: m.device }, m.name, ["coordinator", "machine"].includes(m.kind) ? el("small", {}, ` ${m.kind}`) : ""),
    el("span", { class: `phase ${/^[a-z]+$/.test(m.state) ? m.state : ""}` }, m.state), m.work,
    [m.wait_share === undefined ? "" : `${percent(m.wait_share)} of its time`, m.waits ?? ""].filter(Boolean).join(", ") || "–"])));
}

// cuts are the checkpoints from which the run can continue.
export function cuts(parent, run) {
  const all = run.state?.cuts ?? [], more = all.some((c) => c.bytes || c.note);
  card(parent, "Checkpoints", all.length > 0, () => table(["step", "at", ...(more ? ["size"] : [])], all.slice(-6).reverse().map((c) => [number(c.step), clock(c.at), ...(more ? [[bytes(c.bytes), c.note].filter(Boolean).join(", ")] : [])])));
}

export function events(parent, run) {
  card(parent, "Events", run.events.length > 0, () => el("ol", { class: "events", tabindex: "0", "aria-label": "Events" }, run.events.slice(-60).reverse().map((e) => el("li", {}, el("time", {}, clock(e.at)), " ", e.reason ? el("b", {}, `${e.reason}: `) : "", prose(e.text)))));
}

export const fileLink = (run, name) => `v1/file?${new URLSearchParams({ run, name, ticket: ticket(run) })}`;

// linkTo links to a file of a run. Once the server has ended there is only the copy of the report, and other files have none.
export function linkTo(run, name, text = name) {
  if (!run.store.ended) return el("a", { href: fileLink(run.id, name), target: "_blank" }, text);
  return name === "report.html" && run.report ? el("a", { href: run.report, download: name }, text) : "";
}

// made says which command made the run, and has its files.
export function made(parent, run) {
  const { command, folder, files = [] } = run.about ?? {};
  card(parent, "Command and files", Boolean(command || files.length), () => [
    command ? el("pre", { class: "command", tabindex: "0" }, command.match(/--[\w-]+\s+[^-\s]\S*|\S+|\s+/g).map((part) => (/\S/.test(part) ? el("span", {}, part) : part))) : "", folder ? el("p", { class: "note" }, folder) : "",
    files.length ? el("ul", { class: "files" }, files.map((f) => el("li", {}, linkTo(run, f.name) || f.name, el("small", {}, ` ${bytes(f.bytes) || "empty"}`)))) : ""].filter(Boolean));
}

export function settings(parent, run) {
  const rows = run.about?.settings ?? [];
  parent.hidden = rows.length === 0;
  if (rows.length) replace(parent, el("summary", {}, `Settings (${rows.length})`), table(["key", "value"], rows.map((s) => [s.key, s.value])));
}

// names tells runs apart: those of several sweeps by their sweeps, and those of one name by their numbers.
export function names(runs) {
  const all = new Set(runs.map((r) => r.sweep)).size > 1 ? runs.map((r) => r.fullName) : runs.map((r) => r.name);
  return all.map((name, i) => (all.indexOf(name) !== all.lastIndexOf(name) ? `${name} (${i + 1})` : name));
}

// valuesOf are some settings of runs: { key, values, write }, a value for each run, and a function that shortens it.
export function valuesOf(runs, keys = []) {
  return keys.map((key) => {
    const values = runs.map((r) => r.row?.details?.settings?.[key] ?? "–");
    return { key, values, write: shortener(values) };
  });
}

const sideBySide = 6; // runs that have a column each; more have a line each

// eachRun has the results of the runs of a comparison, and then the settings in which they differ.
export function eachRun(parent, runs, named, colors, compared) {
  const rows = runs.map((r) => r.row), settings = valuesOf(runs, compared.differences);
  const figures = (keys = []) => keys.flatMap((key) => runs[0].store.figures.filter((f) => f.key === key)).map((f) => [el("b", {}, results.titleOf(f), f.unit && f.key !== "seconds" ? el("small", {}, ` ${f.unit}`) : ""),
    rows.map((row) => el("span", { "data-key": f.key, title: results.missingOf(row, f.key) }, results.textOf(row, f.key)))]);
  const verdicts = rows.map((row) => results.summaryOf(row).verdict);
  const lines = [...figures(compared.figures), ...(verdicts.some(Boolean) ? [[el("b", {}, "verdict"), verdicts.map((v) => el("span", { "data-key": "chains" }, v ?? "–"))]] : []),
    ["state", rows.map((r) => phaseName(r.phase))], ...figures(compared.lesser), ["step", rows.map((r) => number(r.step))], ...settings.map((s) => [s.key, s.values.map(s.write)])];
  const head = runs.map((r, i) => el("span", { class: "run" }, swatch(colors[i]), named[i]));
  const title = settings.length ? "Each run, and the settings that differ" : "Each run";
  if (runs.length <= sideBySide) {
    replace(parent, el("h3", {}, title), table(["", ...head], lines.map(([name, cells]) => [name, ...cells])));
    return;
  }
  const order = [...new Set([...results.rankedRuns(compared).map((id) => runs.findIndex((r) => r.id === id)).filter((i) => i >= 0), ...rows.keys()])];
  replace(parent, el("h3", {}, title), el("div", { class: "tallest", tabindex: "0", role: "region", "aria-label": title }, table(["run", ...lines.map(([name]) => name)], order.map((i) => [head[i], ...lines.map(([, cells]) => cells[i])]))));
}
