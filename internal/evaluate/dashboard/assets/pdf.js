// A figure (see figure.js) as a PDF of one page, with lines and letters as such: PDF 1.4, ISO 32000-1. Texts are in Helvetica, and Greek letters in
// Symbol, which every reader has. What neither has, such as Chinese names of runs, is drawn as a picture of the text.
import { widthOf, font } from "./figure.js";

// Places in the encoding WinAnsi (annex D.2) of letters that are not where Latin-1 has them. The minus sign is a dash there.
const winAnsi = { "−": 0x96, "–": 0x96, "—": 0x97, "…": 0x85, "•": 0x95, "€": 0x80, "‘": 0x91, "’": 0x92, "“": 0x93, "”": 0x94, "™": 0x99, "Š": 0x8a, "š": 0x9a, "Ž": 0x8e, "ž": 0x9e, "Œ": 0x8c, "œ": 0x9c };
// Places in the encoding of Symbol (annex D.5).
const symbol = Object.fromEntries([..."αβχδεφγηιϕκλμνοπθρστυϖωξψζ"].map((c, i) => [c, 0x61 + i]).concat([..."ΑΒΧΔΕΦΓΗΙϑΚΛΜΝΟΠΘΡΣΤΥςΩΞΨΖ"].map((c, i) => [c, 0x41 + i]), [["≤", 0xa3], ["≥", 0xb3], ["∞", 0xa5], ["→", 0xae], ["≈", 0xbb]]));

const codeOf = (c) => {
  const code = c.codePointAt(0);
  if (winAnsi[c]) return ["F", winAnsi[c]];
  if (code >= 0x20 && code < 0x7f || code >= 0xa0 && code <= 0xff) return ["F", code];
  return symbol[c] ? ["S", symbol[c]] : null;
};

const n2 = (v) => String(+v.toFixed(2));
const rgb = (color) => [1, 3, 5].map((i) => n2(parseInt(color.slice(i, i + 2), 16) / 255)).join(" ");

// pdf gives the bytes of the file. measure and picture are for tests without a canvas.
export async function pdf({ width, height, items }, measure = widthOf, picture = pictureOf) {
  const out = [], pictures = [], alphas = [...new Set(items.map((i) => i.alpha ?? 1))];
  for (const i of items) {
    out.push("q", `/A${alphas.indexOf(i.alpha ?? 1)} gs`);
    if (i.line) {
      if (i.clip) out.push(`${n2(i.clip[0])} ${n2(height - i.clip[1] - i.clip[3])} ${n2(i.clip[2])} ${n2(i.clip[3])} re W n`);
      out.push(`${rgb(i.color)} RG ${n2(i.width)} w 1 j`, i.line.map(([x, y], k) => `${n2(x)} ${n2(height - y)} ${k ? "l" : "m"}`).join("\n"), "S");
    } else {
      const back = { middle: 0.5, end: 1 }[i.anchor] ?? 0, wide = measure(i.text, i.size, i.bold);
      const [x, y] = i.up ? [i.x, height - i.y - back * wide] : [i.x - back * wide, height - i.y];
      out.push(`${rgb(i.color)} rg`, `${i.up ? "0 1 -1 0" : "1 0 0 1"} ${n2(x)} ${n2(y)} cm`);
      const codes = [...i.text].map(codeOf);
      if (codes.every(Boolean)) out.push("BT", ...runs(codes).map(([f, text]) => `/${f === "F" && i.bold ? "B" : f} ${i.size} Tf <${text}> Tj`), "ET");
      else {
        const p = picture(i.text, i.size, i.bold);
        pictures.push(p);
        out.push(`${n2(p.width / p.scale)} 0 0 ${n2(p.height / p.scale)} 0 ${n2(-p.below / p.scale)} cm /P${pictures.length - 1} Do`);
      }
    }
    out.push("Q");
  }
  const fonts = { F: "Helvetica", B: "Helvetica-Bold", S: "Symbol" };
  const objects = [
    "<< /Type /Catalog /Pages 2 0 R >>",
    "<< /Type /Pages /Kids [3 0 R] /Count 1 >>",
    `<< /Type /Page /Parent 2 0 R /MediaBox [0 0 ${n2(width)} ${n2(height)}] /Contents 4 0 R /Resources << /Font << ${Object.entries(fonts).map(([k, name]) => `/${k} << /Type /Font /Subtype /Type1 /BaseFont /${name}${k === "S" ? "" : " /Encoding /WinAnsiEncoding"} >>`).join(" ")} >> /ExtGState << ${alphas.map((a, k) => `/A${k} << /CA ${a} /ca ${a} >>`).join(" ")} >> /XObject << ${pictures.map((_, k) => `/P${k} ${5 + k} 0 R`).join(" ")} >> >> >>`,
    await stream("", new TextEncoder().encode(out.join("\n"))), // the content is ASCII
    ...await Promise.all(pictures.map((p) => stream(`/Type /XObject /Subtype /Image /Width ${p.width} /Height ${p.height} /ImageMask true /BitsPerComponent 1 /Decode [1 0]`, p.bits))),
  ];
  const parts = ["%PDF-1.4\n%\xe2\xe3\xcf\xd3\n"], places = [];
  let at = parts[0].length;
  const add = (text) => { parts.push(text); at += text.length; };
  objects.forEach((o, k) => { places.push(at); add(`${k + 1} 0 obj\n${o}\nendobj\n`); });
  const table = at;
  add(`xref\n0 ${objects.length + 1}\n0000000000 65535 f \n${places.map((p) => `${String(p).padStart(10, "0")} 00000 n \n`).join("")}trailer\n<< /Size ${objects.length + 1} /Root 1 0 R >>\nstartxref\n${table}\n%%EOF\n`);
  return Uint8Array.from(parts.join(""), (c) => c.charCodeAt(0));
}

// runs joins letters of one font, as hexadecimal.
function runs(codes) {
  const out = [];
  for (const [f, code] of codes) {
    if (out.at(-1)?.[0] !== f) out.push([f, ""]);
    out.at(-1)[1] += code.toString(16).padStart(2, "0");
  }
  return out;
}

// stream is an object with compressed bytes, one letter each.
async function stream(entries, bytes) {
  const packed = new Uint8Array(await new Response(new Blob([bytes]).stream().pipeThrough(new CompressionStream("deflate"))).arrayBuffer());
  let text = "";
  for (const b of packed) text += String.fromCharCode(b);
  return `<< ${entries} /Filter /FlateDecode /Length ${packed.length} >>\nstream\n${text}\nendstream`;
}

// pictureOf is a text as dots: 1 where there is ink, in rows of whole bytes.
function pictureOf(text, size, bold) {
  const scale = 8, canvas = document.createElement("canvas"), g = canvas.getContext("2d");
  const width = Math.max(1, Math.ceil(widthOf(text, size, bold) * scale)), height = Math.ceil(1.4 * size * scale), below = Math.ceil(0.35 * size * scale);
  Object.assign(canvas, { width, height });
  g.font = `${bold ? "bold " : ""}${size * scale}px ${font}`;
  g.fillText(text, 0, height - below);
  const dots = g.getImageData(0, 0, width, height).data, row = Math.ceil(width / 8), bits = new Uint8Array(row * height);
  for (let y = 0; y < height; y++) for (let x = 0; x < width; x++) if (dots[4 * (y * width + x) + 3] > 127) bits[y * row + (x >> 3)] |= 0x80 >> (x & 7);
  return { width, height, below, scale, bits };
}
