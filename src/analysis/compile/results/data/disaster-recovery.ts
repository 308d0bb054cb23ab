import { containersOf, type ResolvedDesign, type ResolvedNode } from "#src/analysis/compile/resolve/resolved-design.ts";
import type { Requirements } from "#src/core/design/document.ts";
import {
  cheapestRecoveryStrategy,
  type DurationRange,
  meetsTarget,
  recoveryStrategies,
} from "#src/core/engine/sizing/recovery-strategies.ts";
import type { NodeReport } from "#src/core/results/analysis-report.ts";
import type { ReplicaReport } from "#src/core/results/data-report.ts";
import type { RecoveryReport, RecoveryStrategy, StoreReport } from "#src/core/results/data-store-report.ts";
import { sumBy } from "#src/core/util/collections.ts";

/**
 * Reports the recovery from an outage of each region that serves traffic. A design with no regions counts as one
 * region.
 */
export function recoveryReports(
  resolved: ResolvedDesign,
  reports: readonly NodeReport[],
  replicas: readonly ReplicaReport[],
  stores: readonly StoreReport[],
): readonly RecoveryReport[] {
  const regionOf = new Map(
    resolved.nodes
      .filter(({ kind }) => !kind.isContainer)
      .map(({ node }) => [
        node.id,
        containersOf(resolved.design.nodes, node).find(({ kind }) => kind === "region")?.id ?? null,
      ]),
  );
  const receivesTraffic = ({ index }: ResolvedNode) => (reports[index]?.demandPerSecond ?? 0) > 0;
  const regions = new Set(resolved.nodes.filter(receivesTraffic).map(({ node }) => regionOf.get(node.id) ?? null));
  const activeRegions = [...regions].filter((region) => region !== null);
  const failingRegions = activeRegions.length > 0 ? activeRegions : stores.length > 0 ? [null] : [];
  return failingRegions.map((region) => {
    const inside = (id: string) => (regionOf.get(id) ?? null) === region;
    const regionStores = stores.filter(({ node, allLost }) => allLost !== null && inside(node));
    const remoteReplicas = new Map(
      regionStores.map(({ node }) => [
        node,
        region === null
          ? []
          : replicas.filter(({ primary, node: replicaId }) => primary === node && !inside(replicaId)),
      ]),
    );
    const isReplicated = regionStores.every(({ node }) => (remoteReplicas.get(node) ?? []).length > 0);
    const configured = region === null ? undefined : resolved.nodeById.get(region)?.settings["recovery"];
    const isConfigured = isStrategy(configured);
    const strategy = isConfigured
      ? configured
      : ((region !== null && isReplicated ? inferStrategy(resolved.nodes, reports, inside) : null) ??
        (regionStores.length > 0 && regionStores.every(({ allLost }) => (allLost?.lossMs ?? null) !== null)
          ? "backup-and-restore"
          : "none"));
    const estimate =
      strategy === "none"
        ? noRecovery
        : estimateRecovery(strategy, regionStores, isReplicated ? [...remoteReplicas.values()] : null);
    // With no region and no backup, the outcome is unknown, so don't compare it with the RTO and RPO.
    const isKnown = region !== null || strategy !== "none";
    return {
      region,
      strategy,
      isStated: isConfigured,
      ...estimate,
      ...checkObjectives(estimate, isKnown ? resolved.design.requirements : {}),
    };
  });
}

const noRecovery = { downMs: null, lossMs: null, lossFrom: null, costClass: 0 } as const;

function isStrategy(configured: unknown): configured is keyof typeof recoveryStrategies {
  return typeof configured === "string" && Object.hasOwn(recoveryStrategies, configured);
}

/**
 * Infers the strategy from the servers in other regions: active-active if they serve traffic and can take the full
 * load, pilot light if there are none, and otherwise warm standby.
 */
function inferStrategy(
  nodes: readonly ResolvedNode[],
  reports: readonly NodeReport[],
  inside: (id: string) => boolean,
): RecoveryStrategy | null {
  const servers = nodes.flatMap(({ kind, node, index }) => {
    const report = reports[index];
    return kind.role === "server" && report !== undefined ? [{ ...report, isElsewhere: !inside(node.id) }] : [];
  });
  const elsewhere = servers.filter(({ isElsewhere }) => isElsewhere);
  const load = sumBy(servers, ({ demandPerSecond }) => demandPerSecond);
  const capacity = sumBy(elsewhere, ({ capacityPerSecond }) => capacityPerSecond ?? 0);
  if (elsewhere.length === 0) return "pilot-light";
  const isServing = elsewhere.some(({ demandPerSecond }) => demandPerSecond > 0);
  return isServing && capacity >= load ? "active-active" : "warm-standby";
}

/** @param remoteReplicas Each data store's replicas in other regions. Null if any data store has none. */
function estimateRecovery(
  strategy: keyof typeof recoveryStrategies,
  regionStores: readonly StoreReport[],
  remoteReplicas: readonly (readonly ReplicaReport[])[] | null,
): Pick<RecoveryReport, "downMs" | "lossMs" | "lossFrom" | "costClass"> {
  const { downMs, lossMs, costClass } = recoveryStrategies[strategy];
  const losses =
    strategy === "backup-and-restore"
      ? regionStores.map(({ allLost }) => allLost?.lossMs ?? null)
      : (remoteReplicas ?? []).map(minLagMs);
  const known = losses.filter((loss) => loss !== null);
  if (strategy !== "backup-and-restore" && remoteReplicas !== null && known.length < losses.length) {
    // Data loss is unbounded if a replica's lag grows without limit.
    return { downMs, lossMs: null, lossFrom: "copies", costClass };
  }
  if (known.length < losses.length || losses.length === 0) {
    const isWithoutData = regionStores.length === 0;
    return { downMs, lossMs: isWithoutData ? { least: 0, most: 0 } : lossMs, lossFrom: "usual", costClass };
  }
  const worst = Math.max(...known);
  return {
    downMs,
    lossMs: { least: worst, most: worst },
    lossFrom: strategy === "backup-and-restore" ? "backups" : "copies",
    costClass,
  };
}

function minLagMs(followers: readonly ReplicaReport[]): number | null {
  const lags = followers.flatMap(({ lagMs }) => (lagMs.p99 === null ? [] : [lagMs.p99]));
  return lags.length === 0 ? null : Math.min(...lags);
}

function checkObjectives(
  estimate: Pick<RecoveryReport, "downMs" | "lossMs">,
  { recoveryTimeObjectiveMs: downMs, recoveryPointObjectiveMs: lossMs }: Requirements,
): Pick<RecoveryReport, "meetsTime" | "meetsLoss" | "cheapestEnough"> {
  const meetsObjective = (time: DurationRange | null, target: number | undefined) =>
    target === undefined ? null : time === null ? false : meetsTarget(time, target);
  return {
    meetsTime: meetsObjective(estimate.downMs, downMs),
    meetsLoss: meetsObjective(estimate.lossMs, lossMs),
    cheapestEnough: cheapestRecoveryStrategy({ downMs, lossMs }),
  };
}
