// What is known of the runs.
import { details, fullName } from "./rows.js";
import { tidy } from "./values.js";

const collator = new Intl.Collator("en", { numeric: true }); // made once: it takes longer than a comparison

export class Store {
  rows = new Map();  // of the list, by id
  runs = new Map();  // that are followed, by id
  figures = [];      // that runs can have, in the order of display
  columns = [{ key: "step" }, { key: "started" }]; // of the list
  sweeps = new Map(); // their comparisons, by name
  compared = null;   // the comparison of the runs that are followed
  last = "";         // the run with whose training the server ends
  ended = false;     // whether the server has ended
  fault = "";        // why there is no list
  listed = 0;        // rises with every change of the list
  writes = false;    // whether the server takes notes from this viewer's token
  changed = new Map(); // by id, at which of them a row changed last

  // begin forgets the followed runs: the server sends all of them again. Through another coordinator the page can only read.
  begin(ids, isDetour) {
    this.isDetour = isDetour;
    this.runs = new Map(ids.map((id) => [id, new Run(id, this)]));
    this.writes = this.ended = false;
    this.last = "";
    this.compared = null;
  }

  // forget drops what the server has sent, which the next token may not see.
  forget() {
    this.rows.clear();
    this.runs.clear();
    this.sweeps.clear();
    this.listed++;
  }

  // order is that of the list: what runs first, then the newest first.
  get order() {
    if (this.ordered?.at !== this.listed) {
      const rank = (r) => (r.phase === "running" || r.phase === "evaluating" ? 0 : 1), when = (r) => r.started ?? "";
      const ids = [...this.rows.values()].sort((a, b) => rank(a) - rank(b) || (when(a) < when(b) ? 1 : when(a) > when(b) ? -1 : 0) || collator.compare(a.name, b.name)).map((r) => r.id);
      this.ordered = { at: this.listed, ids };
    }
    return this.ordered.ids;
  }

  take(kind, id, value) {
    const run = this.runs.get(id);
    switch (kind) {
      case "figures": this.figures = value ?? []; this.listed++; break;
      case "run":
        for (const [key, v] of Object.entries(details(value).settings ?? {})) if (v.length > 14) value.details.settings[key] = tidy(v);
        this.rows.set(id, value);
        this.changed.set(id, ++this.listed);
        break;
      case "columns": this.columns = value; this.listed++; break;
      case "sweep": this.sweeps.set(id, { ...value, at: ++this.listed }); break;
      case "compared": this.compared = value; break;
      case "last": this.last = value; break;
      case "replaced": if (run) this.runs.set(id, new Run(id, this)); break;
      case "report": if (run) run.report = URL.createObjectURL(new Blob([value], { type: "application/octet-stream" })); break; // for saving only: it is not of this page
      case "gone": this.rows.delete(id); this.listed++; break;
      case "about": if (run) run.about = { ...value, settings: value.settings?.map((s) => ({ key: s.key, value: tidy(s.value) })) }; break;
      case "state": if (run) run.takeState(value); break;
      case "notes": this.writes = value && !this.isDetour; break;
      case "fault": (id ? run ?? {} : this).fault = value; break;
      case "record": run?.record(value); break;
      case "event": run?.events.push(value); break;
      case "picture": run?.picture(value); break;
    }
  }
}

const before = (list, step) => { // how many items of the list are of earlier steps
  let n = list.length;
  while (n > 0 && list[n - 1].step >= step) n--;
  return n;
};

// thinned leaves out one of every two neighbours of a list that has grown too long, the one with fewer values: what is measured seldom stays.
function thinned(list, most) {
  if (list.length <= most) return list;
  const richer = (i) => Object.keys(list[i]).length > Object.keys(list[i + 1]).length, last = list.length - 1;
  return list.filter((_, i) => i === 0 || i === last || (i % 2 ? i + 1 === last || richer(i) : !richer(i - 1)));
}

class Run {
  about = null; state = null; fault = ""; records = []; events = []; pictures = [];
  final = null;     // the picture of the model that was evaluated
  report = "";      // the address of a copy of it, once the server has ended
  keys = new Set(); // of all records: some are measured seldom
  constructor(id, store) { Object.assign(this, { id, store }); }
  get name() { return this.state?.name ?? this.id; }
  get row() { return this.store.rows.get(this.id); }
  get sweep() { return details(this.row ?? {}).sweep; }
  get fullName() { return fullName({ name: this.name, details: { sweep: this.sweep } }); }

  takeState(state) {
    if (state.phase === "running" && this.state && this.state.phase !== "running") this.final = null; // it was resumed
    this.state = state;
  }

  // record takes the next one. A run that went back to a checkpoint repeats steps: their earlier records are dropped.
  record(r) {
    if (r.step <= (this.records.at(-1)?.step ?? -1)) {
      this.records.length = before(this.records, r.step);
      this.pictures.length = before(this.pictures, r.step);
    }
    for (const key in r) this.keys.add(key);
    this.records.push(r);
    this.records = thinned(this.records, 8192);
  }

  // picture takes the next one, or one of an earlier step, which the training has kept in a file meanwhile.
  picture(p) {
    if (p.final) { this.final = p; return; }
    const at = before(this.pictures, p.step);
    this.pictures.splice(at, this.pictures[at]?.step === p.step ? 1 : 0, p);
    this.pictures = thinned(this.pictures, 120);
  }

  // film has the pictures of the training, and then that of the evaluated model.
  get film() { return this.final && this.state?.phase !== "running" ? [...this.pictures, this.final] : this.pictures; }

  // all records, with the one of the last step where that is not among them.
  get all() {
    const now = this.state?.now;
    return now && now.step > (this.records.at(-1)?.step ?? -1) ? [...this.records, now] : this.records;
  }

  // last is the newest value of a key; undefined where there is none.
  last(key) {
    for (let i = this.records.length - 1; i >= 0; i--) if (this.records[i][key] !== undefined) return this.records[i][key];
  }

  // points gives steps and numbers of a key, or of what pick makes of a record.
  points(key, x = "step") {
    const pick = typeof key === "function" ? key : (r) => r[key];
    const xs = [], ys = [];
    for (const r of this.all) {
      const y = pick(r);
      if (y !== undefined && r[x] !== undefined) { xs.push(r[x]); ys.push(y); }
    }
    return [xs, ys];
  }
}
