import type { RequiredRates } from "#src/analysis/compile/requirement-estimates.ts";
import { priceOf } from "#src/analysis/compile/results/cost/cost-items.ts";
import { formatSloValues, sortWorstFirst } from "#src/analysis/metrics/text/format-verdict.ts";
import { meanPrice } from "#src/core/component-api/prices/price.ts";
import { secondsPerMonth } from "#src/core/component-api/prices/resources.ts";
import type { Requirements } from "#src/core/design/document.ts";
import type { PricedResource, Prices } from "#src/core/design/prices.ts";
import { allowedDowntimeMinutes, periodDays } from "#src/core/engine/sizing/availability-estimates.ts";
import type { SloResult } from "#src/core/results/verdict-report.ts";
import { formatDurationMs, formatMoney } from "#src/core/util/format.ts";
import { minuteMs } from "#src/core/util/time-units.ts";
import type { DesignCapacity } from "./design-capacity.ts";
import { type DesignComparison, type EstimateGroupSpec, type EstimateRowSpec, rowsIfSet } from "./estimate-row.ts";
import { buildFormula, derivedTerm, formulaNote, requirementTerm } from "./formula.ts";

export function sloGroup(
  requirements: Requirements,
  rates: RequiredRates | null,
  capacity: DesignCapacity | null,
): EstimateGroupSpec {
  const { availabilityTarget, monthlyBudget, recoveryTimeObjectiveMs, recoveryPointObjectiveMs, responseBytes } =
    requirements;
  return {
    title: "SLOs and budget",
    rows: [
      ...rowsIfSet(availabilityTarget, (availability) => downtimeRow(availability, capacity)),
      ...rowsIfSet(recoveryTimeObjectiveMs, (objectiveMs) => recoveryTimeRow(objectiveMs, capacity)),
      ...rowsIfSet(recoveryPointObjectiveMs, (objectiveMs) =>
        rowsIfSet(rates?.split?.writesPerSecond, (writes) => writesLostRow(objectiveMs, writes)),
      ),
      ...rowsIfSet(monthlyBudget, (budget) => budgetRow(budget, capacity)),
      ...rowsIfSet(responseBytes, (bytes) =>
        rowsIfSet(rates?.averagePerSecond, (average) =>
          deliveryRow(average * secondsPerMonth, bytes, capacity?.prices),
        ),
      ),
    ],
    missing: availabilityTarget === undefined ? "Set the availability SLO to estimate the allowed downtime." : null,
  };
}

/** Compares a value from the design with an upper limit. */
function compareWithMax(
  actual: number | null | undefined,
  max: number,
  text: (actual: number) => string,
): DesignComparison | null {
  return actual == null ? null : { text: text(actual), state: actual <= max ? "enough" : "short" };
}

/** Shows the worst SLO of a type with the result from the design's verdict. */
function sloCell(
  capacity: DesignCapacity | null,
  type: SloResult["type"],
  format: (actual: number, slo: SloResult) => string,
): DesignComparison | null {
  const [worst] = sortWorstFirst((capacity?.slos ?? []).filter((slo) => slo.type === type));
  return worst?.actual == null ? null : { text: format(worst.actual, worst), state: worst.met ? "enough" : "short" };
}

function downtimeRow(availability: number, capacity: DesignCapacity | null): EstimateRowSpec {
  const value = allowedDowntimeMinutes(availability, periodDays.year);
  const monthMs = allowedDowntimeMinutes(availability, periodDays.month) * minuteMs;
  const perMonth = formulaNote("", `; ${formatDurationMs(monthMs)} per month`);
  return {
    id: "allowed-downtime",
    title: "Allowed downtime per year",
    value,
    unit: "minutes a year",
    ...buildFormula`(1 − ${requirementTerm("availabilityTarget", availability)}) × 365.25 days${perMonth}`,
    drawn: sloCell(
      capacity,
      "availability",
      (actual) =>
        `${formatDurationMs(allowedDowntimeMinutes(actual, periodDays.year) * minuteMs, { digits: 2 })} expected`,
    ),
  };
}

function budgetRow(monthlyBudget: number, capacity: DesignCapacity | null): EstimateRowSpec {
  const budget = requirementTerm("monthlyBudget", monthlyBudget);
  return {
    id: "budget",
    title: "Monthly budget",
    value: monthlyBudget,
    unit: "money a month",
    formula: "from the requirements",
    substituted: budget.text,
    inputs: budget.inputs,
    drawn: sloCell(capacity, "budget", (_, slo) => `${formatSloValues(slo).actual} estimated`),
  };
}

function recoveryTimeRow(objectiveMs: number, capacity: DesignCapacity | null): EstimateRowSpec {
  const objective = requirementTerm("recoveryTimeObjectiveMs", objectiveMs);
  const mean = capacity?.meanOutageMinutes ?? null;
  const slowest = compareWithMax(capacity?.slowestRecoveryMs, objectiveMs, (ms) =>
    Number.isFinite(ms) ? `${formatDurationMs(ms)} to full recovery` : "no automatic recovery",
  );
  return {
    id: "back-within",
    title: "Max recovery time (RTO)",
    value: objectiveMs,
    unit: "ms",
    formula:
      "from the requirements; compared with the design's mean outage duration, or its slowest full recovery if that exceeds the RTO",
    substituted: objective.text,
    inputs: objective.inputs,
    drawn:
      slowest ??
      compareWithMax(mean === null ? null : mean * minuteMs, objectiveMs, (ms) => `${formatDurationMs(ms)} on average`),
  };
}

function writesLostRow(objectiveMs: number, writesPerSecond: number): EstimateRowSpec {
  return {
    id: "writes-lost",
    title: "Max lost writes (RPO)",
    value: (writesPerSecond * objectiveMs) / 1000,
    unit: "count",
    ...buildFormula`${derivedTerm("peak writes", "rate", writesPerSecond)} × ${requirementTerm("recoveryPointObjectiveMs", objectiveMs)}`,
  };
}

/** Uses the same prices as the design's cost estimate so that the two agree. */
function deliveryRow(requests: number, responseBytes: number, prices: Prices | undefined): EstimateRowSpec {
  const gigabytes = (requests * responseBytes) / 1e9;
  const mean = (resource: PricedResource, quantity: number) => meanPrice(priceOf(prices, resource), quantity) ?? 0;
  const bytes = derivedTerm("bytes per month", "bytes", requests * responseBytes);
  const millions = derivedTerm("millions of requests", "number", requests / 1e6);
  const pricePerGb = derivedTerm("mean price per GB", "money", mean("delivery-traffic", gigabytes));
  const pricePerMillion = derivedTerm("price per million requests", "money", mean("delivery-request", millions.value));
  const noCdnNote = formulaNote("", `; ${formatMoney(gigabytes * mean("internet-traffic", gigabytes))} without a CDN`);
  return {
    id: "delivery-cost",
    title: "Monthly CDN delivery cost",
    value: gigabytes * pricePerGb.value + millions.value * pricePerMillion.value,
    unit: "money a month",
    ...buildFormula`${bytes} × ${pricePerGb} + ${millions} × ${pricePerMillion}${noCdnNote}`,
    source:
      "This design's prices, as on the Cost page. The textbook $0.02/GB is the list price at petabytes per month. At lower volumes, a CDN reduces latency and server load but saves little money",
  };
}
