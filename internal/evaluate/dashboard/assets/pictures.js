// The model as it changes: its landscape, and the samples of the target rung next to the data.
import * as address from "./address.js";
import { el, number } from "./dom.js";
import { heat, theme } from "./colors.js";
import { bytesOf, drawImages, drawSheet, drawSites, drawPairs } from "./samples.js";

// Layers of the landscape, with their names and whether they are shown unless the address says otherwise.
const layers = { energy: ["energy, not density", false], chains: ["chains", true], data: ["data", false] };

const isShown = (key) => (layers[key][1] ? !address.all("hide").includes(key) : address.all("show").includes(key));

export class Pictures {
  constructor() {
    this.at = null; // step that is shown; null: the newest
    this.show = {}; // the layers, as they are drawn
    this.slider = el("input", { type: "range", min: "0", "aria-label": "Step of the picture", oninput: () => this.seek(+this.slider.value), onchange: () => this.keepStep() });
    this.play = el("button", { type: "button", class: "small", onclick: () => this.run_() }, "play");
    this.step = el("output", { class: "note" });
    this.film = el("div", { class: "film" }, this.play, this.slider);
    this.boxes = Object.entries(layers).map(([key, [, usual]]) => el("input", { type: "checkbox", name: key, onchange: (e) => address.toggle(usual ? "hide" : "show", key, e.target.checked !== usual) }));
    this.toggles = el("div", { class: "toggles" }, this.boxes.map((box) => el("label", {}, box, layers[box.name][0])));
    this.canvas = el("canvas", { class: "landscape", role: "img", tabindex: "0", onpointermove: (e) => this.read(e), onpointerleave: () => this.caption() });
    this.text = el("p", { class: "note" });
    this.landscape = el("section", { class: "card tall" }, el("div", { class: "head" }, (this.title = el("h3", {}, "Landscape")), this.step), this.toggles, this.canvas, this.text);
    this.board = el("div", { class: "board" });
    this.samples = el("section", { class: "card tall" }, el("div", { class: "head" }, el("h3", {}, "Samples of the model, next to the data")), this.board, (this.remark = el("p", { class: "note" })));
    this.charts = el("section", { class: "card tall" }, el("div", { class: "head" }, el("h3", {}, "What the model has learnt")), (this.chartBoard = el("div", { class: "board" })));
    this.elements = [this.landscape, this.samples, this.charts];
    for (const e of this.elements) new ResizeObserver(() => this.draw()).observe(e);
  }

  update(run) {
    this.run = run;
    const all = run.film, asked = address.get("picture"), toggled = this.boxes.some((box) => this.show[box.name] !== isShown(box.name));
    for (const box of this.boxes) box.checked = this.show[box.name] = isShown(box.name);
    if (asked !== this.asked) [this.asked, this.at] = [asked, /^\d+$/.test(asked) ? +asked : null];
    this.film.hidden = all.length < 2;
    this.slider.max = String(all.length - 1);
    const i = this.at === null ? all.length - 1 : Math.max(0, all.findLastIndex((p) => !p.final && p.step <= this.at));
    this.slider.value = String(i);
    if (toggled || all[i] !== this.picture || run.about !== this.about || run.state.phase !== this.phase) {
      this.phase = run.state.phase;
      this.picture = all[i];
      this.about = run.about;
      this.draw();
    }
  }

  seek(i) {
    const all = this.run.film;
    this.at = i >= all.length - 1 ? null : all[i].step;
    this.update(this.run);
  }

  // keepStep writes the step into the address. Browsers limit how often that may be done, so it waits until the pictures stand still.
  keepStep() { address.set({ picture: this.at }); }

  // run_ shows all pictures in their order.
  run_() {
    clearInterval(this.film_);
    if (this.play.textContent === "pause") { this.play.textContent = "play"; this.keepStep(); return; }
    let i = +this.slider.value >= +this.slider.max ? 0 : +this.slider.value;
    this.play.textContent = "pause";
    this.film_ = setInterval(() => {
      if (!this.film.isConnected) { clearInterval(this.film_); return; } // other runs are shown now
      this.seek(i);
      if (i++ >= this.run.film.length - 1) { clearInterval(this.film_); this.play.textContent = "play"; this.keepStep(); }
    }, 160);
  }

  draw() {
    const p = this.picture;
    this.landscape.hidden = !p?.landscape;
    this.samples.hidden = !p?.samples || (Boolean(p.landscape) && p.samples.dim === 2);
    this.charts.hidden = !p?.charts?.length;
    if (!p) return;
    const image = Boolean(p.samples?.image), [first, second] = image || this.landscape.hidden ? [this.samples, this.landscape] : [this.landscape, this.samples]; // images say more than a slice
    if (first.nextElementSibling !== second) first.after(second);
    if (this.film.parentElement !== first) { // the first one has the film's buttons
      first.append(this.film);
      first.querySelector(".head").append(this.step);
    }
    this.step.textContent = p.final ? `the final model, of step ${number(p.step)}` : `step ${number(p.step)}${this.at !== null ? " (earlier)" : this.phase === "running" ? "" : " (during the training)"}`;
    if (p.landscape) this.relief(p);
    if (!this.samples.hidden) this.rows(p);
    if (!this.charts.hidden) drawImages(this.chartBoard, p.charts.map((c) => [c.title, c.image]), this.charts.clientWidth - 32);
  }

  relief(p) {
    const l = p.landscape, c = theme(), width = this.landscape.clientWidth - 32;
    if (width < 50) return;
    const energy = (l.bytes ??= bytesOf(l.energy));
    const size = [l.x[1] - l.x[0], l.y[1] - l.y[0]], ratio = devicePixelRatio || 1;
    const high = Math.min(width * (size[1] / size[0]), 430), wide = Math.min(width, high * (size[0] / size[1]));
    Object.assign(this.canvas, { width: Math.round(wide * ratio), height: Math.round(high * ratio) });
    Object.assign(this.canvas.style, { width: `${wide}px`, height: `${high}px` });
    const image = new ImageData(l.columns, l.rows);
    for (let j = 0; j < l.rows; j++) {
      for (let i = 0; i < l.columns; i++) {
        const nats = (energy[j * l.columns + i] / 255) * l.depth;
        const bright = this.show.energy ? 1 - nats / l.depth : energy[j * l.columns + i] === 255 ? 0 : Math.sqrt(Math.exp(-nats));
        image.data.set([...heat[Math.round(255 * bright)], 255], 4 * ((l.rows - 1 - j) * l.columns + i));
      }
    }
    const small = new OffscreenCanvas(l.columns, l.rows);
    small.getContext("2d").putImageData(image, 0, 0);
    const g = this.canvas.getContext("2d");
    g.scale(ratio, ratio);
    g.imageSmoothingQuality = "high";
    g.drawImage(small, 0, 0, wide, high);
    // Points are small rings, hollow, so that the density is seen through them. A dark edge shows them where it is bright.
    const dots = (rows, color) => {
      for (const [edge, width] of [["rgb(0 0 0 / 45%)", 2.5], [color, 1]]) rings(rows, edge, width);
    };
    const rings = (rows, color, width) => {
      g.strokeStyle = color;
      g.lineWidth = width;
      for (let i = 0; i + 1 < (rows?.length ?? 0); i += 2) {
        g.beginPath();
        g.arc(((rows[i] - l.x[0]) / size[0]) * wide, high - ((rows[i + 1] - l.y[0]) / size[1]) * high, 1.8, 0, 2 * Math.PI);
        g.stroke();
      }
    };
    const data = l.data ?? this.run.about?.data?.rows;
    this.toggles.lastChild.hidden = !data;
    if (this.show.data) dots(data, "rgb(106 176 243 / 75%)");
    if (this.show.chains) dots(l.points ?? p.samples?.rows, "rgb(255 255 255 / 70%)");
    this.title.textContent = l.x_label ? "A slice of the landscape, through the mean of the data" : "Landscape";
    this.canvas.setAttribute("aria-label", `The model's ${this.show.energy ? "energy" : "density"} at step ${p.step}, over x from ${number(l.x[0])} to ${number(l.x[1])} and y from ${number(l.y[0])} to ${number(l.y[1])}.`);
    this.canvas.dataset.scheme = c.paper;
    this.caption();
  }

  caption() {
    const l = this.picture?.landscape;
    if (!l) return;
    this.text.textContent = l.x_label
      ? `Across: ${l.x_label}, ${number(l.x[0])} to ${number(l.x[1])}. Up: ${l.y_label}. Bright is likely; chains and data are projected onto the slice.`
      : `x ${number(l.x[0])} to ${number(l.x[1])}, y ${number(l.y[0])} to ${number(l.y[1])}. Bright is likely. Point at a place to read its energy.`;
  }

  // read shows the energy under the pointer.
  read(e) {
    const l = this.picture?.landscape, box = this.canvas.getBoundingClientRect();
    if (!l) return;
    const u = (e.clientX - box.left) / box.width, v = 1 - (e.clientY - box.top) / box.height;
    const i = Math.min(l.columns - 1, Math.max(0, Math.round(u * (l.columns - 1)))), j = Math.min(l.rows - 1, Math.max(0, Math.round(v * (l.rows - 1))));
    const level = l.bytes[j * l.columns + i];
    this.text.textContent = `x ${number(l.x[0] + u * (l.x[1] - l.x[0]))}, y ${number(l.y[0] + v * (l.y[1] - l.y[0]))}: ${level === 255 ? `more than ${l.depth}` : ((level / 255) * l.depth).toFixed(1)} nats above the lowest energy`;
  }

  rows(p) {
    const data = this.run.about?.data;
    const draw = p.samples.image ? drawSheet : p.samples.sites ? drawSites : drawPairs;
    this.remark.replaceChildren(...[draw(this.board, p.samples, data, this.samples.clientWidth - 32)].flat());
  }
}
