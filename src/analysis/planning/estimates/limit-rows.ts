import type { RequiredRates } from "#src/analysis/compile/requirement-estimates.ts";
import type { Requirements } from "#src/core/design/document.ts";
import { adaptiveTimeoutMs, phiOfExponential } from "#src/core/engine/sizing/availability-estimates.ts";
import { serversByLittle } from "#src/core/engine/sizing/server-count.ts";
import { utilizationTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import {
  maxFixedWindowBurst,
  maxTokenBucketRequests,
  slidingWindowCount,
} from "#src/core/engine/sizing/traffic-rates.ts";
import { formatCount, formatDurationMs } from "#src/core/util/format.ts";
import { describeUnset, type EstimateGroupSpec, type EstimateRowSpec, rowsIfSet, ruleOfThumb } from "./estimate-row.ts";
import {
  buildFormula,
  constantTerm,
  derivedTerm,
  formulaNote,
  inputsOf,
  relabel,
  requirementOrDefault,
  requirementTerm,
} from "./formula.ts";
import { utilizationTargetTerm } from "./server-rows.ts";

/** Cassandra's failure detector suspects a node at this phi, with one heartbeat per second. */
const phi = constantTerm("phi", "count", 8);
const heartbeat = constantTerm("heartbeat interval", "time", 1000);

export function limitGroup(requirements: Requirements, rates: RequiredRates | null): EstimateGroupSpec {
  const title = "Limits and timeouts";
  if (rates === null) {
    return {
      title,
      rows: rowsIfSet(requirements.limitRequests, () => limitRows(requirements, 0)),
      missing: "Set the users and requests to estimate rate limits.",
    };
  }
  const { peakPerSecond } = rates;
  return {
    title,
    rows: [
      ...limitRows(requirements, peakPerSecond),
      ...rowsIfSet(requirements.serviceTimeMs, (timeMs) => timeRows(peakPerSecond, timeMs)),
      {
        id: "silence",
        title: "Failure detection time",
        value: (phi.value / phiOfExponential(heartbeat.value, heartbeat.value)) * heartbeat.value,
        unit: "ms",
        formula: "phi = −log₁₀(probability that the heartbeat arrives later)",
        substituted: `${phi.text} / log₁₀ e × ${heartbeat.text}`,
        inputs: inputsOf(phi, heartbeat),
        source: "Hayashibara et al. 2004",
      },
    ],
    missing: describeUnset(requirements, ["serviceTimeMs"]),
  };
}

/** Estimates how many requests three rate-limiting algorithms allow per window. The limit defaults to the peak rate. */
function limitRows(requirements: Requirements, peakPerSecond: number): readonly EstimateRowSpec[] {
  const { limitRequests, lastWindowRequests } = requirements;
  const { value: windowMs, isDefault } = requirementOrDefault(requirements, "limitWindowMs");
  const windowLabel = isDefault ? "1 s" : formatDurationMs(windowMs);
  const allowed =
    limitRequests === undefined
      ? derivedTerm("limit (peak requests per window)", "count", (peakPerSecond * windowMs) / 1000)
      : requirementTerm("limitRequests", limitRequests);
  const limit = relabel("limit", allowed);
  const burst = constantTerm("bucket capacity (10% of the limit)", "count", Math.ceil(allowed.value / 10));
  const last =
    lastWindowRequests === undefined
      ? constantTerm("requests in the previous window", "count", allowed.value)
      : requirementTerm("lastWindowRequests", lastWindowRequests);
  const current = requirementOrDefault(requirements, "windowRequests");
  const elapsed = requirementOrDefault(requirements, "windowPassedRatio");
  const count = slidingWindowCount(current.value, last.value, 1 - elapsed.value);
  return [
    {
      id: "window-edge",
      title: `Max requests in ${windowLabel} with a fixed window`,
      value: maxFixedWindowBurst(allowed.value),
      unit: "count",
      ...buildFormula`2 × ${limit}${formulaNote(", from bursts on both sides of a window boundary")}`,
    },
    {
      id: "sliding-half",
      title: "Remaining quota with a sliding window counter",
      value: Math.max(0, allowed.value - count),
      unit: "count",
      ...buildFormula`${limit} − (${current} + ${last} × (1 − ${elapsed}))${formulaNote("", `; current count: ${formatCount(count)}`)}`,
    },
    {
      id: "bucket-second",
      title: `Max requests in ${windowLabel} with a token bucket`,
      value: maxTokenBucketRequests(burst.value, (allowed.value * 1000) / windowMs, windowMs / 1000),
      unit: "count",
      ...buildFormula`${relabel("bucket capacity", burst)} + ${limit}`,
      source: "Turner 1986",
    },
  ];
}

function timeRows(peakPerSecond: number, serviceTimeMs: number): readonly EstimateRowSpec[] {
  const rate = derivedTerm("peak rate", "rate", peakPerSecond);
  const time = requirementTerm("serviceTimeMs", serviceTimeMs);
  return [
    {
      id: "timeout",
      title: "Initial timeout",
      value: adaptiveTimeoutMs(serviceTimeMs),
      unit: "ms",
      ...buildFormula`${time} × 3`,
      source: `${ruleOfThumb}; latency percentiles from the design's paths are a better basis`,
    },
    {
      id: "partitions",
      title: "Stream partitions needed",
      value: serversByLittle(peakPerSecond, serviceTimeMs, utilizationTarget),
      unit: "count",
      formula: "one partition per required consumer, because extra consumers stay idle",
      substituted: `${rate.text} × ${time.text} / ${utilizationTargetTerm.text}`,
      inputs: inputsOf(rate, time, utilizationTargetTerm),
      source: "Kafka documentation, consumers",
    },
  ];
}
