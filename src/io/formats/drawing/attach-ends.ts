import type { Position } from "#src/core/design/document.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { boxBetween, pointBox, segmentsAlong } from "#src/core/design/geometry/box.ts";
import { addTo, minBy, totalsBy } from "#src/core/util/collections.ts";
import { spend } from "#src/core/util/work-budget.ts";
import type { Line, LineEnd } from "./drawing.ts";
import { closestOnSegment, distanceToBorder, distanceToBox, findCheapest, indexByBox } from "./geometry.ts";
import type { Visual } from "./visual.ts";
import { wholeOf } from "./visual.ts";

export interface Attachment {
  readonly visual?: Visual;
  /** Set if the end is on another line. */
  readonly wire?: Wire;
  /** True if the end isn't attached in the file, and only lies close. */
  readonly isSnapped: boolean;
}

/** Returns the visual at the end of a line, or the one that it's a piece of. */
export const wholeAt = (end: Attachment | undefined): Visual | undefined => end?.visual && wholeOf(end.visual);

/** A line with what its ends touch. If it has one arrowhead, that's at the target. */
export interface Wire {
  readonly line: Line;
  readonly arrowheads: number;
  label: string;
  source: Attachment | undefined;
  target: Attachment | undefined;
}

export interface Segment {
  readonly wire: Wire;
  readonly from: Position;
  readonly to: Position;
  readonly box: Box;
}

/** How far from a shape a loose end can stop, in pixels. */
const reach = 32;
/** A plain line that's attached to nothing is often a divider or an underline, so it has to touch. */
const plainLineReach = 12;
const junctionReach = 8;
/** How far from a shape with other lines an arrow can stop, if it has nothing closer. */
const farReach = 2 * reach;
/** Added to the distance, so that a nearby component wins over a frame's border or some text. */
const penalty = 8;

/** Indexing a segment costs about this many steps of the work budget. */
const segmentSteps = 100;

/** Finds what each line connects. Returns the lines, and a search for their segments. */
export function attachEnds(
  lines: readonly Line[],
  visuals: readonly Visual[],
): { readonly wires: readonly Wire[]; readonly findSegments: (box: Box, reach: number) => Segment[] } {
  const wires = lines.map((line): Wire => {
    const arrowheads = Number(line.start.hasArrowhead) + Number(line.end.hasArrowhead);
    return { line, arrowheads, label: line.label, source: undefined, target: undefined };
  });
  const bound = new Map<string | undefined, Attachment>([
    ...wires.map((wire) => [wire.line.key, { wire, isSnapped: false }] as const),
    ...visuals.map((visual) => [visual.shape.key, { visual, isSnapped: false }] as const),
  ]);
  const frames = new Set(visuals.filter(({ children }) => children.some(({ role }) => role !== "text")));
  const findVisuals = indexByBox(visuals.filter(({ role }) => role !== "decoration"));
  const findSegments = indexByBox(wires.flatMap(segmentsOf));

  const snap = (wire: Wire, { point }: LineEnd, other: Attachment | undefined): Attachment | undefined => {
    if (point === undefined || wire.line.record !== undefined) return undefined;
    const isPlain = wire.arrowheads === 0 && !bound.has(wire.line.start.key) && !bound.has(wire.line.end.key);
    const limit = isPlain ? plainLineReach : reach;
    const visualCost = (visual: Visual): number => {
      const isFrame = frames.has(visual) || visual.shape.form === "frame";
      const distance = isFrame ? distanceToBorder(point, visual.shape.box) : distanceToBox(point, visual.box);
      if (distance > limit || visual === other?.visual) return Number.POSITIVE_INFINITY;
      return distance + (isFrame ? penalty : visual.role === "text" ? 2 * penalty : 0);
    };
    const segmentCost = ({ wire: near, from, to }: Segment): number => {
      const distance = distanceToBox(point, pointBox(closestOnSegment(point, from, to)));
      if (distance > junctionReach || near === wire) return Number.POSITIVE_INFINITY;
      // Arrows that meet at a shape end there. Arrows that leave a trunk at one point belong to the trunk.
      return distance + (near.arrowheads === 0 ? penalty : 2 * penalty);
    };
    const visual = findCheapest(findVisuals(pointBox(point), limit), visualCost);
    const segment = findCheapest(findSegments(pointBox(point), junctionReach), segmentCost);
    // Lines that end at the same shape touch each other, but aren't joined.
    const isAtShape =
      visual !== undefined && visual.role !== "text" && visualCost(visual) <= plainLineReach + penalty / 2;
    if (segment === undefined || isAtShape) return visual && { visual, isSnapped: true };
    const isSharedEnd = [segment.wire.line.start, segment.wire.line.end].some(
      (end) => end.hasArrowhead && end.point && distanceToBox(end.point, pointBox(point)) <= junctionReach,
    );
    return visual !== undefined && (isSharedEnd || visualCost(visual) < segmentCost(segment))
      ? { visual, isSnapped: true }
      : { wire: segment.wire, isSnapped: true };
  };

  const attach = (wire: Wire, end: LineEnd, other: Attachment | undefined): Attachment | undefined => {
    const inFile = bound.get(end.key);
    if (inFile?.visual?.role !== "text") return inFile ?? snap(wire, end, other);
    // Excalidraw binds an arrow to whatever is under its end, which can be the arrow's own label.
    const near = snap(wire, end, other);
    const { role, label, children } = near?.visual ?? {};
    return role === "component" && label !== "" && children?.length === 0 ? near : inFile;
  };

  for (const wire of wires) {
    const [tail, head] = endsOf(wire.line);
    wire.source = attach(wire, tail, bound.get(head.key));
    wire.target = attach(wire, head, wire.source);
  }
  attachLooseEnds(
    wires,
    visuals.filter((visual) => !frames.has(visual)),
  );
  return { wires, findSegments };
}

/** Gives an arrow's free or ambiguous end to a nearby shape, preferably one that would otherwise have no connection. */
function attachLooseEnds(wires: readonly Wire[], visuals: readonly Visual[]): void {
  const counts = totalsBy(
    wires.flatMap(({ source, target }) => [source, target]),
    (end) => end?.visual,
  );
  const isCandidate = (one: Visual) =>
    one.role === "component" && (one.label !== "" || one.shape.form === "icon" || one.children.length > 0);
  const findNear = indexByBox(visuals.filter(isCandidate));
  for (const wire of wires.filter(({ arrowheads, line }) => arrowheads > 0 && line.record === undefined)) {
    const [tail, head] = endsOf(wire.line);
    for (const [side, { point }, other] of [
      ["source", tail, wire.target],
      ["target", head, wire.source],
    ] as const) {
      const { visual: current, isSnapped } = wire[side] ?? {};
      const canMove = isSnapped && current && isCandidate(current) && (counts.get(current) ?? 0) > 1;
      if (point === undefined || other?.visual === undefined || (wire[side] !== undefined && !canMove)) continue;
      const distanceTo = ({ box }: Visual) => distanceToBox(point, box);
      const limit = current ? 1.5 * distanceTo(current) : Math.min(3 * reach, distanceTo(other.visual));
      const near = findNear(pointBox(point), limit).filter((one) => distanceTo(one) < limit);
      const isolated = near.filter((one) => ![one, ...one.children].some((piece) => counts.has(piece)));
      const others = current ? [] : near.filter((one) => distanceTo(one) <= farReach);
      const visual = minBy(isolated, distanceTo) ?? minBy(others, distanceTo);
      if (visual === undefined) continue;
      wire[side] = { visual, isSnapped: true };
      addTo(counts, current, -1);
      addTo(counts, visual, 1);
    }
  }
}

/** Returns the tail and the head. */
const endsOf = ({ start, end }: Line): [LineEnd, LineEnd] =>
  start.hasArrowhead && !end.hasArrowhead ? [end, start] : [start, end];

function segmentsOf(wire: Wire): Segment[] {
  const { corners, record } = wire.line;
  const points = record === undefined ? corners : [];
  spend(points.length * segmentSteps);
  return segmentsAlong(points).map(([from, to]) => ({ wire, from, to, box: boxBetween(from, to) }));
}
