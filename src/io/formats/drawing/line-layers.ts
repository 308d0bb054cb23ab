import { omit } from "#src/core/design/commands/command-result.ts";
import {
  boxBetween,
  centerOf,
  containsBox,
  containsPoint,
  expandBox,
  pointBox,
  segmentsAlong,
  translate,
  zeroPoint,
} from "#src/core/design/geometry/box.ts";
import { pointAt } from "#src/core/design/geometry/polyline.ts";
import { maxBy } from "#src/core/util/collections.ts";
import { memoize } from "#src/core/util/memoize.ts";
import type { DrawnLine } from "../../import/original/drawn-items.ts";
import type { Line, Shape } from "./drawing.ts";
import { closestOnSegment, indexByBox } from "./geometry.ts";

/** A line that enters a shape by less than this only touches it, in pixels. */
const minDepth = 3;

/** Returns a function that gives a line its layer, and its label the background that suits what's behind it. */
export function indexLayers(shapes: readonly Shape[]): (drawn: DrawnLine, line: Line) => DrawnLine {
  const opaque = shapes.flatMap((shape, level) => {
    const fill = shape.appearance?.fillColor ?? "none";
    const isOpaque = shape.form === "icon" || shape.image !== undefined || fill !== "none";
    return isOpaque ? { key: shape.key, box: shape.box, level, fill } : [];
  });
  const findNear = indexByBox(opaque, 2);
  // A shape with others on it is behind every line anyway.
  const isBackdrop = memoize((item: (typeof opaque)[number]): boolean =>
    findNear(item.box, 0).some((other) => other.level > item.level && containsBox(item.box, other.box)),
  );
  // A design's line can't be between shapes, so it's in front if one of them would otherwise hide it.
  const layerOf = ({ corners, start, end, stroke, level = shapes.length }: Line): DrawnLine["layer"] => {
    const crossed = segmentsAlong(corners).flatMap(([from, to]) =>
      findNear(boxBetween(from, to), 0).filter((item) => {
        const closest = closestOnSegment(centerOf(item.box), from, to);
        return containsPoint(expandBox(item.box, -minDepth), closest) && !isBackdrop(item);
      }),
    );
    // Half of a circle is on the shape that the line ends at.
    const hasCircle = [stroke?.start, stroke?.end].some((head) => head?.shape === "circle");
    const behind = crossed.filter((item) => item.level < level);
    if (behind.length === crossed.length) return behind.length > 0 || hasCircle ? "front" : undefined;
    // A line's own shapes hide only its ends.
    return behind.every(({ key }) => key === start.key || key === end.key) ? "back" : "front";
  };
  const withBackground = ({ style, text, course, path, labelOffset = zeroPoint }: DrawnLine): DrawnLine["style"] => {
    if (text === "") return style;
    const center = translate(pointAt(course, path.labelAt ?? 0.5), labelOffset);
    const filled = findNear(pointBox(center), 0).filter(({ fill }) => fill !== "none");
    const behind = maxBy(filled, ({ level }) => level)?.fill;
    if (behind !== undefined) return { fillColor: behind, ...style };
    // The canvas takes the place of the white page.
    return style.fillColor === "#ffffff" ? omit(style, "fillColor") : style;
  };
  return (drawn, line) => ({ ...drawn, layer: layerOf(line), style: withBackground(drawn) });
}
