// Colours of what is drawn on a canvas: those of the figures that the program draws. The server makes palette.js from package plots.
import { palette } from "./palette.js";

export const dark = () => matchMedia("(prefers-color-scheme: dark)").matches;

const scheme = () => palette[dark() ? "dark" : "light"];

// theme has the colours of the present scheme.
export function theme() {
  const p = scheme();
  return { ...p, ink: p.foreground, paper: dark() ? "#1b1e26" : p.background };
}

export const heat = palette.heat;

const place = (i, n, list) => Math.round((n > 1 ? i / (n - 1) : 1) * (list.length - 1));

// ordered is the colour of the i-th of n things with an order, such as rungs: hot ones red, cold ones blue.
export function ordered(i, n) {
  const list = scheme().ordered;
  return list[place(i, n, list)];
}

const printed = new Map();
for (const kind of ["series", "ordered"]) palette.dark[kind].forEach((c, i) => printed.set(c, palette.light[kind][i]));

// onPaper is the colour that a curve has on white: a figure that is saved does not depend on the scheme of the screen.
export const onPaper = (color) => printed.get(color) ?? color;

// valueColors are those of the values of a site: the first, a gap or a 0, is dark, and the others are easy to tell apart.
export function valueColors(n) {
  if (n === 2) return [[0, 0, 0], [255, 255, 255]];
  return Array.from({ length: n }, (_, i) => (i ? oklch(i % 2 ? 0.78 : 0.62, 0.14, 25 + (360 * (i - 1)) / (n - 1)) : [38, 42, 52]));
}

// oklch is a colour of the space OKLCH (B. Ottosson, 2020) in sRGB, 0 to 255 each.
function oklch(l, c, h) {
  const a = c * Math.cos((h * Math.PI) / 180), b = c * Math.sin((h * Math.PI) / 180);
  const x = (l + 0.3963377774 * a + 0.2158037573 * b) ** 3, y = (l - 0.1055613458 * a - 0.0638541728 * b) ** 3, z = (l - 0.0894841775 * a - 1.291485548 * b) ** 3;
  return [4.0767416621 * x - 3.3077115913 * y + 0.2309699292 * z, -1.2684380046 * x + 2.6097574011 * y - 0.3413193965 * z, -0.0041960863 * x - 0.7034186147 * y + 1.707614701 * z]
    .map((v) => Math.round(255 * Math.min(1, Math.max(0, v <= 0.0031308 ? 12.92 * v : 1.055 * v ** (1 / 2.4) - 0.055))));
}
