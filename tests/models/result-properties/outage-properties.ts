import { catalog } from "#library/catalog.ts";
import { formatShare } from "#src/analysis/metrics/text/outcome-text.ts";
import { createDesignFacts } from "#src/analysis/risks/evaluation/design-facts.ts";
import { isRetriedUpstream } from "#src/analysis/risks/evaluation/needs-solution.ts";
import { outageOf } from "#src/analysis/risks/risk-failure.ts";
import { formatOverallFailure } from "#src/analysis/risks/rules/outage-text.ts";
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
  const { nodes } = createDesignFacts(point.analysis, point.report());
  for (const risk of risks) {
    const node = findById(nodes, risk.at[0]);
    const isRetried = risk.singlePointOfFailure !== undefined && node !== undefined && isRetriedUpstream(node);
    const row = consequences.find(({ loss }) => loss.target === risk.at[0]);
    const differences = row === undefined ? ["no row"] : [...compare(risk, row, isRetried)];
    for (const difference of differences) yield `${point.label} ${risk.title}: ${difference}`;
  }
}

function* compare(risk: Risk, row: Consequence, isRetried: boolean): Generator<string> {
  const quoted = outageOf(risk)?.journeys ?? [];
  const harmed = row.journeys.filter(isWorse);
  // Such a risk is reported even if the solver's retries hide its errors.
  if (isRetried && harmed.length === 0) return;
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
  const [beforeShare = "", afterShare = ""] = formatOverallFailure(0.5).split(formatShare(0.5));
  const title = risk.title.replace(formatOverallFailure(1), `${beforeShare}100%${afterShare}`);
  const expected = formatShare(sharesOf(row.after).failed);
  if (title.endsWith(afterShare) && !title.endsWith(beforeShare + expected + afterShare))
    yield `the table has ${expected} overall`;
}
