// The page of one run, in three levels: the model, the sampling behind it, and the machinery that did the work. What a run lacks takes no space.
import * as address from "./address.js";
import { capital, el, replace, prose, percent, number } from "./dom.js";
import { Chart } from "./charts.js";
import { column, measured, one, several, span } from "./curves.js";
import { theme } from "./colors.js";
import { LadderView } from "./ladder.js";
import { NoteView } from "./notes.js";
import { Pictures } from "./pictures.js";
import { phaseName } from "./rows.js";
import * as tables from "./tables.js";

// Columns that are drawn with others in one chart have colours of their own: data and model those that they have everywhere.
const colorOf = (name, i, c) => ({ data: c.data, model: c.model })[name] ?? c.series[i % c.series.length];

export class RunView {
  constructor(store, id) {
    this.run = () => store.runs.get(id);
    this.charts = new Map(); // by their titles: { chart, keys, level }
    this.known = new Set();  // keys that have a place
    this.ladder = new LadderView();
    this.pictures = new Pictures();
    this.note = new NoteView(store, id);
    const box = (tag = "section", cls = "card") => el(tag, { class: cls });
    this.parts = { title: el("div", { class: "title" }), verdict: el("div", { class: "verdict", role: "status" }), figures: el("dl", { class: "tiles" }), troubles: el("div", { class: "verdict" }),
      members: box(), cuts: box(), events: box(), made: box(), settings: box("details", "card wide") };
    const p = this.parts;
    this.grids = { model: el("div", { class: "grid" }, this.pictures.elements), sampling: el("div", { class: "grid" }, this.ladder.element), machinery: el("div", { class: "grid" }, p.events, p.cuts, p.members, p.made), rest: el("div", { class: "grid" }) };
    const rest = this.level("rest", this.grids.rest);
    rest.line.append(el("b", {}, "Everything else that is measured"));
    this.levels = { sampling: this.level("sampling", p.troubles, this.grids.sampling), machinery: this.level("machinery", this.grids.machinery, p.settings, rest.element), rest };
    this.element = el("div", {}, p.title, p.verdict, this.note.element, p.figures, this.grids.model, this.levels.sampling.element, this.levels.machinery.element);
  }

  // level is a line that opens. The address remembers which ones are open.
  level(name, ...content) {
    const line = el("summary");
    const element = el("details", { class: "level", id: name, open: address.all("open").includes(name), ontoggle: () => {
      const others = address.all("open").filter((o) => o !== name);
      if (element.open !== address.all("open").includes(name)) address.set({ open: element.open ? [...others, name] : others });
      this.update();
    } }, line, ...content);
    return { element, line };
  }

  update() {
    const run = this.run(), p = this.parts, s = run?.state;
    if (!run) return;
    this.drawn ||= Boolean(s);
    this.element.classList.toggle("bare", !this.drawn);
    if (run.fault || !s) { // what is drawn stays until the server sends it again
      if (run.fault || !this.drawn) replace(p.title, el("p", { class: "empty" }, run.fault || "waiting for the run …"));
      return;
    }
    const going = tables.running(s), share = s.steps ? Math.min(1, s.step / s.steps) : 0;
    const report = run.about?.files?.some((f) => f.name === "report.html"), folder = run.store.ended && run.about?.folder;
    replace(p.title, el("h2", {}, run.fullName), el("span", { class: `phase ${/^[a-z]+$/.test(s.phase) ? s.phase : ""}` }, phaseName(s.phase)),
      going ? el("progress", { max: "1", value: String(share), "aria-label": "Share of the steps that are done" }) : "", report ? tables.linkTo(run, "report.html", "report") : "",
      folder ? el("span", { class: "note" }, "See it again: ", el("code", {}, `coordinator ui ${/^[\w./-]+$/.test(folder) ? folder : JSON.stringify(folder)}`)) : "");
    const message = /^for /.test(s.message) ? `${phaseName(s.phase)} ${s.message}` : s.message; // waiting for replicas
    const verdict = s.verdict?.length ? s.verdict : [message || (going ? (run.records.length ? "The verdict on the model comes with its last step." : "The curves appear with the first steps.") : "")];
    p.verdict.classList.toggle("bad", s.phase === "failed");
    replace(p.verdict, verdict.filter(Boolean).map((t) => el("p", {}, prose(capital(t)))));
    this.note.update();
    tables.figures(p.figures, run);
    this.pictures.update(run);
    this.measures(run);
    this.sampling(run);
    this.machinery(run);
  }

  // measures makes the charts of what is measured, each in the level that it belongs to, and draws those that can be seen.
  measures(run) {
    const keys = measured(run).filter((k) => !this.known.has(k));
    for (const key of keys) {
      this.known.add(key);
      const about = column(key), chart = this.charts.get(about.group);
      if (chart) chart.keys.push(key); // of one panel
      else this.add(key, about);
    }
    this.levels.rest.element.hidden = !this.grids.rest.hasChildNodes();
    for (const { chart, level } of this.charts.values()) if (level === "model" || this.levels[level].element.open) chart.update();
  }

  add(key, about) {
    const keys = [key], c = theme(), list = Array.isArray(this.run().last(key));
    const curves = list ? () => several(this.run(), key, about.by)
      : () => keys.map((k, i) => ({ ...one(this.run(), k, column(k).name || column(k).title, colorOf(column(k).name, i + (key === "loss" ? 0 : 3), c)), faintly: key !== "test_nll" }));
    const chart = new Chart({ key, title: about.group, unit: about.unit, range: about.range, span: () => span([this.run()]), curves });
    this.charts.set(about.group, { chart, keys, level: about.level });
    this.grids[about.level].append(chart.element);
  }

  // sampling says in one line whether the chains work well.
  sampling(run) {
    const { element, line } = this.levels.sampling, of = run.state.troubles ?? [], recent = run.records.slice(-5).map((r) => r.swap_accept).filter((a) => a?.length);
    const pairs = recent.at(-1)?.map((_, i) => recent.reduce((sum, a) => sum + (a[i] ?? 0), 0) / recent.length);
    const low = pairs && Math.min(...pairs), trips = run.last("round_trips"), accept = run.last("explorer_accept"), doubt = run.row?.doubt;
    element.hidden = !pairs && !accept && of.length === 0 && !doubt;
    if (element.hidden) return;
    const bad = of.length > 0 || low < 0.1 || Boolean(doubt);
    element.classList.toggle("bad", bad);
    const says = doubt ? `the verdict of the evaluation is “${doubt}”`
      : of.length ? of[0].text.split(/[:;]/)[0]
      : low < 0.1 ? `two neighbours on the ladder seldom swap (${percent(low)} of the tries)`
      : [pairs && `neighbours on the ladder swap in ${[...new Set([low, Math.max(...pairs)].map(percent))].join(" to ")} of the tries`, trips !== undefined && `${number(trips)} round trips`, !pairs && accept && `${percent(Math.min(...accept))} of the proposals are taken`].filter(Boolean).join(", ");
    replace(line, el("span", { class: "light", title: bad ? "Something is wrong" : "No trouble seen" }), el("b", {}, bad ? "Sampling: trouble" : "Sampling: fine"), el("span", { class: "says" }, prose(says)));
    replace(this.parts.troubles, of.map((t) => el("p", {}, prose(t.text))));
    if (element.open) this.ladder.update(run);
  }

  machinery(run) {
    const { element, line } = this.levels.machinery, p = this.parts, cuts = run.state.cuts ?? [], members = run.state.members ?? [];
    const says = [members.length ? `${members.length} ${members.length === 1 ? "member" : "members"}` : "", cuts.length ? `${cuts.length} ${cuts.length === 1 ? "checkpoint" : "checkpoints"}, the last of step ${number(cuts.at(-1).step)}` : "",
      run.events.length ? `${run.events.length} ${run.events.length === 1 ? "event" : "events"}` : "", run.about?.settings?.length ? "settings" : "", run.about?.files?.length ? "files" : ""].filter(Boolean);
    replace(line, el("b", {}, "Machinery"), el("span", { class: "says" }, says.join(", ")));
    element.hidden = says.length === 0 && !run.about?.command;
    tables.members(p.members, run);
    tables.cuts(p.cuts, run);
    tables.events(p.events, run);
    tables.made(p.made, run);
    tables.settings(p.settings, run);
  }
}
