import { succeed } from "#src/core/util/result.ts";
import type { Command, DesignNode, Table } from "../document.ts";
import type { KindDirectory } from "../kind-directory.ts";
import { canvasItem } from "../queries.ts";
import type { Color } from "../style/style.ts";
import { applyEach, mapRecords, rejectUnknownId, withField } from "./command-result.ts";
import { setSettings } from "./setting-commands.ts";

/** Sets the highlight color of nodes and the color of annotations. Null clears the color. */
export const setHighlight: Command<{ readonly ids: Iterable<string>; readonly color: Color | null }> = (
  design,
  { ids, color },
) => {
  const selected = new Set(ids);
  const unknown = [...selected].find((id) => canvasItem(design, id) === undefined);
  if (unknown !== undefined) return rejectUnknownId("nodes", unknown);
  const nodes = setOnSelected(design.nodes, selected, "highlight", color ?? undefined);
  const annotations = setOnSelected(design.annotations, selected, "colour", color ?? undefined);
  return succeed(
    nodes === design.nodes && annotations === design.annotations ? design : { ...design, nodes, annotations },
  );
};

/** The color and settings copied from a node. */
export interface CopiedStyle extends Partial<Pick<DesignNode, "kind" | "settings">> {
  readonly color: Color | null;
}

export interface PasteStyleArgs {
  readonly ids: Iterable<string>;
  readonly style: CopiedStyle;
  readonly kinds: KindDirectory;
}

/** Applies the copied color to nodes and annotations. Nodes of the same kind also get the copied settings. */
export const pasteStyle: Command<PasteStyleArgs> = (design, { ids, style, kinds }) => {
  const all = [...ids];
  const colored = setHighlight(design, { ids: all, color: style.color });
  if (!colored.ok || style.kind === undefined) return colored;
  const sameKind = all.filter((id) => design.nodes.get(id)?.kind === style.kind);
  return applyEach(colored.value, sameKind, (changed, id) =>
    setSettings(changed, { id, settings: style.settings ?? {}, kinds }),
  );
};

export const lockItems: Command<{ readonly ids: readonly string[]; readonly isLocked: boolean }> = (
  design,
  { ids, isLocked },
) => {
  const selected = new Set(ids);
  const nodes = setOnSelected(design.nodes, selected, "locked", isLocked || undefined);
  const annotations = setOnSelected(design.annotations, selected, "locked", isLocked || undefined);
  return succeed({ ...design, nodes, annotations });
};

export type Layer = "front" | "back" | "forward" | "backward";

/** Changes the z-order of items within their table. */
export const reorderItems: Command<{ readonly ids: readonly string[]; readonly to: Layer }> = (design, { ids, to }) => {
  const selected = new Set(ids);
  return succeed({
    ...design,
    nodes: reorderTable(design.nodes, selected, to),
    annotations: reorderTable(design.annotations, selected, to),
  });
};

function reorderTable<Item>(table: Table<Item>, selected: ReadonlySet<string>, to: Layer): Table<Item> {
  const rows = [...table];
  const isSelected = ([id]: readonly [string, Item]) => selected.has(id);
  if (!rows.some(isSelected)) return table;
  const [moved, others] = [rows.filter(isSelected), rows.filter((row) => !isSelected(row))];
  if (to === "front") return new Map([...others, ...moved]);
  if (to === "back") return new Map([...moved, ...others]);
  // Move each selected item past the next unselected one. Selected items keep their relative order.
  const ordered = to === "forward" ? rows.toReversed() : rows;
  for (let index = 1; index < ordered.length; index += 1) {
    const [before, current] = [ordered[index - 1], ordered[index]];
    if (before === undefined || current === undefined || !isSelected(current) || isSelected(before)) continue;
    ordered[index - 1] = current;
    ordered[index] = before;
  }
  return new Map(to === "forward" ? ordered.toReversed() : ordered);
}

function setOnSelected<Item extends object, Key extends keyof Item>(
  table: Table<Item>,
  selected: ReadonlySet<string>,
  key: Key,
  value: Item[Key] | undefined,
): Table<Item> {
  return mapRecords(table, (item, id) =>
    selected.has(id) && item[key] !== value ? withField(item, key, value) : item,
  );
}
