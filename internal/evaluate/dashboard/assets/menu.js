// Menus that open from a button, and files that the browser saves.
import { el } from "./dom.js";

// menu is a button with the menu that it opens. fill gives the content each time. Escape, or a click elsewhere, closes it.
export function menu(name, face, fill) {
  const panel = el("div", { class: "panel" });
  const box = el("details", { class: "menu", ontoggle: () => { if (box.open) panel.replaceChildren(...[fill(() => { box.open = false; })].flat()); }, onkeydown: (e) => {
    if (e.key !== "Escape" || !box.open) return;
    e.stopPropagation();
    box.open = false;
    box.firstChild.focus();
  } }, el("summary", { "aria-label": name, title: name }, face), panel);
  return box;
}

addEventListener("pointerdown", (e) => { for (const open of document.querySelectorAll("details.menu[open]")) if (!open.contains(e.target)) open.open = false; });
addEventListener("focusin", (e) => { for (const open of document.querySelectorAll("details.menu[open]")) if (!open.contains(e.target)) open.open = false; });

// save downloads a file.
export function save(name, content, type) {
  const link = el("a", { href: URL.createObjectURL(content instanceof Blob ? content : new Blob([content], { type })), download: name });
  document.body.append(link); // Firefox ignores clicks on elements that are not on the page
  link.click();
  link.remove();
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}

// fileName removes from a text what file names cannot contain.
export const fileName = (text) => text.replace(/[^\p{L}\p{N}._-]+/gu, "-").replace(/^[-.]+|-+$/g, "").slice(0, 80) || "figure";
