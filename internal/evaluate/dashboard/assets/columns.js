// Which columns the table of runs has: those that the user has chosen, else as many as fit, settings that vary most first.
import * as address from "./address.js";
import { el } from "./dom.js";
import { menu } from "./menu.js";

const most = 6;   // settings that are shown unless the user chooses
const needed = 2; // of these, the ones that are left out last
const spare = ["started", "validation_mmd2", "step", "loss", "seconds", "mmd2", "chains"]; // figures that can be left out, in this order

export class Columns {
  constructor() {
    this.out = new Set(); // keys of columns that have no room
    this.element = menu("Columns of the table", "columns", (close) => this.choices(close));
  }

  get chosen() { return address.all("column"); }

  // of gives those of all columns that the table shows. sorted is the key of the one that orders it, which stays; room says how wide the table can be.
  of(all, sorted, room) {
    this.all = all.filter((c) => c.key !== "name" && c.key !== "phase");
    const settings = all.filter((c) => c.setting).slice(0, most), chosen = this.chosen;
    const look = [room, sorted, ...all.map((c) => c.key)].join("\n");
    if (look !== this.look) this.out.clear();
    [this.look, this.sorted] = [look, sorted];
    this.shown = this.all.filter((c) => (chosen.length ? chosen.includes(c.key) : c.key === sorted || !this.out.has(c.key) && !c.extra && (!c.setting || settings.includes(c))));
    return all.filter((c) => !this.all.includes(c) || this.shown.includes(c));
  }

  // leaveOut leaves out columns until the table is narrower by so many pixels, and says whether there were any. Chosen ones stay: they can be scrolled to.
  leaveOut(excess, widthOf) {
    if (this.chosen.length) return false;
    const settings = this.shown.filter((c) => c.setting).reverse(), last = settings.length - needed;
    const order = [...settings.slice(0, Math.max(last, 0)), ...spare.map((key) => this.shown.find((c) => c.key === key)), ...settings.slice(Math.max(last, 0))].filter((c) => c && c.key !== this.sorted);
    for (const c of order) {
      if (excess <= 0) break;
      this.out.add(c.key);
      excess -= widthOf(c);
    }
    return order.length > 0;
  }

  // choices are the content of the menu.
  choices(close) {
    const choose = () => address.set({ column: boxes.filter(([, box]) => box.checked).map(([key]) => key) });
    const boxes = this.all.map((c) => [c.key, el("input", { type: "checkbox", checked: this.shown.includes(c), onchange: choose })]);
    return [el("div", { class: "choices" }, boxes.map(([, box], i) => el("label", {}, box, this.all[i].title))),
      el("button", { type: "button", class: "small", onclick: () => { close(); address.set({ column: null }); } }, "as many as fit")];
  }
}
