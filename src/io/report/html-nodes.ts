import { withNoBreakNumbers } from "#src/core/util/no-break-numbers.ts";
import { rightToLeftRun, slashUnitPattern, toPercentLength } from "./block-format.ts";
import {
  type Bar,
  type Block,
  type Blocks,
  type Cell,
  type ReportDiagram,
  type ReportImage,
  type Run,
  richCell,
  type TableBlock,
} from "./document.ts";
import { estimateLeadHeight, staysOnOnePage } from "./estimate-height.ts";
import { maxImageHeight } from "./page-layout.ts";

/** Strings are plain text. Each writer embeds images and shows alternatives in its own way. */
export type HtmlNode =
  | string
  | HtmlElement
  | { readonly image: ReportImage }
  | { readonly alternatives: readonly { readonly name: string; readonly node: HtmlNode }[] };

interface HtmlElement {
  readonly tag: string;
  readonly attributes: Readonly<Record<string, string>>;
  readonly style: Readonly<Record<string, string>>;
  readonly children: readonly HtmlNode[];
}

/**
 * Converts blocks to the elements that both the HTML report and the editor's print view show. On `screen`, appendices
 * are collapsed and wide tables scroll.
 */
export function toHtmlNodes(blocks: Blocks, medium: "screen" | "paper"): readonly HtmlNode[] {
  return blocks.map((block, index) => toHtmlNode(block, medium, blocks.slice(index + 1, index + 4)));
}

/** Firefox and Safari ignore `break-after: avoid`, so a printed heading reserves the space for what follows it. */
const keepWith = (following: Blocks): HtmlElement["style"] => ({
  "--lead": `${Math.ceil(12 + Math.min(maxImageHeight, estimateLeadHeight(following)))}pt`,
});

/** `selector` is a tag name, optionally followed by a period and class names. */
function element(
  selector: string,
  children: readonly HtmlNode[],
  attributes: HtmlElement["attributes"] = {},
  style: HtmlElement["style"] = {},
): HtmlElement {
  const [tag = "", className = ""] = selector.split(".");
  return { tag, attributes: { ...(className !== "" && { class: className }), ...attributes }, style, children };
}

const slashUnit = new RegExp(`(${slashUnitPattern})`);

/** Keeps units on one line, and isolates right-to-left runs so that they don't reorder their sentence's punctuation. */
function inline(text: string): readonly HtmlNode[] {
  const wrapMatches = (content: string, pattern: RegExp, selector: string): readonly HtmlNode[] =>
    content.split(pattern).map((piece, index) => (index % 2 === 0 ? piece : element(selector, [piece])));
  return wrapMatches(withNoBreakNumbers(text), rightToLeftRun, "bdi").flatMap((node) =>
    typeof node === "string" ? wrapMatches(node, slashUnit, "span.unit") : node,
  );
}

const inlineRuns = (runs: readonly Run[]): readonly HtmlNode[] =>
  runs.flatMap(({ text, isStrong }) => (isStrong === true ? element("strong", inline(text)) : inline(text)));

function toHtmlNode(block: Block, medium: "screen" | "paper", following: Blocks): HtmlNode {
  switch (block.type) {
    case "heading":
      return element(
        `h${block.level}`,
        inline(block.text),
        { id: block.id },
        block.level === 1 ? {} : keepWith(following),
      );
    case "text":
      return element(`p.${block.as ?? ""}`, inlineRuns(block.runs));
    case "list":
      return element(
        "ul",
        block.items.map((runs) => element("li", inlineRuns(runs))),
      );
    case "verdict": {
      const { tone, label, warning } = block;
      const message = ({ text = "", detail = "" }) =>
        element("span", [element("strong", inline(text)), " ", ...inline(detail)]);
      return element("div.banners", [
        element(`p.banner ${tone}`, [element("b", [label]), " ", message(block)]),
        ...(warning === undefined ? [] : [element(`p.banner ${warning.tone}`, [message(warning)])]),
      ]);
    }
    case "tiles":
      return element(
        "ul.tiles",
        block.items.map(({ label, value, unit, likely, explanation, tone }) =>
          element(`li.${tone}`, [
            element("small", inline(label)),
            " ",
            element("b", inline(value)),
            ...inline(` ${unit} `),
            ...(likely === "" ? [] : [element("small", inline(likely)), " "]),
            element("small", inline(explanation)),
          ]),
        ),
      );
    case "pictures":
      return {
        alternatives: block.items.map((diagram) => ({
          name: diagram.name,
          node: diagramElement(diagram, block.items.length > 1),
        })),
      };
    case "chart":
      return { image: block.image };
    case "bars":
      return element("ul.bars", block.items.map(barElement));
    case "table": {
      const label = block.columns.map(({ title }) => title).join(", ");
      const scrollable = medium === "screen" ? { role: "group", tabindex: "0", "aria-label": label } : {};
      const attributes = staysOnOnePage(block) ? { ...scrollable, class: "scroll unbroken" } : scrollable;
      return element("div.scroll", [tableElement(block)], attributes);
    }
    case "appendix": {
      const [container, title] = medium === "screen" ? ["details", "summary"] : ["section", "h2"];
      const children = [
        element(title, inline(block.title), {}, keepWith(block.blocks)),
        ...toHtmlNodes(block.blocks, medium),
      ];
      return element(`${container}.appendix`, children, { id: block.id });
    }
  }
}

function diagramElement(diagram: ReportDiagram, hasAlternatives: boolean): HtmlNode {
  const { name, page, anchor, captions = [] } = diagram;
  const title = page !== undefined ? "h2" : hasAlternatives ? "h3" : null;
  return element(`div.${page ?? "plate"}`, [
    ...(anchor === undefined ? [] : [element("span", [], { id: anchor })]),
    ...(title === null ? [] : [element(title, inline(name))]),
    { image: diagram },
    ...captions.map((caption) => element("small", inline(caption))),
  ]);
}

function barElement({ label, text, segments }: Bar): HtmlNode {
  const pieces = segments.map(({ fraction, color }) =>
    element("i", [], {}, { width: toPercentLength(fraction), background: `var(--${color})` }),
  );
  const legend = segments.flatMap((segment) => [
    element("span", [element("i", [], {}, { background: `var(--${segment.color})` }), ...inline(segment.label)]),
    " ",
  ]);
  return element("li", [
    element("p", [element("strong", inline(label)), " ", element("span", inline(text))]),
    ...(segments.length === 0 ? [] : [element("div", pieces), element("small", legend)]),
  ]);
}

function tableElement({ columns, rows, widths, anchors = [] }: TableBlock): HtmlNode {
  const head = columns.map(({ title, kind }, index) =>
    element(`th.${kind}`, inline(title), { scope: "col" }, widths && { width: toPercentLength(widths[index] ?? 0) }),
  );
  const body = rows.map((cells, row) => {
    const targets = (anchors[row] ?? []).map((id) => element("span", [], { id }));
    return element(
      "tr",
      cells.map((cell, index) =>
        element(`td.${columns[index]?.kind}`, [...(index === 0 ? targets : []), ...cellContent(cell)]),
      ),
    );
  });
  return element(widths === undefined ? "table" : "table.sized", [
    element("thead", [element("tr", head)]),
    element("tbody", body),
  ]);
}

function cellContent(cell: Cell): readonly HtmlNode[] {
  const { text, note = "", isStrong = false, tone = "info", meter } = richCell(cell);
  const bar = meter === undefined ? [] : [element("i", [], {}, { width: toPercentLength(meter) })];
  return [
    ...(isStrong || tone !== "info" ? [element(`strong.${tone === "info" ? "" : tone}`, inline(text))] : inline(text)),
    ...bar.map((fill) => element(`span.meter ${tone}`, [fill])),
    ...(note === "" ? [] : [" ", element("small", inline(note))]),
  ];
}
