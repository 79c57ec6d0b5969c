// Elements and numbers. Text goes in by textContent alone: what people have named stays text.

// el makes an element. Attributes whose names begin with "on" are listeners; children are elements or text.
export function el(tag, attributes = {}, ...children) {
  const e = document.createElement(tag);
  for (const [k, v] of Object.entries(attributes)) {
    if (v === undefined || v === null || v === false) continue;
    if (k.startsWith("on")) e.addEventListener(k.slice(2), v);
    else if (k === "class") e.className = v;
    else if (k in e && typeof v !== "string") e[k] = v;
    else e.setAttribute(k, v === true ? "" : v);
  }
  e.append(...children.flat().filter((c) => c !== null && c !== undefined && c !== ""));
  return e;
}

// replace changes the children of an element, unless the new ones look the same: the element with the focus then keeps it.
export function replace(parent, ...children) {
  const next = el("div", {}, ...children);
  if (next.innerHTML !== parent.innerHTML) parent.replaceChildren(...next.childNodes);
}

export const table = (head, rows) => el("div", { class: "scroll" }, el("table", {}, el("thead", {}, el("tr", {}, head.map((h) => el("th", { scope: "col" }, h)))),
  el("tbody", {}, rows.map((r) => el("tr", {}, r.map((c) => el("td", {}, c)))))));

export const capital = (text) => text[0].toUpperCase() + text.slice(1);

// prose is a text whose parts between back quotes are commands. No line ends within a flag.
export const prose = (text) => text.split("`").flatMap((part, i) => (i % 2 ? el("code", {}, part) : part.split(/(--[a-z][\w-]*)/).map((p, k) => (k % 2 ? el("span", { class: "flag" }, p) : p))));

// swatch is a spot of colour, for use in front of the name of what has that colour.
export function swatch(color) {
  const s = el("span", { class: "swatch" });
  s.style.background = color;
  return s;
}

const grouped = new Intl.NumberFormat("en", { maximumFractionDigits: 0 }); // made once: each takes longer than a row of a table

const minus = (s) => s.replace("-", "−");

// number writes about four figures.
export function number(v) {
  if (v === undefined || v === null || Number.isNaN(v)) return "–";
  const a = Math.abs(v);
  if (Number.isInteger(v) && a < 1e15) return minus(grouped.format(v));
  if (a !== 0 && (a < 1e-3 || a >= 1e6)) return minus(v.toExponential(2));
  if (a >= 1000) return minus(grouped.format(v));
  return minus(v.toFixed(a >= 100 ? 1 : a >= 10 ? 2 : 3));
}

export const percent = (v) => (v === undefined || v === null ? "–" : `${(100 * v).toFixed(v > 0 && v < 0.095 ? 1 : 0)} %`);

// duration writes seconds as people say them.
export function duration(s) {
  if (!(s >= 0)) return "–";
  if (s < 60) return `${s < 10 ? s.toFixed(1) : Math.round(s)} s`;
  if (s < 5400) return `${Math.floor(Math.round(s) / 60)} min ${Math.round(s) % 60} s`;
  return s < 172_800 ? `${(s / 3600).toFixed(1)} h` : `${(s / 86_400).toFixed(1)} days`;
}

const ofToday = new Intl.DateTimeFormat([], { hour: "2-digit", minute: "2-digit", second: "2-digit" }), ofOtherDays = new Intl.DateTimeFormat([], { dateStyle: "medium", timeStyle: "short" });

// clock writes a time, with its date unless that is today's.
export function clock(t) {
  if (!t) return "";
  const at = new Date(t);
  return (at.toDateString() === new Date().toDateString() ? ofToday : ofOtherDays).format(at);
}

const minute = new Intl.DateTimeFormat([], { timeStyle: "short" }), day = new Intl.DateTimeFormat([], { dateStyle: "medium" });

// began writes a time in the width of a column: that of today, or the date of another day.
export function began(t) {
  if (!t) return "";
  const at = new Date(t);
  return (at.toDateString() === new Date().toDateString() ? minute : day).format(at);
}

export function bytes(n) {
  if (!n) return "";
  const unit = Math.min(3, Math.floor(Math.log10(n) / 3));
  return `${(n / 1000 ** unit).toFixed(unit ? 1 : 0)} ${["B", "kB", "MB", "GB"][unit]}`;
}
