import { descending, idsOf, totalsBy } from "#src/core/util/collections.ts";
import { omit } from "../commands/command-result.ts";
import type { Annotation, Design, DesignNode } from "../document.ts";
import { relativeBoxOf } from "../geometry/annotation-text.ts";
import { type Box, bottomOf, rightOf, type Size, zeroPoint } from "../geometry/box.ts";
import { shownSize } from "../geometry/shown-size.ts";
import type { IsContainer } from "../kind-directory.ts";
import { containerPadding, emptyContainerSize } from "../node-sizes.ts";
import { ancestorsOf, needsLayout, notesPinnedTo } from "../queries.ts";
import { visibleSubset } from "../views/view.ts";
import { minCardMembers } from "./find-siblings.ts";
import { type Arrangement, isResized, type LevelItem, noteAfterResize, rearrangeLevel } from "./rearrange-level.ts";

/**
 * Maps an arrangement to those that collapsing or expanding led to or from. With it, groups return to exactly where
 * they were in any order, even in a crowded diagram.
 */
export type ArrangementMemory = Map<string, Arrangement[]>;

interface SetCollapsedArgs {
  readonly ids: Iterable<string>;
  readonly isCollapsed: boolean;
  readonly isContainer: IsContainer;
  readonly memory?: ArrangementMemory;
}

/**
 * Collapses or expands groups. Their neighbors move closer or make space, and the enclosing groups resize. IDs of other
 * items are ignored.
 */
export function setCollapsed(design: Design, args: SetCollapsedArgs): Design {
  const { ids, isCollapsed, isContainer, memory = new Map() } = args;
  const toggled = [...ids].flatMap((id) => {
    const node = visibleSubset(design).nodes.get(id);
    return node !== undefined && isContainer(node.kind) && (node.collapsed === true) !== isCollapsed ? [node] : [];
  });
  if (toggled.length === 0) return design;
  const nodes = new Map(design.nodes);
  const annotations = new Map(design.annotations);
  const next = { ...design, nodes, annotations };
  for (const node of toggled) nodes.set(node.id, isCollapsed ? { ...node, collapsed: true } : omit(node, "collapsed"));
  if (needsLayout(design)) return next;

  const sizeOf = (node: DesignNode): Size => shownSize(node, isContainer);
  const itemsIn = (level: string | undefined): readonly LevelItem[] => [
    ...[...visibleSubset(design).nodes.values()]
      .filter(({ parent }) => parent === level)
      .map((node): LevelItem => {
        const [box, nextSize] = [{ x: 0, y: 0, ...node.position, ...sizeOf(node) }, sizeOf(nodes.get(node.id) ?? node)];
        return { id: node.id, role: "solid", box, nextSize, notes: notesPinnedTo(design, node.id).map(relativeBoxOf) };
      }),
    ...[...design.annotations.values()]
      .filter(({ parent, pinnedTo }) => parent === level && pinnedTo === undefined)
      .flatMap(levelItemOf),
  ];

  // A group's size depends on its members, so the innermost groups come first.
  const groups = new Set(toggled.flatMap(({ id }) => [id, ...ancestorsOf(design, id)]));
  const levels = [...groups].sort(descending((id) => ancestorsOf(design, id).length));
  for (const level of [...levels, undefined]) {
    const group = nodes.get(level ?? "");
    const items = itemsIn(level);
    const memberBoxes = items.flatMap(({ id, box }) => (nodes.has(id) ? [box] : []));
    const size = group === undefined ? null : enclosingSize(group.size ?? emptyContainerSize, memberBoxes);
    const current = { boxes: items.map(({ box }) => box), size };
    const arranged = items.some(isResized)
      ? recall(memory, items, current, () => rearrangeLevel(items, size, isCollapsed))
      : current;
    if (group !== undefined && arranged.size !== null) nodes.set(group.id, { ...group, size: arranged.size });
    for (const [index, { id, role, box, nextSize }] of items.entries()) {
      const to = arranged.boxes[index] ?? box;
      const [node, annotation] = [nodes.get(id), annotations.get(id)];
      if (node !== undefined) nodes.set(id, moved(node, box, to));
      if (annotation !== undefined) {
        const isStretched = role === "frame" && (to.width !== box.width || to.height !== box.height);
        const resized = isStretched ? { ...annotation, size: { width: to.width, height: to.height } } : annotation;
        annotations.set(id, moved(resized, box, to));
      }
      for (const note of notesPinnedTo(design, id))
        annotations.set(note.id, moved(note, relativeBoxOf(note), noteAfterResize(relativeBoxOf(note), box, nextSize)));
    }
  }
  return next;
}

/** Returns the design with every component visible, for reports and for formats that have no collapsed groups. */
export function withAllExpanded(design: Design, isContainer: IsContainer): Design {
  return setCollapsed(design, { ids: design.nodes.keys(), isCollapsed: false, isContainer });
}

function levelItemOf(annotation: Annotation): readonly LevelItem[] {
  const { id, type, ends } = annotation;
  const freeEnd = ends === undefined ? zeroPoint : ends.find((end) => "x" in end);
  // An arrow that's attached at both ends follows them, and an annotation without a position isn't drawn.
  if (freeEnd === undefined || (ends === undefined && annotation.position === undefined)) return [];
  const { x, y, width, height } = relativeBoxOf(annotation);
  const role = type === "frame" ? "frame" : type === "freehand" || type === "arrow" ? "mark" : "solid";
  const nextSize = { width, height };
  return [{ id, role, box: { x: x + freeEnd.x, y: y + freeEnd.y, ...nextSize }, nextSize, notes: [] }];
}

/** Grows a group around the members that were added while it was collapsed. */
function enclosingSize(size: Size, members: readonly Box[]): Size {
  let { width, height } = size;
  for (const box of members) {
    if (rightOf(box) > size.width) width = Math.max(width, rightOf(box) + containerPadding.side);
    if (bottomOf(box) > size.height) height = Math.max(height, bottomOf(box) + containerPadding.bottom);
  }
  return { width, height };
}

/** Keeps floating-point error out of the design file. */
const round = (value: number): number => Math.round(value * 1e4) / 1e4 + 0;

function moved<Item extends DesignNode | Annotation>(item: Item, from: Box, to: Box): Item {
  if (round(to.x - from.x) === 0 && round(to.y - from.y) === 0) return item;
  const { x, y } = item.position ?? zeroPoint;
  return { ...item, position: { x: round(x + to.x - from.x), y: round(y + to.y - from.y) } };
}

/** Returns the arrangement that these items last had at their next sizes, or else a new one. */
function recall(
  memory: ArrangementMemory,
  items: readonly LevelItem[],
  current: Arrangement,
  arrange: () => Arrangement,
): Arrangement {
  const keyOf = ({ boxes, size }: Arrangement): string =>
    [
      ...idsOf(items),
      ...[...boxes.flatMap(({ x, y, width, height }) => [x, y, width, height]), size?.width, size?.height].map(
        (value) => round(value ?? 0).toFixed(2),
      ),
    ].join();
  const related = memory.get(keyOf(current)) ?? [current];
  const hasNextSizes = ({ boxes }: Arrangement): boolean =>
    items.every((item, index) => item.role !== "solid" || !isResized({ ...item, box: boxes[index] ?? item.box }));
  const known = related.find(hasNextSizes);
  if (known !== undefined) return known;
  const arranged = arrange();
  related.push(arranged);
  memory.set(keyOf(current), related).set(keyOf(arranged), related);
  return arranged;
}

/** With more components than this, names are unreadable when the whole diagram fits on a laptop screen. */
const maxOpenComponents = 40;
/** A group with more than this fraction of the components is the design itself, so a card would hide everything. */
const maxMemberFraction = 2 / 3;

/** Collapses the outermost groups of a large design, so that it opens as a readable overview. */
export function collapseLargeDesign(design: Design, isContainer: IsContainer): Design {
  const components = [...design.nodes.values()].filter(({ kind }) => !isContainer(kind));
  if (components.length <= maxOpenComponents) return design;
  const counts = totalsBy(
    components.flatMap(({ id }) => ancestorsOf(design, id)),
    (group) => group,
  );
  const isCandidate = (id: string): boolean => {
    const count = counts.get(id) ?? 0;
    return count >= minCardMembers && count <= maxMemberFraction * components.length;
  };
  const ids = [...counts.keys()].filter((id) => isCandidate(id) && !ancestorsOf(design, id).some(isCandidate));
  return setCollapsed(design, { ids, isCollapsed: true, isContainer });
}
