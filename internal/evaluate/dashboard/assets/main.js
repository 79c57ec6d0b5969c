// The page: the table of runs, the runs that are shown, and the connection. The address says which runs are shown, see address.js.
import * as access from "./access.js";
import * as address from "./address.js";
import { capital, clock, el, replace } from "./dom.js";
import { connect } from "./stream.js";
import { Store } from "./store.js";
import { CompareView } from "./compare.js";
import { RunList } from "./runlist.js";
import { RunView } from "./run.js";

const narrow = matchMedia("(max-width: 760px)"); // as in style.css
const store = new Store(), main = document.getElementById("main"), connection = document.getElementById("connection"), side = document.getElementById("list");
let view, viewed, hangUp = () => {}, due = 0, asleep = false; // viewed: the runs of the view; asleep: a hidden tab has hung up

let heard; // when the server last sent something

const chosen = () => address.all("run");
const list = new RunList(store, address.go);
side.append(list.element);

let guessed; // the run that the page has chosen itself, until the user chooses

// guess chooses a run if the user has not: the one that is running, or the only one. Of several that have ended, none is chosen.
function guess(ids) {
  const first = store.order[0], runs = (id) => store.rows.get(id)?.phase === "running";
  if (first === undefined || address.get("all")) return;
  if (ids.length === 0 ? !runs(first) && store.order.length > 1 : !(ids.length === 1 && ids[0] === guessed && runs(first) && !runs(guessed))) return;
  guessed = first;
  address.go([first]);
}

let asked; // the runs and the secrets that the connection is for
const wanted = () => JSON.stringify([access.headers(), chosen()]);

// begin connects for what the address says.
function begin() {
  hangUp();
  asleep = false;
  const ids = chosen();
  asked = wanted();
  hangUp = connect({ runs: ids, status, on: (kind, run, value) => {
    if (kind === "begin") store.begin(ids, value);
    else if (kind !== "drawn") store.take(kind, run, value);
    if (kind === "replaced") view = null;
    if (kind === "drawn") { heard = new Date(); guess(ids); }
    later();
  } });
  later();
}

// status shows the connection. person has signed in; "" or undefined for a token.
function status(word, text, person) {
  if (word === "lost" && connection.className === "ended") return; // the program has ended, so this is no fault
  connection.className = word;
  connection.textContent = text;
  later();
  if (person) connection.append(` · ${person} `, el("button", { type: "button", class: "small", onclick: signOut }, "Sign out"));
  if (word === "ended") store.ended = true;
  if (word !== "refused") return;
  view = null;
  store.forget();
  document.body.classList.remove("whole"); // which would hide the reason
  if (access.onCluster()) askToken(text);
  else replace(main, el("p", { class: "empty" }, capital(text)));
}

// later draws once for all messages that arrive together.
function later() {
  due ||= requestAnimationFrame(() => { due = 0; draw(); });
}

// markStale says that the figures are old while there is no connection, and links to the same view on the other coordinators.
function markStale() {
  const stale = document.getElementById("stale"), links = access.others().flatMap(([name, origin], i) => [i ? ", " : " Open this page on another coordinator: ", el("a", { href: access.linkTo(origin) }, name)]);
  stale.hidden = connection.className !== "lost" || !heard;
  if (!stale.hidden) replace(stale, el("b", {}, "Stale: "), `these are the figures of ${clock(heard)}.`, links);
}

function draw() {
  markStale();
  if (connection.className === "refused") return; // the form stays until there is another connection
  const ids = chosen(), whole = ids.length === 0 && store.rows.size > 0, before = document.body.classList.contains("whole");
  document.body.classList.toggle("whole", whole);
  document.getElementById("count").textContent = store.rows.size ? `(${store.rows.size})` : "";
  if (whole) side.open = true;
  else if (before && narrow.matches) side.open = false; // the runs that were chosen there come first
  list.update(whole, ids);
  if (whole) {
    view = viewed = null;
    main.replaceChildren();
    document.title = "Runs – Kelvin";
    return;
  }
  if (ids.length === 0) {
    if (connection.className === "live" || !main.querySelector("form")) replace(main, el("p", { class: "empty" }, store.fault || "No run yet. One appears here as soon as it begins: coordinator train FILE, or coordinator submit FILE on a cluster."));
    return;
  }
  if (!ids.every((id) => store.runs.has(id))) {
    if (store.ended) view = null;
    const text = store.ended ? "The program has ended. Use coordinator ui to see other runs." : "The run appears here as soon as the program that shows it answers.";
    if (store.ended || !main.hasChildNodes()) replace(main, el("p", { class: "empty" }, text));
    return;
  }
  if (!view || viewed !== ids.join("\n")) {
    viewed = ids.join("\n");
    view = ids.length === 1 ? new RunView(store, ids[0]) : new CompareView(store, ids);
    main.replaceChildren(view.element);
  }
  view.update();
  document.title = ids.length === 1 ? `${store.runs.get(ids[0]).fullName} – Kelvin` : `${ids.length} runs – Kelvin`;
}

// endsUnseen says whether the server ends with a training that this page shows, so that a hidden tab must listen for the result. Others hang up:
// a browser has few connections for each server.
function endsUnseen() {
  const ids = chosen();
  return store.listed === 0 || store.last !== "" && (ids.length === 0 || ids.includes(store.last)); // before the first message it is not known
}

function changeVisibility() {
  if (document.hidden && !endsUnseen()) {
    hangUp();
    asleep = true;
  } else if (!document.hidden && connection.className !== "refused" && (asleep || connection.className !== "live")) begin();
}

async function signOut() {
  hangUp();
  access.useToken("");
  await fetch("v1/session", { method: "DELETE" });
  location.reload(); // nothing that was shown stays
}

// offerSignIn puts a link first in a form if people can sign in with an identity provider.
async function offerSignIn(form) {
  const build = await fetch("version").then((answer) => answer.json()).catch(() => null);
  const view = new URLSearchParams(location.hash.slice(1));
  view.delete("token");
  if (!build?.sign_in) return;
  form.querySelector("h2").textContent = "Please sign in";
  const link = el("a", { class: "button", href: `ui/sign-in?${new URLSearchParams({ view })}`, onclick: () => access.useToken("") }, "Sign in");
  form.querySelector("label").before(link);
  form.querySelector("label").textContent = "Or use a token";
  if (!form.querySelector("input").value) link.focus();
}

// askToken asks the user for the token that the server wants.
function askToken(text) {
  const field = el("input", { type: "password", name: "token", autocomplete: "off", required: true, id: "token" });
  main.replaceChildren(el("form", { class: "card token", onsubmit: (e) => {
    e.preventDefault();
    access.useToken(field.value.trim());
    begin();
  } }, el("h2", {}, "A token, please"), text === "no token" ? "" : el("p", {}, capital(text)), el("label", { for: "token" }, "Token of the scope read, or any other"), field, el("button", { type: "submit" }, "Open"),
  el("p", { class: "note" }, "coordinator token create NAME --link prints a link that contains one.")));
  field.focus();
  offerSignIn(main.querySelector("form"));
}

address.onChange(later);
document.querySelector(".skip").addEventListener("click", (e) => { // following the link would replace the view in the address
  e.preventDefault();
  (document.body.classList.contains("whole") ? list.search : main).focus();
});
for (const id of ["home", "table"]) document.getElementById(id).addEventListener("click", (e) => { e.preventDefault(); address.go([]); });
addEventListener("hashchange", () => { access.takeKey(); if (asked === wanted()) later(); else begin(); });
addEventListener("storage", () => { if (asked !== wanted()) { view = null; begin(); } }); // another tab has the link of a program that was started again
for (const use of ["pointerdown", "keydown", "wheel"]) addEventListener(use, () => { guessed = undefined; }, { passive: true });
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => { view = null; later(); });
document.addEventListener("visibilitychange", changeVisibility);
if (narrow.matches) side.open = false;
access.takeKey();
begin();
