import { type CSSProperties, memo, useId, useLayoutEffect, useRef } from "react";
import { type Ink, type LineAppearance, lineLayer, tipsOf } from "#src/analysis/appearance/line-appearance.ts";
import { lineMarks, linePath } from "#src/analysis/appearance/marks/line-marks.ts";
import { canvasPalette, resolveColor } from "#src/analysis/appearance/palette.ts";
import type { Position } from "#src/core/design/document.ts";
import {
  type ArrowTip,
  arrowScalesAt,
  arrowSize,
  type HeadShape,
  headGrowths,
  headPaths,
} from "#src/core/design/geometry/arrow-heads.ts";
import { type EdgeRoute, roundedPath } from "#src/core/design/geometry/edge-routing.ts";
import { styleValues } from "#src/core/design/style/style.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { Marks } from "../marks.tsx";
import styles from "./edge.module.css";

/** Prefers the design token of the same name, which follows forced colors. Only they define `--exact-ink`. */
export function inkValue(ink: Ink): string {
  return `var(--${ink in canvasPalette ? ink : "exact-ink"}, ${resolveColor(ink, canvasPalette)})`;
}

/** Sets the variables that `edge.module.css` scales, to keep a line and its arrowheads visible at any zoom. */
export function lineProps({ state, ink, isFaded, width, dashes, headShape }: LineAppearance): {
  "data-state": string;
  style: CSSProperties;
} {
  const style = {
    "--edge-color": inkValue(ink),
    "--width": width,
    "--dash": dashes?.[0],
    "--gap": dashes?.[1],
    "--head-growth": headGrowths[headShape],
  };
  return { "data-state": isFaded ? "idle" : state, style: style as CSSProperties };
}

/** Returns the CSS variables that size lines, arrowheads, and handles at a zoom level. */
export function scaleVariables(unitsPerPixel: number): Readonly<Record<string, number>> {
  const { line, head } = arrowScalesAt(unitsPerPixel);
  return { "--pixel": unitsPerPixel, "--line-scale": line, "--head-scale": head };
}

export function lineClassName({ dashes, cap, isDouble }: LineAppearance): string | undefined {
  return classNames(
    styles["line"],
    dashes && styles["dashed"],
    cap === "butt" && styles["butt"],
    isDouble && styles["double"],
  );
}

interface EdgeLineProps {
  readonly route: EdgeRoute;
  readonly line: LineAppearance;
  /** The route's points, ending short of the target's tags. */
  readonly points: readonly Position[];
  /** A selected edge is already above the others. */
  readonly isSelected: boolean;
  readonly isDimmed: boolean;
}

const inks: readonly Ink[] = [
  "connection",
  "brand",
  "flow",
  ...styleValues.color.map((color) => `${color}Ink` as const),
];
const shapes: readonly HeadShape[] = ["filled", "wide", "open"];
const headId = (shape: HeadShape, ink: Ink): string => `${shape}-head-${ink}`;

interface HeadMarkerProps {
  readonly id: string;
  readonly shape: HeadShape;
  readonly ink: Ink;
}

function HeadMarker({ id, shape, ink }: HeadMarkerProps) {
  return (
    <marker id={id} orient="auto" overflow="visible" style={{ "--edge-color": inkValue(ink) } as CSSProperties}>
      <path className={styles[shape === "open" ? "openHead" : "filledHead"]} d={headPaths[shape]} />
    </marker>
  );
}

/** Defines the SVG arrowhead markers that all edges share. */
export function EdgeHeads() {
  return (
    <svg className={styles["heads"]} aria-hidden="true">
      {inks.flatMap((ink) =>
        shapes.map((shape) => <HeadMarker key={headId(shape, ink)} id={headId(shape, ink)} shape={shape} ink={ink} />),
      )}
    </svg>
  );
}

/** Renders an edge's line and arrowhead. No mode or state relies on color alone. */
export const EdgeLine = memo(function EdgeLine({ route, points, line, isSelected, isDimmed }: EdgeLineProps) {
  const element = useRef<SVGPathElement>(null);
  const layer = isSelected ? 0 : isDimmed ? -1 : lineLayer(line);
  const stacking = line.isInFront && !isSelected ? "front" : layer;
  // React Flow stacks one SVG element per edge. Changing an edge's `zIndex` prop would rerender the whole flow.
  useLayoutEffect(() => {
    const svg = stacking === 0 ? null : element.current?.ownerSVGElement;
    svg?.setAttribute("data-layer", String(stacking));
    return () => svg?.removeAttribute("data-layer");
  }, [stacking]);
  const path = linePath({ ...route, points }, line);
  const ownMarker = useId();
  if (line.exact) {
    return (
      <g ref={element}>
        <Marks marks={lineMarks({ points }, { ...line, ink: inkValue(line.ink) }, canvasPalette)} />
      </g>
    );
  }
  const hasExactInk = !inks.includes(line.ink);
  const marker = hasExactInk ? ownMarker : headId(line.headShape, line.ink);
  return (
    <>
      {layer <= 0 ? null : (
        <path
          className={styles["glow"]}
          d={roundedPath(route.branch)}
          stroke={inkValue("brand")}
          strokeOpacity={line.glowOpacity}
        />
      )}
      <path ref={element} className={lineClassName(line)} d={path} />
      {line.isDouble ? <path className={styles["core"]} d={path} /> : null}
      {tipsOf(points, line).map((tip, index) => (
        <ArrowHead key={index === 0 ? "end" : "start"} tip={tip} marker={marker} />
      ))}
      {hasExactInk && <HeadMarker id={marker} shape={line.headShape} ink={line.ink} />}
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
function ArrowHead({ tip: { x, y, degrees }, marker }: ArrowHeadProps) {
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
