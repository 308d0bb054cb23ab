import { diagramOf } from "#src/analysis/appearance/views/view-diagram.ts";
import { put } from "#src/core/design/commands/command-result.ts";
import type { Design } from "#src/core/design/document.ts";
import type { View } from "#src/core/design/views/view.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { type OutgoingIds, outgoingCondition, outgoingIds, outgoingResultId } from "../outgoing/outgoing-ids.ts";
import { outgoingDesign, sharedContents } from "../outgoing-design.ts";
import type { ExportInput } from "./formats.ts";

const destination = { type: "embedded" } as const;

/** Each element of a drawing carries its own record, so a drawing that embeds a design is drawn from that design. */
export function withEmbeddedDesign(input: ExportInput): ExportInput {
  if (input.embedDesign !== true) return input;
  const { diagrams, report } = input;
  const stored = (diagrams ?? []).reduce(withUnsavedView, input.design);
  const design = outgoingDesign(stored, destination);
  const ids = outgoingIds(sharedContents(stored, destination));
  const viewOf = ({ shown }: Design): View | undefined => design.views.get(ids.get(shown?.view.id ?? "") ?? "");
  return {
    ...input,
    design,
    diagrams: diagrams?.map((diagram) => diagramOf(design, viewOf(diagram))),
    report: report && translateReport(report, ids),
  };
}

/** Translates what a drawing's labels read: the counts and the conditions. */
function translateReport(report: AnalysisReport, ids: OutgoingIds): AnalysisReport {
  const nodes = report.nodes.map((node) => ({ ...node, id: outgoingResultId(node.id, ids) }));
  const edges = report.edges.map((edge) => {
    const byJourney = Object.entries(edge.conditionByJourney ?? {}).map(([journey, condition]) => [
      outgoingResultId(journey, ids),
      outgoingCondition(condition, ids),
    ]);
    return {
      ...edge,
      id: outgoingResultId(edge.id, ids),
      condition: outgoingCondition(edge.condition, ids),
      conditionByJourney: Object.fromEntries(byJourney),
    };
  });
  return { ...report, nodes, edges };
}

function withUnsavedView(design: Design, { shown }: Design): Design {
  return shown === undefined ? design : { ...design, views: put(design.views, shown.view) };
}
