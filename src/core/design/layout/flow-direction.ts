import type { BoxesById } from "#src/core/design/geometry/box.ts";
import { sumBy } from "#src/core/util/collections.ts";
import type { Design, DesignEdge, Position } from "../document.ts";
import { bottomOf, rightOf } from "../geometry/box.ts";
import { touchesShape } from "../style/shapes.ts";

export type FlowDirection = "right" | "down";

/** A display-only connection is reversed, because a push or a reply points back upstream. A shape's connection isn't. */
export function endpointsInLayoutOrder(design: Design, edge: DesignEdge): readonly [first: string, second: string] {
  const { source, target, drawnOnly } = edge;
  return drawnOnly && !touchesShape(design, edge) ? [target, source] : [source, target];
}

/** Returns the way that each connection leads on each axis: 1 for right or down, -1 for back, and 0 for neither. */
export function headingsOf(design: Design, boxes: BoxesById): readonly Position[] {
  return [...design.edges.values()].flatMap((edge) => {
    const [from, to] = endpointsInLayoutOrder(design, edge).map((id) => boxes.get(id));
    if (from === undefined || to === undefined) return [];
    return {
      x: Number(to.x >= rightOf(from)) - Number(from.x >= rightOf(to)),
      y: Number(to.y >= bottomOf(from)) - Number(from.y >= bottomOf(to)),
    };
  });
}

/** A diagram flows down only if its connections clearly tend that way. */
export function directionOf(headings: readonly Position[]): FlowDirection {
  const [right, down] = [sumBy(headings, ({ x }) => x), sumBy(headings, ({ y }) => y)];
  return down > Math.max(1.5 * right, headings.length / 4) ? "down" : "right";
}
