import { type Element, Window } from "happy-dom";
import { marked } from "marked";
import { readPdf } from "#tests/slow/read-pdf.ts";
import { readXml } from "../io/xml.ts";

type Reader = (text: string) => readonly string[];

const { DOMParser } = new Window();
const unrendered = "metadata, style, script, template, defs, [hidden], [display=none], [visibility=hidden]";
const shownAttributes = ["href", "xlink:href", "src", "alt", "title", "aria-label"];

const groupsOf = (text: string, pattern: RegExp): string[] =>
  [...text.matchAll(pattern)].map(([, group = ""]) => group);

/** Follows a data URL, because a page shows the image in it. */
function readUrl(url: string): readonly string[] {
  const [, type, data = ""] = /^data:([^;,]+)(?:;base64)?,(.*)$/s.exec(url) ?? [];
  if (type === undefined) return url.startsWith("#") ? [] : [url];
  const content = Buffer.from(data, "base64").toString("latin1");
  return type === "image/svg+xml" ? readMarkup(content) : [content];
}

function renderedRoot(markup: string): Element {
  const root = new DOMParser().parseFromString(markup, "text/html").documentElement;
  // An SVG can define an image once, and show it with `use`.
  for (const image of root.querySelectorAll("defs image")) {
    const id = image.closest("[id]")?.id;
    if (markup.includes(`"#${id}"`) || markup.includes(`(#${id})`)) root.append(image);
  }
  for (const element of root.querySelectorAll(unrendered)) element.remove();
  return root;
}

/** Returns the text, tooltips, link targets, images, and accessible names of an SVG or an HTML page. */
function readMarkup(markup: string): readonly string[] {
  const root = renderedRoot(markup.replace(/<style>[^<]*<\/style>/g, ""));
  const attributes = [...root.querySelectorAll("*")].flatMap((element) =>
    shownAttributes.flatMap((name) => element.getAttribute(name) ?? []),
  );
  return [root.textContent, ...attributes.flatMap(readUrl)];
}

/** Returns what an SVG shows in an `img` element, which has no tooltips or links. */
export function paintedText(svg: string): string {
  return readXml(svg)
    .flatMap(({ name, text }) => (name === "text" || name === "tspan" ? text : []))
    .join("");
}

const quotedText: Reader = (text) => groupsOf(text, /"((?:[^"\\\n]|\\.)*)"/g);

function readMermaid(source: string): readonly string[] {
  const text = source.replace(/%%.*/g, "");
  if (!text.includes("sequenceDiagram")) return quotedText(text);
  // The labels follow the IDs of a participant or a message, or the keyword of a block.
  return groupsOf(text, /(?: as |:|^\s*(?:title|alt|else|opt|loop|par|and|box) )(.*)/gm);
}

function readMarkdown(markdown: string): readonly string[] {
  const chart = /```mermaid\n(.*?)```/gs;
  const html = marked.parse(markdown.replace(chart, ""), { async: false });
  return [...readMarkup(html), ...groupsOf(markdown, chart).flatMap(readMermaid)];
}

function readStructurizr(source: string): readonly string[] {
  const comments = /^\s*(?:#|\/\/).*/gm;
  const properties = /properties \{[^}]*\}/g;
  const viewKeys = /^\s*(?:container|deployment) system .*/gm;
  return quotedText(source.replace(comments, "").replace(properties, "").replace(viewKeys, ""));
}

function readDrawio(xml: string): readonly string[] {
  return readXml(xml).flatMap(({ name, attributes }) => {
    const keys = name === "diagram" ? ["name"] : ["label", "value", "tooltip", "link"];
    const images = groupsOf(attributes.get("style") ?? "", /image=(data:[^;]*)/g);
    return [...keys.flatMap((key) => attributes.get(key) ?? []), ...images.flatMap(readUrl)];
  });
}

interface ExcalidrawFile {
  readonly elements: readonly { isDeleted?: boolean; text?: string; name?: string; link?: string; fileId?: string }[];
  readonly files?: Readonly<Record<string, { readonly dataURL: string }>>;
}

function readExcalidraw(json: string): readonly string[] {
  const { elements, files = {} }: ExcalidrawFile = JSON.parse(json);
  return elements.flatMap(({ isDeleted, text, name, link, fileId = "" }) =>
    isDeleted ? [] : [text ?? "", name ?? "", link ?? "", ...readUrl(files[fileId]?.dataURL ?? "")],
  );
}

/** Returns the pages' text, link targets, and alternative text, and the title in the window. */
async function readPages(bytes: Buffer): Promise<readonly string[]> {
  const { pdf, pages } = await readPdf(bytes);
  const { info } = await pdf.getMetadata();
  const texts = [...pages, String(Reflect.get(info, "Title"))];
  for (const index of pages.keys()) {
    const page = await pdf.getPage(index + 1);
    const links: readonly { url?: string }[] = await page.getAnnotations();
    texts.push(...links.flatMap(({ url }) => url ?? []));
    texts.push(...groupsOf(JSON.stringify(await page.getStructTree()), /"alt":"((?:[^"\\]|\\.)*)"/g));
  }
  return texts;
}

/** People read these formats as they are. */
const wholeText: Reader = (text) => [text];

const readers: Readonly<Record<string, Reader>> = {
  svg: readMarkup,
  html: readMarkup,
  md: readMarkdown,
  mmd: readMermaid,
  dsl: readStructurizr,
  drawio: readDrawio,
  excalidraw: readExcalidraw,
  yaml: wholeText,
  csv: wholeText,
  txt: wholeText,
  // A PNG shows only pixels, so no text in its bytes is visible.
  png: () => [],
};

/** Returns the text that a viewer of the format displays. It uses none of Plimsoll's readers or writers. */
export async function visibleText(format: string, bytes: Buffer): Promise<string> {
  if (format === "pdf") return (await readPages(bytes)).join("|");
  const read = readers[format];
  if (read === undefined) throw new Error(`No reader for ${format}`);
  return read(bytes.toString()).join("|");
}
