import { kindDirectory } from "#library/catalog.ts";
import { cardScales } from "#src/core/appearance/card-layout.ts";
import { strokeStyleOf } from "#src/core/appearance/edge-appearance.ts";
import type { Design, DesignEdge, DesignNode } from "#src/core/design/document.ts";
import type { Box, Size } from "#src/core/design/geometry/box.ts";
import { boundingBoxOf } from "#src/core/design/geometry/scene.ts";
import { assignLayers } from "#src/core/design/layout/assign-layers.ts";
import { noteOverhangs } from "#src/core/design/layout/note-overhangs.ts";
import { packBlocks } from "#src/core/design/layout/pack-blocks.ts";
import { minContainerWidth, shownSize } from "#src/core/design/layout/shown-size.ts";
import {
  columnGap,
  containerPadding,
  emptyContainerSize,
  nodeSize,
  rowGap,
  tightGaps,
} from "#src/core/design/node-sizes.ts";
import { endpointsInLayoutOrder } from "#src/core/design/queries.ts";
import { appendTo, descending, groupBy, mapValues, maxOf, minBy, sumBy } from "#src/core/util/collections.ts";
import { arrangeFlow, joinBlocks, type Link, ownersOf } from "./arrange-flow.ts";
import { partition, type RunElk } from "./place-rows.ts";
import type { Block, Gaps, Item } from "./plan-columns.ts";
import { labelShapesOf } from "./score-layout.ts";

export interface LayoutStyle {
  readonly isVertical: boolean;
  /** With "labels", the gaps are tight except where a label needs more space. */
  readonly spacing: "roomy" | "labels" | "tight";
  /** The zoom at which the result should fit the target. At 0, the flow is straight, whatever its size. */
  readonly zoom: number;
}

const { isContainer, isSource } = kindDirectory;
/** Total padding at both ends of an edge label, including the arrowhead. */
const labelPadding = 40;
const maxLabelGap = 200;

/**
 * Lays out each group and then its parent, and returns the absolute box of each node. A vertical flow is computed as a
 * horizontal one with the axes swapped.
 * @param design a design without the members of collapsed groups
 */
export async function layeredLayout(
  design: Design,
  target: Size,
  style: LayoutStyle,
  runElk: RunElk,
): Promise<ReadonlyMap<string, Box>> {
  const { isVertical, spacing, zoom } = style;
  const turnSize = ({ width, height }: Size): Size =>
    isVertical ? { width: height, height: width } : { width, height };
  const turn = (block: Block): Block =>
    isVertical
      ? {
          size: turnSize(block.size),
          boxes: mapValues(block.boxes, (box) => ({ x: box.y, y: box.x, ...turnSize(box) })),
        }
      : block;
  const gaps = spacing === "roomy" ? { column: columnGap, row: rowGap } : tightGaps;
  const freeWidth = Math.floor(turnSize(target).width / cardScales.whole.minZoom);
  const children = groupBy(design.nodes.values(), ({ parent }) => parent);
  const overhangs = noteOverhangs(design, isContainer);
  const links = [...design.edges.values()].map((edge): Link => {
    const [source, target] = endpointsInLayoutOrder(edge);
    const isReplication = strokeStyleOf(edge, undefined) === "double";
    return { source, target, isReplication, span: turnSize(spanOf(design, edge, spacing)) };
  });
  const idsIn = ({ id }: DesignNode): readonly string[] => [id, ...(children.get(id) ?? []).flatMap(idsIn)];

  async function toItem(node: DesignNode, space: Size): Promise<Item> {
    const { x, y } = overhangs.get(node.id) ?? { x: { before: 0, after: 0 }, y: { before: 0, after: 0 } };
    const { top, side, bottom } = containerPadding;
    const padding = turnSize({ width: 2 * side, height: top + bottom });
    const members = turn(
      await layOutMembers(node.id, { width: space.width - padding.width, height: space.height - padding.height }),
    );
    const size =
      isContainer(node.kind) && node.collapsed !== true
        ? {
            width: Math.max(minContainerWidth(node), members.size.width + 2 * side),
            height: Math.max(emptyContainerSize.height, members.size.height + top + bottom),
          }
        : shownSize(node, isContainer);
    const frame: Block = {
      size: { width: x.before + size.width + x.after, height: y.before + size.height + y.after },
      boxes: new Map([[node.id, { x: x.before, y: y.before, ...size }]]),
    };
    const inset = { x: x.before + Math.round((size.width - members.size.width) / 2), y: y.before + top };
    return {
      ...turn(
        joinBlocks(
          new Map([
            [frame, { x: 0, y: 0 }],
            [members, inset],
          ]),
        ),
      ),
      isClient: isSource(node.kind),
    };
  }

  async function layOutMembers(parent: string | undefined, space: Size): Promise<Block> {
    const nodes = children.get(parent) ?? [];
    if (nodes.length === 0) return joinBlocks(new Map());
    const shares = divideSpace(nodes.map(idsIn), links, space, turnSize(nodeSize), gaps);
    const items: Item[] = [];
    for (const [index, node] of nodes.entries()) items.push(await toItem(node, shares[index] ?? space));
    const blocks: Block[] = [];
    const sets = connectedSets(items, links);
    // Leave a row for the unconnected items.
    const reserved = maxOf(
      sets.flatMap((set) => (set.length === 1 ? set : [])),
      ({ size }) => size.height + gaps.row,
      0,
    );
    const flowSpace = { ...space, height: Math.max(Math.floor(space.height / 2), space.height - reserved) };
    for (const set of sets)
      blocks.push(
        turn(
          (set.length === 1 ? set[0] : undefined) ??
            (await arrangeFlow(set, links, { space: flowSpace, freeWidth, gaps, runElk })),
        ),
      );
    return turn(pack(blocks, links, zoom === 0 ? target : turnSize(space), gaps));
  }

  return turn(
    await layOutMembers(
      undefined,
      turnSize({ width: Math.floor(target.width / zoom), height: Math.floor(target.height / zoom) }),
    ),
  ).boxes;
}

function spanOf(design: Design, edge: DesignEdge, spacing: LayoutStyle["spacing"]): Size {
  const shapes = spacing === "tight" ? [] : labelShapesOf(design, edge);
  const gapFor = (length: keyof Size): number => {
    const label = minBy(shapes, (shape) => shape[length])?.[length] ?? 0;
    return Math.max(rowGap, Math.min(maxLabelGap, Math.ceil(label + labelPadding)));
  };
  return { width: gapFor("width"), height: gapFor("height") };
}

/** Estimates the space that each sibling can take. A sibling is given as the IDs of itself and its descendants. */
function divideSpace(
  siblings: readonly (readonly string[])[],
  links: readonly Link[],
  space: Size,
  card: Size,
  gaps: Gaps,
): readonly Size[] {
  const owners = new Map(siblings.flatMap((ids) => ids.map((id) => [id, ids] as const)));
  const arcs = links.flatMap(({ source, target, isReplication }) => {
    const [from, to] = [owners.get(source), owners.get(target)];
    return from && to && from !== to && !isReplication ? [[from, to] as const] : [];
  });
  const layers = assignLayers(siblings, arcs);
  const weights = layers.map((layer) => maxOf(layer, ({ length }) => length - 1));
  // Each layer gets one column, and the groups share the rest. Consecutive layers of cards can usually be stacked.
  const columns = sumBy(weights, (weight, index) => (weight === 0 && weights[index - 1] === 0 ? 0.25 : 1));
  const spareWidth = space.width + gaps.column - columns * (card.width + gaps.column);
  const totalWeight = sumBy(weights, (weight) => weight);
  const shares = new Map<readonly string[], Size>();
  for (const [index, layer] of layers.entries()) {
    const width = card.width + (spareWidth * (weights[index] ?? 0)) / totalWeight;
    const count = sumBy(layer, ({ length }) => length);
    for (const ids of layer.filter(({ length }) => length > 1))
      shares.set(ids, {
        width: Math.max(card.width, width),
        height: Math.max(4 * card.height, Math.floor(((space.height + gaps.row) * ids.length) / count) - gaps.row),
      });
  }
  return siblings.map((ids) => shares.get(ids) ?? space);
}

/** All items with a link to the outside are in one set, because they share the group's borders. */
function connectedSets(items: readonly Item[], links: readonly Link[]): readonly (readonly Item[])[] {
  const owners = ownersOf(items);
  const neighbors = new Map<Item | null, (Item | null)[]>();
  for (const { source, target } of links) {
    const [from, to] = [owners.get(source) ?? null, owners.get(target) ?? null];
    appendTo(neighbors, from, to);
    appendTo(neighbors, to, from);
  }
  return partition<Item | null>(items, (item) => neighbors.get(item) ?? []).map((set) =>
    set.filter((item) => item !== null),
  );
}

/** Packs the smaller blocks around the largest one, using its empty corners if they can. */
function pack(blocks: readonly Block[], links: readonly Link[], target: Size, gaps: Gaps): Block {
  const [main, ...others] = blocks.toSorted(descending(({ boxes }) => boxes.size));
  if (main === undefined || others.length === 0) return main ?? joinBlocks(new Map());
  const { width, height } = main.size;
  const occupied = [
    ...main.boxes.values(),
    ...links.flatMap((link) => {
      const [from, to] = [main.boxes.get(link.source), main.boxes.get(link.target)];
      const inner = from ?? to;
      return inner ? [boundingBoxOf([from ?? { ...inner, x: 0 }, to ?? { ...inner, x: width }])] : [];
    }),
  ];
  const row = new Map(
    others.map((block, index) => [
      block,
      { x: sumBy(others.slice(0, index), ({ size }) => size.width + gaps.row), y: 0 },
    ]),
  );
  const packings = [row, packBlocks(others, main.size).corners].map(joinBlocks).flatMap((rest) => {
    return [0, Math.max(0, width - rest.size.width)].flatMap((x) => {
      const inTheWay = occupied.filter(
        (box) => box.x < x + rest.size.width + gaps.row && x - gaps.row < box.x + box.width,
      );
      const taken = boundingBoxOf(inTheWay);
      const below = Math.max(height - rest.size.height, taken.y + taken.height + gaps.row);
      const above = Math.min(0, taken.y - gaps.row - rest.size.height);
      return [below, above].map((y) =>
        joinBlocks(
          new Map([
            [main, { x: 0, y: 0 }],
            [rest, { x, y }],
          ]),
        ),
      );
    });
  });
  // A block beside the flow would be in the way of the connections that leave the group.
  if (links.every((link) => main.boxes.has(link.source) === main.boxes.has(link.target)))
    packings.push(joinBlocks(packBlocks(blocks, target).corners));
  return (
    minBy(
      packings,
      ({ size }) =>
        Math.max(size.width / target.width, size.height / target.height) + size.height / target.height / 100,
    ) ?? main
  );
}
