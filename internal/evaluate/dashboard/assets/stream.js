// The connection to the server: server-sent events, read through fetch, since EventSource sends no token.
import * as access from "./access.js";

const silence = 30_000; // ms without a byte after which a connection is dead: signs of life come every ten seconds
const retries = [500, 1000, 2000, 5000, 10_000]; // ms

let detour = null; // [name, origin] of the coordinator that is asked instead of the page's own; the next connection begins there too

// turn goes on to the next coordinator, and after the last one back to the page's own.
function turn() {
  const all = access.detours();
  detour = all[all.findIndex(([name]) => name === detour?.[0]) + 1] ?? null;
}

// connect follows the list and some runs. on(kind, run, value) is called for every message; status(word, text, person) when the connection changes: live,
// lost, refused, ended. A program that has ended may start again, so connect keeps trying now and then. It returns a function that closes the
// connection.
export function connect({ runs, on, status }) {
  let tries = 0, timer, request, over = false, person = "";

  async function open() {
    request = new AbortController();
    const query = new URLSearchParams(runs.map((id) => ["run", id]));
    const options = { signal: request.signal, cache: "no-store", headers: access.headers() };
    if (access.detours().length === 0) detour = null;
    let watch;
    const alive = () => { clearTimeout(watch); watch = setTimeout(() => request.abort(new Error("no answer")), silence); };
    try {
      alive();
      const answer = await fetch(`${detour ? `${detour[1]}/` : ""}v1/live?${query}`, options);
      access.learn(answer.headers);
      if (!answer.ok) {
        const text = (await answer.json().catch(() => null))?.error?.message ?? `${answer.status} ${answer.statusText}`;
        if (answer.status === 401 || answer.status === 403) { over = true; status("refused", text); return; }
        throw new Error(text);
      }
      person = decodeURIComponent((answer.headers.get("Kelvin-Person") ?? "").replaceAll("+", " "));
      status("live", detour ? `live, through coordinator ${detour[0]}` : "live", person);
      on("begin", "", Boolean(detour));
      tries = 0;
      const reader = answer.body.pipeThrough(new TextDecoderStream()).getReader();
      for (let rest = ""; ;) {
        const { value, done } = await reader.read();
        if (done) break;
        alive();
        const parts = (rest + value).split("\n\n");
        rest = parts.pop();
        for (const part of parts) take(part);
        on("drawn");
      }
      throw new Error("the connection ended");
    } catch (error) {
      if (!over) {
        status("lost", `no connection (${error.message}); trying again`);
        if (tries > 0 || detour) turn(); // a stream also ends when another coordinator leads, and the page's own then answers again
        timer = setTimeout(open, retries[Math.min(Math.floor(tries++ / (1 + access.detours().length)), retries.length - 1)]);
      }
    } finally {
      clearTimeout(watch);
    }
  }

  function take(part) {
    const [, kind] = /^event: (.*)$/m.exec(part) ?? [];
    const [, data] = /^data: (.*)$/m.exec(part) ?? [];
    if (!kind) return; // a sign of life
    if (kind === "end") {
      tries = retries.length - 2;
      status("ended", "the program has ended; this is its last state");
      return;
    }
    if (kind === "refused") {
      over = true;
      status("refused", person ? "your session has ended" : "this link has expired, or was revoked");
      return;
    }
    const { run, value } = JSON.parse(data);
    on(kind, run, value);
  }

  open();
  return () => { over = true; clearTimeout(timer); request.abort(); };
}
