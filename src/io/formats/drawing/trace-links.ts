import { centerOf } from "#src/core/design/geometry/box.ts";
import { spend } from "#src/core/util/work-budget.ts";
import { findIslands } from "../../import/find-islands.ts";
import type { Attachment, Wire } from "./attach-ends.ts";
import { wholeAt } from "./attach-ends.ts";
import { findCheapest } from "./geometry.ts";
import { stemOf } from "./split-label.ts";
import { addPiece, isExported, type Visual, wholeOf } from "./visual.ts";

/** Two visuals that a line connects, directly or by way of other lines. */
export interface Link {
  readonly wire: Wire;
  readonly source: Visual;
  readonly target: Visual;
  /** True if other lines lie between the two. */
  readonly isJoined: boolean;
}

type Side = "source" | "target";
const sides = ["source", "target"] as const;

/** Plain lines and junctions that touch each other, such as the trunk of a tree of arrows. */
interface Trunk {
  readonly ends: { readonly visual: Visual; readonly wire: Wire; readonly side: Side }[];
  /** The arrows whose source or target is on the trunk. */
  readonly arrows: Record<Side, Wire[]>;
  /** The other lines that the trunk ends on. */
  readonly tapped: Wire[];
}

/** Building a link costs about this many steps of the work budget. */
const linkSteps = 100;

/** Follows each line to the visuals at its ends, through junctions and the lines that it ends on. */
export function traceLinks(wires: readonly Wire[]): Link[] {
  const pieceAt = (end: Attachment | undefined) => end?.wire ?? wholeAt(end);
  const visualAt = (end: Attachment | undefined) => {
    const visual = wholeAt(end);
    return visual?.role === "component" || visual?.role === "group" ? visual : undefined;
  };
  const plain = wires.filter((wire) => {
    const [source, target] = [visualAt(wire.source), visualAt(wire.target)];
    if (wire.arrowheads > 0 || wire.line.record !== undefined) return false;
    if (source === undefined || target === undefined) return true;
    // An unattached line between copies of a shape is a lifeline, or stands for more copies.
    return sides.every((side) => wire[side]?.isSnapped) && stemOf(source.label) === stemOf(target.label);
  });
  const junctions = wires
    .flatMap((wire) => sides.map((side) => wholeAt(wire[side])))
    .filter((one) => one?.role === "junction");
  const ties = plain.flatMap((wire) => sides.map((side) => [wire, pieceAt(wire[side])]));
  const trunks = new Map<Wire | Visual | undefined, Trunk>();
  for (const pieces of findIslands([...plain, ...junctions], ties)) {
    const trunk: Trunk = { ends: [], arrows: { source: [], target: [] }, tapped: [] };

    for (const piece of pieces) trunks.set(piece, trunk);
  }
  for (const wire of wires) {
    const own = trunks.get(wire);
    for (const side of sides) {
      const [visual, other] = [visualAt(wire[side]), wire[side]?.wire];
      if (own === undefined) trunks.get(pieceAt(wire[side]))?.arrows[side].push(wire);
      else if (other !== undefined && !trunks.has(other)) own.tapped.push(other);
      else if (visual !== undefined && !(side === "target" && visualAt(wire.source)))
        own.ends.push({ visual, wire, side });
    }
  }

  // A lifeline repeats its shape at the bottom.
  for (const wire of plain) {
    const [top, bottom, arrows] = [visualAt(wire.source), visualAt(wire.target), trunks.get(wire)?.arrows];
    const hasArrows = arrows !== undefined && arrows.source.length + arrows.target.length > 0;
    if (hasArrows && top && bottom && top !== bottom && top.label === bottom.label && !isExported(bottom))
      addPiece(top, bottom);
  }

  const follow = (first: Wire, side: Side): Visual[] => {
    const found = new Set<Visual>();
    const pending = new Set([first]);
    for (const wire of pending) {
      const [visual, trunk, other] = [visualAt(wire[side]), trunks.get(pieceAt(wire[side])), wire[side]?.wire];
      const arrows = trunk?.arrows[side === "source" ? "target" : "source"] ?? [];
      spend(linkSteps + (trunk?.ends.length ?? 0) + arrows.length);
      if (visual !== undefined) found.add(visual);
      else if (trunk !== undefined && trunk.ends.length > 0) for (const end of trunk.ends) found.add(end.visual);
      else for (const next of trunk === undefined ? [other ?? wire] : [...arrows, ...trunk.tapped]) pending.add(next);
    }
    return [...found];
  };
  const links: Link[] = [];
  const connect = (wire: Wire, sources: readonly Visual[], targets: readonly Visual[]): void => {
    spend(sources.length * targets.length * linkSteps);
    const isJoined = trunks.has(wire) || sides.some((side) => visualAt(wire[side]) === undefined);
    for (const source of sources.map(wholeOf))
      for (const target of targets.map(wholeOf)) links.push({ wire, source, target, isJoined });
  };
  for (const wire of wires) if (!trunks.has(wire)) connect(wire, follow(wire, "source"), follow(wire, "target"));
  for (const { ends, arrows, tapped } of new Set(trunks.values())) {
    if (arrows.source.length + arrows.target.length > 0) continue;
    const [tap] = tapped;
    const hub = tap === undefined ? findHub(ends.map(({ visual }) => visual)) : undefined;
    for (const { visual, wire, side } of ends) {
      if (tap === undefined) connect(wire, hub === undefined || hub === visual ? [] : [hub], [visual]);
      else if (side === "source") connect(wire, [visual], follow(tap, "target"));
      else connect(wire, follow(tap, "source"), [visual]);
    }
  }
  return links;
}

/** In a tree without arrowheads, the branches are in a row or a column, and the root is the visual outside it. */
function findHub(visuals: readonly Visual[]): Visual | undefined {
  spend(visuals.length ** 2);
  const centers = visuals.map(({ shape }) => centerOf(shape.box));
  return findCheapest(visuals, ({ shape: { box } }) => {
    const center = centerOf(box);
    const inRow = centers.filter(({ y }) => Math.abs(y - center.y) <= box.height / 2);
    return inRow.length + centers.filter(({ x }) => Math.abs(x - center.x) <= box.width / 2).length / 2;
  });
}
