import { catalog } from "#library/catalog.ts";
import { formatGuessedTraffic, guessedTraffic } from "#src/core/assumptions/guessed-traffic.ts";
import type { Design, DesignEdge } from "#src/core/design/document.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import {
  type EdgeAppearance,
  edgeAppearance,
  plainEdgeAppearance,
} from "#src/core/metrics/appearance/edge-appearance.ts";
import type { EdgeReport, NodeReport } from "#src/core/results/analysis-report.ts";
import type { CanvasComparison, Presentation } from "#src/editor/ui-store/canvas-slices.ts";

/**
 * Edge widths are rounded to this step. Smaller differences are invisible but would repaint edges on every load slider
 * step.
 */
const widthStep = 0.25;

/** Returns an edge's appearance, based on its metrics if they're shown and on the sketch style otherwise. */
export function computeCanvasEdgeAppearance(
  design: Design,
  edge: DesignEdge,
  hasMetrics: boolean,
  report: EdgeReport | undefined,
  target?: NodeReport,
): EdgeAppearance {
  const appearance = edgeAppearance(
    design,
    edge,
    (id) => catalog.get(design.nodes.get(id)?.kind ?? ""),
    report,
    target,
  );
  if (!hasMetrics) return plainEdgeAppearance(edge, appearance);
  return { ...appearance, width: Math.round(appearance.width / widthStep) * widthStep };
}

/**
 * Caches each edge without its inferred settings, because settings are parsed once per object and labels are recomputed
 * for every report.
 */
const userEdges = new WeakMap<DesignEdge, DesignEdge>();

function withoutGuesses(edge: DesignEdge): DesignEdge {
  const userEdge = userEdges.get(edge) ?? { ...edge, settings: userSettings(edge) };
  userEdges.set(edge, userEdge);
  return userEdge;
}

/**
 * Splits an edge's label into a chip for the inferred values and the remaining text. Returns null if nothing is
 * inferred.
 */
export function splitLabel(
  design: Design,
  edge: DesignEdge,
  report: EdgeReport | undefined,
): { readonly chip: string; readonly label: string } | null {
  const guesses = guessedTraffic(edge, report);
  if (guesses.length === 0) return null;
  const hasCondition = guesses.some(({ key }) => key === "condition");
  const rest = hasCondition ? undefined : report;
  return {
    chip: formatGuessedTraffic(design, guesses).replaceAll("\n", " "),
    label: computeCanvasEdgeAppearance(design, withoutGuesses(edge), true, rest).label,
  };
}

/** An edge counts as unchanged only if its target is also unchanged. */
export function isUnchangedEdge(comparison: CanvasComparison | null, id: string, target: string): boolean {
  return comparison !== null && !comparison.markers.has(id) && !comparison.markers.has(target);
}

export function isEdgeOffSlide(slide: Presentation | null, source: string, target: string): boolean {
  return slide?.visibleIds?.has(source) === false || slide?.visibleIds?.has(target) === false;
}
