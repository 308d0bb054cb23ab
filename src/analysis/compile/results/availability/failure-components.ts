import type { ResolvedDesign, ResolvedNode } from "#src/analysis/compile/resolve/resolved-design.ts";
import { replicationModeOf } from "#src/core/component-api/deployment/replication-table.ts";
import type { ComponentKind, ReliabilitySpec } from "#src/core/component-api/kind.ts";
import { standbysForAllKeys } from "#src/core/component-api/rules/fixes.ts";
import type { FailureComponent } from "#src/core/engine/model/reliability.ts";
import { withCommonCause } from "#src/core/engine/reliability/common-cause-failures.ts";
import {
  eitherDown,
  type FailureMetrics,
  failoverMetrics,
  inSeries,
  kOfNFailureMetrics,
} from "#src/core/engine/reliability/repairable-units.ts";
import { clusterSize } from "#src/core/engine/sizing/sizing-policy.ts";
import { hourMs } from "#src/core/util/time-units.ts";
import { averageOverZones, type ZoneShare, zoneSharesOf } from "./zone-failures.ts";

const minutesPerHour = 60;

/** Downtime from a node's own failures: too few instances are up, or a failover is in progress. */
interface NodeFailures {
  /** Instance failures and failovers combined. */
  readonly metrics: FailureMetrics;
  readonly units: FailureMetrics;
  readonly failover: { readonly metrics: FailureMetrics; readonly hours: number } | null;
}

export function unitReliabilityOf({ mtbfHours, mttrMinutes }: ReturnType<ComponentKind["reliability"]>) {
  return { mtbfHours, mttrHours: mttrMinutes / minutesPerHour };
}

/** Returns the time to repair a failure that a provider can't fix by replacing one instance, such as lost storage. */
export function fullRepairMinutesOf(kind: ComponentKind, rawSettings: unknown): number {
  const { replacementMinutes } = kind.deployment(rawSettings)?.hosting ?? {};
  const isSet = typeof rawSettings === "object" && rawSettings !== null && "mttrMinutes" in rawSettings;
  const isReplacementTime = replacementMinutes !== undefined && !isSet;
  return kind.reliability(isReplacementTime ? undefined : rawSettings).mttrMinutes;
}

/** Whether a partitioned node counts as down if any of its keys is unavailable, or only if one given key is. */
export type KeyScope = "any-key" | "one-key";

function reliabilityIn(scope: KeyScope, kind: ComponentKind, rawSettings: unknown): ReliabilitySpec {
  const reliability = kind.reliability(rawSettings);
  if (scope === "any-key") return reliability;
  if (kind.partitioning(rawSettings)?.replicationFactor !== 1) return { ...reliability, partitions: 1 };
  // The key is on one instance. Its shard's standbys are almost always free to replace that instance.
  const { units, unitsActive = units } = reliability;
  const unitsNeeded = 1 + reliability.unitsNeeded - unitsActive;
  return { ...reliability, partitions: 1, units: 1 + units - unitsActive, unitsActive: 1, unitsNeeded };
}

/**
 * Computes a node's failure metrics from its component type's reliability model. The settings must be valid.
 * @param quorum Defaults to the larger of the read and write quorums.
 */
export function nodeFailures(
  kind: ComponentKind,
  rawSettings: unknown,
  scope: KeyScope = "any-key",
  zones: readonly ZoneShare[] = [],
  quorum?: number,
): NodeFailures {
  const reliability = { ...reliabilityIn(scope, kind, rawSettings), ...(quorum && { unitsNeeded: quorum }) };
  const unit = unitReliabilityOf(reliability);
  const { partitions = 1 } = reliability;
  // With an MTTR of 0, the node is never down.
  if (unit.mttrHours === 0) {
    const never = { unavailability: 0, failuresPerHour: 0 };
    return { metrics: never, units: never, failover: null };
  }
  // An SLA covers the whole service, so its instances don't count as independent redundancy.
  if (reliability.basis === "service-level") {
    const serviceMetrics = inSeries(kOfNFailureMetrics({ units: 1, needed: 1, ...unit }), partitions);
    return { metrics: serviceMetrics, units: serviceMetrics, failover: null };
  }
  const { unitsNeeded: needed, commonCauseShare = 0 } = reliability;
  const spares = reliability.units - needed;
  const commonMttrHours = fullRepairMinutesOf(kind, rawSettings) / minutesPerHour;
  const group = averageOverZones(zones, spares, (left) =>
    withCommonCause({ units: needed + left, needed, ...unit }, commonCauseShare, commonMttrHours),
  );
  const units = inSeries(group, partitions);
  const times = kind.failover(rawSettings);
  const active = reliability.unitsActive ?? reliability.units;
  if (times === null || active >= reliability.units) return { metrics: units, units, failover: null };
  const hours = (times.detectionMs + times.promotionMs) / hourMs;
  const activeUnitFailures = kOfNFailureMetrics({
    ...unit,
    units: active,
    needed: Math.min(active, reliability.unitsNeeded),
  });
  const causes = zones
    .filter((zone) => zone.units <= spares && active - zone.active < Math.min(active, needed))
    .reduce(eitherDown, activeUnitFailures);
  const failover = inSeries(failoverMetrics(causes, hours), partitions);
  return { metrics: eitherDown(units, failover), units, failover: { metrics: failover, hours } };
}

/**
 * Returns the availability and failure rate of each node and container. A container's failure takes down everything
 * inside it. A node that is down in the scenario has an availability of 0.
 */
export function failureComponents(
  resolved: ResolvedDesign,
  down: ReadonlySet<string>,
  scope: KeyScope,
): readonly FailureComponent[] {
  return resolved.nodes.map((each) => {
    const { node, kind, rawSettings } = each;
    if (down.has(node.id)) return failureComponentOf(node.id, { unavailability: 1, failuresPerHour: 0 });
    return failureComponentOf(node.id, nodeFailures(kind, rawSettings, scope, zoneSharesOf(resolved, each)).metrics);
  });
}

export function failureComponentOf(id: string, { unavailability, failuresPerHour }: FailureMetrics): FailureComponent {
  return { id, availability: 1 - unavailability, unavailability, failuresPerHour };
}

/** The effect of adding instances or a standby to a node. */
interface AddedUnit {
  readonly node: ResolvedNode;
  readonly setting: "instances" | "standbys";
  /** The number of instances or standbys after the addition. */
  readonly count: number;
  readonly failures: NodeFailures;
}

/**
 * Adds a standby if the component type supports standbys, or else an instance. A broker grows to a whole cluster.
 * A primary that needs a majority gets two standbys. Returns null if neither can be added,
 * or if a provider's SLA covers the node, because a provider outage affects all
 * instances.
 */
export function withExtraUnit(resolved: ResolvedDesign, node: ResolvedNode): AddedUnit | null {
  const { kind, rawSettings, settings } = node;
  const has = (name: string): boolean => kind.form.some((field) => field.name === name);
  const setting = has("standbys")
    ? "standbys"
    : has("instances") && kind.fixedInstances === undefined
      ? "instances"
      : null;
  if (kind.reliability(rawSettings).basis === "service-level") return null;
  const currentCount = setting === null ? null : settings[setting];
  if (setting === null || typeof currentCount !== "number") return null;
  const mode = replicationModeOf(settings);
  if (mode === "none") return null;
  const isCluster = kind.role === "broker" && setting === "instances";
  const minStandbys = mode === "majority" && setting === "standbys" && settings["instances"] === 1 ? 2 : 0;
  const added = setting === "standbys" ? standbysForAllKeys(kind.id, settings, kind.reliability(rawSettings)) : 1;
  const count = isCluster ? clusterSize(currentCount + 1) : Math.max(minStandbys, currentCount + added);
  const changed = { ...(typeof rawSettings === "object" ? rawSettings : null), [setting]: count };
  if (kind.check(changed).length > 0) return null;
  return {
    node,
    setting,
    count,
    failures: nodeFailures(kind, changed, "any-key", zoneSharesOf(resolved, node)),
  };
}
