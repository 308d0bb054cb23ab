import type { Side } from "#src/core/design/style/style.ts";
import { definedFields, keyBy } from "#src/core/util/collections.ts";
import { asList, asRecord, asRecords, asString } from "../../import/json-source.ts";
import { type Drawing, type Line, type Shape, type Stroke, toCoordinate } from "../drawing/drawing.ts";
import { chosenStyle } from "../drawing/drawn-style.ts";
import { describeLosses } from "../drawing/losses.ts";
import { onLightCanvas, withTranslucentBehind } from "../drawing/on-light-canvas.ts";
import { sideAt, turnPoint } from "../drawing/rotation.ts";
import { isPiece } from "../exported-piece.ts";
import { layOutText } from "./lay-out-text.ts";
import { findIcons, readIcon } from "./library-icons.ts";
import { losses } from "./losses.ts";
import { customDataOf, type Element, type Scene } from "./parse-elements.ts";
import { readLineStroke } from "./read-line-stroke.ts";
import { readShape, readStroke } from "./read-shape.ts";
import { fillOpacityOf, isArrowhead, readStyle, toolDefaults } from "./style-table.ts";

/** Converts a scene to the shapes and lines that Excalidraw displays. A library icon becomes one shape. */
export function readDrawing({ elements: all, background }: Scene): Drawing {
  const elements = all.filter((element) => !isPiece(recordIn(element)));
  const captions = findCaptions(all);
  const byKey = keyBy(elements, (element) => element.key);
  const labels = new Map([...captions, ...findLabels(byKey)]);
  const wholeKeys = new Map<string | undefined, string>([...labels].map(([container, { key }]) => [key, container]));
  const labeled = elements
    .filter(({ key }) => !wholeKeys.has(key))
    .map((element) => ({
      ...element,
      label: labels.get(element.key),
      text: (labels.get(element.key) ?? element).text,
    }));
  const icons = findIcons(labeled);
  for (const [key, pieces] of icons) for (const piece of pieces) wholeKeys.set(piece.key, key);
  const resolve = (key: string | undefined) => wholeKeys.get(wholeKeys.get(key)) ?? wholeKeys.get(key) ?? key;

  const shapes: Shape[] = [];
  const lines: Line[] = [];
  const strokes: Stroke[] = [];
  for (const element of labeled) {
    const iconKey = wholeKeys.get(element.key);
    if (iconKey !== undefined) {
      const pieces = icons.get(iconKey) ?? [];
      if (element === pieces.at(-1)) shapes.push(readIcon(iconKey, pieces));
      continue;
    }
    const shape = readShape(element);
    if (shape !== undefined) shapes.push(shape);
    else if (element.type === "freedraw") strokes.push(readStroke(element));
    else if (element.type === "arrow" || element.type === "line")
      lines.push({ ...readLine(element, byKey, resolve), level: shapes.length });
  }
  const translucent = elements.filter(({ fields }) => fillOpacityOf(fields) < 1);
  const warnings = describeLosses(
    losses,
    labeled.filter(({ key }) => !wholeKeys.has(key)),
  );
  const stacked = withTranslucentBehind(shapes, new Set(translucent.map(({ key }) => key)));
  return onLightCanvas({ shapes: stacked, lines, strokes, warnings }, background);
}

const recordIn = (element: Element): unknown => customDataOf(element)["plimsoll"];

/** Returns the texts that an export grouped with a shape, as one label for the shape's key. */
function findCaptions(elements: readonly Element[]): ReadonlyMap<string, Element> {
  const wholes = elements.filter((element) => recordIn(element) !== undefined && !isPiece(recordIn(element)));
  const byGroup = keyBy(wholes, ({ groups }) => groups[0]);
  const captions = new Map<string, Element>();
  for (const element of elements) {
    const { labelOf } = asRecord(recordIn(element));
    if (typeof labelOf !== "string") continue;
    // A copy has a new group, but the original's key.
    const [group] = element.groups;
    const key = (group && byGroup.get(group)?.key) || labelOf;
    const first = captions.get(key);
    captions.set(key, first ? { ...first, text: `${first.text}\n${element.text}` } : element);
  }
  return captions;
}

/** Returns each bound text by the key of its shape or arrow. Either of the two can store the binding. */
function findLabels(byKey: ReadonlyMap<string, Element>): ReadonlyMap<string, Element> {
  const containers = new Map<string, string>();
  for (const { key, fields } of byKey.values()) {
    for (const { id, type } of asRecords(fields["boundElements"]))
      if (type === "text") containers.set(asString(id), key);
  }
  const labels = new Map<string, Element>();
  for (const text of byKey.values()) {
    if (text.type !== "text") continue;
    const container = byKey.get(asString(text.fields["containerId"]) || (containers.get(text.key) ?? ""));
    if (container !== undefined && container.type !== "text" && !labels.has(container.key))
      labels.set(container.key, text);
  }
  return labels;
}

/** @param resolve returns the key of the shape that an element is a piece of */
function readLine(
  element: Element,
  byKey: ReadonlyMap<string, Element>,
  resolve: (key: string | undefined) => string | undefined,
): Line {
  const { key, line, type, text, points, ends, fields, label } = element;
  const { startArrowhead, endArrowhead = type === "arrow" ? "arrow" : null, strokeStyle } = fields;
  const record = customDataOf(element)["plimsoll"];
  const unpinned = readStyle(fields, label?.fields);
  const pinned = {
    ...unpinned,
    ...definedFields({
      sourceSide: pinnedSide(fields["startBinding"], byKey.get(ends[0] ?? "")),
      targetSide: pinnedSide(fields["endBinding"], byKey.get(ends[1] ?? "")),
    }),
  };
  return {
    key,
    line,
    ...(record === undefined
      ? { label: text.trim(), style: chosenStyle(unpinned, toolDefaults) }
      : { label: text, record, style: pinned }),
    text: asString(label?.fields["text"]).trim() || undefined,
    // Only an elbow arrow ends at its fixed point. Other arrows aim at it.
    appearance: { ...(unpinned.line === "elbow" ? pinned : unpinned), ...(label && layOutText(label)) },
    start: { key: resolve(ends[0]), point: points[0], hasArrowhead: isArrowhead(startArrowhead) },
    end: { key: resolve(ends[1]), point: points.at(-1), hasArrowhead: isArrowhead(endArrowhead) },
    waypoints: points.slice(1, -1),
    corners: points,
    stroke: readLineStroke(element),
    isDashed: strokeStyle === "dashed" || strokeStyle === "dotted",
  };
}

/** A fixed point is stored as fractions of the shape's size before its rotation. */
function pinnedSide(binding: unknown, shape: Element | undefined): Side | undefined {
  const [x, y] = asList(asRecord(binding)["fixedPoint"]).map(toCoordinate);
  if (shape === undefined || x === undefined || y === undefined) return undefined;
  const { storedBox: stored, box, degrees } = shape;
  const point = { x: stored.x + x * stored.width, y: stored.y + y * stored.height };
  return sideAt(turnPoint(point, stored, degrees), box);
}
