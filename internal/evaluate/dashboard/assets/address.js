// The address of the page says which runs it shows, #run=ID&run=ID, and how: zoom=100..500, log=loss, smooth=loss:3, hide=loss:NAME,
// show=energy, picture=200. So a link shows others the same page.
// For the secrets of links, see access.js.

const listeners = new Set();

const read = () => new URLSearchParams(location.hash.slice(1));

export const get = (key) => read().get(key);
export const all = (key) => read().getAll(key);

// onChange calls back when something of the view has changed, and not the runs that it shows.
export const onChange = (does) => listeners.add(does);

// set changes values without a new entry in the browser's history: a list for several, "" or null for none.
export function set(changes) {
  const a = read();
  for (const [key, value] of Object.entries(changes)) {
    a.delete(key);
    for (const v of [value].flat()) if (v !== null && v !== undefined && v !== "") a.append(key, v);
  }
  history.replaceState(null, "", `#${a}`);
  for (const does of listeners) does();
}

// toggle adds a value to those of a key, or removes it.
export const toggle = (key, value, on) => set({ [key]: [...all(key).filter((v) => v !== value), ...(on ? [value] : [])] });

const ofRuns = ["run", "zoom", "all", "hide", "picture"]; // keys that belong to the runs that are shown

// go shows other runs, or the table of all of them. What belongs to the previous runs is dropped; the browser's back button leads back to them.
export function go(runs) {
  const a = read();
  for (const key of ofRuns) a.delete(key);
  for (const id of runs) a.append("run", id);
  if (runs.length === 0) a.set("all", "runs");
  location.hash = a;
}

// href is the address of some runs, for links that can be opened in another tab.
export function href(runs) {
  const a = read();
  for (const key of ofRuns) a.delete(key);
  for (const id of runs) a.append("run", id);
  return `#${a}`;
}
