import {
  formatElasticity,
  formatFactorRange,
  formatSensitivityInterval,
  formatSensitivityTitle,
  formatSensitivityValue,
} from "#src/core/assumptions/sensitivity/format-sensitivity.ts";
import { samplingDescription } from "#src/core/assumptions/sensitivity/sensitivity-result.ts";
import { nodeName } from "#src/core/design/names.ts";
import { formatSetting } from "#src/core/metrics/format-setting.ts";
import { formatNumber, formatPercent } from "#src/core/util/format.ts";
import { type Blocks, heading, table, text } from "../document.ts";
import type { ReportContext } from "../report-context.ts";

/**
 * Shows the sensitivity analysis: the input ranges, the resulting interval of each metric, and its most influential
 * input.
 */
export function sensitivitySection({ design, certainty }: Pick<ReportContext, "design" | "certainty">): Blocks {
  if (certainty === null || certainty.samples === 0) return [];
  const metricRows = certainty.metrics.flatMap((found) => {
    const interval = formatSensitivityInterval(found);
    const [topInfluence] = found.influences;
    const factor = certainty.factors[topInfluence?.factor ?? -1];
    // Skip metrics that don't vary with any input range.
    if (interval === null || topInfluence === undefined || factor === undefined) return [];
    const unbounded = found.interval?.unboundedShare ?? 0;
    return [
      [
        formatSensitivityTitle(design, found.figure),
        formatSensitivityValue(found.figure, found.likely),
        interval,
        unbounded === 0 ? "" : formatPercent(unbounded, { digits: 2 }),
        factor.title,
        formatElasticity(topInfluence) ?? "",
      ],
    ];
  });
  const bottlenecks = certainty.breaksFirst
    .map(({ node, share }) => `${nodeName(design, node)} in ${formatPercent(share, { digits: 2 })}`)
    .join(", ");
  return [
    heading(2, "Sensitivity"),
    ...text(
      `Results of ${formatNumber(certainty.samples)} samples from the ranges below. Each interval contains 90% of the samples. Method: ${samplingDescription} (seed ${certainty.seed}).`,
    ),
    ...table(
      ["Metric", "Most likely", "p5 to p95", "Unbounded samples", "Most influential input", "Effect"],
      metricRows,
    ),
    ...(bottlenecks === "" ? [] : text(`The bottleneck is ${bottlenecks} of samples.`)),
    ...table(
      ["Input", "Most likely", "Range"],
      certainty.factors.map((factor) => [
        factor.title,
        formatSetting(factor.likely, factor.unit),
        formatFactorRange(factor),
      ]),
    ),
  ];
}
