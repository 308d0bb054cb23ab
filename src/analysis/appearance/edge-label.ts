import { catalog } from "#library/catalog.ts";
import type { Design, DesignEdge, Position } from "#src/core/design/document.ts";
import type { EdgeRoute } from "#src/core/design/geometry/edge-routing.ts";
import { type ExactText, exactTextOfLine } from "#src/core/design/geometry/exact-text.ts";
import { type LabelShape, labelScaleOf, labelShapes, stepSize } from "#src/core/design/geometry/label-shapes.ts";
import type { LabelPlacement } from "#src/core/design/geometry/place-labels.ts";
import { pointAt } from "#src/core/design/geometry/polyline.ts";
import { drawnStepOf, shownName } from "#src/core/design/names.ts";
import type { EdgeReport } from "#src/core/results/analysis-report.ts";
import { joinNonEmpty, unique } from "#src/core/util/collections.ts";
import { edgeStepNumbers } from "./drawn-steps.ts";
import { type EdgeTextOptions, edgeTextOf } from "./edge-text.ts";
import { mergedEdgeLabel } from "./group-appearance.ts";

/** Everything that decides the size and position of a connection's label. */
export interface EdgeLabel {
  readonly text: string;
  /** The part of `text` that the user wrote, which is never abbreviated. */
  readonly name?: string | undefined;
  readonly step: string;
  readonly at: number | undefined;
  readonly scale: number;
  readonly stepScale: number;
  /** Set if the text is only a name with an exact font size. */
  readonly exact?: ExactText;
  /** True if the text is only a rate, which the cards also show. */
  readonly isOptional?: boolean;
}

interface EdgeLabelOptions extends EdgeTextOptions {
  /** The connections that the line stands for, if it ends at a collapsed group. */
  readonly merged: readonly DesignEdge[] | undefined;
  readonly isSketch: boolean;
  readonly rate: string | false;
  /** The scale that keeps text legible at the current zoom. */
  readonly minScale: number;
  /** The canvas lets discs get smaller than text, but print doesn't. */
  readonly minStepScale?: number;
}

/** Returns a connection's label for the canvas and exports, or null if it has none. */
export function edgeLabel(
  design: Design,
  edge: DesignEdge,
  report: EdgeReport | undefined,
  options: EdgeLabelOptions,
): EdgeLabel | null {
  const { merged, isSketch, rate, minScale, minStepScale = minScale } = options;
  const label = merged ? mergedEdgeLabel(merged, isSketch) : edgeTextOf(design, edge, report, options).label;
  const stepText = drawnStepOf(edge);
  const name = stepText ?? shownName(edge);
  const text = joinNonEmpty([rate, stepText, label === edge.name ? name : label], ", ");
  const step = stepOfEdges(design, merged ?? [edge]);
  if (text + step === "") return null;
  // An exact size applies to the author's text, and not to what the analysis adds.
  const { fontSize: _, ...unsized } = edge;
  const exact = text === name ? exactTextOfLine(edge, text) : undefined;
  return {
    ...(exact && { exact }),
    text,
    name: edge.name,
    step,
    at: edge.labelAt,
    scale: labelScaleOf(exact ? edge : unsized, minScale),
    stepScale: labelScaleOf(edge, minStepScale),
    isOptional: options.isQuiet && label === "",
  };
}

/** Returns the step numbers on a line's disc, or an empty string. */
export function stepOfEdges(design: Design, edges: readonly DesignEdge[]): string {
  const numbers = edgeStepNumbers(design, catalog);
  if (numbers.size === 0) return "";
  const discs = edges.map((edge) => drawnStepOf(edge) === undefined && numbers.get(edge.id));
  return joinNonEmpty(unique(discs), ", ");
}

export function edgeLabelShapes(label: EdgeLabel): readonly LabelShape[] {
  const { text, name, step, at, scale, stepScale, isOptional, exact } = label;
  if (exact !== undefined) {
    const { width, height } = exact.area;
    return [{ lines: [text], width, height, scale, exact, at, ...(step && { disc: stepSize(step, stepScale) }) }];
  }
  const shapes = text === "" ? [{ lines: [], width: 0, height: 0, scale }] : labelShapes(text, scale, name);
  if (step === "") return shapes.map((shape) => ({ ...shape, at, ...(isOptional && { isOptional }) }));
  // The text beside a disc has no chip, so it needs less padding.
  return shapes.map((shape) => ({
    ...shape,
    width: Math.max(0, shape.width - 12 * scale),
    height: Math.max(0, shape.height - 6 * scale),
    at,
    disc: stepSize(step, stepScale),
  }));
}

/** Returns the point that a label belongs to. A step's disc is there, even if its text was left out. */
export function labelAnchor({ labelAt }: DesignEdge, route: EdgeRoute, placement?: LabelPlacement): Position {
  if (placement !== undefined) return placement.anchor ?? placement.center;
  return labelAt === undefined ? route.label : pointAt(route.points, labelAt);
}
