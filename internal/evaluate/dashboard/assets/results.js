// The figures of runs. Their values, their texts and which of them can be ranked against each other all come from the server, see package summary.
import { duration } from "./dom.js";

// Figures that judge a model, in the order in which they are preferred for ranking. Only these get a star.
export const judging = ["validation_nll", "nll", "validation_mmd2", "mmd2"];

export const summaryOf = (row) => row?.details?.summary ?? {};

export const valueOf = (row, key) => summaryOf(row).figures?.[key];

export const titleOf = (figure) => (figure.key === "seconds" ? "time" : figure.title);

export const textOf = (row, key) => (key === "seconds" ? duration(valueOf(row, key)) : row?.cells?.[key]?.text ?? "–");

// missingOf says why a run lacks a figure that its model could have had.
export const missingOf = (row, key) => (valueOf(row, key) === undefined ? summaryOf(row).missing?.[key.replace(/^validation_/, "")] : undefined);

// present are the figures that at least one of the rows has.
export const present = (figures, rows) => figures.filter((f) => rows.some((r) => valueOf(r, f.key) !== undefined));

// rivals are the groups of rows that can be ranked against each other by a figure, each with its best row first.
function rivals(rows, { key, higher }) {
  const groups = new Map();
  for (const row of rows) {
    const basis = row?.cells?.[key]?.basis;
    if (basis) (groups.get(basis) ?? groups.set(basis, []).get(basis)).push(row);
  }
  return [...groups.values()].map((group) => group.sort((a, b) => (valueOf(a, key) - valueOf(b, key)) * (higher ? -1 : 1)));
}

// stars has for the key of each judging figure the ids of the runs that are the best of several.
export function stars(figures, rows) {
  const best = (f) => rivals(rows, f).filter((group) => group.length > 1).flatMap((group) => group.filter((r) => valueOf(r, f.key) === valueOf(group[0], f.key)));
  return new Map(figures.filter((f) => judging.includes(f.key)).map((f) => [f.key, new Set(best(f).map((r) => r.id))]));
}

// ranking has the largest group of rows that one judging figure can rank, the best first, and that figure.
export function ranking(figures, rows) {
  let out = { by: undefined, rows: [] };
  for (const by of judging.flatMap((key) => figures.filter((f) => f.key === key))) {
    if (out.rows.length > 1 && by.key.endsWith("mmd2") && out.by.key.endsWith("nll")) break; // a withheld likelihood does not make samples decide
    for (const group of rivals(rows, by)) if (group.length > out.rows.length) out = { by, rows: group };
  }
  return out;
}
