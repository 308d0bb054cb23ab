import { GenerationalCache } from "#src/core/util/generational-cache.ts";
import type { Design, Position } from "../document.ts";
import type { Box, Size } from "../geometry/box.ts";
import type { IsContainer } from "../kind-directory.ts";
import { defaultLayoutTarget, emptyContainerSize } from "../node-sizes.ts";
import { annealCells, isSearchable } from "./anneal-cells.ts";
import { assignDrawnCells } from "./drawn-cells.ts";
import { frameFor, gridBoxes } from "./grid-boxes.ts";
import { Cell, connectedSets, type GridGraph, gridGraphsOf, isCard } from "./grid-graph.ts";
import { flowPreferences, sortInterchangeableCards } from "./grid-preferences.ts";
import { assignLayeredCells } from "./layered-cells.ts";
import { noteOverhangs } from "./note-overhangs.ts";
import { packBlocks } from "./pack-blocks.ts";
import { originIn, sizeAround } from "./shown-size.ts";

/** A layout result: parent-relative positions and container sizes. `moveNodes` applies it. */
export interface Placement {
  readonly positions: ReadonlyMap<string, Position>;
  readonly sizes: ReadonlyMap<string, Size>;
}

export interface GridOptions {
  readonly isContainer: IsContainer;
  /** The available space, in px. */
  readonly target?: Size | undefined;
  /** The boxes of the nodes in the diagram that they were imported from, by ID. Their arrangement is preserved. */
  readonly sourceBoxes?: ReadonlyMap<string, Box> | undefined;
}

/** Large enough that the size of a drawing is no reason to rearrange it. */
const drawingFrame: Cell = Object.assign(new Cell(), { x: 20, y: 40 });

/**
 * Lays out a design on a grid that fits the target, and ignores its current positions. A collapsed container takes one
 * cell, and its members get their own grid. The result is deterministic, and takes bounded time.
 */
export function gridLayout(design: Design, options: GridOptions): Placement {
  const { isContainer, target = defaultLayoutTarget, sourceBoxes } = options;
  const sizing = { isContainer, target, overhangs: noteOverhangs(design, isContainer) };
  const effortFor = ({ items }: GridGraph): number => items.length / design.nodes.size;
  const positions = new Map<string, Position>();
  const sizes = new Map<string, Size>();
  for (const [owner, graph] of gridGraphsOf(design)) {
    const drawn = sourceBoxes !== undefined && isSearchable(graph) ? assignDrawnCells(graph, sourceBoxes) : null;
    const isDrawn = drawn !== null && annealCells(graph, drawn, drawingFrame, effortFor(graph));
    const sets = isDrawn ? [graph] : connectedSets(graph);
    if (!isDrawn) for (const set of sets) assignFlowCells(set, frameFor(set, target), effortFor(set));
    const blocks = sets.map((set) => gridBoxes(set, sizing));
    const { corners, size } = packBlocks(blocks, target);
    const origin = originIn(owner);
    for (const [{ boxes }, corner] of corners) {
      for (const [item, { x, y, width, height }] of boxes) {
        const { node, parent } = item;
        const from = (parent && boxes.get(parent)) ?? { x: -origin.x - corner.x, y: -origin.y - corner.y };
        positions.set(node.id, { x: x - from.x, y: y - from.y });
        if (!isCard(item) || isContainer(node.kind) || node.size !== undefined) sizes.set(node.id, { width, height });
      }
    }
    if (owner !== null) sizes.set(owner.id, sizeAround(owner, [{ ...origin, ...size }], emptyContainerSize));
  }
  return { positions, sizes };
}

/** Each view of an unpositioned design, and most keystrokes in a long quick add, repeat the last search. */
const searchedCells = new GenerationalCache<readonly Cell[]>(32);

function assignFlowCells(graph: GridGraph, frame: Cell, effort: number): void {
  assignLayeredCells(graph, frame);
  if (!isSearchable(graph)) return;
  const { items, links } = graph;
  const preferences = flowPreferences(graph);
  const key = JSON.stringify([
    [frame, effort],
    items.map(({ low, parent }) => [low, parent && items.indexOf(parent)]),
    links.map((link) => [link.source.low, link.target.low, preferences.directionCostsOf(link)]),
  ]);
  const cells = searchedCells.getOrCreate(key, () => {
    annealCells(graph, preferences, frame, effort);
    sortInterchangeableCards(graph);
    return items.map(({ low }) => ({ ...low }));
  });
  for (const [index, { low }] of items.entries()) Object.assign(low, cells[index]);
}
