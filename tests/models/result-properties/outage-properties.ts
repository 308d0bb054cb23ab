import { catalog } from "#library/catalog.ts";
import { formatShare } from "#src/analysis/metrics/text/outcome-text.ts";
import { outageOf } from "#src/analysis/risks/risk-failure.ts";
import type { Consequence } from "#src/analysis/what-if/outage-impact-types.ts";
import { isWorse } from "#src/analysis/what-if/outcome-change.ts";
import { whatIf } from "#src/analysis/what-if/what-if.ts";
import { sharesOf } from "#src/core/engine/model/journey-outcome.ts";
import { minErrorRate } from "#src/core/results/outage-report.ts";
import type { Risk } from "#src/core/results/risk.ts";
import { findById, idsOf, unique } from "#src/core/util/collections.ts";
import { differs, type Subject } from "./subject.ts";

/** Shares are shown with two digits. */
const displayTolerance = 0.005;

export function* risksQuoteTheOutageTable(point: Subject["half"]): Generator<string> {
  const risks = point.risks().filter((risk) => outageOf(risk) !== undefined);
  const { consequences } = whatIf(point.analysis, catalog, {
    load: point.load,
    report: point.report(),
    among: ({ isLeast, target }) => isLeast && risks.some(({ at }) => at[0] === target),
  });
  for (const risk of risks) {
    const row = consequences.find(({ loss }) => loss.target === risk.at[0]);
    const differences = row === undefined ? ["no row"] : [...compare(risk, row)];
    for (const difference of differences) yield `${point.label} ${risk.title}: ${difference}`;
  }
}

function* compare(risk: Risk, row: Consequence): Generator<string> {
  const quoted = outageOf(risk)?.journeys ?? [];
  const harmed = row.journeys.filter(isWorse);
  if (risk.title.endsWith(", unless retries avoid it") && harmed.length === 0) return;
  for (const id of unique(idsOf([...quoted, ...harmed]))) {
    const { errorRate = 0, outcome } = findById(quoted, id) ?? {};
    const after = findById(harmed, id)?.after;
    const inRisk = outcome ? sharesOf(outcome) : { failed: errorRate, slow: 0 };
    const inTable = after ? sharesOf(after) : { failed: 0, slow: 0 };
    // Both omit a journey with fewer errors than this, so one can round the other way.
    if (after === undefined && errorRate < 2 * minErrorRate) continue;
    for (const key of ["failed", "slow"] as const)
      if (differs(inRisk[key], inTable[key], displayTolerance))
        yield `${id} has ${inRisk[key]} ${key}, and ${inTable[key]} in the table`;
  }
  const overall = /fails (all|.+ of) requests$/.exec(risk.title)?.[1]?.replace("all", "100% of");
  const expected = formatShare(sharesOf(row.after).failed);
  if (overall !== undefined && overall !== `${expected} of`) yield `the table has ${expected} overall`;
}
