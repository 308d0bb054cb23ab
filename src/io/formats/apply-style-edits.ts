import { minSizeOf } from "#src/analysis/editing/drawing/resize-item.ts";
import { mapRecords } from "#src/core/design/commands/command-result.ts";
import type { Annotation, Design, DesignNode } from "#src/core/design/document.ts";
import type { Size } from "#src/core/design/geometry/box.ts";
import { isPlainRecord } from "#src/core/design/json-value.ts";
import { limits } from "#src/core/design/limits.ts";
import type { StyledItem } from "#src/core/design/style/item-style.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { withStyle } from "../import/with-style.ts";
import type { DrawnStyle } from "./drawing/drawn-style.ts";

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
    const styled = withStyle(item, edits);
    if ("source" in item || "ends" in item) {
      const placement = Object.entries(edits).filter(([key]) => ["sourceSide", "targetSide", "labelAt"].includes(key));
      return definedFields({ ...styled, ...Object.fromEntries(placement) }) as Item;
    }
    return { ...styled, ...(size && { size: fitSize(item, size) }), ...("shape" in item && shape && { shape }) };
  }
  return {
    ...design,
    nodes: mapRecords(design.nodes, apply),
    edges: mapRecords(design.edges, apply),
    annotations: mapRecords(design.annotations, apply),
  };
}

function fitSize(item: DesignNode | Annotation, { width, height }: Size): Size {
  const min = minSizeOf(item);
  return { width: clamp(width, min.width, limits.coordinate), height: clamp(height, min.height, limits.coordinate) };
}
