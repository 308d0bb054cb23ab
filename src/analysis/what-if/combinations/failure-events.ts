import type { PreparedAnalysis } from "#src/analysis/compile/analyze.ts";
import type { ResolvedNode } from "#src/analysis/compile/resolve/resolved-design.ts";
import { nodeFailures, unitReliabilityOf } from "#src/analysis/compile/results/availability/failure-components.ts";
import { commonCauseFailuresOf } from "#src/analysis/compile/results/availability/redundancy-groups.ts";
import { zoneFailures } from "#src/analysis/compile/results/availability/zone-failures.ts";
import type { ScenarioEffect } from "#src/core/design/document.ts";
import { type FailureMetrics, inSeries, kOfNFailureMetrics } from "#src/core/engine/reliability/repairable-units.ts";
import { isNodeOutage, listOutages, type Outage } from "../outage.ts";

export interface RatedFailure extends FailureMetrics {
  readonly effects: readonly ScenarioEffect[];
}

/** A failure that's independent of all others in the availability model. */
export interface FailureEvent extends RatedFailure {
  readonly outage: Outage;
  /** Two instances of the same component. */
  readonly twice?: RatedFailure;
}

/** Lists the instance, component, zone, and region failures that have a failure rate. */
export function listFailureEvents(analysis: PreparedAnalysis): readonly FailureEvent[] {
  const { resolved } = analysis.compiled;
  return listOutages(analysis)
    .filter(isNodeOutage)
    .flatMap((outage) => {
      const node = resolved.nodeById.get(outage.target);
      return node === undefined || outage.scope === "zone"
        ? { outage, effects: outage.effects, ...zoneFailures(resolved, outage.target) }
        : (componentEvent(node, outage) ?? []);
    })
    .filter(({ unavailability, failuresPerHour }) => unavailability > 0 && failuresPerHour > 0);
}

function componentEvent(node: ResolvedNode, outage: Outage): FailureEvent | null {
  const { kind, rawSettings, serving } = node;
  const { scope, target, effects, isLeast } = outage;
  const reliability = kind.reliability(rawSettings);
  const { units, unitsActive = units, partitions = 1, commonCauseShare = 0, basis } = reliability;
  // An SLA covers a whole service or shard, and says nothing about its instances.
  if (basis === "service-level")
    return scope === (partitions > 1 ? "instance" : "part")
      ? { outage, effects, ...nodeFailures(kind, rawSettings).units }
      : null;
  if (!isLeast) {
    const common = commonCauseFailuresOf(node);
    return common && { outage, effects, ...common };
  }
  const independentFraction = scope === "instance" ? 1 - commonCauseShare : 1;
  if (independentFraction === 0) return null;
  const unit = { ...unitReliabilityOf(reliability), mtbfHours: reliability.mtbfHours / independentFraction };
  const failing = (amount: number, among: number, groups = 1): RatedFailure => ({
    effects: [{ type: "down", target, amount }],
    ...inSeries(kOfNFailureMetrics({ ...unit, units: among, needed: among - amount + 1 }), groups),
  });
  const instances = serving?.instances ?? 1;
  // A standby's failure matters only together with another in the same shard.
  const twice = unitsActive < units ? failing(2, units, partitions) : instances > 1 && failing(2, instances);
  return { outage, ...failing(1, instances), ...(twice && { twice }) };
}

/** Two failures start to overlap when either one begins during the other, so the rate is f₁q₂ + f₂q₁. */
export function overlapOf(first: FailureEvent, second: FailureEvent): RatedFailure {
  const fraction = fractionOutside(first.outage, second.outage) * fractionOutside(second.outage, first.outage);
  return {
    effects: [...first.effects, ...second.effects],
    unavailability: fraction * first.unavailability * second.unavailability,
    failuresPerHour:
      fraction * (first.failuresPerHour * second.unavailability + second.failuresPerHour * first.unavailability),
  };
}

/** During a zone outage, only the instances in the other zones can still fail. */
function fractionOutside({ scope, target }: Outage, { zoneLosses }: Outage): number {
  const loss = scope === "instance" ? zoneLosses?.find(({ node }) => node === target) : undefined;
  return loss === undefined || loss.failoverMs !== null ? 1 : 1 - loss.failed / loss.instances;
}
