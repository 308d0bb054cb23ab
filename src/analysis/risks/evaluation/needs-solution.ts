import type { SinglePoint } from "#src/analysis/compile/results/availability/single-points-of-failure.ts";
import { canSpreadErrors } from "#src/analysis/what-if/journey-impact.ts";
import { holdsWhileWaiting, requestRateOf, upstreamNodes } from "#src/core/component-api/rules/node-queries.ts";
import type { DesignFacts, JourneyFacts, NodeFacts } from "#src/core/component-api/rules/rule-facts.ts";
import { sharesOf } from "#src/core/engine/model/journey-outcome.ts";
import { idsOf } from "#src/core/util/collections.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { memoize } from "#src/core/util/memoize.ts";
import type { StructureContext } from "./structural-rule.ts";

/** A smaller relative change is below the two digits that a share is shown with. */
const shareTolerance = 0.005;

/**
 * The structure gives the share of requests that need a component. Exactly those fail during its outage, unless others
 * already do, or something reacts to the errors. Only then does the outage need a solution.
 */
export function needsSolution({ design, analysis }: StructureContext, { node: id, errorRates }: SinglePoint): boolean {
  const survivors = design.journeys.filter((journey) => errorRates.get(journey.id) !== 1);
  if (survivors.length === 0) return false;
  const node = itemById(design.nodes, id);
  const alreadyFails = (row: JourneyFacts): boolean =>
    sharesOf(row.outcome).failed > shareTolerance * totalErrorRate(design, errorRates, row);
  if (node === undefined || survivors.some(alreadyFails)) return true;
  const { model, resolved } = analysis.compiled;
  // With replicas, reads and writes lose different keys. The table uses a request's own shard only if errors can't spread.
  const { partitions, units } = node.metrics;
  if (partitions > 1 && (units > partitions || model.calls.some(canSpreadErrors))) return true;
  const callers = callersOf(node);
  // A caller keeps its thread or connection while it waits to retry, which can starve other journeys.
  if (node.callers.some(({ retries }) => retries > 0) && callers.some(holdsWhileWaiting)) return true;
  const callerIds = new Set(idsOf(callers));
  const calls = model.calls.filter(({ edge }) => callerIds.has(resolved.edges[edge]?.target.node.id ?? ""));
  return calls.some(canSpreadErrors) || isRetriedUpstream(node) || callers.some((caller) => reactsTo(node, caller));
}

const rowsByJourney = memoize((design: DesignFacts) => Map.groupBy(design.journeys, ({ total }) => total.id));

/** A risk quotes a journey's total, so a row's usual failures count even if only its other rows need the node. */
function totalErrorRate(design: DesignFacts, errorRates: SinglePoint["errorRates"], { total }: JourneyFacts): number {
  const rows = (rowsByJourney(design).get(total.id) ?? []).filter(({ id }) => errorRates.has(id));
  const failedPerSecond = requestRateOf({ journeys: rows }, errorRates);
  return rows.length === 0 ? Number.POSITIVE_INFINITY : failedPerSecond / total.offeredPerSecond;
}

function callersOf(node: NodeFacts): readonly NodeFacts[] {
  return [...upstreamNodes(node)].filter((each) => each !== node);
}

/** Whether a request that failed because of the node runs again from an earlier component. */
export function isRetriedUpstream(node: NodeFacts): boolean {
  const calls = callersOf(node).flatMap(({ callers }) => callers);
  return calls.some(({ retries, hedgeAfterMs }) => retries > 0 || hedgeAfterMs !== null);
}

/** Whether the caller moves the node's traffic elsewhere, blocks its own producers, or serves stale data. */
function reactsTo(node: NodeFacts, caller: NodeFacts): boolean {
  return (
    caller.callees.some(({ condition, of }) => condition === "fallback" || of === node.id) ||
    hasBoundedBacklog(caller) ||
    caller.settings["servesStaleOnFailure"] === true
  );
}

export function hasBoundedBacklog({ role, settings }: NodeFacts): boolean {
  return role === "broker" && typeof settings["maxMessages"] === "number";
}
