import { type Blocks, heading, text } from "../document.ts";
import type { ReportContext, RowLimit } from "../report-context.ts";

/** Above this size, the search would take much longer than the rest of the report. */
const maxPlannedComponents = 30;

/** Whether a report on this design includes a scaling plan. */
function hasScalingPlan({ design, catalog }: Pick<ReportContext, "design" | "catalog">): boolean {
  const components = [...design.nodes.values()].filter(({ kind }) => catalog.get(kind)?.isContainer !== true);
  return components.length <= maxPlannedComponents;
}

export function scalingSection(context: ReportContext, _limit: RowLimit): Blocks {
  return hasScalingPlan(context)
    ? []
    : [
        heading(2, "Scaling plan"),
        ...text(`Omitted, because the design has more than ${maxPlannedComponents} components.`),
      ];
}
