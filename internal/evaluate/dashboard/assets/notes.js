// What users write about a run: tags and a note. The server says whether the viewer can change them.
import * as access from "./access.js";
import { el, replace } from "./dom.js";

const drafts = new Map(); // by run, what is typed and not saved: { opened, note, tags }. It outlives the view, which a new connection may replace.

export class NoteView {
  constructor(store, id) {
    this.now = () => store.rows.get(id)?.details ?? {};
    this.may = () => store.writes && !store.ended;
    this.id = id;
    this.element = el("div", { class: "notes" });
  }

  update() {
    if (!this.editing && this.may() && drafts.has(this.id)) this.edit();
    if (this.editing) return;
    const { note, tags = [], labels = [] } = this.now(), may = this.may(), all = [...labels, ...tags];
    this.element.hidden = !may && !note && all.length === 0;
    const look = JSON.stringify([note, all, may]);
    if (look === this.look) return;
    this.look = look;
    replace(this.element, all.map((t) => el("span", { class: "tag" }, t)), note ? el("p", {}, note) : "", may ? el("button", { type: "button", class: "small" }, note || tags.length ? "change" : "add a note or tags") : "");
    this.element.querySelector("button")?.addEventListener("click", () => this.edit());
  }

  edit() {
    const { note = "", tags = [] } = this.now();
    const draft = drafts.get(this.id) ?? { opened: { note, tags }, note, tags: tags.join(", ") }, { opened } = draft;
    this.editing = true;
    this.element.hidden = false;
    const text = el("textarea", { rows: "3", id: "note" }), labels = el("input", { type: "text", id: "tags", placeholder: "baseline, for the paper" }), problem = el("p", { class: "wrong", role: "alert" });
    text.value = draft.note;
    labels.value = draft.tags;
    const done = () => { drafts.delete(this.id); this.editing = false; this.look = null; this.update(); this.element.querySelector("button")?.focus(); };
    this.element.replaceChildren(el("form", { class: "card", oninput: () => drafts.set(this.id, { opened, note: text.value, tags: labels.value }), onkeydown: (e) => { if (e.key === "Escape") done(); }, onsubmit: async (e) => {
      e.preventDefault();
      problem.textContent = await this.keep(opened, { note: text.value, tags: labels.value.split(",").map((t) => t.trim()).filter(Boolean) });
      if (!problem.textContent) done();
    } }, el("label", { for: "tags" }, "Tags, with commas between"), labels, el("label", { for: "note" }, "Note"), text, problem,
    el("div", { class: "tools" }, el("button", { type: "submit", class: "primary" }, "Save"), el("button", { type: "button", class: "small", onclick: done }, "Cancel"))));
    labels.focus();
  }

  // keep applies what the user has changed since the form was opened to the note as it is now, since others may have changed it meanwhile. It returns the
  // error as a text, or "".
  async keep(opened, typed) {
    const experiment = access.onCluster() && `v1/experiments/${encodeURIComponent(this.id)}`;
    try {
      const { note = "", tags = [] } = await (await request("GET", experiment || `v1/note?${new URLSearchParams({ run: this.id })}`)).json();
      const rewritten = typed.note !== opened.note.replace(/\r\n?/g, "\n"); // as a text area gives it
      if (rewritten && note !== opened.note && note !== typed.note) {
        opened.note = note;
        return `The note was changed meanwhile to “${note}”. Save again to replace it.`;
      }
      const added = typed.tags.filter((t) => !opened.tags.includes(t)), stay = tags.filter((t) => typed.tags.includes(t) || !opened.tags.includes(t));
      const next = { note: rewritten ? typed.note : note, tags: [...new Set([...stay, ...added])] };
      await (experiment ? request("PATCH", experiment, next) : request("POST", "v1/note", { run: this.id, ...next }));
      return "";
    } catch (error) {
      return `not saved: ${error.message}`;
    }
  }
}

// request returns the server's answer, or throws its refusal.
async function request(method, path, body) {
  const answer = await fetch(path, { method, cache: "no-store", headers: { ...access.headers(), "Content-Type": "application/json" }, body: JSON.stringify(body) });
  if (!answer.ok) throw new Error((await answer.json().catch(() => null))?.error?.message ?? `${answer.status} ${answer.statusText}`);
  return answer;
}
