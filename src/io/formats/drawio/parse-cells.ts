import type { XmlElement } from "@rgrove/parse-xml";
import { decodeHTMLStrict } from "entities/decode";
import { keyBy } from "#src/core/util/collections.ts";
import { asRecord, tryParseJson } from "../../import/json-source.ts";
import { type LabelElement, type LabelLine, readHtmlLabel, readPlainLabel, toParagraphs } from "./html-to-text.ts";
import { fromNoteHtml } from "./note-html.ts";
import { childrenOf, type Page } from "./parse-pages.ts";
import { type CellStyle, fontOf, parseStyle } from "./style-table.ts";

export interface Cell {
  readonly key: string;
  readonly line: number;
  /** See `Shape.label`. */
  readonly label: string;
  /** The label as it's displayed. */
  readonly labelLines: readonly LabelLine[];
  readonly labelRoot: LabelElement;
  /** Any kind of address, so it needs validation. */
  readonly link: string | undefined;
  readonly hasImageInLabel: boolean;
  readonly record: unknown;
  readonly geometry: XmlElement | undefined;
  readonly isVertex: boolean;
  readonly isEdge: boolean;
  readonly isHidden: boolean;
  readonly isCollapsed: boolean;
  /** The name of the shape, or else of the base style. */
  readonly shape: string;
  readonly style: CellStyle;
  readonly parent: string;
  readonly source: string | undefined;
  readonly target: string | undefined;
  readonly c4Type: string | undefined;
}

/** An exported note can be longer, because of its HTML. */
const maxLabelLength = 50_000;
const maxPlaceholders = 20;
/** How far up a cell looks for a placeholder's value or an inherited style. */
const maxAncestors = 30;

/** A cell with custom data is wrapped in an element that has the data, ID, and label as attributes. */
const innerCellOf = (element: XmlElement): XmlElement => childrenOf(element, "mxCell")[0] ?? element;

/** Returns a page's cells by key, from back to front. */
export function parseCells({ cells, name }: Page): ReadonlyMap<string, Cell> {
  const byId = keyBy(cells, ({ element }) => element.attributes["id"] ?? "");
  const lineageOf = (element: XmlElement): XmlElement[] => {
    const lineage = [element];
    for (const child of lineage) {
      const parentId = innerCellOf(child).attributes["parent"];
      const parent = parentId === undefined ? undefined : byId.get(parentId);
      if (parent !== undefined && lineage.length <= maxAncestors) lineage.push(parent.element);
    }
    return lineage;
  };
  const parsed = cells.map(({ element, line }, index) => ({
    key: element.attributes["id"] ?? `#${index}`,
    line,
    ...parseCell(element, lineageOf, name),
  }));
  return keyBy(parsed, ({ key }) => key);
}

type LineageOf = (element: XmlElement) => readonly XmlElement[];

function parseCell(element: XmlElement, lineageOf: LineageOf, pageName: string): Omit<Cell, "key" | "line"> {
  const cell = innerCellOf(element);
  const { value = "", label = value, plimsoll, placeholders, c4Type, link } = element.attributes;
  const { parent = "", source, target, vertex, edge, visible, collapsed } = cell.attributes;
  const style = styleOf(element, lineageOf);
  const record = plimsoll === undefined ? undefined : tryParseJson(plimsoll);
  // Pasting shapes while editing a label inserts their encoded XML.
  const stored =
    plimsoll === undefined
      ? label.slice(0, maxLabelLength).replace(/%3CmxGraphModel[^\s<]*/g, "")
      : label.slice(0, 20 * maxLabelLength);
  const filled = placeholders === "1" ? fillPlaceholders(stored, lineageOf(element), pageName) : stored;
  const isHtml = style.get("html") === "1" || (style.get("html") !== "0" && style.get("whiteSpace") === "wrap");
  const font = fontOf(style, edge === "1");
  const { lines, root: labelRoot } = isHtml ? readHtmlLabel(filled, font) : readPlainLabel(filled, font);
  const labelLines = filled.trim() === "" ? [] : lines;
  const htmlText = isHtml && ("type" in asRecord(record) ? fromNoteHtml(filled) : toParagraphs(labelLines));
  const plainText = plimsoll === undefined ? filled.trim() : filled;
  const linkInLabel = isHtml ? /<a\s[^<>]*?href="([^"]*)"/.exec(filled)?.[1] : undefined;
  return {
    label: htmlText === false ? plainText : htmlText,
    labelLines,
    labelRoot,
    link: link ?? (linkInLabel && decodeHTMLStrict(linkInLabel)),
    hasImageInLabel: isHtml && filled.includes("<img"),
    record,
    geometry: childrenOf(cell, "mxGeometry")[0],
    isVertex: vertex === "1",
    isEdge: edge === "1",
    isHidden: visible === "0",
    isCollapsed: collapsed === "1",
    shape: style.get("shape") ?? style.get("") ?? "",
    style,
    parent,
    source,
    target,
    c4Type,
  };
}

/** The value "inherit" stands for that of the nearest ancestor that has another. */
function styleOf(element: XmlElement, lineageOf: LineageOf): CellStyle {
  const textOf = (one: XmlElement): string => innerCellOf(one).attributes["style"] ?? "";
  const style = new Map(parseStyle(textOf(element)));
  const inherited = [...style.keys()].filter((name) => style.get(name) === "inherit");
  // A table's cells inherit through their row.
  const styles = inherited.length === 0 ? [] : lineageOf(element).slice(1, 4).map(textOf).map(parseStyle);
  for (const name of inherited)
    style.set(name, styles.find((outer) => outer.get(name) !== "inherit")?.get(name) ?? "default");
  return style;
}

/** Replaces "%name%" with the cell's or its nearest ancestor's data. As in draw.io, an unknown name stays. */
function fillPlaceholders(label: string, lineage: readonly XmlElement[], pageName: string): string {
  const lookUp = (name: string): string | undefined => {
    const holder = lineage.find((one) => one.name !== "mxCell" && Object.hasOwn(one.attributes, name));
    return holder?.attributes[name]?.slice(0, 1000) ?? (name === "page" ? pageName : undefined);
  };
  // This attribute names the data that replaces the whole label.
  const wholeName = lineage[0]?.attributes["placeholder"];
  if (wholeName !== undefined) return lookUp(wholeName) ?? "";
  let count = 0;
  return label.replace(/%([\w.-]+)%/g, (placeholder, name: string) => {
    count += 1;
    return count > maxPlaceholders ? placeholder : (lookUp(name) ?? placeholder);
  });
}
