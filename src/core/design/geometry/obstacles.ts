import { type Box, overlaps } from "./box.ts";
import { type BoxCounter, createBoxCounter } from "./box-counter.ts";
import { type Axis, type BoxSides, indexBoxSides } from "./box-sides.ts";

/** Spatial indexes of boxes. Queries stay fast with many boxes, even for edges that span the diagram. */
interface Indexes {
  readonly count: BoxCounter;
  readonly sides: Readonly<Record<Axis, BoxSides>>;
}

/** The boxes that edges avoid. */
export interface Obstacles extends Indexes {
  readonly groups: readonly Box[];
  readonly groupSides: Indexes["sides"];
  /** The borders and titles of the groups, as lines. Edges cross as few as they can. Undefined without groups. */
  readonly borders: Indexes | undefined;
}

/** The middle of the start of a group's title. A longer title moves aside if an edge crosses it. */
const title = { x: 14, y: 17, width: 80 } as const;

export function obstaclesOf(boxes: readonly Box[], groups: readonly Box[] = []): Obstacles {
  const vertical = groups.flatMap(({ x, y, width, height }) => [
    { x, y, width: 0, height },
    { x: x + width, y, width: 0, height },
  ]);
  const horizontal = groups.flatMap(({ x, y, width, height }) => [
    { x, y, width, height: 0 },
    { x, y: y + height, width, height: 0 },
    { x: x + title.x, y: y + title.y, width: title.width, height: 0 },
  ]);
  const borders = groups.length === 0 ? undefined : indexesOf([...vertical, ...horizontal], vertical, horizontal);
  return { ...indexesOf(boxes), groups, groupSides: indexesOf(groups).sides, borders };
}

function indexesOf(boxes: readonly Box[], alongX = boxes, alongY = boxes): Indexes {
  return { count: createBoxCounter(boxes), sides: { x: indexBoxSides(alongX, "x"), y: indexBoxSides(alongY, "y") } };
}

/** Returns the groups whose borders any route between two boxes must cross. */
export function groupsBetween({ groups }: Obstacles, source: Box, target: Box): readonly Box[] {
  return groups.filter((group) => overlaps(group, source) !== overlaps(group, target));
}
