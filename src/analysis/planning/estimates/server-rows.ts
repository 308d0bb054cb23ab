import type { RequiredRates } from "#src/analysis/compile/requirement-estimates.ts";
import type { Requirements } from "#src/core/design/document.ts";
import { defaultRequirements } from "#src/core/design/requirements.ts";
import { meanInSystem, recommendedPoolSize, serversByLittle } from "#src/core/engine/sizing/server-count.ts";
import { countAtTarget, recommendInstances, utilizationTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import { formatCount } from "#src/core/util/format.ts";
import type { ConnectionPoolSummary, DesignCapacity } from "./design-capacity.ts";
import {
  compareWithMin,
  describeUnset,
  type EstimateGroupSpec,
  type EstimateRowSpec,
  rowsIfSet,
  ruleOfThumb,
} from "./estimate-row.ts";
import { buildFormula, constantTerm, derivedTerm, inputsOf, relabel, requirementTerm, roundedUp } from "./formula.ts";

export const utilizationTargetTerm = constantTerm("utilization target", "share", utilizationTarget);

export function serverGroup(
  requirements: Requirements,
  rates: RequiredRates | null,
  designCapacity: DesignCapacity | null,
): EstimateGroupSpec {
  const { serverCapacityPerSecond, serviceTimeMs } = requirements;
  const pools = (designCapacity?.pools ?? []).map(poolRow);
  if (rates === null) {
    return { title: "Servers", rows: pools, missing: "Set the users and requests to estimate the server count." };
  }
  const { peakPerSecond } = rates;
  return {
    title: "Servers",
    rows: [
      ...rowsIfSet(serverCapacityPerSecond, (capacity) => capacityRow(peakPerSecond, capacity, designCapacity)),
      ...rowsIfSet(serviceTimeMs, (timeMs) => concurrencyRows(peakPerSecond, timeMs)),
      ...pools,
    ],
    missing: describeUnset(requirements, ["serverCapacityPerSecond", "serviceTimeMs"]),
  };
}

function capacityRow(
  peakPerSecond: number,
  capacityPerSecond: number,
  designCapacity: DesignCapacity | null,
): EstimateRowSpec {
  const busy = peakPerSecond / capacityPerSecond;
  const value = recommendInstances(busy);
  const spares = constantTerm("spare", "count", value - countAtTarget(busy));
  const peak = derivedTerm("peak rate", "rate", peakPerSecond);
  const capacity = requirementTerm("serverCapacityPerSecond", capacityPerSecond);
  return {
    id: "servers-by-capacity",
    title: "Servers",
    value,
    unit: "count",
    ...(spares.value === 0
      ? buildFormula`${peak} / ${capacity} / ${utilizationTargetTerm}${roundedUp}`
      : buildFormula`${peak} / ${capacity} / ${utilizationTargetTerm} + ${spares}${roundedUp}`),
    source: `${ruleOfThumb}: within the utilization target with every server up, and below 100% with one down`,
    drawn: compareWithMin(
      designCapacity?.serverInstances ?? null,
      value,
      (instances) => `${formatCount(instances)} configured`,
    ),
  };
}

function concurrencyRows(peakPerSecond: number, serviceTimeMs: number): readonly EstimateRowSpec[] {
  const busy = meanInSystem(peakPerSecond, serviceTimeMs);
  const rate = derivedTerm("peak rate", "rate", peakPerSecond);
  const time = requirementTerm("serviceTimeMs", serviceTimeMs);
  const inService = { ...derivedTerm("concurrent requests", "number", busy), inputs: inputsOf(rate, time) };
  return [
    {
      id: "in-service",
      title: "Concurrent requests at peak",
      value: busy,
      unit: "count",
      ...buildFormula`${relabel("L = λ", rate)} × ${relabel("W", time)}`,
      source: "Little 1961",
    },
    {
      id: "workers",
      title: "Threads across all servers",
      value: serversByLittle(peakPerSecond, serviceTimeMs, utilizationTarget),
      unit: "count",
      ...buildFormula`${inService} / ${utilizationTargetTerm}${roundedUp}`,
      source: "Little 1961",
    },
  ];
}

/** Compares a database's recommended connection count with the size of one connection pool. */
function poolRow({ edge, storeName, size, cores, instances }: ConnectionPoolSummary): EstimateRowSpec {
  const { storeDisks } = defaultRequirements;
  const coreCount = relabel("cores", derivedTerm("cores in the design", "count", cores));
  const instanceCount = relabel("database instances", derivedTerm("instances in the design", "count", instances));
  return {
    id: `pool-${edge}`,
    title: `Connections to ${storeName}`,
    value: recommendedPoolSize(cores, storeDisks) * instances,
    unit: "count",
    ...buildFormula`(${coreCount} × 2 + ${constantTerm("disks", "count", storeDisks)}) × ${instanceCount}`,
    source: poolSource,
    drawn: { text: `pool of ${formatCount(size)}`, state: "unknown" },
  };
}

export const poolSource = "PostgreSQL wiki, number of database connections";
