import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import { mapRecords } from "#src/core/design/commands/command-result.ts";
import type { Design, DesignEdge, DesignNode } from "#src/core/design/document.ts";
import { designToValue } from "#src/core/design/file/print-design-file.ts";
import { type DesignReadResult, readDesignValue } from "#src/core/design/file/read-design-file.ts";
import type { KindDirectory } from "#src/core/design/kind-directory.ts";
import { definedFields, filterKeys } from "#src/core/util/collections.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import type { JsonRecord } from "../../import/json-source.ts";
import { applyStyleEdits } from "../apply-style-edits.ts";
import { findItemEdits } from "../find-item-edits.ts";
import { layoutAttribute, layoutChecksum } from "./layout-checksum.ts";
import type { Page } from "./parse-pages.ts";
import { readDrawing } from "./read-drawing.ts";

type EditsById = Map<string, JsonRecord>;

/**
 * Applies the text, style, and link edits on views' pages to the components and connections that they show, and warns
 * about each page that has other edits. If two pages disagree, the main page wins, and then the earlier one.
 * @param main the page whose edits the design already has, if any
 */
export function mergePages(
  read: DesignReadResult,
  pages: readonly Page[],
  main: Page | undefined,
  kinds: KindDirectory,
): DesignReadResult {
  const others = pages.filter((page) => page !== main);
  if (!read.ok || others.length === 0) return read;
  const { nodes, edges } = read.value;
  const applied: EditsById = new Map(main && findItemEdits(readDrawing(main)).editsById);
  const pending: EditsById = new Map();
  const notes = [...(read.notes ?? [])];
  for (const page of others) {
    const { editsById, hasSkippedEdits } = findItemEdits(readDrawing(page));
    let isIncomplete = hasSkippedEdits;
    for (const [id, edits] of editsById) {
      const earlier = { ...applied.get(id), ...pending.get(id) };
      const hasConflict = Object.keys(edits).some((key) => key in earlier && !sameJson(earlier[key], edits[key]));
      if (hasConflict || !(nodes.has(id) || edges.has(id))) isIncomplete = true;
      pending.set(id, { ...pending.get(id), ...filterKeys(edits, (key) => !(key in earlier)) });
    }
    const message = describeSkippedEdits(page, isIncomplete);
    if (message !== null) notes.push({ path: "$", message });
  }
  const merged = applyEdits(read.value, pending, kinds);
  return merged.ok ? { ...merged, notes } : merged;
}

function describeSkippedEdits(page: Page, isIncomplete: boolean): string | null {
  const { name, cells } = page;
  const exported = cells[0]?.element.attributes[layoutAttribute];
  const rule = "Only the text, style, and link of a component or connection are imported from it";
  // Earlier releases wrote no checksum.
  const isUnchecked = exported === undefined && cells.some(({ element }) => "plimsoll" in element.attributes);
  if (isUnchecked && !isIncomplete) return `Couldn't check the page “${name}” for skipped edits. ${rule}.`;
  const expected = exported ?? layoutChecksum({ ...page, cells: [] });
  if (!isIncomplete && layoutChecksum(page) === expected) return null;
  return `Skipped edits on the page “${name}”. ${rule}, unless another page disagrees. Repeat the others in Plimsoll.`;
}

function applyEdits(design: Design, editsById: EditsById, kinds: KindDirectory): DesignReadResult {
  if (editsById.size === 0) return { ok: true, value: design };
  function withText<Item extends DesignNode | DesignEdge>(item: Item): Item {
    const text = filterKeys(editsById.get(item.id) ?? {}, (key) => key === "name" || key === "description");
    return definedFields({ ...item, ...text }) as Item;
  }
  const edited = { ...design, nodes: mapRecords(design.nodes, withText), edges: mapRecords(design.edges, withText) };
  const read = readDesignValue(designToValue(edited), kinds);
  if (!read.ok) return read;
  const styled = applyStyleEdits(read.value, editsById);
  const isRenamed = [...editsById.values()].some((edits) => "name" in edits);
  return { ...read, value: isRenamed ? inferTraffic(styled) : styled };
}
