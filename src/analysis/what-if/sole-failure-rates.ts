import { applyEffects } from "#src/analysis/compile/scenario.ts";
import type { ScenarioEffect } from "#src/core/design/document.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import type { Solution } from "#src/core/engine/model/solution.ts";
import { solveModel } from "#src/core/engine/solve/solve-model.ts";
import { descending, sumBy, unique } from "#src/core/util/collections.ts";
import { once } from "#src/core/util/once.ts";
import { required } from "#src/core/util/required.ts";
import type { Baseline } from "./baseline.ts";
import type { Outage } from "./outage.ts";
import { journeyGroupsOf } from "./scenario-analysis.ts";
import { evaluateVariant, type Variant } from "./variant.ts";

export type Deployment = Pick<Baseline, "analysis" | "catalog" | "load">;

/** Returns the requests per second that fail. */
export function failedPerSecondOf(variant: Variant | null): number {
  return sumBy(variant?.solution().journeys ?? [], failuresOf);
}

const failuresOf = (journey: Solution["journeys"][number]): number =>
  journey.outcome?.failedPerSecond ?? journey.offeredPerSecond;

/** Above this size, only the journeys through a component are solved. Otherwise, the time would be quadratic. */
const maxWholeNodes = 60;

/**
 * Returns a function that solves the design with only one component's failures among the effects, before any failover.
 * Each component takes one solution.
 */
export function soleFailureRates(
  { analysis, catalog, load }: Deployment,
  effects: readonly ScenarioEffect[],
): (id: string) => number {
  const { state: usual, resolved, model } = analysis.compiled;
  const usualJourneys = once(() => solveModel(analysis.prepared, load, { details: false }).journeys);
  const applied = once(() => applyEffects(usual, effects, catalog));
  const byOwner = once(() => Map.groupBy(resolved.nodes, ({ node }) => ownerId(node.id)));
  const rates = new Map<string, number>();
  return (id) =>
    rates.getOrInsertComputed(id, () => {
      const during = applied();
      if (!during.ok) throw new Error(during.problem.message);
      const { design, down, instancesLeft, failedInstances, zoneLosses } = during.value;
      const own = byOwner().get(ownerId(id)) ?? [];
      const ownIds = unique([ownerId(id), ...own.map(({ node }) => node.id)]);
      const merge = <Value>(before?: ReadonlyMap<string, Value>, after?: ReadonlyMap<string, Value>) => {
        const merged = new Map(before);
        for (const key of ownIds) {
          const value = after?.get(key);
          if (value !== undefined) merged.set(key, value);
        }
        return merged;
      };
      const subdesign =
        resolved.nodes.length > maxWholeNodes
          ? journeyGroupsOf(analysis).subdesignThrough(own.map(({ index }) => index))
          : usual.design;
      const scenario = {
        ...usual,
        design: { ...subdesign, nodes: merge(subdesign.nodes, design.nodes) },
        down: new Set([...usual.down, ...ownIds.filter((key) => down.has(key))]),
        instancesLeft: merge(usual.instancesLeft, instancesLeft),
        failedInstances: merge(usual.failedInstances, failedInstances),
        zoneLosses: merge(usual.zoneLosses, zoneLosses),
      };
      const elsewhere = sumBy(model.journeyIds, (journey, index) =>
        subdesign.journeys.has(journey) ? 0 : failuresOf(required(usualJourneys()[index], "journey")),
      );
      return elsewhere + failedPerSecondOf(evaluateVariant({ design: scenario.design, catalog, scenario }, {}, load));
    });
}

/** Moves the components that a zone outage stops to the front of its losses, most failed requests first. */
export function withRankedLosses(outage: Outage, failedBy: (id: string) => number): Outage {
  const { zoneLosses } = outage;
  if (zoneLosses === undefined) return outage;
  const stopped = zoneLosses.filter(({ isStopped }) => isStopped).sort(descending(({ node }) => failedBy(node)));
  return { ...outage, zoneLosses: unique([...stopped, ...zoneLosses]) };
}
