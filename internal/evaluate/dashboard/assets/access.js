// What opens the server. The page of a program wants the key from its link (#edit=…). A cluster wants a token, from a link that was made for sharing
// (#token=…) or typed, or a session. Neither the key nor a typed token stays in the address, which people pass on.
import * as address from "./address.js";

// kept is a value in a storage of the browser, or only in memory where the browser forbids that.
function kept(storage, name) {
  let value = null;
  return {
    get() { try { return storage().getItem(name) ?? value; } catch { return value; } },
    set(v) { value = v; try { storage().setItem(name, v); } catch { /* it lasts until the page is loaded again */ } },
  };
}

const key = kept(() => localStorage, "key"); // for other tabs too; it ends with its program
const typed = kept(() => sessionStorage, "token"); // for this tab alone

let tickets = null; // by run, for links to its files; null on a cluster
let coordinators = [];

// takeKey moves the key from the address into the storage.
export function takeKey() {
  const given = address.get("edit");
  if (!given) return;
  key.set(given);
  address.set({ edit: null });
}

// useToken replaces the token with a typed one, or with "" for none.
export function useToken(token) {
  typed.set(token);
  address.set({ token: null });
}

// headers are those that every request for runs needs.
export function headers() {
  const token = address.get("token") || typed.get();
  return { ...(token && { Authorization: `Bearer ${token}` }), ...(key.get() && { "Kelvin-Key": key.get() }) };
}

// learn reads the headers with which the stream was given or refused.
export function learn(answered) {
  if (answered.get("Kelvin-Coordinators")) coordinators = [...new URLSearchParams(answered.get("Kelvin-Coordinators"))].filter(([, origin]) => /^https?:\/\//.test(origin));
  tickets = answered.has("Kelvin-Tickets") ? new URLSearchParams(answered.get("Kelvin-Tickets")) : null;
}

// others are the other coordinators, as [name, origin], if the last stream has named any.
export const others = () => coordinators.filter(([, origin]) => origin !== location.origin);

// isAdvertised says whether the page is at an address that its coordinator advertises. If not, as through a tunnel, the others' may be of strangers here.
const isAdvertised = () => others().length < coordinators.length;

// detours are those of the others whose streams the page may read.
export const detours = () => (headers().Authorization && isAdvertised() ? others() : []);

// linkTo is the address of this view on another coordinator. It has the token of a link only if that cannot be a stranger.
export function linkTo(origin) {
  const view = new URLSearchParams(location.hash.slice(1));
  if (!isAdvertised() && !origin.startsWith("https:")) view.delete("token");
  return `${origin}/ui#${view}`;
}

// onCluster says whether the server is a coordinator, and not a program with runs of this machine.
export const onCluster = () => tickets === null;

export const ticket = (run) => tickets?.get(run) ?? "";
