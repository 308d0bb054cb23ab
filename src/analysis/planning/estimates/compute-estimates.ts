import { requiredRates } from "#src/analysis/compile/requirement-estimates.ts";
import type { Requirements } from "#src/core/design/document.ts";
import { cacheGroup } from "./cache-rows.ts";
import { dataGroup } from "./data-rows.ts";
import { databaseGroup } from "./database-rows.ts";
import type { DesignCapacity } from "./design-capacity.ts";
import { completeGroup, type EstimateGroup } from "./estimate-row.ts";
import { idGroup } from "./id-rows.ts";
import { limitGroup } from "./limit-rows.ts";
import { serverGroup } from "./server-rows.ts";
import { sloGroup } from "./slo-rows.ts";
import { trafficGroup } from "./traffic-rows.ts";

/**
 * Computes back-of-the-envelope estimates from the requirements. Each row has a formula, inputs, a source, and the
 * design's value for comparison. The estimates are orders of magnitude and, unlike the analysis, ignore queueing.
 * @param capacity null if the design is empty or invalid
 */
export function computeEstimates(
  requirements: Requirements,
  capacity: DesignCapacity | null,
): readonly EstimateGroup[] {
  const rates = requiredRates(requirements);
  const data = dataGroup(requirements, rates, capacity);
  const shards = data.rows.filter(({ id }) => id.startsWith("shards-by-")).map(({ value }) => value);
  return [
    trafficGroup(requirements, rates, capacity),
    data,
    databaseGroup(requirements, shards.length === 0 ? null : Math.max(...shards)),
    serverGroup(requirements, rates, capacity),
    cacheGroup(requirements, rates, capacity),
    idGroup(requirements),
    limitGroup(requirements, rates),
    sloGroup(requirements, rates, capacity),
  ].map(completeGroup);
}
