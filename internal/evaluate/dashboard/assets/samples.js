// Sets of rows: images as sheets, other rows as one small plot for each pair of columns.
import { el, number, swatch } from "./dom.js";
import { theme, valueColors } from "./colors.js";

// bytesOf are those that JSON has as base64.
export const bytesOf = (text) => Uint8Array.from(atob(text), (c) => c.charCodeAt(0));

// canvases returns as many canvases with captions in a board as are asked for, those that are there already first.
function canvases(board, captions, columns) {
  board.style.gridTemplateColumns = `repeat(${columns}, minmax(0, 1fr))`;
  while (board.children.length > captions.length) board.lastChild.remove();
  while (board.children.length < captions.length) board.append(el("figure", {}, el("canvas", { role: "img" }), el("figcaption")));
  return captions.map((text, i) => {
    const [canvas, caption] = board.children[i].children;
    caption.textContent = text;
    canvas.setAttribute("aria-label", text);
    return canvas;
  });
}

// drawSheet shows images of the data and of the model. It returns a remark.
export function drawSheet(board, samples, data, width) {
  drawImages(board, [["data", data?.image], ["model", samples.image]].filter(([, image]) => image), width);
  return "";
}

// drawImages shows sets of images, each with a name, as sheets.
export function drawImages(board, sheets, width) {
  const side = width > 560 && sheets.length > 1 ? 2 : 1;
  canvases(board, sheets.map(([name]) => name), side).forEach((canvas, k) => {
    const image = sheets[k][1], { channels, height, width: wide, pixels } = image;
    const values = (image.bytes ??= bytesOf(pixels)), size = height * wide;
    const count = values.length / (channels * size), columns = Math.ceil(Math.sqrt(count)), rows = Math.ceil(count / columns);
    const zoom = Math.max(1, Math.round(24 / Math.max(wide, height))), gap = zoom > 1 ? 2 : 1; // small ones are drawn larger: the gaps stay thin
    const sheet = new ImageData(columns * (zoom * wide + gap) - gap, rows * (zoom * height + gap) - gap), dots = new Uint32Array(sheet.data.buffer);
    const color = new DataView(new ArrayBuffer(4));
    for (let n = 0; n < count; n++) {
      const left = (n % columns) * (zoom * wide + gap), top = Math.floor(n / columns) * (zoom * height + gap), at = n * channels * size;
      for (let p = 0; p < size; p++) {
        for (let ch = 0; ch < 3; ch++) color.setUint8(ch, values[at + p + (channels === 3 ? ch * size : 0)]);
        color.setUint8(3, 255);
        const x = left + zoom * (p % wide), y = top + zoom * Math.floor(p / wide), dot = color.getUint32(0, true); // as ImageData has them
        for (let row = 0; row < zoom; row++) dots.fill(dot, (y + row) * sheet.width + x, (y + row) * sheet.width + x + zoom);
      }
    }
    put(canvas, sheet);
  });
}

function put(canvas, image) {
  Object.assign(canvas, { width: image.width, height: image.height });
  canvas.className = "sheet";
  canvas.getContext("2d").putImageData(image, 0, 0);
}

// drawSites shows discrete states, a line each, with a colour for every value. It returns what the colours mean.
export function drawSites(board, samples, data, width) {
  const sets = [["data", data?.sites], ["model", samples.sites]].filter(([, s]) => s);
  const names = samples.sites.values, colors = valueColors(names.length);
  canvases(board, sets.map(([name]) => name), width > 560 && sets.length > 1 ? 2 : 1).forEach((canvas, k) => {
    const { sites, states } = sets[k][1], values = (sets[k][1].bytes ??= bytesOf(states));
    const image = new ImageData(sites, values.length / sites);
    values.forEach((v, i) => image.data.set([...colors[v], 255], 4 * i));
    put(canvas, image);
  });
  const key = names.map((name, v) => el("span", { class: "value" }, swatch(`rgb(${colors[v].join(" ")})`), name));
  return [el("span", {}, "A line is a state, a column a site. "), ...(names.length > 24 ? [] : key)];
}

const shownColumns = 4;

// drawPairs shows the columns in pairs: histograms on the diagonal, points below it. It returns a remark.
export function drawPairs(board, samples, data, width) {
  if (!samples.rows?.length) {
    canvases(board, [], 1);
    return "All chains have diverged (NaN or Inf).";
  }
  const c = theme(), n = Math.min(samples.dim, shownColumns), ratio = devicePixelRatio || 1;
  const name = (i) => samples.names?.[i] ?? `x${i + 1}`;
  const sets = [[data?.rows, data?.dim, c.data], [samples.rows, samples.dim, c.model]].filter(([rows]) => rows?.length);
  const ranges = Array.from({ length: n }, (_, i) => {
    const [rows, dim] = sets[0], column = [];
    for (let at = i; at < rows.length; at += dim) column.push(rows[at]);
    column.sort((a, b) => a - b);
    const [lo, hi] = [column[0], column.at(-1)], pad = 0.12 * (hi - lo) || 1;
    return [lo - pad, hi + pad];
  });
  const [canvas] = canvases(board, [""], 1);
  const side = Math.min(width, 640), margin = 16, cell = (side - margin) / n, gap = 8;
  Object.assign(canvas, { width: side * ratio, height: side * ratio });
  Object.assign(canvas.style, { width: `${side}px`, height: `${side}px` });
  const g = canvas.getContext("2d");
  g.scale(ratio, ratio);
  g.font = "11px system-ui, sans-serif";
  for (let row = 0; row < n; row++) {
    for (let col = 0; col <= row; col++) {
      const left = margin + col * cell, top = row * cell, inner = cell - gap;
      const place = (v, [lo, hi]) => ((v - lo) / (hi - lo)) * inner;
      g.strokeStyle = c.grid;
      g.strokeRect(left + 0.5, top + 0.5, inner, inner);
      g.save();
      g.beginPath();
      g.rect(left, top, inner, inner);
      g.clip();
      const shares = row === col ? sets.map(([rows, dim]) => binShares(rows, dim, row, ranges[row])) : [];
      const tallest = Math.max(...shares.flat()) || 1; // one scale for data and samples
      for (const [k, [rows, dim, color]] of sets.entries()) {
        g.fillStyle = g.strokeStyle = color;
        if (row === col) histogram(g, shares[k].map((share) => share / tallest), left, top, inner);
        else {
          g.globalAlpha = 0.5;
          for (let at = 0; at < rows.length; at += dim) g.fillRect(left + place(rows[at + col], ranges[col]) - 1, top + inner - place(rows[at + row], ranges[row]) - 1, 2, 2);
          g.globalAlpha = 1;
        }
      }
      g.restore();
      if (row === col) { g.fillStyle = c.ink; g.fillText(name(row), left + 6, top + 14); }
      g.fillStyle = c.ink;
      if (row === n - 1) axisValues(g, ranges[col], left, top + inner + 13, inner, 0);
      if (col === 0 && row > 0) axisValues(g, ranges[row], left - 5, top + inner, inner, -Math.PI / 2);
    }
  }
  canvas.setAttribute("aria-label", `Pairs of the columns ${Array.from({ length: n }, (_, i) => name(i)).join(", ")}: data and samples.`);
  return `Blue: data. Orange: ${number(samples.rows.length / samples.dim)} states of the target rung. Each axis spans the range of the data.${samples.dim > n ? ` The first ${n} columns.` : ""}`;
}

// axisValues writes round numbers along an axis that starts at (x, y), at an angle in radians.
function axisValues(g, [lo, hi], x, y, length, angle) {
  const minStep = (hi - lo) / 4, power = 10 ** Math.floor(Math.log10(minStep));
  const step = [1, 2, 2.5, 5, 10].find((factor) => factor * power >= minStep) * power;
  g.save();
  g.translate(x, y);
  g.rotate(angle);
  g.textAlign = "center";
  for (let i = 0; i <= 4; i++) {
    const value = (Math.ceil(lo / step) + i) * step, share = (value - lo) / (hi - lo);
    if (share > 0.04 && share < 0.96) g.fillText(String(Number(value.toPrecision(10))), share * length, 0);
  }
  g.restore();
}

// binShares returns the share of the rows in each bin of a column.
function binShares(rows, dim, column, [lo, hi]) {
  const counts = new Array(24).fill(0);
  let n = 0;
  for (let at = column; at < rows.length; at += dim, n++) {
    const bin = Math.floor(((rows[at] - lo) / (hi - lo)) * counts.length);
    if (bin >= 0 && bin < counts.length) counts[bin]++;
  }
  return counts.map((count) => count / n);
}

// histogram draws heights from 0 to 1.
function histogram(g, heights, left, top, inner) {
  g.lineWidth = 1.5;
  g.beginPath();
  heights.forEach((height, i) => {
    const y = top + inner - height * (inner - 20);
    g[i ? "lineTo" : "moveTo"](left + (i / heights.length) * inner, y);
    g.lineTo(left + ((i + 1) / heights.length) * inner, y);
  });
  g.stroke();
}
