import { parseXml, XmlElement, XmlError } from "@rgrove/parse-xml";
import { decodeHTMLStrict } from "entities/decode";
import { Inflate } from "fflate";
import { limits } from "#src/core/design/limits.ts";
import { fromBase64 } from "#src/core/util/base64.ts";
import { decodeFileText } from "../../decode-file-text.ts";
import { asRecord, asString, tryParseJson } from "../../import/json-source.ts";
import { createLineCounter } from "../../import/line-counter.ts";
import { errorOnLine } from "../../import/read-error.ts";
import { decompress } from "../../png-design.ts";
import { maxElements } from "../drawing/drawing.ts";

export interface Page {
  readonly name: string;
  readonly background: string | undefined;
  readonly cells: readonly { readonly element: XmlElement; readonly line: number }[];
  /** The file's embedded images, in base64. A style refers to one as "image=data:INDEX". */
  readonly images: readonly string[];
}

/** A parsed tag takes about 400 bytes of memory. An escaped character counts as a fraction of a tag. */
const maxTags = 300_000;

export const childrenOf = (element: XmlElement | undefined, name?: string): readonly XmlElement[] =>
  element?.children.filter(
    (child): child is XmlElement => child instanceof XmlElement && (name === undefined || child.name === name),
  ) ?? [];

/** Parses every page, or throws a `ReadError`. The size limits apply to all pages together, after decompression. */
export function parsePages(text: string): readonly Page[] {
  const embedded = findEmbeddedXml(text);
  const budget = { chars: Number(limits.textLength), tags: maxTags, cells: maxElements };
  const images: string[] = [];
  const xml = extractImages(embedded?.xml ?? text, images);
  const countLines = createLineCounter(xml);
  const indent = xml.search(/\S/);
  const lineOf = (element: XmlElement) => embedded?.line ?? countLines(indent + element.start);
  const file = parse(xml, budget, embedded?.line);

  const pages: Page[] = [];
  const diagrams = file?.name === "mxGraphModel" ? [file] : childrenOf(file, "diagram");
  for (const diagram of diagrams) {
    const isBare = diagram === file;
    const name = (!isBare && diagram.attributes["name"]?.slice(0, limits.labelLength)) || `Page ${pages.length + 1}`;
    const line = lineOf(diagram);
    const [plain] = isBare ? [diagram] : childrenOf(diagram, "mxGraphModel");
    const model = plain ?? inflate(diagram.text, budget, line, images);

    const elements = childrenOf(childrenOf(model, "root")[0]);
    budget.cells -= elements.length + 1;
    if (budget.cells < 0) throw errorOnLine(tooLargeMessage, line);
    const cells = elements.map((element) => ({ element, line: plain ? lineOf(element) : line }));
    pages.push({ name, background: model?.attributes["background"], images, cells });
  }
  if (pages.length === 0) throw errorOnLine("The file contains no draw.io diagram.");
  return pages;
}

const tooLargeMessage = "The diagram is too large to import, so export the page that you need as its own file.";

/** An SVG image has the diagram in its `content` attribute, and an HTML page has it in JSON in `data-mxgraph`. */
function findEmbeddedXml(text: string): { readonly xml: string; readonly line: number } | null {
  if (/^\s*%3C/.test(text)) return { xml: decodePercents(text), line: 1 };
  const match = /\s(?:content=(?=.(?:&lt;|%3C)mxfile)|(data-mxgraph)=)(["'])/.exec(text);
  if (match === null || /<mx(?:file|GraphModel)\b/.test(text.slice(0, match.index))) return null;
  const start = match.index + match[0].length;
  const end = text.indexOf(match[2] ?? '"', start);
  const value = decodeHTMLStrict(text.slice(start, end < 0 ? text.length : end));
  const xml = match[1] === undefined ? value : asString(asRecord(tryParseJson(value))["xml"]);
  return { xml: xml.startsWith("%3C") ? decodePercents(xml) : xml, line: createLineCounter(text)(start) };
}

function decodePercents(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** Embedded images can be most of a file, and parsing them is slow. */
function extractImages(xml: string, images: string[]): string {
  return xml.replace(/image=data:image\/[a-z+]+,(%3C[^;"]*|[\w+/=%]{60}[\w+/=%]*)/g, (_, data: string) => {
    const base64 = data.startsWith("%3C") ? new TextEncoder().encode(decodePercents(data)).toBase64() : data;
    return `image=data:${images.push(base64) - 1}`;
  });
}

function inflate(
  base64: string,
  budget: { chars: number; tags: number },
  line: number,
  images: string[],
): XmlElement | undefined {
  const content = base64.trim();
  if (content === "") return undefined;
  if (content.startsWith("<")) return parse(content, budget, line);
  const bytes = decompress(fromBase64(content) ?? new Uint8Array(), budget.chars, Inflate);
  const text = bytes && decodeFileText(bytes);
  if (text === null) throw errorOnLine("A compressed page is corrupt or expands to more than 20 MB.", line);
  budget.chars -= text.length;
  return parse(extractImages(decodePercents(text), images), budget, line);
}

function countOf(char: string, text: string): number {
  let count = 0;
  for (let index = text.indexOf(char); index >= 0; index = text.indexOf(char, index + 1)) count += 1;
  return count;
}

/** @param line the line to report if the XML is embedded in the file, so that its own lines mean nothing */
function parse(xml: string, budget: { tags: number }, line: number | undefined): XmlElement | undefined {
  // An export's embedded JSON escapes every quotation mark, and the design's own limits bound that.
  const entityCost = xml.includes(" plimsoll=") ? 0.1 : 0.5;
  budget.tags -= countOf("<", xml) + entityCost * countOf("&", xml);
  if (budget.tags < 0) throw errorOnLine(tooLargeMessage, line);
  try {
    return parseXml(xml.trimStart(), { includeOffsets: true, ignoreUndefinedEntities: true }).root ?? undefined;
  } catch (error) {
    if (!(error instanceof XmlError)) throw errorOnLine("The draw.io XML is nested too deeply.", line);
    // The rest of the parser's message quotes the file.
    const cause = error.message.split(/ \(line |: | for element /, 1)[0]?.slice(0, 80) ?? "";
    const message = `The draw.io XML is invalid: ${cause.charAt(0).toLowerCase()}${cause.slice(1)}.`;
    throw errorOnLine(message, line ?? error.line + createLineCounter(xml)(xml.search(/\S/)) - 1);
  }
}
