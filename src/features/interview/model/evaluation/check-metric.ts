import { describeOutcome } from "#src/analysis/metrics/text/outcome-text.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { journeyLabel, nodeName, nodeNames } from "#src/core/design/names.ts";
import { isBacklogged } from "#src/core/engine/model/journey-outcome.ts";
import { isOverloaded } from "#src/core/results/loads-report.ts";
import { idsOf, unique } from "#src/core/util/collections.ts";
import { formatRateOf } from "#src/core/util/format.ts";
import { summarizeNames } from "#src/core/util/group-similar-rows.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import type { QuestionMetricName, TestOfType } from "../questions/question.ts";
import type { AnalyzedDesign } from "./analyzed-design.ts";
import type { CheckResult } from "./evaluate-test.ts";
import { formatPatterns, matchNodes, pathOf } from "./match-nodes.ts";
import { describeMetricValue, metricReaders } from "./metric-readers.ts";
import { namesOf } from "./node-queries.ts";
import { describeOverload, findOverloadedNode, overloadFailure } from "./overloaded-nodes.ts";
import { flawRules } from "./sketch/find-flaws.ts";
import { flawFailure } from "./sketch/preconditions.ts";
import { hasUnclearStandby, unclearStandbyResult } from "./sketch/unclear-standby.ts";

const overloadSensitiveMetrics: ReadonlySet<QuestionMetricName> = new Set([
  "availability",
  "answered",
  "p50Ms",
  "p95Ms",
  "p99Ms",
]);

/** The relative tolerance for floating-point error. */
const tolerance = 1e-9;

function isWithin(value: number, atLeast: number | undefined, atMost: number | undefined): boolean {
  return (
    (atLeast === undefined || value >= atLeast * (1 - tolerance)) &&
    (atMost === undefined || value <= atMost * (1 + tolerance))
  );
}

export function checkMetric(test: TestOfType<"figure">, analyzed: AnalyzedDesign): CheckResult {
  const { figure, journey, parts = ["any"], atLeast, atMost, when } = test;
  const scenario = when === undefined ? analyzed : analyzed.withEffects(when);
  if (scenario === null)
    return { holds: null, at: [], found: "The design has no component that this scenario affects" };
  const assumed = figure === "lostWrites" ? assumeSyncReplication(analyzed, parts) : null;
  if (assumed !== null) return assumed;
  const { value, sourceIds } = metricReaders[figure].read(scenario, journey, parts);
  const isLimit = figure === "maxLoad" || figure === "loadLimit";
  if (sourceIds.length === 0 && !isLimit) return { holds: null, at: [], found: "The design doesn't have this metric" };
  const holds = value !== null && isWithin(value, atLeast, atMost);
  const name = journey === undefined ? "" : `${journeyLabel(analyzed.design, journey)}: `;
  const base = { holds, value, at: sourceIds, found: `${name}${describeMetricValue(test, value, scenario.report)}` };
  const overload = !holds && when === undefined ? describeOverload(analyzed) : null;
  if (isLimit && overload !== null)
    return { ...base, ...overloadFailure(analyzed), found: `At the required load, ${overload}` };
  if (figure === "visits") return checkVisits(test, scenario, base);
  if (figure === "utilization") {
    const busiest = scenario.report.nodes.find(
      ({ id, demandUtilization }) => sourceIds.includes(id) && demandUtilization === value,
    );
    const found =
      name + describeMetricValue(test, value, scenario.report, nodeName(analyzed.design, busiest?.id ?? ""));
    return {
      ...base,
      found,
      ...(overload !== null && busiest !== undefined && isOverloaded(busiest) && overloadFailure(analyzed)),
    };
  }
  const journeyReport = overloadSensitiveMetrics.has(figure) ? itemById(scenario.report.journeys, journey) : undefined;
  const outcome = journeyReport?.outcome ?? null;
  // Availability covers only outages, and slow requests still succeed, so neither number shows every overload.
  const hidesOverload = holds && (figure === "availability" || (figure === "answered" && isBacklogged(outcome)));
  const overloaded =
    journeyReport && (hidesOverload || (!holds && figure !== "availability"))
      ? findOverloadedNode(scenario, journeyReport)
      : undefined;
  if (overloaded === undefined)
    return holds || !figure.endsWith("Ms") || journey === undefined ? base : { ...base, cause: `latency ${journey}` };
  const cause = `${nodeName(analyzed.design, overloaded.id)} is overloaded`;
  const effect = hidesOverload ? describeOutcome(outcome) : "latency grows without bound";
  return {
    ...base,
    holds: false,
    at: unique([...sourceIds, overloaded.id]),
    found: hidesOverload || value === null ? `${name}${cause}, so ${effect}` : `${base.found} because ${cause}`,
    ...(when === undefined && overloadFailure(analyzed, overloaded.id)),
  };
}

function checkVisits(test: TestOfType<"figure">, analyzed: AnalyzedDesign, base: CheckResult): CheckResult {
  const { journey = "", parts = ["any"], atMost } = test;
  const name = journeyLabel(analyzed.design, journey);
  const visited = summarizeNames(unique(nodeNames(analyzed.design, base.at.slice(1))));
  const route = pathOf(analyzed, journey)?.nodes ?? [];
  // An empty cache answers nothing.
  const empty = analyzed.sketch?.flaws.find(
    ({ rule, nodes }) => rule === flawRules.looseEnd && nodes.some((id) => route.includes(id)),
  );
  if (visited === "" && empty !== undefined && atMost) return flawFailure(empty);
  if (visited === "") return { ...base, found: `${name}: requests reach no ${formatPatterns(analyzed, parts)}` };
  // A default hit rate must not decide the result, so the limit only has to be reachable.
  const cached = base.holds === false && atMost !== undefined && atMost > 0 ? analyzed.withBestHitRates() : null;
  const best = cached === null ? null : metricReaders.visits.read(cached, journey, parts).value;
  if (best !== null && isWithin(best, undefined, atMost))
    return { ...base, holds: true, value: best, found: `${name}: only cache misses reach ${visited}` };
  const isEveryRequest = analyzed.sketch !== null && base.value === 1;
  const visits = base.value ?? 1;
  const demand = itemById(analyzed.report.journeys, journey)?.offeredPerSecond ?? 0;
  if (analyzed.sketch !== null && base.holds === true && visits < 1)
    return { ...base, found: `${name}: only some requests reach ${visited} (${formatRateOf(visits * demand)})` };
  return {
    ...base,
    found: isEveryRequest
      ? `${name}: every request reaches ${visited}`
      : `${name}: ${describeMetricValue(test, base.value ?? null, analyzed.report, visited)}`,
  };
}

/** In a sketch, a replicated database loses no writes unless the candidate chose async replication. */
function assumeSyncReplication(analyzed: AnalyzedDesign, parts: readonly string[]): CheckResult | null {
  const { sketch, design } = analyzed;
  const stores = matchNodes(analyzed, parts);
  if (sketch === null || stores.length === 0) return null;
  const unclear = idsOf(stores).filter((id) => hasUnclearStandby(sketch, id));
  const single = stores.find(({ id }) => sketch.singleIds.has(id) && !unclear.includes(id));
  if (single !== undefined)
    return {
      holds: false,
      at: [single.id],
      found: `${nodeName(design, single.id)} has no replica`,
      isMissing: true,
      cause: `outage ${single.id}`,
    };
  if (stores.some((node) => userSettings(node)["replication"] === "asynchronous")) return null;
  if (unclear.length > 0) return unclearStandbyResult(design, unclear);
  const at = idsOf(stores);
  const names = namesOf(design, at);
  return { holds: true, value: 0, at, found: `No write is lost if replication is synchronous for ${names}` };
}
