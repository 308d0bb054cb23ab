import { kindDirectory } from "#library/catalog.ts";
import { applyEach, type CommandResult, mapRecords, omit } from "#src/core/design/commands/command-result.ts";
import { setStyle } from "#src/core/design/commands/style-commands.ts";
import type { Annotation, Command, Design, DesignNode } from "#src/core/design/document.ts";
import { translate } from "#src/core/design/geometry/box.ts";
import { iconCardSize, nodeSize } from "#src/core/design/node-sizes.ts";
import { styledComponents } from "#src/core/design/style/card-style.ts";
import { cardStyleField, type StyleValue } from "#src/core/design/style/style.ts";
import { ascending, idsOf } from "#src/core/util/collections.ts";
import { succeed } from "#src/core/util/result.ts";
import { defaultCardSize, resizeItem } from "./resize-item.ts";

const hasIconStyle = (node: DesignNode | undefined): boolean => node?.cardStyle === "icon";

/** Sets the style of every component, and of those that are added later. */
export const setDesignCardStyle: Command<{ readonly cardStyle: StyleValue<"cardStyle"> }> = (design, { cardStyle }) => {
  const ids = idsOf(styledComponents(design, kindDirectory.isContainer));
  const withSetting = { ...omit(design, "cardStyle"), ...cardStyleField(cardStyle) };
  const style = { cardStyle: cardStyle === "icon" ? cardStyle : null };
  const styled = setStyle(withSetting, { ids, style, kinds: kindDirectory });
  return styled.ok ? fitCardStyles(design, styled.value) : styled;
};

/** Gives each card whose style an edit changed the default size of that style. */
export function fitCardStyles(before: Design, after: Design): CommandResult {
  const restyled = [...after.nodes.values()].filter((node) => {
    const old = before.nodes.get(node.id);
    if (old === undefined || node.outline !== undefined) return false;
    return old.outline !== undefined || hasIconStyle(node) !== hasIconStyle(old);
  });
  if (restyled.length === 0) return succeed(after);
  // A single card keeps its center, so that its connections stay straight. Several grow down, away from titles.
  const isSingle = restyled.length === 1;
  function resize(design: Design, node: DesignNode): CommandResult {
    const { id, position, size: { width } = nodeSize } = design.nodes.get(node.id) ?? node;
    const size = defaultCardSize(node);
    if (isSingle || position === undefined) return resizeItem(design, { id, size });
    return resizeItem(design, { id, size, position: translate(position, { x: (width - size.width) / 2, y: 0 }) });
  }
  return applyEach(isSingle ? after : spreadRows(after, restyled.filter(hasIconStyle)), restyled, resize);
}

/** An icon card is taller. This stretches the diagram below each row of them, so that every gap stays. */
function spreadRows(design: Design, growing: readonly DesignNode[]): Design {
  const rowBottoms: number[] = [];
  for (const top of growing.map(topOf).sort(ascending((y) => y)))
    if (top >= (rowBottoms.at(-1) ?? top)) rowBottoms.push(top + nodeSize.height);

  function topOf({ parent, position }: DesignNode | Annotation): number {
    return originOf(parent) + (position?.y ?? 0);
  }
  function originOf(parentId: string | undefined): number {
    const parent = design.nodes.get(parentId ?? "");
    return parent === undefined ? 0 : topOf(parent);
  }
  function shiftAt(y: number): number {
    return rowBottoms.filter((bottom) => bottom <= y).length * (iconCardSize.height - nodeSize.height);
  }
  function stretch<Item extends DesignNode | Annotation>(item: Item, isContainer: boolean): Item {
    const { parent, position, size } = item;
    if (position === undefined || "pinnedTo" in item) return item;
    const top = topOf(item);
    const shift = shiftAt(top) - (parent === undefined ? 0 : shiftAt(originOf(parent)));
    const growth = isContainer && size ? shiftAt(top + size.height) - shiftAt(top) : 0;
    const moved = shift === 0 ? item : { ...item, position: translate(position, { x: 0, y: shift }) };
    return size && growth > 0 ? { ...moved, size: { ...size, height: size.height + growth } } : moved;
  }

  return {
    ...design,
    nodes: mapRecords(design.nodes, (node) => stretch(node, kindDirectory.isContainer(node.kind))),
    annotations: mapRecords(design.annotations, (note) => stretch(note, note.type === "frame")),
  };
}
