import { boxAround, centerOf } from "#src/core/design/geometry/box.ts";
import type { Drawing, Shape } from "../drawing/drawing.ts";
import { describeLosses } from "../drawing/losses.ts";
import { onLightCanvas, withTranslucentBehind } from "../drawing/on-light-canvas.ts";
import { losses } from "./losses.ts";
import { type Cell, parseCells } from "./parse-cells.ts";
import type { Page } from "./parse-pages.ts";
import { type Placement, type Placements, placeCells } from "./place-cells.ts";
import { isBlockArrow, isLineLabel, readBlockArrow, readLine } from "./read-lines.ts";
import { readShape, readTitleBar } from "./read-shape.ts";
import { opacityOf } from "./style-table.ts";

interface DrawioDrawing extends Drawing {
  /** The rest of the design file, if Plimsoll exported the page. */
  readonly rest: unknown;
  readonly hiddenLayers: readonly { readonly name: string; readonly line: number }[];
  /** The number of C4 components, which are pieces of one container. */
  readonly c4Components: number;
}

/** Converts the cells of a page to the shapes and lines that draw.io displays, in absolute coordinates. */
export function readDrawing(page: Page): DrawioDrawing {
  const byKey = parseCells(page);
  const placements = placeCells(byKey);
  const isHidden = (key: string | undefined): boolean => placements.get(byKey.get(key ?? ""))?.isHidden === true;
  const visible = [...byKey.values()].filter(
    (cell) => cell.record !== undefined || ![cell.key, cell.source, cell.target].some(isHidden),
  );
  const labelsByLine = Map.groupBy(
    visible.filter((cell) => cell.label !== "" && (cell.isEdge || isLineLabel(cell, byKey))),
    (cell) => (cell.isEdge ? cell.key : cell.parent),
  );
  const labelsOf = ({ key }: Cell): readonly Cell[] => labelsByLine.get(key) ?? [];
  const lines = visible.flatMap((cell) => (cell.isEdge ? readLine(cell, labelsOf(cell), { byKey, placements }) : []));

  const boundKeys = new Set(lines.flatMap(({ start, end }) => [start.key, end.key]));
  const cellsByWhole = Map.groupBy(visible, (cell) => placements.get(cell)?.whole);
  const shapes = new Map<Cell, Shape>();
  const levels = new Map<string, number>();
  for (const cell of visible) {
    levels.set(cell.key, shapes.size);
    const placement = placements.get(cell);
    if (!cell.isVertex || isLineLabel(cell, byKey) || placement?.whole !== cell) continue;
    const isFree = !boundKeys.has(cell.key);
    // A group is invisible, and only moves its shapes together.
    if (cell.shape === "group" && cell.label === "" && isFree && !placement.collapsedBox) continue;
    const rows = (cellsByWhole.get(cell) ?? []).filter((row) => row !== cell);
    if (isBlockArrow(cell) && isFree) lines.push(readBlockArrow(cell, placement.box));
    else shapes.set(cell, withRows(readWhole(cell, placement, page), cell.isCollapsed ? [] : rows, placements));
  }

  const shown = visible.map((cell) => ({
    cell,
    shape: shapes.get(cell),
    isOnLine: isLineLabel(cell, byKey),
  }));
  const translucent = visible.filter(({ style, record }) => record === undefined && opacityOf(style, "fill") < 1);
  const [root] = byKey.values();
  const drawing: DrawioDrawing = {
    shapes: withTranslucentBehind([...shapes.values()], new Set(translucent.map(({ key }) => key))),
    lines: lines.map((line) => ({ ...line, level: levels.get(line.key) ?? shapes.size })),
    warnings: describeLosses(losses, shown),
    rest: root?.record,
    hiddenLayers: [...byKey.values()]
      .filter((cell) => cell.isHidden && cell.parent === root?.key)
      .map(({ label, line }) => ({ name: label, line })),
    c4Components: visible.filter(({ c4Type }) => c4Type === "Component").length,
  };
  return onLightCanvas(drawing, page.background);
}

function readWhole(cell: Cell, { box, collapsedBox, owner }: Placement, { images }: Page): Shape {
  const image = images[Number(/^data:(\d+)$/.exec(cell.style.get("image") ?? "")?.[1])];
  const shape = { ...withImage(readShape(cell, box), cell, image), owner };
  if (collapsedBox !== undefined) return { ...shape, form: "frame", box, collapsedBox };
  const titleBar = readTitleBar(cell, box, shape);
  return titleBar === undefined ? shape : { ...shape, parts: [titleBar] };
}

/** A label shape has its image as an inset, beside its text. */
function withImage(shape: Shape, cell: Cell, image: string | undefined): Shape {
  if (cell.shape !== "label" || shape.parts === undefined) return { ...shape, image };
  return { ...shape, parts: shape.parts.map((inset) => ({ ...inset, image })) };
}

/** The rows of a list or a table describe it, and are drawn where they are. */
function withRows(shape: Shape, rows: readonly Cell[], placements: Placements): Shape {
  if (rows.length === 0) return shape;
  const parts = rows.flatMap((row) => {
    const { box } = placements.get(row) ?? {};
    if (box === undefined || row.shape === "tableRow") return [];
    // A separator's box is higher than its line.
    return readShape(row, row.shape === "line" ? boxAround(centerOf(box), { ...box, height: 0 }) : box);
  });
  const fields = rows.map(({ label }) => label).filter((label) => label !== "");
  const label = [shape.label, "", ...fields].join("\n").trim();
  return { ...shape, label, parts: [...(shape.parts ?? []), ...parts.filter(({ isInvisible }) => !isInvisible)] };
}
