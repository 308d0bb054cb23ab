import { ascending, indexById } from "#src/core/util/collections.ts";
import { succeed } from "#src/core/util/result.ts";
import type { Annotation, Command, DesignNode, Table } from "../document.ts";
import { stackOrderOf } from "../geometry/backdrops.ts";
import type { KindDirectory } from "../kind-directory.ts";
import { canvasItem, canvasItems } from "../queries.ts";
import { strokeKeys } from "../style/exact-stroke.ts";
import { exactBoxKeys, overridingFields } from "../style/exact-style.ts";
import {
  exactKeysOf,
  isOverridden,
  type StyledItem,
  styleField,
  styleKeysOf,
  styleValueOf,
} from "../style/item-style.ts";
import type { StyleKey, StyleValue } from "../style/style.ts";
import { applyEach, mapRecords, rejectUnknownId, withField } from "./command-result.ts";
import { setSettings } from "./setting-commands.ts";

/** Null restores a property's default. */
type StyleChange = { readonly [Key in StyleKey]?: StyleValue<Key> | null };

interface SetStyleArgs {
  readonly ids: Iterable<string>;
  readonly style: StyleChange;
  readonly kinds: KindDirectory;
}

/** Styles nodes, edges, and annotations. Each item takes only the properties that apply to it. */
export const setStyle: Command<SetStyleArgs> = (design, { ids, style, kinds }) => {
  const selected = new Set(ids);
  const unknown = [...selected].find((id) => !canvasItem(design, id) && !design.edges.has(id));
  if (unknown !== undefined) return rejectUnknownId("nodes", unknown);

  function restyle<Item extends StyledItem>(item: Item): Item {
    if (!selected.has(item.id)) return item;
    let styled = item;
    for (const key of styleKeysOf(item, kinds.isContainer)) {
      if (!(key in style)) continue;
      const value = style[key] ?? undefined;
      const isChanged = value !== styleValueOf(item, key);
      if (isOverridden(item, key) || (isChanged && key === "cardStyle")) styled = withoutOverride(styled, key);
      if (isChanged) styled = withField(styled, styleField(item, key) as keyof Item, value as Item[keyof Item]);
    }
    const isRestroked = strokeKeys.some((key) => styleValueOf(styled, key) !== styleValueOf(item, key));
    if (isRestroked) styled = copyFields({}, styled, ["exactStroke"]);
    const isReshaped = styleValueOf(styled, "line") !== styleValueOf(item, "line");
    return isReshaped ? withField(styled, "course" as keyof Item, undefined as Item[keyof Item]) : styled;
  }

  return succeed({
    ...design,
    nodes: mapRecords(design.nodes, restyle),
    edges: mapRecords(design.edges, restyle),
    annotations: mapRecords(design.annotations, restyle),
  });
};

/** A card or an icon has no use for the look of the imported shape that it replaces. */
const outlineFields: readonly string[] = ["outline", "textSize", "align", "dash", ...exactBoxKeys];

function withoutOverride<Item extends StyledItem>(item: Item, key: StyleKey): Item {
  const fields = key === "cardStyle" ? [...outlineFields, "nameSide"] : overridingFields[key];
  return copyFields({}, item, fields ?? []);
}

/** A field that the source lacks is removed. */
function copyFields<Item extends object>(from: object, to: Item, fields: readonly string[]): Item {
  return fields.reduce((item, field) => {
    const value = Reflect.get(from, field);
    return value === Reflect.get(item, field) ? item : withField(item, field as keyof Item, value);
  }, to);
}

interface PasteStyleArgs {
  readonly ids: readonly string[];
  readonly from: StyledItem;
  readonly kinds: KindDirectory;
}

/** Gives items the style of another item. Nodes of the same kind also get its settings. */
export const pasteStyle: Command<PasteStyleArgs> = (design, { ids, from, kinds }) => {
  // An outline replaces a card style, so it has none to give.
  const keys = styleKeysOf(from, kinds.isContainer).filter((key) => key !== "cardStyle" || !isOverridden(from, key));
  const style = Object.fromEntries(keys.map((key) => [key, styleValueOf(from, key) ?? null]));
  const named = setStyle(design, { ids, style, kinds });
  if (!named.ok) return named;

  function pasteExact<Item extends StyledItem>(item: Item): Item {
    if (!ids.includes(item.id)) return item;
    const outlined = takesOutline(item, from, kinds) ? copyFields(from, item, [...outlineFields, "cardStyle"]) : item;
    // A line and a box share only their named styles, because a box can have no border.
    const fields = exactKeysOf(outlined);
    return fields === exactKeysOf(from) ? copyFields(from, outlined, fields) : outlined;
  }

  const styled = {
    ...named.value,
    nodes: mapRecords(named.value.nodes, pasteExact),
    edges: mapRecords(named.value.edges, pasteExact),
    annotations: mapRecords(named.value.annotations, pasteExact),
  };
  if (!("kind" in from)) return succeed(styled);
  const sameKind = ids.filter((id) => design.nodes.get(id)?.kind === from.kind);
  return applyEach(styled, sameKind, (changed, id) =>
    setSettings(changed, { id, settings: from.settings ?? {}, kinds }),
  );
};

/** A component takes a component's outline, and a container takes a container's. */
function takesOutline(item: StyledItem, from: StyledItem, { isContainer }: KindDirectory): boolean {
  if (!("kind" in item && "kind" in from) || item.shape !== undefined || from.outline === undefined) return false;
  return isContainer(item.kind) === isContainer(from.kind);
}

export const lockItems: Command<{ readonly ids: readonly string[]; readonly isLocked: boolean }> = (
  design,
  { ids, isLocked },
) => {
  const locked = isLocked || undefined;
  const lock = <Item extends DesignNode | Annotation>(item: Item): Item =>
    ids.includes(item.id) && item.locked !== locked ? withField(item, "locked", locked) : item;
  return succeed({
    ...design,
    nodes: mapRecords(design.nodes, lock),
    annotations: mapRecords(design.annotations, lock),
  });
};

export type Layer = "front" | "back" | "forward" | "backward";

/** Changes the z-order of items within their table, or across both tables if the design sets the order. */
export const reorderItems: Command<{ readonly ids: readonly string[]; readonly to: Layer }> = (design, { ids, to }) => {
  const selected = new Set(ids);
  const items = canvasItems(design);
  if (items.some(({ zIndex }) => zIndex !== undefined)) {
    const stack = reorderTable(indexById(items.toSorted(ascending(stackOrderOf))), selected, to);
    const zIndexes = new Map([...stack.keys()].map((id, index) => [id, index]));
    const restack = <Item extends DesignNode | Annotation>(item: Item): Item =>
      copyFields({ zIndex: zIndexes.get(item.id) }, item, ["zIndex"]);
    return succeed({
      ...design,
      nodes: mapRecords(design.nodes, restack),
      annotations: mapRecords(design.annotations, restack),
    });
  }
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
