import type { Position } from "#src/core/design/document.ts";
import { type Box, boxBetween, containsPoint, overlaps, segmentsAlong } from "#src/core/design/geometry/box.ts";
import { sumBy } from "#src/core/util/collections.ts";

type Lines = readonly (readonly Position[])[];

/** Returns the total length of the lines that run along a group's border, less than `gap` away from it. */
export function huggingLength(lines: Lines, groups: readonly Box[], gap: number): number {
  const transpose = ({ x, y, width, height }: Box): Box => ({ x: y, y: x, width: height, height: width });
  const besideSides = (line: Box, group: Box): number => {
    const isNear = [group.x, group.x + group.width].some((x) => Math.abs(x - line.x) < gap);
    const shared = Math.min(line.y + line.height, group.y + group.height) - Math.max(line.y, group.y);
    return isNear ? Math.max(0, shared) : 0;
  };
  return sumBy(lines.flatMap(segmentBoxes), (line) =>
    sumBy(groups, (group) => besideSides(line, group) + besideSides(transpose(line), transpose(group))),
  );
}

/** Counts the pairs of a line and a group that it enters, although the group contains neither of its ends. */
export function countForeignCrossings(lines: Lines, groups: readonly Box[]): number {
  return sumBy(lines, (points) => {
    const ends = points.toSpliced(1, points.length - 2);
    const foreign = groups.filter((group) => !ends.some((end) => containsPoint(group, end)));
    return foreign.filter((group) => segmentBoxes(points).some((line) => overlaps(line, group))).length;
  });
}

function segmentBoxes(points: readonly Position[]): readonly Box[] {
  return segmentsAlong(points).map((segment) => boxBetween(...segment));
}
