import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { saturates } from "#src/core/engine/sizing/sizing-policy.ts";
import type { HeadlineReport } from "#src/core/results/headline-report.ts";
import { maxBy } from "#src/core/util/collections.ts";
import { formatMultiple } from "#src/core/util/format.ts";

/** Whether even a coarse solution exceeded the work budget. */
export function hasOnlyLoads({ omitted = [] }: Pick<HeadlineReport, "omitted">): boolean {
  return omitted.some(({ what }) => what === "means");
}

/**
 * Explains why a report has no metrics, as a summary and a cause without periods. Returns null if the report is solved.
 */
export function describeUnsolved(
  design: Design,
  report: HeadlineReport,
): { readonly summary: string; readonly cause: string } | null {
  if (report.isUnsolved !== true) return null;
  if (hasOnlyLoads(report)) return { summary: "Only loads were computed", cause: "The design is too complex to solve" };
  const overloaded = report.nodes.filter(({ demandUtilization }) => saturates(demandUtilization));
  const busiest = maxBy(overloaded, ({ demandUtilization }) => demandUtilization);
  return {
    summary: "No reliable result at this load",
    cause:
      busiest === undefined
        ? "The traffic rates oscillate between two states and don't converge"
        : `${nodeName(design, busiest.id)} receives ${formatMultiple(busiest.demandUtilization)} its capacity`,
  };
}
