// Which columns the table of runs has: those that the user has chosen, else as many of the server's as fit.
import * as address from "./address.js";
import { el } from "./dom.js";
import { menu } from "./menu.js";

export class Columns {
  constructor() {
    this.out = new Set(); // keys of columns that have no room
    this.element = menu("Columns of the table", "columns", (close) => this.choices(close));
  }

  get chosen() { return address.all("column"); }

  // of gives those of all columns that the table shows. sorted is the key of the one that orders it, which stays; room says how wide the table can be.
  of(all, sorted, room) {
    this.all = all.filter((c) => c.key !== "name" && c.key !== "phase");
    const chosen = this.chosen;
    const look = [room, sorted, ...all.map((c) => c.key)].join("\n");
    if (look !== this.look) this.out.clear();
    [this.look, this.sorted] = [look, sorted];
    this.shown = this.all.filter((c) => (chosen.length ? chosen.includes(c.key) : c.key === sorted || !this.out.has(c.key) && !c.extra));
    return all.filter((c) => !this.all.includes(c) || this.shown.includes(c));
  }

  // leaveOut leaves out the last columns until the table is narrower by so many pixels, and says whether there were any. Chosen ones stay: they can be scrolled to.
  leaveOut(excess, widthOf) {
    if (this.chosen.length) return false;
    const order = this.shown.slice(1).reverse().filter((c) => c.key !== this.sorted);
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
