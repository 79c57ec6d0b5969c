// What is known of runs in words and numbers: figures at the top, members, checkpoints, events, files, settings, and a comparison.
import { ticket } from "./access.js";
import { el, replace, columnFormat, number, prose, duration, clock, bytes, swatch, percent } from "./dom.js";
import { recent } from "./curves.js";

// pace gives the recent number of steps per second, and the seconds that are left.
export function pace(run) {
  const rate = run.last("steps_per_second"), s = run.state;
  return { rate, left: rate > 0 && s?.steps > s?.step && running(s) ? (s.steps - s.step) / rate : undefined };
}

export const running = (s) => s?.phase === "running";

export function figures(parent, run) {
  const s = run.state, { rate, left } = pace(run);
  const nll = run.nll, loss = recent(run, "loss");
  const tile = (label, value, note) => el("div", { class: "tile" }, el("dt", {}, label), el("dd", {}, value, note ? el("small", {}, note) : ""));
  replace(parent,
    nll === undefined ? "" : tile(s.nll === undefined ? "held-out NLL" : "test NLL", number(nll), "nats"),
    loss === undefined ? "" : tile("loss", number(loss), "mean of the last steps"),
    tile("step", number(s.step), s.steps ? `of ${number(s.steps)}` : ""),
    tile(left === undefined ? "time" : "time left", left === undefined ? duration(s.seconds) : duration(left), rate ? `${rate >= 10 ? number(Math.round(rate)) : +rate.toPrecision(2)} steps/s` : ""),
  );
}

const table = (head, rows) => el("div", { class: "scroll" }, el("table", {}, el("thead", {}, el("tr", {}, head.map((h) => el("th", { scope: "col" }, h)))),
  el("tbody", {}, rows.map((r) => el("tr", {}, r.map((c) => el("td", {}, c)))))));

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

// made says which command made the run, and has its files.
export function made(parent, run) {
  const { command, folder, files = [] } = run.about ?? {};
  card(parent, "Command and files", Boolean(command || files.length), () => [
    command ? el("pre", { class: "command", tabindex: "0" }, command.match(/--[\w-]+\s+[^-\s]\S*|\S+|\s+/g).map((part) => (/\S/.test(part) ? el("span", {}, part) : part))) : "", folder ? el("p", { class: "note" }, folder) : "",
    files.length ? el("ul", { class: "files" }, files.map((f) => el("li", {}, el("a", { href: fileLink(run.id, f.name), target: "_blank" }, f.name), el("small", {}, ` ${bytes(f.bytes) || "empty"}`)))) : ""].filter(Boolean));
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

// differing are the settings in which runs differ: { key, values }, a value for each run.
export function differing(runs) {
  const maps = runs.map((r) => new Map((r.about?.settings ?? []).map((s) => [s.key, s.value])));
  return [...new Set(maps.flatMap((m) => [...m.keys()]))].filter((k) => k !== "name" && maps.some((m) => m.get(k) !== maps[0].get(k))).map((key) => ({ key, values: maps.map((m) => m.get(key) ?? "–") }));
}

// shortValue is a setting in few letters: {kind: cosine, start: 0.01, end: 0.0001} as 0.01 … 0.0001.
export function shortValue(value) {
  if (value === undefined || value === null) return "–";
  const inner = /^\{(.*)\}$/.exec(value)?.[1];
  if (!inner) return value;
  const parts = Object.fromEntries(inner.split(", ").map((p) => p.split(": ")));
  return parts.start ? `${parts.start}${parts.end ? ` … ${parts.end}` : ""}` : inner;
}

const sideBySide = 6; // runs that have a column each; more have a line each

// comparison has the settings in which runs differ, and what came of them, the best marked.
export function comparison(parent, runs, named, colors) {
  if (runs.some((r) => !r.about || !r.state)) {
    const fault = runs.find((r) => r.fault)?.fault;
    if (!parent.hasChildNodes() || fault) replace(parent, el("p", { class: "empty" }, fault ?? "Loading."));
    return;
  }
  const figures = [["test NLL", "nats", (r) => r.nll, true], ["loss", "", (r) => recent(r, "loss")], ["generalisation gap", "nats", (r) => r.last("generalisation_gap")],
    ["step", "", (r) => r.state.step], ["time", "", (r) => r.state.seconds, false, duration], ["steps/s", "", (r) => r.last("steps_per_second")]].filter(([, , of]) => runs.some((r) => of(r) !== undefined));
  const settings = differing(runs), least = figures.filter(([, , , low]) => low).map(([title, , of]) => [title, Math.min(...runs.map((r) => of(r) ?? Infinity))]);
  for (const f of figures) f[4] ??= columnFormat(runs.map(f[2]));
  const value = (r, [title, , of, , write]) => el("span", { class: least.some(([t, v]) => t === title && of(r) === v) && runs.length > 1 ? "best" : "" }, write(of(r)));
  const head = runs.map((r, i) => el("span", { class: "run" }, swatch(colors[i]), named[i]));
  const state = runs.some((r) => r.state.phase !== runs[0].state.phase) || runs[0].state.phase !== "finished" ? [["state", runs.map((r) => r.state.phase)]] : [];
  const title = settings.length ? "Settings that differ, and results" : "Results; these runs have the same settings";
  const unit = (text, u) => (u ? [text, el("small", {}, ` ${u}`)] : text);
  if (runs.length <= sideBySide) {
    replace(parent, el("h3", {}, title), table(["", ...head], [...settings.map((s) => [s.key, ...s.values.map(shortValue)]), ...state.map(([t, of]) => [t, ...of]),
      ...figures.map((f) => [el("b", {}, unit(f[0], f[1])), ...runs.map((r) => value(r, f))])]));
    return;
  }
  const order = runs.map((r, i) => [r.nll ?? Infinity, i]).sort(([a], [b]) => a - b).map(([, i]) => i);
  replace(parent, el("h3", {}, `${title}, the best first`), el("div", { class: "tallest", tabindex: "0", role: "region", "aria-label": title }, table(["run", ...settings.slice(0, 10).map((s) => s.key), ...state.map(([t]) => t), ...figures.map((f) => unit(f[0], f[1]))],
    order.map((i) => [head[i], ...settings.slice(0, 10).map((s) => shortValue(s.values[i])), ...state.map(([, of]) => of[i]), ...figures.map((f) => value(runs[i], f))]))));
}
