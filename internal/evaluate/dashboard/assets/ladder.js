// The ladder, with the walkers of one chain of temperatures moving through it.
import { el, percent, number } from "./dom.js";
import { ordered, theme } from "./colors.js";

export class LadderView {
  constructor() {
    this.canvas = el("canvas", { role: "img" });
    this.note = el("p", { class: "note" });
    this.element = el("section", { class: "card wide" }, el("div", { class: "head" }, el("h3", {}, "Walkers on the ladder")), this.canvas, this.note);
    new ResizeObserver(() => this.draw()).observe(this.element);
  }

  update(run) {
    this.run = run;
    this.draw();
  }

  draw() {
    const ladder = this.run?.state?.ladder, most = this.element.clientWidth < 480 ? 40 : 120;
    const walk = ladder?.walkers?.slice(-most); // as many steps as there is room for
    const accept = this.run?.last("swap_accept");
    this.element.hidden = !walk?.length && !(accept && this.run?.state?.phase === "running");
    this.canvas.hidden = !walk?.length;
    if (!walk?.length) {
      this.note.textContent = accept ? "The program that leads the training shows the walk: see the page of `train --ui`, or of its coordinator. How often neighbours swap is among the curves." : "";
      return;
    }
    const rungs = walk[0].length, betas = ladder.betas ?? [], c = theme();
    const width = this.element.clientWidth - 32, row = rungs > 12 ? 18 : 26, height = rungs * row + 8, ratio = devicePixelRatio || 1;
    if (width < 50) return;
    Object.assign(this.canvas, { width: width * ratio, height: height * ratio });
    Object.assign(this.canvas.style, { width: `${width}px`, height: `${height}px` });
    const g = this.canvas.getContext("2d");
    g.scale(ratio, ratio);
    g.font = "11px system-ui, sans-serif";
    g.textBaseline = "middle";
    const left = 84, right = 52, y = (rung) => 4 + row * (rung + 0.5), steps = Math.max(walk.length - 1, 1);
    const x = (t) => left + ((width - left - right) * (t + Math.max(0, most - 1 - steps))) / Math.max(steps, most - 1);
    const past = ladder.rung_steps, hottest = past ? "reference" : "hottest ", beta = (k) => (betas[k] === undefined ? "" : +betas[k].toPrecision(2));
    const label = (k) => (k === rungs - 1 ? "target " : k === 0 ? hottest : "") + (!past ? `β ${beta(k)}` : k > 0 && k < rungs - 1 ? `step ${past[k]}` : "");
    for (let k = 0; k < rungs; k++) {
      g.strokeStyle = c.grid;
      line(g, [[left, y(k)], [width - right, y(k)]]);
      g.fillStyle = c.muted;
      g.textAlign = "right";
      g.fillText(label(k), left - 8, y(k));
      if (accept?.[k] !== undefined) {
        g.textAlign = "left";
        g.fillStyle = accept[k] < 0.1 ? c.model : c.muted;
        g.fillText(percent(accept[k]), width - right + 10, y(k + 0.5));
      }
    }
    // The walker that has come from the hottest rung to the target, or else the one that went furthest, is highlighted.
    const span = Array.from({ length: rungs }, (_, w) => { const at = walk.map((r) => r[w]); return Math.max(...at) - Math.min(...at); });
    const chosen = span.indexOf(Math.max(...span));
    const order = [...span.keys()].sort((a, b) => (a === chosen) - (b === chosen));
    for (const w of order) {
      const path = [];
      for (let t = 0; t < walk.length; t++) path.push([x(t), y(walk[t][w])]);
      g.globalAlpha = w === chosen ? 1 : 0.32;
      g.lineWidth = w === chosen ? 2.5 : 1.25;
      g.strokeStyle = w === chosen ? c.ink : ordered(w, rungs);
      line(g, path);
      g.globalAlpha = 1;
      g.fillStyle = w === chosen ? c.ink : ordered(w, rungs);
      g.beginPath();
      g.arc(...path.at(-1), w === chosen ? 5 : 4, 0, 2 * Math.PI);
      g.fill();
    }
    this.note.textContent = `The last ${walk.length} steps, up to ${number(ladder.step)}, of one ladder: states from the hot end reach the model at the target. On the right, how often neighbours swap.`;
    this.canvas.setAttribute("aria-label", `Walkers on ${rungs} rungs up to step ${ladder.step}. Swaps accepted between neighbours: ${(accept ?? []).map(percent).join(", ")}.`);
  }
}

function line(g, points) {
  g.beginPath();
  points.forEach(([x, y], i) => (i ? g.lineTo(x, y) : g.moveTo(x, y)));
  g.stroke();
}
