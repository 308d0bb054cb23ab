import {
  boxBetween,
  centerOf,
  containsBox,
  containsPoint,
  expandBox,
  segmentsAlong,
} from "#src/core/design/geometry/box.ts";
import type { Course } from "#src/core/design/style/style.ts";
import { memoize } from "#src/core/util/memoize.ts";
import type { Line, Shape } from "./drawing.ts";
import { closestOnSegment, indexByBox } from "./geometry.ts";

/** A line that enters a shape by less than this only touches it, in pixels. */
const minDepth = 3;

/**
 * Returns a function that tells whether a line is in front of the shapes that it crosses, or behind them. A design's
 * line can't be between shapes, so it's in front if one of them would otherwise hide it.
 */
export function indexLayers(shapes: readonly Shape[]): (line: Line) => Course["layer"] {
  const opaque = shapes.flatMap((shape, level) => {
    const fill = shape.appearance?.fillColor ?? "none";
    const isOpaque = shape.form === "icon" || shape.image !== undefined || fill !== "none";
    return isOpaque ? { key: shape.key, box: shape.box, level } : [];
  });
  const findNear = indexByBox(opaque, 2);
  // A shape with others on it is behind every line anyway.
  const isBackdrop = memoize((item: (typeof opaque)[number]): boolean =>
    findNear(item.box, 0).some((other) => other.level > item.level && containsBox(item.box, other.box)),
  );
  return ({ corners, start, end, level = shapes.length }) => {
    const crossed = segmentsAlong(corners).flatMap(([from, to]) =>
      findNear(boxBetween(from, to), 0).filter((item) => {
        const closest = closestOnSegment(centerOf(item.box), from, to);
        return containsPoint(expandBox(item.box, -minDepth), closest) && !isBackdrop(item);
      }),
    );
    const behind = crossed.filter((item) => item.level < level);
    if (behind.length === crossed.length) return behind.length > 0 ? "front" : undefined;
    // A line's own shapes hide only its ends.
    return behind.every(({ key }) => key === start.key || key === end.key) ? "back" : "front";
  };
}
