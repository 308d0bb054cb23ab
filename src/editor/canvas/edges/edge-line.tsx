import { type CSSProperties, memo } from "react";
import type { Position } from "#src/core/design/document.ts";
import {
  type ArrowTip,
  type HeadShape,
  headPaths,
  minScreenSize,
  shortenEnd,
  tipOf,
} from "#src/core/design/geometry/arrow-heads.ts";
import { roundedPath } from "#src/core/design/geometry/edge-routing.ts";
import type { EdgeAppearance } from "#src/core/metrics/appearance/edge-appearance.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import styles from "./edge.module.css";

/** Sets `--width`, which `edge.module.css` uses to keep a line, its dashes, and its arrowhead visible at any zoom. */
export function widthStyle(width: number): CSSProperties {
  return { "--width": width } as CSSProperties;
}

interface EdgeLineProps {
  readonly points: readonly Position[];
  readonly appearance: Pick<EdgeAppearance, "strokeStyle" | "width" | "state">;
}

const states: readonly EdgeAppearance["state"][] = ["ok", "near", "over", "unknown"];
const shapes: readonly HeadShape[] = ["filled", "open"];
const headId = (shape: HeadShape, state: EdgeAppearance["state"]) => `${shape}-head-${state}`;

/** Defines the SVG arrowhead markers that all edges share. */
export function EdgeHeads() {
  return (
    <svg className={styles["heads"]} aria-hidden="true">
      {states.map((state) => (
        <g key={state} className={classNames(styles["edge"], styles[state])}>
          {shapes.map((shape) => (
            <HeadMarker key={shape} id={headId(shape, state)} shape={shape} />
          ))}
        </g>
      ))}
    </svg>
  );
}

/** Renders an edge's line and arrowhead. The line style shows the call mode without relying on color. */
export const EdgeLine = memo(function EdgeLine({ points, appearance }: EdgeLineProps) {
  const path = roundedPath(shortenEnd(points, appearance.width));
  const tip = tipOf(points);
  return (
    <>
      <path className={classNames(styles["line"], styles[appearance.strokeStyle])} d={path} />
      {appearance.strokeStyle === "double" ? <path className={styles["core"]} d={path} /> : null}
      {tip === null ? null : (
        <ArrowHead
          tip={tip}
          marker={headId(appearance.strokeStyle === "dotted" ? "open" : "filled", appearance.state)}
        />
      )}
    </>
  );
}, isSameLine);

function isSameLine({ points, appearance }: EdgeLineProps, other: EdgeLineProps): boolean {
  const { strokeStyle, width, state } = other.appearance;
  return (
    points === other.points &&
    appearance.strokeStyle === strokeStyle &&
    appearance.width === width &&
    appearance.state === state
  );
}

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
  const path = `M${formatPoint(minScreenSize.head, 4)}L${formatPoint(minScreenSize.head, -4)}M${formatPoint(minScreenSize.head, 0)}L${x} ${y}`;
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
