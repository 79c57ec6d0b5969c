// The figures of runs, and comparisons. Values, texts, ranks and columns all come from the server, see comparison.go.
import { duration, el, prose, table } from "./dom.js";

export const summaryOf = (row) => row?.details?.summary ?? {};

export const valueOf = (row, key) => summaryOf(row).figures?.[key];

export const titleOf = (figure) => (figure.key === "seconds" ? "time" : figure.title);

export const textOf = (row, key) => (key === "seconds" ? duration(valueOf(row, key)) : row?.cells?.[key] ?? "–");

// missingOf says why a run lacks a figure that its model could have had.
export const missingOf = (row, key) => (valueOf(row, key) === undefined ? summaryOf(row).missing?.[key.replace(/^validation_/, "")] : undefined);

// present are the figures that at least one of the rows has.
export const present = (figures, rows) => figures.filter((f) => rows.some((r) => valueOf(r, f.key) !== undefined));

// rankedRuns are the ids of the runs whose settings have a rank in a comparison, the best first.
export const rankedRuns = (compared) => (compared?.settings ?? []).filter((s) => s.rank).flatMap((s) => s.runs ?? []);

// sheet is a comparison as `coordinator compare` prints it.
export function sheet(title, { header, rows = [], notes = [] }) {
  const region = (name, ...content) => el("div", { class: "tallest", tabindex: "0", role: "region", "aria-label": name }, ...content);
  return [el("h3", {}, title), header ? region(title, table(header, rows)) : "", notes.length ? region("Conclusions", notes.map((text) => el("p", {}, prose(text)))) : ""];
}
