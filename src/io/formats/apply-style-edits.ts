import { minSizeOf } from "#src/analysis/editing/drawing/resize-item.ts";
import { mapRecords } from "#src/core/design/commands/command-result.ts";
import type { Annotation, Design, DesignNode } from "#src/core/design/document.ts";
import { type Box, offsetBetween, type Size } from "#src/core/design/geometry/box.ts";
import { isPlainRecord } from "#src/core/design/json-value.ts";
import { limits } from "#src/core/design/limits.ts";
import { strokeKeys } from "#src/core/design/style/exact-stroke.ts";
import { exactKeysOf, type StyledItem } from "#src/core/design/style/item-style.ts";
import { definedFields, filterKeys } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { asRecord } from "../import/json-source.ts";
import { withStyle } from "../import/with-style.ts";
import { toCoordinate } from "./drawing/drawing.ts";
import type { DrawnStyle } from "./drawing/drawn-style.ts";
import type { ExportShape } from "./export-shapes.ts";

/**
 * Returns the record to export with a shape, from which `findStyleEdits` and `findBoxEdits` tell what changed.
 * @param written the element's box in the file
 * @param read the style that the element is read as
 */
export function recordOf({ record, box, itemBox = box }: ExportShape, written: Box, read: DrawnStyle): object {
  const size = { width: written.width, height: written.height };
  const inset = { ...offsetBetween(itemBox, written), ...size };
  const isInset = inset.x !== 0 || inset.y !== 0 || size.width !== itemBox.width || size.height !== itemBox.height;
  const exportedFrame = isInset ? { inset, width: itemBox.width, height: itemBox.height } : undefined;
  return { ...record, exportedStyle: { ...read, size }, exportedFrame };
}

/** Returns an item's box, given that of its element. An icon is only a part of its component, so both scale together. */
export function findBoxEdits(stored: unknown, written: Box, edits: DrawnStyle) {
  if (!isPlainRecord(stored) || !("exportedFrame" in stored)) return { record: stored, box: written, edits };
  const { exportedFrame, ...record } = stored;
  const frame = toBox(exportedFrame);
  const inset = toBox(asRecord(exportedFrame)["inset"]);
  // Editing a text changes the size of its letters, but not where they start.
  const isScaled = edits.size !== undefined && !("type" in record && !("nameSide" in record));
  const scaleX = isScaled ? written.width / (inset.width || 1) : 1;
  const scaleY = isScaled ? written.height / (inset.height || 1) : 1;
  const size = { width: frame.width * scaleX, height: frame.height * scaleY };
  const box = { x: written.x - inset.x * scaleX, y: written.y - inset.y * scaleY, ...size };
  const hasSize = edits.size !== undefined && record["type"] !== "freehand";
  const grown = { width: Math.max(frame.width, written.width), height: Math.max(frame.height, written.height) };
  const { size: _, ...others } = edits;
  return { record, box, edits: hasSize ? { ...others, size: isScaled ? size : grown } : others };
}

function toBox(value: unknown): Box {
  const { x, y, width, height } = asRecord(value);
  return { x: toCoordinate(x), y: toCoordinate(y), width: toCoordinate(width), height: toCoordinate(height) };
}

/**
 * Returns the styles that the user changed in another tool. An export records how each element would be read, because a
 * default, such as an async call's dashes, looks the same there as a style.
 */
export function findStyleEdits(record: unknown, style: DrawnStyle = {}): { record: unknown; edits: DrawnStyle } {
  if (!isPlainRecord(record)) return { record, edits: style };
  const { exportedStyle, ...rest } = record;
  if (!isPlainRecord(exportedStyle)) return { record: rest, edits: {} };
  const entries = Object.keys({ ...exportedStyle, ...style }).map((key) => [key, Reflect.get(style, key)] as const);
  const changed = entries.filter(([key, value]) => !sameJson(exportedStyle[key], value));
  return { record: rest, edits: Object.fromEntries(changed) };
}

export function applyStyleEdits(design: Design, editsById: ReadonlyMap<unknown, DrawnStyle>): Design {
  function apply<Item extends StyledItem>(item: Item): Item {
    const edits = editsById.get(item.id) ?? {};
    const { size, shape } = edits;
    const styled = { ...withStyle(item, edits), ...exactEditsOf(item, edits) };
    if ("source" in item || "ends" in item) {
      const placement = Object.entries(edits).filter(([key]) => ["sourceSide", "targetSide", "labelAt"].includes(key));
      const exactStroke = strokeKeys.some((key) => key in edits) ? undefined : item.exactStroke;
      return definedFields({ ...styled, exactStroke, ...Object.fromEntries(placement) }) as Item;
    }
    return definedFields({
      ...styled,
      ...(size && { size: fitSize(item, size) }),
      ...(shape && "shape" in item && { shape }),
      ...(shape && "outline" in item && { outline: shape }),
      ...("link" in edits && { link: edits.link }),
    }) as Item;
  }
  return {
    ...design,
    nodes: mapRecords(design.nodes, apply),
    edges: mapRecords(design.edges, apply),
    annotations: mapRecords(design.annotations, apply),
  };
}

/** An exact value outranks a named one, so an item that has any takes the edits as they are. */
function exactEditsOf(item: StyledItem, edits: DrawnStyle): DrawnStyle {
  const keys = exactKeysOf(item).filter((key) => key in item || item.fontSize !== undefined);
  return definedFields(filterKeys({ ...edits }, (key) => keys.includes(key)));
}

function fitSize(item: DesignNode | Annotation, { width, height }: Size): Size {
  const min = "nameSide" in item || item.image !== undefined ? { width: 4, height: 4 } : minSizeOf(item);
  return { width: clamp(width, min.width, limits.coordinate), height: clamp(height, min.height, limits.coordinate) };
}
