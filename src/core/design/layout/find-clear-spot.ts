import { ascending, minBy, unique } from "#src/core/util/collections.ts";
import { type Box, centerOf, containsBox, distanceBetween, expandBox, overlaps } from "../geometry/box.ts";
import { boundingBoxOf } from "../geometry/scene.ts";

/** The space between a placed box and its neighbors, in canvas units. */
export const spotGap = 24;
/** The work grows with the square of this number. */
const maxGuides = 12;

/**
 * Moves a box to the nearest spot where it covers no obstacle. Tries the spots beside or in line with its neighbors.
 * @param extraCost a penalty for a spot, as a distance
 * @param borders more boxes to try the spots beside
 */
export function findClearSpot(
  wanted: Box,
  obstacles: readonly Box[],
  extraCost: (spot: Box) => number,
  borders: readonly Box[] = [],
): Box {
  const distanceTo = (box: Box): number => distanceBetween(centerOf(box), centerOf(wanted));
  const nearest = [...obstacles, ...borders].sort(ascending(distanceTo)).slice(0, maxGuides);
  // The center of a large obstacle can be far away.
  const covered = obstacles.filter((box) => containsBox(box, wanted));
  // The space around all obstacles is always clear.
  const guides = [...nearest, ...covered, boundingBoxOf([...obstacles, ...borders])];
  const stopsOn = (axis: "x" | "y", length: "width" | "height"): readonly number[] =>
    unique([
      wanted[axis],
      ...guides.flatMap(({ [axis]: start, [length]: extent }) => [
        start + extent + spotGap,
        start - wanted[length] - spotGap,
        start,
        start + extent - wanted[length],
      ]),
    ]);
  const rows = stopsOn("y", "height");
  const padded = obstacles.map((box) => expandBox(box, spotGap / 2));
  const spots = stopsOn("x", "width")
    .flatMap((x) => rows.map((y) => ({ ...wanted, x, y })))
    .filter((spot) => !padded.some((box) => overlaps(spot, box)));
  return minBy(spots, (spot) => distanceTo(spot) + extraCost(spot)) ?? wanted;
}
