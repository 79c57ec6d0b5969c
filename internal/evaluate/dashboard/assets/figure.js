// A chart as a figure for papers and slides: a list of lines and texts, in points, that becomes SVG, PNG or PDF. It is always in the colours for
// paper, and shows the part of the curves that the page shows.
import { onPaper } from "./colors.js";
import { palette } from "./palette.js";

const ink = palette.light.foreground, muted = palette.light.muted, grid = palette.light.grid;
export const font = "Helvetica, Arial, 'Liberation Sans', sans-serif";

let ruler;

// widthOf is that of a text. Arial and Liberation Sans have the widths of Helvetica, which PDF readers know.
export function widthOf(text, size, bold) {
  ruler ??= document.createElement("canvas").getContext("2d");
  ruler.font = `${bold ? "bold " : ""}${size}px ${font}`;
  return ruler.measureText(text).width;
}

// ticks are round places on an axis, about n of them; on a logarithmic one powers of ten and what lies between them.
export function ticks(from, to, n, log) {
  if (log) {
    const out = [];
    const decades = Math.log10(to / from), steps = decades > 5 ? [1] : decades > 1.5 ? [1, 3] : [1, 2, 3, 5, 7];
    for (let e = Math.floor(Math.log10(from)); e <= Math.ceil(Math.log10(to)); e++) for (const s of steps) out.push(s * 10 ** e);
    const every = decades > 2 * n ? Math.ceil(decades / n) : 1;
    return out.filter((v) => v >= from * 0.999 && v <= to * 1.001 && Math.round(Math.log10(v)) % every === 0);
  }
  const rough = (to - from) / n, unit = 10 ** Math.floor(Math.log10(rough)), step = [1, 2, 5, 10].find((s) => s * unit >= rough) * unit;
  return Array.from({ length: Math.floor(to / step + 1e-9) - Math.ceil(from / step - 1e-9) + 1 }, (_, i) => (Math.ceil(from / step - 1e-9) + i) * step);
}

const label = (v) => (v !== 0 && (Math.abs(v) >= 1e6 || Math.abs(v) < 1e-4) ? v.toExponential() : String(+v.toPrecision(6))).replace("e+", "e").replaceAll("-", "−");

// draw lays out a chart: { title, unit, xLabel, curves: [{ name, color, x, y, faint }], x: [from, to], y: [from, to], log }.
export function draw(chart, width = 340, measure = widthOf) {
  const size = 9, items = [], names = chart.curves.filter((c) => !c.faint);
  const yTicks = ticks(...chart.y, 5, chart.log), left = 22 + Math.max(...yTicks.map((v) => measure(label(v), size))), right = width - 12;
  const high = Math.round((right - left) * 0.58), name = chart.unit ? `${chart.title} (${chart.unit})` : chart.title;
  let top = 8;
  if (measure(name, size) > high) items.push({ text: name, x: left, y: top += 6, size, color: ink }); // the axis has no room for its name
  if (items.length > 0) top += 10;
  const bottom = top + high;
  const place = ([from, to], log, a, b) => (v) => a + ((b - a) * (log ? Math.log(v / from) : v - from)) / (log ? Math.log(to / from) : to - from);
  const px = place(chart.x, false, left, right), py = place(chart.y, chart.log, bottom, top);
  for (const v of yTicks) {
    items.push({ line: [[left, py(v)], [right, py(v)]], color: grid, width: 0.5 }, { text: label(v), x: left - 4, y: py(v) + 3, size, color: muted, anchor: "end" });
  }
  for (const v of ticks(...chart.x, 6, false)) items.push({ text: label(v), x: px(v), y: bottom + 12, size, color: muted, anchor: "middle" });
  items.push({ line: [[left, bottom], [right, bottom]], color: muted, width: 0.5 });
  const frame = [left, top, right - left, bottom - top];
  for (const c of chart.curves) {
    const line = [];
    c.x.forEach((x, i) => { if (c.y[i] !== null && c.y[i] !== undefined && (!chart.log || c.y[i] > 0)) line.push([px(x), py(c.y[i])]); });
    if (line.length > 0) items.push({ line, color: onPaper(c.color), width: c.faint ? 0.5 : 1.2, alpha: c.faint ? 0.35 : 1, clip: frame });
  }
  items.push({ text: chart.xLabel, x: (left + right) / 2, y: bottom + 24, size, color: ink, anchor: "middle" });
  if (items[0]?.text !== name) items.push({ text: name, x: 11, y: (top + bottom) / 2, size, color: ink, anchor: "middle", up: true });
  let x = left, y = bottom + 40;
  if (names.length > 1) for (const c of names) { // the legend, in as many lines as it needs
    const wide = 16 + measure(c.name, size) + 10;
    if (x > left && x + wide > right) [x, y] = [left, y + 12];
    items.push({ line: [[x, y - 3], [x + 12, y - 3]], color: onPaper(c.color), width: 1.6 }, { text: c.name, x: x + 16, y, size, color: ink });
    x += wide;
  }
  return { width, height: names.length > 1 ? y + 8 : bottom + 32, items };
}

const escaped = (text) => text.replace(/[&<>"]/g, (c) => ({ "&": "&amp;", "<": "&lt;", ">": "&gt;", '"': "&quot;" })[c]).replace(/[\u0000-\u0008\u000b\u000c\u000e-\u001f]/g, "");
const n2 = (v) => +v.toFixed(2);

export function svg({ width, height, items }) {
  const clips = [...new Set(items.filter((i) => i.clip).map((i) => i.clip.join(" ")))];
  const body = items.map((i) => {
    if (i.line) return `<polyline points="${i.line.map(([x, y]) => `${n2(x)},${n2(y)}`).join(" ")}" fill="none" stroke="${i.color}" stroke-width="${i.width}" stroke-linejoin="round"${i.alpha < 1 ? ` stroke-opacity="${i.alpha}"` : ""}${i.clip ? ` clip-path="url(#frame${clips.indexOf(i.clip.join(" "))})"` : ""}/>`;
    return `<text x="${n2(i.x)}" y="${n2(i.y)}" font-size="${i.size}" fill="${i.color}"${i.bold ? ' font-weight="bold"' : ""}${i.anchor ? ` text-anchor="${i.anchor}"` : ""}${i.up ? ` transform="rotate(-90 ${n2(i.x)} ${n2(i.y)})"` : ""}>${escaped(i.text)}</text>`;
  });
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${n2(width)}pt" height="${n2(height)}pt" viewBox="0 0 ${n2(width)} ${n2(height)}" font-family="${font}">
<rect width="100%" height="100%" fill="#ffffff"/>
${clips.map((c, k) => { const [x, y, w, h] = c.split(" ").map((v) => n2(+v)); return `<clipPath id="frame${k}"><rect x="${x}" y="${y}" width="${w}" height="${h}"/></clipPath>`; }).join("")}
${body.join("\n")}
</svg>
`;
}

// png draws at 300 dots an inch.
export async function png({ width, height, items }) {
  const scale = 300 / 72, canvas = document.createElement("canvas");
  Object.assign(canvas, { width: Math.round(width * scale), height: Math.round(height * scale) });
  const g = canvas.getContext("2d");
  g.fillStyle = "#ffffff";
  g.fillRect(0, 0, canvas.width, canvas.height);
  g.scale(scale, scale);
  g.lineJoin = "round";
  for (const i of items) {
    g.save();
    g.globalAlpha = i.alpha ?? 1;
    if (i.line) {
      if (i.clip) { g.beginPath(); g.rect(...i.clip); g.clip(); }
      g.strokeStyle = i.color;
      g.lineWidth = i.width;
      g.beginPath();
      i.line.forEach(([x, y], k) => (k ? g.lineTo(x, y) : g.moveTo(x, y)));
      g.stroke();
    } else {
      g.fillStyle = i.color;
      g.font = `${i.bold ? "bold " : ""}${i.size}px ${font}`;
      g.textAlign = { middle: "center", end: "right" }[i.anchor] ?? "left";
      g.translate(i.x, i.y);
      if (i.up) g.rotate(-Math.PI / 2);
      g.fillText(i.text, 0, 0);
    }
    g.restore();
  }
  return new Promise((done) => canvas.toBlob(done, "image/png"));
}

// csv has a line for each step, and a column for each curve as it was measured.
export function csv(xLabel, curves) {
  const escaped = (name) => (/^\s*[-=+@]./.test(name) ? `'${name}` : name); // a spreadsheet would take it for a formula
  const cell = (text) => (/[",\n\r]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text);
  const at = new Map();
  curves.forEach((c, k) => c.x.forEach((x, i) => { (at.get(x) ?? at.set(x, []).get(x))[k] = c.y[i]; }));
  const lines = [...at].sort(([a], [b]) => a - b).map(([x, values]) => [x, ...curves.map((_, k) => values[k] ?? "")].join(","));
  return [[xLabel, ...curves.map((c) => c.name)].map(escaped).map(cell).join(","), ...lines, ""].join("\n");
}
