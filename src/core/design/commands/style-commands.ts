import { succeed } from "#src/core/util/result.ts";
import type { Annotation, Color, Command, DesignNode, Table } from "../document.ts";
import { ValidationErrorList } from "../file/validation-error.ts";
import type { KindDirectory } from "../kind-directory.ts";
import { applyIfValid, type CommandResult, omit, put, rejectUnknownId } from "./command-result.ts";
import { setSettings } from "./setting-commands.ts";

/** Sets the highlight color of nodes and the color of annotations. Null clears the color. */
export const setHighlight: Command<{ readonly ids: Iterable<string>; readonly color: Color | null }> = (
  design,
  { ids, color },
) => {
  let { nodes, annotations } = design;
  for (const id of ids) {
    const node = nodes.get(id);
    const annotation = annotations.get(id);
    if (node !== undefined && node.highlight !== (color ?? undefined)) {
      nodes = put(nodes, color === null ? omit(node, "highlight") : { ...node, highlight: color });
    } else if (annotation !== undefined && annotation.colour !== (color ?? undefined)) {
      annotations = put(annotations, color === null ? omit(annotation, "colour") : { ...annotation, colour: color });
    } else if (node === undefined && annotation === undefined) return rejectUnknownId("nodes", id);
  }
  const isSame = nodes === design.nodes && annotations === design.annotations;
  return applyIfValid(new ValidationErrorList(), () => (isSame ? design : { ...design, nodes, annotations }));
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
  let outcome: CommandResult = setHighlight(design, { ids: all, color: style.color });
  for (const id of all) {
    if (!outcome.ok) return outcome;
    if (outcome.value.nodes.get(id)?.kind !== style.kind || style.kind === undefined) continue;
    outcome = setSettings(outcome.value, { id, settings: style.settings ?? {}, kinds });
  }
  return outcome;
};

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
