import { kindDirectory as kinds } from "#library/catalog.ts";
import { groupPurpose, isGroup } from "#src/analysis/appearance/is-group.ts";
import {
  type CommandResult,
  mapRecords,
  omit,
  put,
  rejectUnknownId,
  withField,
  without,
} from "#src/core/design/commands/command-result.ts";
import { withRecord } from "#src/core/design/commands/edit-record.ts";
import { setParent } from "#src/core/design/commands/group-commands.ts";
import { addNode, changeKind } from "#src/core/design/commands/node-commands.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import type { Annotation, Command, Design, DesignNode } from "#src/core/design/document.ts";
import { itemBoxesOf, itemsInFrame } from "#src/core/design/frame-contents.ts";
import { annotationSize } from "#src/core/design/geometry/annotation-text.ts";
import { limits } from "#src/core/design/limits.ts";
import { emptyContainerSize } from "#src/core/design/node-sizes.ts";
import { canvasItem } from "#src/core/design/queries.ts";
import { exactStyleOf } from "#src/core/design/style/exact-style.ts";
import type { ExactBoxStyle, Style } from "#src/core/design/style/style.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { succeed } from "#src/core/util/result.ts";

/** Returns "frame", "group", or the ID of a container kind. Returns null for any other item. */
export function containerTypeOf(item: DesignNode | Annotation): string | null {
  if ("type" in item) return item.type === "frame" ? "frame" : null;
  if (isGroup(item)) return "group";
  return kinds.isContainer(item.kind) ? item.kind : null;
}

/** Converts a container to a type of `containerTypeOf`. It keeps its ID, name, box, style, and contents. */
export const setContainerType: Command<{ readonly id: string; readonly type: string }> = (design, { id, type }) => {
  const item = canvasItem(design, id);
  if (item === undefined || containerTypeOf(item) === null) return rejectUnknownId("nodes", id);
  if (containerTypeOf(item) === type) return succeed(design);
  if ("type" in item) {
    const boundary = frameToBoundary(design, item);
    return boundary.ok ? setContainerType(boundary.value, { id, type }) : boundary;
  }
  if (type === "frame") return containerToFrame(design, item);
  if (type === "group")
    return succeed(
      withRecord(design, "nodes", { ...omit(item, "ranges"), kind: "boundary", settings: { purpose: groupPurpose } }),
    );
  return changeKind(design, { id, kind: type, kinds, ...(isGroup(item) && { keep: [] }) });
};

function outlineStyleOf(item: DesignNode | Annotation): ExactBoxStyle & Style<"align"> {
  return { ...exactStyleOf(item), ...definedFields({ align: item.align, zIndex: item.zIndex }) };
}

function frameToBoundary(design: Design, frame: Annotation): CommandResult {
  const { id, text, parent, position, colour: highlight, dash, link, locked } = frame;
  const name = text?.replace(/\s+/g, " ").slice(0, limits.labelLength) || undefined;
  const fields = definedFields({ name, parent, position, highlight, dash, link, locked });
  const style = frame.fontSize === undefined ? {} : ({ ...outlineStyleOf(frame), outline: "rectangle" } as const);
  const node: DesignNode = { id, kind: "boundary", size: annotationSize(frame), ...fields, ...style };
  const covered = itemsInFrame(design, itemBoxesOf(design, kinds.isContainer), id);
  // A component that's in a zone must stay in it.
  const ids = covered.filter((other) => canvasItem(design, other)?.parent === parent);
  const added = addNode({ ...design, annotations: without(design.annotations, new Set([id])) }, { node, kinds });
  return added.ok ? setParent(added.value, { ids, parent: id, kinds }) : added;
}

function containerToFrame(design: Design, node: DesignNode): CommandResult {
  const { id, name: text, parent, position, size = emptyContainerSize, dash, link, locked } = node;
  const removed = removeItems(design, { ids: [id], children: "lift" });
  if (!removed.ok) return removed;
  const style = node.outline && outlineStyleOf(node);
  const fields = { ...definedFields({ text, parent, position, colour: node.highlight, dash, link, locked }), ...style };
  // The frame takes over the ID, so arrows stay attached.
  const annotations = mapRecords(removed.value.annotations, (item) =>
    withField(item, "ends", design.annotations.get(item.id)?.ends),
  );
  return succeed({ ...removed.value, annotations: put(annotations, { id, type: "frame", size, ...fields }) });
}
