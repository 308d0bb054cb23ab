import { succeed } from "#src/core/util/result.ts";
import type { Annotation, Command, DesignNode, Table } from "../document.ts";
import { omit } from "./command-result.ts";

export const lockItems: Command<{ readonly ids: readonly string[]; readonly isLocked: boolean }> = (
  design,
  { ids, isLocked },
) => {
  const selected = new Set(ids);
  const nodes = updateSelected(
    design.nodes,
    selected,
    (node): DesignNode => (isLocked ? { ...node, locked: true } : omit(node, "locked")),
  );
  const annotations = updateSelected(
    design.annotations,
    selected,
    (item): Annotation => (isLocked ? { ...item, locked: true } : omit(item, "locked")),
  );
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

function updateSelected<Item>(
  table: Table<Item>,
  selected: ReadonlySet<string>,
  change: (item: Item) => Item,
): Table<Item> {
  if (![...selected].some((id) => table.has(id))) return table;
  return new Map([...table].map(([id, item]) => [id, selected.has(id) ? change(item) : item]));
}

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
