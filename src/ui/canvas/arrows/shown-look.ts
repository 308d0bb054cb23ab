import { catalogue } from "#library/catalogue.ts";
import type { Design, DesignEdge } from "#src/design/document.ts";
import { type EdgeLook, edgeLook, sketchedEdgeLook } from "#src/insights/look/edge-look.ts";
import type { EdgeReport, NodeReport } from "#src/report/analysis-report.ts";
import type { ShownComparison } from "#src/ui/comparison-marks.ts";
import type { Presentation } from "#src/ui/presenting.ts";

/** No eye sees less, and every line that changes is painted again at each step of the dial. */
const widthStep = 0.25;

/** How a connection looks with the figures that there are, or as a sketch. */
export function shownLook(
  design: Design,
  edge: DesignEdge,
  hasFigures: boolean,
  report: EdgeReport | undefined,
  target?: NodeReport,
): EdgeLook {
  const analysed = edgeLook(design, edge, (id) => catalogue.get(design.nodes.get(id)?.kind ?? ""), report, target);
  if (!hasFigures) return sketchedEdgeLook(edge, analysed);
  return { ...analysed, width: Math.round(analysed.width / widthStep) * widthStep };
}

/** A connection is of interest with what it leads to. */
export function isUnchangedEdge(comparison: ShownComparison | null, id: string, target: string): boolean {
  return comparison !== null && !comparison.marks.has(id) && !comparison.marks.has(target);
}

export function leavesSlide(slide: Presentation | null, source: string, target: string): boolean {
  return slide?.shown?.has(source) === false || slide?.shown?.has(target) === false;
}
