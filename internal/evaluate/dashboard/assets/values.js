// The values of settings, which are YAML on one line: how they are shortened, and found.

// tidy rounds away what arithmetic has left in the numbers of a value: 0.00017999999999999998 is 0.00018.
export const tidy = (value) => value.replace(/\d+\.\d{13,}(e[-+]?\d+)?/g, (n) => String(+Number(n).toPrecision(12)));

// partsOf are the entries of a mapping such as {kind: cosine, start: 0.01}; undefined for other values.
function partsOf(value) {
  const inner = /^\{(.*)\}$/.exec(value)?.[1];
  return inner ? Object.fromEntries([...inner.matchAll(/(\w+): (\{[^}]*\}|\[[^\]]*\]|[^,]*)/g)].map((m) => [m[1], m[2]])) : undefined;
}

// shortener returns a function that writes one of some values in few letters, such as {kind: cosine, start: 0.01, end: 0.0001} as 0.01 … 0.0001.
// Different values stay different.
export function shortener(values) {
  const kinds = [...new Set(values)].filter((v) => v !== undefined), all = kinds.map(partsOf).filter(Boolean);
  const range = (value, parts) => (parts.start ? `${parts.start}${parts.end ? ` … ${parts.end}` : ""}` : value.slice(1, -1));
  const unlike = (value, parts) => [range(value, parts), ...Object.entries(parts).filter(([k, v]) => parts.start && k !== "start" && k !== "end" && all.some((other) => other[k] !== v)).map(([k, v]) => `${k}: ${v}`)].join(", ");
  const writers = [range, unlike, (value) => value].map((write) => (value) => (value === undefined ? "–" : partsOf(value) ? write(value, partsOf(value)) : value));
  return writers.find((write) => new Set(kinds.map(write)).size === kinds.length) ?? writers.at(-1);
}

// same says whether a value is the wanted one, however its numbers are spelled. A path is also found by its end.
function same(value, wanted) {
  const [a, b] = [value, wanted].map((v) => v.toLowerCase().replace(/["'[\] ]/g, "").split(","));
  return a.length === b.length && a.every((v, i) => v === b[i] || v !== "" && b[i] !== "" && +v === +b[i] || v.endsWith(`/${b[i]}`));
}

// hasSetting says whether some setting has a key and a value; "" is any. A key is also found by its end, unless it is a whole one: seed is not data.seed.
// A section stands for its kind. A schedule has the value of its start and of its kind, and its parts have keys too, as
// in lr.end.
export function hasSetting(settings, key, wanted) {
  const whole = [key, `${key}.kind`].find((k) => Object.hasOwn(settings, k));
  const named = (k) => (whole ? k === whole : k.endsWith(`.${key}`)), is = (v) => v !== undefined && (wanted === "" || same(v, wanted));
  return Object.entries(settings).some(([k, value]) => {
    const parts = value[0] === "{" && partsOf(value) || {};
    if (named(k)) return [value, parts.start, parts.kind].some(is);
    return key.includes(".") && Object.entries(parts).some(([part, v]) => (`${k}.${part}` === key || named(`${k}.${part}`)) && is(v));
  });
}

// hasValue says whether a word is the value of some setting, or a part of a kind: denoising of denoising_score_matching.
export const hasValue = (settings, word) => /^[a-z]/.test(word) && Object.entries(settings).some(([key, value]) => value === word || key.endsWith(".kind") && value.includes(word));
