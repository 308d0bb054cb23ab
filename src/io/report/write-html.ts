import { readFromSvg } from "../embedded-design.ts";
import { loadInterFiles } from "../font/inter-files.ts";
import { subsetFont } from "../font/subset-font.ts";
import { withoutUnresolvedLinks } from "../svg/draw-links.ts";
import { escapeXml } from "../svg/svg-text.ts";
import type { Blocks, ReportDocument, ReportImage } from "./document.ts";
import { type HtmlNode, toHtmlNodes } from "./html-nodes.ts";
import { defaultPaperSize, type PaperSize } from "./page-layout.ts";
import { blockStyle, pageStyle, points, themeStyle } from "./report-style.ts";

/** The Content Security Policy blocks all scripts and network requests. */
const policy = "default-src 'none'; style-src 'unsafe-inline'; font-src data:; img-src data:";

const footnote = "This file contains the design. Drop it into Plimsoll to edit it.";

/** Writes a report as a self-contained HTML page with an embedded font and no scripts. */
export async function writeHtml(report: ReportDocument, paper: PaperSize = defaultPaperSize): Promise<string> {
  const body = resolveAnchors(renderBlocks(report.blocks));
  const faces = await Promise.all(([400, 600] as const).map((weight) => buildFontFace(body + footnote, weight)));
  return [
    "<!doctype html>",
    '<html lang="en">',
    '<head><meta charset="utf-8">',
    `<meta http-equiv="Content-Security-Policy" content="${policy}">`,
    '<meta name="viewport" content="width=device-width">',
    `<title>${escapeXml(report.title)}</title>`,
    `<style>${faces.join("")}${themeStyle}${pageStyle(report.title, paper)}${blockStyle}</style></head>`,
    `<body><main>`,
    body,
    "</main>",
    readFromSvg(body) === null ? "" : `<footer class="subtitle">${footnote}</footer>`,
    "</body></html>\n",
  ].join("\n");
}

async function buildFontFace(body: string, weight: 400 | 600): Promise<string> {
  const font = subsetFont(await loadInterFiles(weight), body.replace(/<metadata>.*?<\/metadata>/gs, ""));
  return font === null
    ? ""
    : `@font-face{font-family:Inter;font-weight:${weight};src:url(data:font/woff;base64,${font.toBase64()}) format("woff")}`;
}

function renderBlocks(blocks: Blocks): string {
  let imageCount = 0;
  function render(node: HtmlNode): string {
    if (typeof node === "string") return escapeXml(node);
    if ("image" in node) return renderImage(node.image, imageCount++);
    if ("alternatives" in node)
      return renderAlternatives(node.alternatives.map((each) => ({ name: each.name, html: render(each.node) })));
    const { tag, attributes, style, children } = node;
    const css = Object.entries(style).map(([name, value]) => `${name}:${value}`);
    const all = Object.entries({ ...attributes, ...(css.length > 0 && { style: css.join(";") }) });
    const attributeText = all.map(([name, value]) => ` ${name}="${escapeXml(value)}"`).join("");
    return `<${tag}${attributeText}>${children.map(render).join("")}</${tag}>`;
  }
  return toHtmlNodes(blocks, "screen").map(render).join("\n");
}

/**
 * Links each diagram component to its table row, and each link icon to its view, if the report has them. User text is
 * escaped, so it can't match these patterns.
 */
function resolveAnchors(body: string): string {
  const anchors = new Set([...body.matchAll(/<span id="([\w-]+)">/g)].map(([, anchor]) => anchor));
  const linked = body.replace(/(<a(?: class="link")?) data-to="([\w-]+)"/g, (match, start, anchor) =>
    anchors.has(anchor) ? `${start} href="#${anchor}"` : match,
  );
  return withoutUnresolvedLinks(linked);
}

/** Writes HTML for the clipboard. Omits diagrams and styles, because document editors paste only text and tables. */
export const writeFragment = (blocks: Blocks): string =>
  renderBlocks(
    blocks.flatMap((block) => (block.type === "pictures" ? [] : block.type === "chart" ? block.data : block)),
  );

/**
 * Sets the SVG's role to "group", because it can contain links. Also makes its IDs unique, because the patterns
 * and gradients of a hidden SVG don't render.
 */
function renderImage({ svg, alt, width }: ReportImage, index: number): string {
  const inline = svg
    .trim()
    .replace(' role="img">', ' role="group">')
    .replace(/(?: id="|="url\(#|href="#)[\w-]+/g, `$&-${index}`);
  const size = width === undefined ? "" : ` class="sized" style="--width:${points(width)}"`;
  return `<figure${size} aria-label="${escapeXml(alt)}">${inline}</figure>`;
}

/** On screen, shows one diagram at a time, selected with radio buttons and CSS. In print, shows all of them. */
function renderAlternatives(diagrams: readonly { readonly name: string; readonly html: string }[]): string {
  if (diagrams.length < 2) return diagrams[0]?.html ?? "";
  const choices = diagrams.map(
    ({ name }, index) =>
      `<label><input type="radio" name="picture" id="picture-${index}"${index === 0 ? " checked" : ""}>${escapeXml(name)}</label>`,
  );
  const rules = diagrams.map((_, index) => `main:has(#picture-${index}:not(:checked)) .picture-${index}{display:none}`);
  const plates = diagrams.map(({ html }, index) => `<div class="picture-${index}">${html}</div>`);
  return `<style>@media screen{${rules.join("")}}</style><fieldset class="choice" aria-label="Diagram state">${choices.join("")}</fieldset>${plates.join("")}`;
}
