import type { BoxesById } from "#src/core/design/geometry/box.ts";
import { excluding, lookUpAll } from "#src/core/util/collections.ts";
import { omit } from "../commands/command-result.ts";
import type { Annotation, Design, Position } from "../document.ts";
import { type Box, boxBetween, containsBox, expandBox, overlaps } from "../geometry/box.ts";
import { routeEdges } from "../geometry/edge-routing.ts";
import { noteLeaderLine } from "../geometry/note-leader-line.ts";
import { boundingBoxOf, sceneOf } from "../geometry/scene.ts";
import type { IsContainer } from "../kind-directory.ts";
import { withPlacements } from "../placements.ts";
import { ancestorsOf, anchorIdOf, positionIn } from "../queries.ts";
import { countOverlaps, segmentBoxes } from "./count-overlaps.ts";
import { findClearSpot, spotGap } from "./find-clear-spot.ts";

/** Penalties for a spot, as distances in canvas units. `growth` is per unit by which the diagram grows. */
const costs = {
  line: 600,
  border: 400,
  aboveTitle: 600,
  hiddenLeader: 250,
  growth: { width: 1, height: 0.3 },
} as const;
/** Leaves space for a connection's label. */
const lineClearance = 14;

/** Returns true for the annotations that a layout can put anywhere: notes, text, tables, legends, and images. */
export function isMovableNote({ type, locked }: Annotation): boolean {
  return !locked && ["note", "text", "image"].includes(type);
}

/** Returns the items that an arrow is attached to. */
export function attachedIdsOf({ ends = [] }: Annotation): readonly string[] {
  return ends.flatMap((end) => ("at" in end ? end.at : []));
}

/** Returns both ends of each arrow that's attached to an item. */
export function linkedIdsOf({ annotations }: Design, id: string): readonly string[] {
  return [...annotations.values()].map(attachedIdsOf).flatMap((ends) => (ends.includes(id) ? ends : []));
}

/**
 * Moves each annotation to the nearest spot to its wanted box that's clear of cards, connections, and borders. It stays
 * out of a group unless it's anchored there, or it was there in `oldBoxes`.
 */
export function placeNotes(
  design: Design,
  wanted: BoxesById,
  isContainer: IsContainer,
  oldBoxes: BoxesById = new Map(),
): Design {
  if (wanted.size === 0) return design;
  const { nodeBoxes, containers, annotations } = sceneOf(design, isContainer);
  const groups = containers.map(({ box }) => box);
  const edges = [...design.edges.values()].map((edge) => omit(edge, "route"));
  const lines = [...routeEdges(nodeBoxes, edges, groups).values()]
    .flatMap(({ points }) => segmentBoxes(points))
    .map((segment) => expandBox(segment, lineClearance));
  const solids = [...nodeBoxes.values()];
  for (const { annotation, box } of annotations)
    if (annotation.type !== "frame" && annotation.type !== "arrow" && !wanted.has(annotation.id)) solids.push(box);
  const positions = new Map<string, Position>();
  for (const { annotation } of annotations) {
    const box = wanted.get(annotation.id);
    if (box === undefined) continue;
    const [subject] = lookUpAll(nodeBoxes, [annotation.pinnedTo ?? "", ...linkedIdsOf(design, annotation.id)]);
    const bounds = boundingBoxOf([...solids, ...groups, subject ?? box]);
    const costOf = (spot: Box): number => {
      const { width, height } = boundingBoxOf([bounds, spot]);
      const leader = subject && noteLeaderLine(spot, subject);
      return (
        costs.growth.width * width +
        costs.growth.height * height +
        (!subject && spot.y < bounds.y ? costs.aboveTitle : 0) +
        costs.line * countOverlaps(spot, lines) +
        costs.border * groups.filter((group) => coversBorder(spot, group)).length +
        (leader ? costs.hiddenLeader * countOverlaps(boxBetween(...leader), solids) : 0)
      );
    };
    const own = containers.filter(({ id }) => belongsIn(design, annotation, id, oldBoxes)).map((group) => group.box);
    const obstacles = [...solids, ...excluding(groups, own)];
    // An arrow needs more space than a leader line.
    if (subject && !annotation.pinnedTo) obstacles.push(expandBox(subject, spotGap));
    const spot = findClearSpot(box, obstacles, costOf, own);
    solids.push(spot);
    positions.set(annotation.id, positionIn(design, anchorIdOf(annotation), spot));
  }
  return withPlacements(design, { positions });
}

function belongsIn(design: Design, note: Annotation, group: string, oldBoxes: BoxesById): boolean {
  const anchor = anchorIdOf(note) ?? "";
  const [outer, inner] = lookUpAll(oldBoxes, [group, note.id]);
  if (outer && inner && containsBox(outer, inner)) return true;
  return anchor === group || ancestorsOf(design, anchor).includes(group);
}

/** A group's title counts as part of its border. */
function coversBorder(spot: Box, group: Box): boolean {
  return overlaps(spot, expandBox(group, 8)) && !containsBox(expandBox(group, -8, -24), spot);
}
