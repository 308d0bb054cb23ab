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

/** Returns an edge's appearance, which reflects its metrics only if metrics are shown. */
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
 * Caches a copy of each edge without its inferred settings. Settings are parsed once per object, so a new copy for
 * every report would repeat the parsing.
 */
const userEdges = new WeakMap<DesignEdge, DesignEdge>();

function withoutGuesses(edge: DesignEdge): DesignEdge {
  const userEdge = userEdges.get(edge) ?? { ...edge, settings: userSettings(edge) };
  userEdges.set(edge, userEdge);
  return userEdge;
}

/**
 * Splits an edge's label into the inferred values, which appear in a clickable chip, and the remaining text. Returns
 * null if nothing is inferred.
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

/** Returns true if an edge and its target are both the same in the two versions being compared. */
export function isUnchangedEdge(comparison: CanvasComparison | null, id: string, target: string): boolean {
  return comparison !== null && !comparison.markers.has(id) && !comparison.markers.has(target);
}

export function isEdgeOffSlide(slide: Presentation | null, source: string, target: string): boolean {
  return slide?.visibleIds?.has(source) === false || slide?.visibleIds?.has(target) === false;
}
