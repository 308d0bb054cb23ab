import { type CSSProperties, memo, useLayoutEffect, useRef } from "react";
import { type EdgeAppearance, type EdgeState, edgeLayers, edgeWidths } from "#src/core/appearance/edge-appearance.ts";
import type { Position } from "#src/core/design/document.ts";
import {
  type ArrowTip,
  arrowScalesAt,
  arrowSize,
  type HeadShape,
  headPaths,
  tipOf,
} from "#src/core/design/geometry/arrow-heads.ts";
import { type EdgeRoute, linePath, roundedPath } from "#src/core/design/geometry/edge-routing.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import styles from "./edge.module.css";

/** Sets the color and `--width`, which `edge.module.css` uses to keep a line and its arrowhead visible at any zoom. */
export function stateProps(state: EdgeState): { readonly "data-state": EdgeState; readonly style: CSSProperties } {
  return { "data-state": state, style: { "--width": edgeWidths[state] } as CSSProperties };
}

/** Returns the CSS variables that size lines, arrowheads, and handles at a zoom level. */
export function scaleVariables(unitsPerPixel: number): Readonly<Record<string, number>> {
  const { line, head } = arrowScalesAt(unitsPerPixel);
  return { "--pixel": unitsPerPixel, "--line-scale": line, "--head-scale": head };
}

export function lineClassName({
  strokeStyle,
  state,
}: Pick<EdgeAppearance, "strokeStyle" | "state">): string | undefined {
  return classNames(styles["line"], styles[state === "down" ? "down" : strokeStyle]);
}

interface EdgeLineProps {
  readonly route: EdgeRoute;
  readonly state: EdgeState;
  /** The route's points, ending short of the target's tags. */
  readonly points: readonly Position[];
  /** A selected edge is already above the others. */
  readonly isSelected: boolean;
  readonly isDimmed: boolean;
  /** During a simulation, moving requests take the place of an overloaded connection's beads. */
  readonly isLive: boolean;
}

const states: readonly EdgeState[] = ["normal", "journey", "over", "down"];
const shapes: readonly HeadShape[] = ["filled", "open"];
const headId = (shape: HeadShape, state: EdgeState): string => `${shape}-head-${state}`;

/** Defines the SVG arrowhead markers that all edges share. */
export function EdgeHeads() {
  return (
    <svg className={styles["heads"]} aria-hidden="true">
      {states.map((state) => (
        <g key={state} className={styles["edge"]} data-state={state}>
          {shapes.map((shape) => (
            <HeadMarker key={shape} id={headId(shape, state)} shape={shape} />
          ))}
        </g>
      ))}
    </svg>
  );
}

/** Renders an edge's line and arrowhead. No mode or state relies on color alone. */
export const EdgeLine = memo(function EdgeLine({ route, points, state, isSelected, isDimmed, isLive }: EdgeLineProps) {
  const { style: strokeStyle, sharedEnd, branch } = route;
  const line = useRef<SVGPathElement>(null);
  const layer = isSelected ? 0 : isDimmed ? -1 : edgeLayers[state];
  // React Flow stacks one SVG element per edge. Changing an edge's `zIndex` prop would rerender the whole flow.
  useLayoutEffect(() => {
    const svg = layer === 0 ? null : line.current?.ownerSVGElement;
    svg?.setAttribute("data-layer", String(layer));
    return () => svg?.removeAttribute("data-layer");
  }, [layer]);
  const path = linePath(points, sharedEnd);
  const tip = tipOf(points);
  return (
    <>
      {layer <= 0 ? null : <path className={styles["glow"]} d={roundedPath(branch)} />}
      <path ref={line} className={lineClassName({ strokeStyle, state })} d={path} />
      {strokeStyle === "double" && state !== "down" ? <path className={styles["core"]} d={path} /> : null}
      {state === "over" && !isLive ? <path className={styles["beads"]} d={path} /> : null}
      {tip === null ? null : (
        <ArrowHead tip={tip} marker={headId(strokeStyle === "dotted" ? "open" : "filled", state)} />
      )}
    </>
  );
});

interface ArrowHeadProps {
  readonly tip: ArrowTip;
  readonly marker: string;
}

/**
 * Renders an arrowhead as a marker on a short invisible path, whose stroke width sets the marker's length. A separately
 * transformed element would get its own browser layer, and hundreds of them double the cost of panning.
 */
export function ArrowHead({ tip: { x, y, degrees }, marker }: ArrowHeadProps) {
  const radians = (degrees * Math.PI) / 180;
  const formatPoint = (back: number, sideways: number) => {
    const [cos, sin] = [Math.cos(radians), Math.sin(radians)];
    return [x - back * cos - sideways * sin, y - back * sin + sideways * cos]
      .map((value) => Math.round(value * 1000) / 1000)
      .join(" ");
  };
  // Make the path as wide as the arrowhead. Otherwise a straight edge has a zero-height bounding box, and visibility
  // checks treat it as hidden.
  const path = `M${formatPoint(arrowSize.head, 4)}L${formatPoint(arrowSize.head, -4)}M${formatPoint(arrowSize.head, 0)}L${x} ${y}`;
  return <path className={styles["head"]} d={path} markerEnd={`url(#${marker})`} />;
}

/** An arrowhead marker that inherits its color from its parent element. */
export function HeadMarker({ id, shape }: { readonly id: string; readonly shape: HeadShape }) {
  return (
    <marker id={id} orient="auto" overflow="visible">
      <path className={styles[shape === "open" ? "openHead" : "filledHead"]} d={headPaths[shape]} />
    </marker>
  );
}
