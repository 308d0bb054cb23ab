import { seededRandom } from "#src/core/util/random.ts";
import type { Design } from "../document.ts";
import type { Box, Size } from "../geometry/box.ts";
import { type Placement, quickLayout } from "../quick-layout.ts";
import { type Arrangement, annealCells } from "./anneal-cells.ts";
import { assignDrawnCells } from "./drawn-cells.ts";
import { type Block, type GridSizing, gridBoxes, removeEmptyTracks } from "./grid-boxes.ts";
import { maxLinesForCrossings } from "./grid-cost.ts";
import { connectedSets, type GridGraph, isCard } from "./grid-graph.ts";
import { flowPreferences, type GridPreferences, interchangeableCards } from "./grid-preferences.ts";
import { assignLayeredCells } from "./layered-cells.ts";
import { noteOverhangs } from "./note-overhangs.ts";
import { type LabelShapesOf, widenCrowdedGaps } from "./widen-crowded-gaps.ts";

export interface GridOptions extends Pick<GridSizing, "isContainer"> {
  /** The available space, in px. */
  readonly target?: Size | undefined;
  readonly labelShapesOf?: LabelShapesOf;
  /** The boxes of the nodes in the diagram that they were imported from, by ID. */
  readonly sourceBoxes?: ReadonlyMap<string, Box> | undefined;
}

/**
 * The work for a whole design, in moves times the size of the graph that each move evaluates. A count instead of a time
 * limit makes the result the same on every machine.
 */
const totalWork = 2_400_000;
/** A larger graph retains its layers, because the search couldn't try enough moves per card. */
const maxSearchSize = 700;
const maxRuns = 3;
const temperatures = { fresh: 260, drawn: 90, refining: 50 } as const;

/**
 * Improves the quick layout with a search for few crossings, short connections, and the shape of a screen. Then widens
 * the gaps until the labels fit. The result is deterministic, and the search takes bounded time.
 */
export function gridLayout(
  design: Design,
  { isContainer, labelShapesOf = () => [], sourceBoxes }: GridOptions,
): Placement {
  const sizing = { isContainer, overhangs: noteOverhangs(design, isContainer) };
  const workFor = ({ items }: GridGraph): number => (totalWork * items.length) / design.nodes.size;
  const toBlock = (graph: GridGraph): Block => {
    removeEmptyTracks(graph);
    return sizeOf(graph) > maxSearchSize ? gridBoxes(graph, sizing) : widenCrowdedGaps(graph, sizing, labelShapesOf);
  };

  function followDrawing(graph: GridGraph): boolean {
    if (sourceBoxes === undefined || sizeOf(graph) > maxSearchSize) return false;
    const restart = (): GridPreferences | null => assignDrawnCells(graph, sourceBoxes);
    return search(graph, restart, temperatures.drawn, workFor(graph));
  }

  function layOutSet(subgraph: GridGraph): Block {
    const restart = (): GridPreferences => {
      assignLayeredCells(subgraph);
      return flowPreferences(subgraph);
    };
    if (subgraph.items.length === 1 || sizeOf(subgraph) > maxSearchSize) assignLayeredCells(subgraph);
    else search(subgraph, restart, temperatures.fresh, workFor(subgraph));
    sortInterchangeableCards(subgraph);
    return toBlock(subgraph);
  }

  const arrange = (graph: GridGraph): readonly Block[] =>
    followDrawing(graph) ? [toBlock(graph)] : connectedSets(graph).map(layOutSet);
  return quickLayout(design, { ...sizing, arrange });
}

function sizeOf({ items, links }: GridGraph): number {
  return items.length + links.length;
}

/** Leaves the cards in the best cells of several runs. Returns false if no run finds cells without overlaps. */
function search(graph: GridGraph, restart: () => GridPreferences | null, temperature: number, work: number): boolean {
  const cards = graph.items.filter(isCard);
  const preferences = restart();
  if (preferences === null) return false;
  // A move also checks each preference, and compares each group with its siblings and the links.
  const comparisons = preferences.pairs.length + (graph.items.length - cards.length) * sizeOf(graph);
  // It tests each link of the moved card for crossings with all the others.
  const crossingTests = graph.links.length > maxLinesForCrossings ? 0 : graph.links.length ** 2 / cards.length;
  const affordable = Math.floor(work / (20 + sizeOf(graph) + comparisons / 8 + 3 * crossingTests));
  const needed = Math.min(80 * cards.length, 900) * cards.length;
  const runs = Math.max(1, Math.min(maxRuns, Math.round(affordable / needed)));
  const moves = Math.min(Math.floor(affordable / runs), needed);
  // A short run can't recover from a hot start.
  const hottest = moves < needed / 5 ? temperatures.refining : temperature;
  const random = seededRandom(1);
  let best: Arrangement | null = null;
  for (let run = 0; run < runs; run++) {
    if (run > 0) restart();
    // The second run is cooler, so that it retains the overall flow of the start.
    const found = annealCells(graph, preferences, { moves, temperature: run === 1 ? hottest / 2 : hottest }, random);
    if (found !== null && (best === null || found.cost < best.cost)) best = found;
  }
  for (const [index, { low }] of cards.entries()) Object.assign(low, best?.cells[index]);
  return best !== null;
}

/** Puts cards such as web1, web2, and web3 in file order. */
function sortInterchangeableCards(graph: GridGraph): void {
  for (const cards of interchangeableCards(graph)) {
    const cells = cards.map(({ low }) => ({ ...low })).sort((one, other) => one.x - other.x || one.y - other.y);
    for (const [index, { low }] of cards.entries()) Object.assign(low, cells[index]);
  }
}
