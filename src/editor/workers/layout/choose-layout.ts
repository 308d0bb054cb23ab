import { kindDirectory } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { itemBoxesOf } from "#src/core/design/frame-contents.ts";
import { annotationSize } from "#src/core/design/geometry/annotation-text.ts";
import { type Box, boxAround, centerOf } from "#src/core/design/geometry/box.ts";
import { spotGap } from "#src/core/design/layout/find-clear-spot.ts";
import { gridLayout, type Placement } from "#src/core/design/layout/grid-layout.ts";
import { isMovableNote, placeNotes } from "#src/core/design/layout/place-notes.ts";
import { nodeSize } from "#src/core/design/node-sizes.ts";
import { placementBetween, withPlacements } from "#src/core/design/placements.ts";
import { indexById, mapValues } from "#src/core/util/collections.ts";
import type { LayoutRequest } from "#src/editor/session/ports.ts";
import { labelOf, type ScoredLayout, scoreLayout } from "./score-layout.ts";

const { isContainer } = kindDirectory;
/** The total space, in px, that zoom to fit leaves around the cards for its margins and their tags. */
const margins = { x: 32, y: 48 };
/** The grid tries to fit the area at each of these zoom levels. */
const gridZooms = [0.9, 0.7, 0.5, 0.42];
/** A smaller difference in cost is no reason to give up the author's arrangement, or even gaps. */
const tolerance = 0.03;
/** A neat diagram shrinks below this fraction of its zoom only if it has fewer tangles and gains `clearGain` in cost. */
const minZoomRatio = 0.85;
const clearGain = 0.4;

export interface LayoutSearch extends Pick<LayoutRequest, "area" | "direction"> {
  /** The design without the members of its collapsed groups. */
  readonly design: Design;
  /** ELK's layout of the design. */
  readonly layered: Placement;
}

/**
 * Returns the best of the current arrangement, ELK's layers, and a few grids. Only the first depends on the current
 * positions, and it wins ties, so laying out the result returns it unchanged.
 */
export function chooseLayout(search: LayoutSearch, onProgress: LayoutRequest["onProgress"]): Placement {
  const { design, layered, area, direction } = search;
  const target = { width: Math.max(1, area.width - margins.x), height: Math.max(1, area.height - margins.y) };
  const options = { isContainer, target, direction };
  const spacings = spacingsOf(design);
  // Many candidates are the same, and routing them is slow.
  const rated = new Map<string, ScoredLayout>();
  const rate = (placement: Placement): ScoredLayout =>
    rated.getOrInsertComputed(JSON.stringify([...placement.positions, ...placement.sizes]), () =>
      scoreLayout(withNotesBeside(withPlacements(design, placement)), target, direction),
    );
  /** Aligns a layout in evenly spaced rows and columns, unless that makes it worse. */
  const tidy = (layout: ScoredLayout): ScoredLayout => {
    const snap = (input: Design): ScoredLayout => rate(gridLayout(input, { ...options, sourceBoxes: layout.boxes }));
    return [...spacings.map(snap), layout].reduce(preferFirst);
  };

  let best = tidy(rate(layered));
  for (const [index, zoom] of gridZooms.entries()) {
    // A much larger grid can't win.
    if (best.zoom > 1.8 * zoom) break;
    onProgress((index + 1) / (gridZooms.length + 1));
    best = preferFirst(best, tidy(rate(gridLayout(spacings[0], { ...options, zoom }))));
  }
  const current = scoreLayout(design, target, direction);
  if (current.followsDirection) {
    best = preferFirst(tidy(current), best);
    const isClearer = best.tangles < current.tangles && best.cost < current.cost - current.asymmetry - clearGain;
    if (current.isNeat && best.zoom < minZoomRatio * current.zoom && !isClearer) best = current;
  }
  return placementBetween(design, best.design);
}

/** Returns the versions of a design for which the grid leaves space for labels, for nothing, and for pinned notes. */
function spacingsOf(design: Design): readonly [Design, ...Design[]] {
  const marks = indexById([...design.annotations.values()].filter((item) => !isMovableNote(item)));
  const edges = mapValues(design.edges, (edge) => ({ ...edge, name: labelOf(design, edge) }));
  const tight = { ...design, annotations: marks, edges: mapValues(edges, (edge) => ({ ...edge, name: "" })) };
  const below = { x: 0, y: nodeSize.height + spotGap };
  const annotations = mapValues(design.annotations, (item) => marks.get(item.id) ?? { ...item, position: below });
  return [{ ...tight, edges }, tight, ...(marks.size < annotations.size ? [{ ...tight, annotations }] : [])];
}

function preferFirst(first: ScoredLayout, second: ScoredLayout): ScoredLayout {
  return first.cost <= second.cost + tolerance ? first : second;
}

function withNotesBeside(design: Design): Design {
  const boxes = itemBoxesOf(design, isContainer);
  const wanted = new Map<string, Box>();
  for (const note of design.annotations.values()) {
    const subject = boxes.get(note.pinnedTo ?? "");
    if (subject && isMovableNote(note)) wanted.set(note.id, boxAround(centerOf(subject), annotationSize(note)));
  }
  return placeNotes(design, wanted, isContainer);
}
