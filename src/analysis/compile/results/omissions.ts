import type { Design } from "#src/core/design/document.ts";
import { journeyLabel, nodeName } from "#src/core/design/names.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import type { Omission } from "#src/core/results/omission.ts";
import { keyBy } from "#src/core/util/collections.ts";
import { formatCount } from "#src/core/util/format.ts";

const MAX_NAMES = 3;

const labels: Readonly<Record<Omission["what"], string>> = {
  means: "mean latencies",
  percentiles: "latency percentiles",
  paths: "paths",
  "load-limit": "the exact max throughput",
  risks: "some risks",
};

/** Adds omissions to the report, with a single warning that describes all of them. */
export function withOmissions<Report extends Pick<AnalysisReport, "omitted" | "warnings">>(
  design: Design,
  report: Report,
  added: readonly Omission[] = [],
): Report {
  if (added.length === 0) return report;
  const omitted = [...keyBy([...(report.omitted ?? []), ...added], (omission) => JSON.stringify(omission)).values()];
  const replaced = report.omitted && formatOmissions(design, report.omitted);
  const others = report.warnings.filter((warning) => warning !== replaced);
  return { ...report, omitted, warnings: [formatOmissions(design, omitted), ...others] };
}

/** Example: "The analysis reached its work limit and skipped paths (Checkout); some risks. ..." */
export function formatOmissions(design: Design, omitted: readonly Omission[]): string {
  const items = Object.entries(labels).flatMap(([what, label]) => {
    const matching = omitted.filter((omission) => omission.what === what);
    const names = matching.flatMap(({ journey, node }) =>
      journey !== undefined ? journeyLabel(design, journey) : node !== undefined ? nodeName(design, node) : [],
    );
    if (matching.length === 0) return [];
    if (names.length < matching.length) return label;
    const more = names.length > MAX_NAMES ? `, and ${formatCount(names.length - MAX_NAMES)} more` : "";
    return `${label} (${names.slice(0, MAX_NAMES).join(", ")}${more})`;
  });
  return `The analysis reached its work limit and skipped ${items.join("; ")}. For full results, remove call loops or split the design.`;
}
