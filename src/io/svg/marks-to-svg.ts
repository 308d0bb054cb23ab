import type { Mark } from "#src/analysis/appearance/marks/mark.ts";
import { escapeXml, num } from "./svg-text.ts";

export function marksToSvg(marks: Mark["children"]): string {
  return marks.map((item) => (typeof item === "string" ? escapeXml(item) : writeElement(item))).join("");
}

const camelCaseNames = ["preserveAspectRatio", "textLength", "lengthAdjust"];

function writeElement({ tag, attributes, children }: Mark): string {
  let start = `<${tag}`;
  for (const [key, value] of Object.entries(attributes)) {
    if (value === undefined) continue;
    const name = camelCaseNames.includes(key) ? key : key.replace(/[A-Z]/g, "-$&").toLowerCase();
    start += ` ${name}="${typeof value === "number" ? num(value) : escapeXml(value)}"`;
  }
  return children.length === 0 ? `${start}/>` : `${start}>${marksToSvg(children)}</${tag}>`;
}
