import type { TextFill } from "#src/core/design/style/style.ts";
import { maxOf, sumBy } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { toExactColor } from "../drawing/exact-color.ts";
import { backgroundOf, isBlock, type LabelElement, type LabelText, toPixels } from "./html-to-text.ts";
import { type Column, layOutLines, type Sheet } from "./lay-out-lines.ts";

/** Wider than any label, in pixels. */
export const unlimitedWidth = 1_000_000;

const ruleColor = "#808080";
/** Each level measures its content three times, so deeper tables become plain blocks. */
const maxTableDepth = 2;
const maxColumns = 50;

/** A browser's margins above and below an element, in ems. */
const defaultMargins: ReadonlyMap<string, number> = new Map(
  Object.entries({ p: 1, ul: 1, ol: 1, pre: 1, blockquote: 1, hr: 0.5, h1: 0.67, h2: 0.83, h3: 1, h4: 1.33, h5: 1.67 }),
);
const listIndent = 40;

interface Space {
  readonly width: number;
  /** The height that a table can fill. */
  readonly height?: number | undefined;
}

/** Lays out the content of an element as a browser does, from the origin. */
export function layOutHtml(element: LabelElement, { width, height = 0 }: Space, tableDepth = 0): Sheet {
  const sheet: Sheet = { runs: [], fills: [], y: 0, margin: 0, width: 0, isWrapped: false };
  addContent(sheet, element, { x: 0, width, inset: 0, font: element.font, tableDepth }, height);
  sheet.y += sheet.margin;
  return sheet;
}

function addContent(sheet: Sheet, block: LabelElement, column: Column, height: number): void {
  let texts: LabelText[] = [];
  const endLine = (lineBreak?: LabelElement): void => {
    layOutLines(sheet, texts, column, lineBreak?.font);
    texts = [];
  };
  const visit = (child: LabelElement | LabelText): void => {
    if ("text" in child) texts.push(child);
    else if (child.tag === "br") endLine(child);
    else if (!isBlock(child.tag)) child.children.forEach(visit);
    else {
      endLine();
      addBlock(sheet, child, column, height, /^(?:li|ul|ol)$/.test(block.tag));
    }
  };
  block.children.forEach(visit);
  endLine();
}

/** Returns the top, right, bottom, and left values of a margin or a padding, where they're set. */
function sidesOf({ properties, font }: LabelElement, name: string): readonly (number | undefined)[] {
  const [top, right = top, bottom = top, left = right] = properties.get(name)?.split(/\s+/) ?? [];
  const sides = Object.entries({ top, right, bottom, left });
  return sides.map(([side, value]) => toPixels(properties.get(`${name}-${side}`) ?? value, font.size));
}

function addBlock(sheet: Sheet, block: LabelElement, outer: Column, height: number, isInList: boolean): void {
  const { tag, font } = block;
  const isList = tag === "ul" || tag === "ol";
  const margin = isList && isInList ? 0 : (defaultMargins.get(tag) ?? 0) * font.size;
  const [top = margin, right = 0, bottom = margin, left = tag === "blockquote" ? listIndent : 0] = sidesOf(
    block,
    "margin",
  );
  const [above = 0, after = 0, below = 0, before = isList ? listIndent : 0] = sidesOf(block, "padding");
  const inset = left + before + after + right;
  const width = Math.max(0, outer.width - inset);
  const column = { ...outer, x: outer.x + left + before, width, inset: outer.inset + inset, font };
  sheet.margin = Math.max(sheet.margin, top);
  const corner = { x: outer.x + left, y: sheet.y + sheet.margin };
  const firstFill = sheet.fills.length;
  if (above > 0) advance(sheet, above);
  if (tag === "hr") {
    sheet.fills.push({ ...corner, width, height: 1, color: ruleColor });
    advance(sheet, 2);
  } else if (tag === "table" && outer.tableDepth < maxTableDepth) addTable(sheet, block, column, height);
  else addContent(sheet, block, column, height);
  if (below > 0) advance(sheet, below);
  const color = tag === "table" ? undefined : backgroundOf(block.properties);
  const size = { width: width + before + after, height: sheet.y - corner.y };
  if (color !== undefined && size.height > 0) sheet.fills.splice(firstFill, 0, { ...corner, ...size, color });
  sheet.margin = Math.max(sheet.margin, bottom);
}

function advance(sheet: Sheet, distance: number): void {
  sheet.y += sheet.margin + distance;
  sheet.margin = 0;
}

interface TableCell {
  readonly element: LabelElement;
  /** The index of its first column. */
  readonly start: number;
  readonly span: number;
  readonly padding: number;
  readonly background: string | undefined;
}

const findAll = (parent: LabelElement, tags: RegExp): LabelElement[] =>
  parent.children.flatMap((child) => ("text" in child ? [] : tags.test(child.tag) ? child : findAll(child, tags)));

function cellsOf(row: LabelElement, table: LabelElement): TableCell[] {
  let end = 0;
  return findAll(row, /^t[dh]$/).map((element) => {
    const start = Math.min(end, maxColumns - 1);
    const span = clamp(Math.round(Number(element.properties.get("colspan"))) || 1, 1, maxColumns - start);
    const padding = sidesOf(element, "padding")[0] ?? toPixels(table.properties.get("cellpadding"), 0) ?? 1;
    const background = [element, row, table].map(({ properties }) => backgroundOf(properties)).find(Boolean);
    end = start + span;
    return { element, start, span, padding, background };
  });
}

/** Returns the width of each column if its cells wrap at `width`. */
function measureColumns(cells: readonly TableCell[], width: number, tableDepth: number): number[] {
  const widths: number[] = Array(maxOf(cells, ({ start, span }) => start + span, 0)).fill(0);
  for (const { element, start, span, padding } of cells.toSorted((a, b) => a.span - b.span)) {
    const needed = layOutHtml(element, { width }, tableDepth).width + 2 * padding;
    const missing = Math.max(0, needed - sum(widths.slice(start, start + span)));
    for (let index = start; index < start + span; index += 1) widths[index] = (widths[index] ?? 0) + missing / span;
  }
  return widths;
}

const sum = (numbers: readonly number[]): number => sumBy(numbers, (number) => number);

/** Gives each column its least width, and divides the rest by how much more each can use. */
function fitColumns(least: readonly number[], most: readonly number[], total: number): number[] {
  if (total >= sum(most)) return most.map((width) => (width * total) / (sum(most) || 1));
  const fraction = Math.max(0, total - sum(least)) / (sum(most) - sum(least) || 1);
  return least.map((width, index) => width + fraction * ((most[index] ?? 0) - width));
}

function addTable(sheet: Sheet, table: LabelElement, column: Column, fullHeight: number): void {
  const { properties } = table;
  const depth = column.tableDepth + 1;
  const rows = findAll(table, /^tr$/).map((row) => cellsOf(row, table));
  const most = measureColumns(rows.flat(), unlimitedWidth, depth);
  const least = measureColumns(rows.flat(), 0, depth);
  const wanted = toPixels(properties.get("width"), column.width) ?? Math.min(sum(most), column.width);
  const widths = fitColumns(least, most, wanted);
  const laidOut = rows.map((cells) =>
    cells.map((cell) => {
      const width = sum(widths.slice(cell.start, cell.start + cell.span));
      return { ...cell, width, content: layOutHtml(cell.element, { width: width - 2 * cell.padding }, depth) };
    }),
  );
  const isCollapsed = properties.get("border-collapse") === "collapse";
  const spacing = isCollapsed ? 1 : (toPixels(properties.get("cellspacing"), 0) ?? 2);
  const heights = laidOut.map((cells) => spacing + maxOf(cells, ({ content, padding }) => content.y + 2 * padding, 0));
  const stretch = Math.max(1, (toPixels(properties.get("height"), fullHeight) ?? 0) / (sum(heights) || 1));
  advance(sheet, 0);
  for (const [index, cells] of laidOut.entries()) {
    const height = stretch * (heights[index] ?? 0);
    for (const { element, start, width, padding, background, content } of cells) {
      const box = { x: column.x + sum(widths.slice(0, start)), y: sheet.y, width, height };
      if (background !== undefined) sheet.fills.push({ ...box, color: background });
      sheet.fills.push(...bordersOf(box, element.properties.get("border") ?? properties.get("border")));
      const isAtTop = (element.properties.get("vertical-align") ?? element.properties.get("valign")) === "top";
      addSheet(sheet, content, box.x + padding, box.y + (isAtTop ? padding : (height - content.y) / 2));
    }
    sheet.y += height;
  }
  const isRelative = properties.get("width")?.endsWith("%") === true;
  sheet.width = Math.max(sheet.width, column.inset + (isRelative ? Math.min(sum(most), sum(widths)) : sum(widths)));
}

function bordersOf({ x, y, width, height }: TextFill, border = "0"): TextFill[] {
  if (!(Number.parseFloat(border) > 0)) return [];
  const color = toExactColor(border) ?? ruleColor;
  return [
    ...[y, y + height].map((top) => ({ x, y: top - 0.5, width, height: 1, color })),
    ...[x, x + width].map((left) => ({ x: left - 0.5, y, width: 1, height, color })),
  ];
}

function addSheet(sheet: Sheet, { runs, fills, isWrapped }: Sheet, x: number, y: number): void {
  for (const run of runs) sheet.runs.push({ ...run, x: run.x + x, y: run.y + y });
  for (const fill of fills) sheet.fills.push({ ...fill, x: fill.x + x, y: fill.y + y });
  sheet.isWrapped ||= isWrapped;
}
