import { computeEstimates } from "#src/analysis/planning/estimates/compute-estimates.ts";
import { summarizeDesignCapacity } from "#src/analysis/planning/estimates/design-capacity.ts";
import {
  byDefinition,
  type DesignComparison,
  type EstimateGroup,
} from "#src/analysis/planning/estimates/estimate-row.ts";
import { type Blocks, heading, table } from "../document.ts";
import type { ReportContext } from "../report-context.ts";

/**
 * The component type that a design must contain for each specialized estimate to appear. Null always hides the
 * estimate, because no type implies it.
 */
const requiredKindByEstimate: Readonly<Record<string, string | null>> = {
  "access-time": "cache",
  "store-reads": "cache",
  "code-length": "id-generator",
  "snowflake-machines": "id-generator",
  "window-edge": "rate-limiter",
  "sliding-half": "rate-limiter",
  "bucket-second": "rate-limiter",
  "bloom-filter": "bloom-filter",
  "moved-keys": "consistent-hash-ring",
  "ring-spread": "consistent-hash-ring",
  silence: "heartbeat-monitor",
  "lost-copies": "consensus-store",
  "random-id-bits": null,
  "random-word": null,
};

function relevantEstimates({ design, catalog, report }: ReportContext): readonly EstimateGroup[] {
  const kinds = new Set<string | null>([...design.nodes.values()].map(({ kind }) => kind));
  return computeEstimates(design.requirements, summarizeDesignCapacity(design, catalog, report)).map((group) => ({
    ...group,
    rows: group.rows.filter(
      ({ id }) => requiredKindByEstimate[id] === undefined || kinds.has(requiredKindByEstimate[id]),
    ),
  }));
}

const sizingEstimateIds = ["peak-rate", "bytes-kept", "allowed-downtime"];

/** Returns table rows for the main sizing estimates and for any estimate that the design falls short of. */
export function sizingRows(context: ReportContext): readonly (readonly string[])[] {
  return relevantEstimates(context)
    .flatMap(({ rows }) => rows.filter(({ id, drawn }) => sizingEstimateIds.includes(id) || drawn?.state === "short"))
    .map(({ title, text, source, drawn }) => [
      title,
      text,
      source === byDefinition ? "derived" : source,
      formatActualValue(drawn),
    ]);
}

/**
 * Shows the estimates derived from the requirements, one table per topic, with each formula and the design's actual
 * value.
 */
export function estimateAppendix(context: ReportContext): Blocks {
  return relevantEstimates(context)
    .filter(({ rows }) => rows.length > 0)
    .flatMap(({ title, rows }) => [
      heading(3, title),
      ...table(
        ["Estimate", "Value", "In this design", "Formula", "Source"],
        rows.map((row) => [
          row.title,
          row.text,
          formatActualValue(row.drawn),
          `${row.formula}: ${row.substituted}`,
          row.source,
        ]),
      ),
    ]);
}

export function formatActualValue(drawn: DesignComparison | null): string {
  return drawn === null ? "" : `${drawn.text}${drawn.state === "short" ? " (insufficient)" : ""}`;
}
