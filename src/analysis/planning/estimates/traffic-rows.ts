import type { RequiredRates } from "#src/analysis/compile/requirement-estimates.ts";
import type { Requirements } from "#src/core/design/document.ts";
import { bandwidthBitsPerSecond, compoundGrowth } from "#src/core/engine/sizing/traffic-rates.ts";
import { formatDurationMs, formatNumber, formatRateOf } from "#src/core/util/format.ts";
import { formatMaxRate } from "#src/core/util/format-limit.ts";
import type { DesignCapacity } from "./design-capacity.ts";
import {
  byDefinition,
  compareWithMin,
  describeUnset,
  type EstimateGroupSpec,
  type EstimateRowSpec,
  rowsIfSet,
  ruleOfThumb,
} from "./estimate-row.ts";
import {
  type Amount,
  buildFormula,
  derivedTerm,
  formulaNote,
  relabel,
  requirementOrDefault,
  requirementTerm,
} from "./formula.ts";

const formatJourneyRate = (rate: number): string => `journeys total ${formatRateOf(rate)}`;

export function trafficGroup(
  requirements: Requirements,
  rates: RequiredRates | null,
  capacity: DesignCapacity | null,
): EstimateGroupSpec {
  if (rates === null) {
    return {
      title: "Traffic",
      rows: pollingRows(requirements),
      missing: "Set the daily active users and requests per user to estimate request rates.",
    };
  }
  const { dailyActiveUsers = 0, requestsPerUserPerDay = 0, responseBytes, growthPerYear } = requirements;
  const users = requirementTerm("dailyActiveUsers", dailyActiveUsers);
  const requests = requirementTerm("requestsPerUserPerDay", requestsPerUserPerDay);
  const average = derivedTerm("average rate", "rate", rates.averagePerSecond);
  const factor = requirementOrDefault(requirements, "peakFactor");
  const peak = derivedTerm("peak rate", "rate", rates.peakPerSecond);
  return {
    title: "Traffic",
    rows: [
      {
        id: "average-rate",
        title: "Average rate",
        value: average.value,
        unit: "per second",
        ...buildFormula`${users} × ${requests} / 86,400 s`,
      },
      {
        id: "peak-rate",
        title: "Peak rate",
        value: peak.value,
        unit: "per second",
        ...buildFormula`${average} × ${factor}`,
        source: factor.isDefault
          ? `${ruleOfThumb}: peaks are 2× to 3× the average, or 10× for spiky traffic`
          : byDefinition,
        drawn: compareWithMin(capacity?.ratePerSecond ?? null, peak.value, formatJourneyRate),
      },
      ...rowsIfSet(requirements.readsPerWrite, (readsPerWrite) => operationRows(peak, rates, readsPerWrite, capacity)),
      ...rowsIfSet(growthPerYear, (growth) => growthRow(requirements, peak, growth, capacity)),
      ...rowsIfSet(responseBytes, (bytes) => ({
        id: "outgoing-bandwidth",
        title: "Peak response bandwidth",
        value: bandwidthBitsPerSecond(peak.value, bytes),
        unit: "bits per second",
        ...buildFormula`${peak} × ${requirementTerm("responseBytes", bytes)} × 8`,
      })),
      ...pollingRows(requirements),
    ],
    missing: describeUnset(requirements, ["readsPerWrite", "growthPerYear", "responseBytes"]),
  };
}

function operationRows(
  peak: Amount,
  { split }: RequiredRates,
  readsPerWrite: number,
  capacity: DesignCapacity | null,
): readonly EstimateRowSpec[] {
  const { readsPerSecond = 0, writesPerSecond = 0 } = split ?? {};
  const ratio = requirementTerm("readsPerWrite", readsPerWrite);
  const all = relabel(`(${ratio.label} + 1)`, ratio, formatNumber(readsPerWrite + 1));
  return [
    {
      id: "peak-reads",
      title: "Peak reads",
      value: readsPerSecond,
      unit: "per second",
      ...buildFormula`${peak} × ${ratio} / ${all}`,
      drawn: compareWithMin(capacity?.readsPerSecond ?? null, readsPerSecond, formatJourneyRate),
    },
    {
      id: "peak-writes",
      title: "Peak writes",
      value: writesPerSecond,
      unit: "per second",
      ...buildFormula`${peak} / ${all}`,
      drawn: compareWithMin(capacity?.writesPerSecond ?? null, writesPerSecond, formatJourneyRate),
    },
  ];
}

function growthRow(
  requirements: Requirements,
  peak: Amount,
  growthPerYear: number,
  capacity: DesignCapacity | null,
): EstimateRowSpec {
  const years = requirementOrDefault(requirements, "planningYears");
  const value = compoundGrowth(peak.value, growthPerYear, years.value);
  return {
    id: "grown-peak",
    title: years.value === 1 ? "Peak rate in 1 year" : `Peak rate in ${years.text}`,
    value,
    unit: "per second",
    ...buildFormula`${peak} × (1 + ${requirementTerm("growthPerYear", growthPerYear)})^${relabel("years", years, formatNumber(years.value))}`,
    source: "Compound growth",
    drawn: compareWithMin(
      capacity?.maxThroughputPerSecond ?? null,
      value,
      (rate) => `saturates at ${formatMaxRate(rate, { digits: capacity?.limitDigits, loads: [value, peak.value] })}`,
    ),
  };
}

function pollingRows({ connectedUsers, pollEveryMs }: Requirements): readonly EstimateRowSpec[] {
  if (connectedUsers === undefined || pollEveryMs === undefined) return [];
  const delayNote = formulaNote(
    "; push needs one open connection per user instead of these requests",
    `; updates arrive ${formatDurationMs(pollEveryMs / 2)} late on average`,
  );
  return [
    {
      id: "polling-rate",
      title: "Polling request rate",
      value: (connectedUsers * 1000) / pollEveryMs,
      unit: "per second",
      ...buildFormula`${requirementTerm("connectedUsers", connectedUsers)} / ${requirementTerm("pollEveryMs", pollEveryMs)}${delayNote}`,
    },
  ];
}
