import { isAutoSized } from "#src/analysis/compile/auto-size.ts";
import { instancesPerShardOf, isShardReplica } from "#src/analysis/compile/resolve/replica-sets.ts";
import type { Catalog, ResolvedNode } from "#src/analysis/compile/resolve/resolved-design.ts";
import { maxStorageUse } from "#src/analysis/compile/results/data/growth-report.ts";
import { instancesFor } from "#src/analysis/remedies/add-instances.ts";
import { readersFor } from "#src/analysis/remedies/database-remedies.ts";
import { updateNode } from "#src/analysis/remedies/graph-edits.ts";
import type { ScalableNode } from "#src/analysis/remedies/scalable-nodes.ts";
import { createTrial, resourceKey, type Trial, type Usages } from "#src/analysis/remedies/usages.ts";
import { reportForRules } from "#src/analysis/report/full-report.ts";
import { risksMissingFrom } from "#src/analysis/risks/diff-risks.ts";
import { findRegressions } from "#src/analysis/risks/exceeded-limit.ts";
import { openRisks } from "#src/analysis/risks/open-risks.ts";
import { allRules } from "#src/analysis/risks/risk-search.ts";
import { evaluateVariant, type Variant } from "#src/analysis/what-if/variant.ts";
import { dataDiskBytes } from "#src/core/component-api/deployment/machine-families.ts";
import { configuredReplicas } from "#src/core/component-api/replication.ts";
import { nodeName } from "#src/core/design/names.ts";
import { exceedsTarget, maxSkew, saturates } from "#src/core/engine/sizing/sizing-policy.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { descending, idsOf } from "#src/core/util/collections.ts";
import { formatUtilization } from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { finiteOrNull } from "#src/core/util/numbers.ts";
import { once } from "#src/core/util/once.ts";
import { type Fit, fitLoad, keyOf, meetSlos, missesOf, type Search, type Sizer } from "../scaling/fit-load.ts";
import { findSloMisses, sloKey } from "../scaling/slo-misses.ts";
import type { PlanViolation } from "./instance-plan.ts";

interface InstanceProblem {
  /** Today's design, auto-sized for the planned load. */
  readonly today: Variant;
  /** It has today's counts. */
  readonly before: Variant;
  readonly catalog: Catalog;
  readonly scalable: readonly ScalableNode[];
  readonly maxUtilization: number;
  readonly mayReduce: boolean;
}

interface SizedInstances {
  readonly after: Trial;
  /** By node ID, the constraint that one fewer instance would violate. */
  readonly reasons: ReadonlyMap<string, PlanViolation>;
}

/** Runs the scaling plan's sizer on instance counts alone, and then removes every instance that nothing needs. */
export function* sizeInstances(problem: InstanceProblem): Search<SizedInstances> {
  const { today, before, scalable, mayReduce } = problem;
  const sizer = instanceSizer(problem);
  let after = (yield* sizeWithinReach(sizer, today)).trial;
  const exceededLimit = limitCheckOf(problem, after);
  const reasons = new Map<string, PlanViolation>();
  const countOf = ({ id }: ScalableNode): number => instanceSettingOf(after, id);

  for (const node of scalable.toSorted(descending(countOf))) {
    const { id, instances, fleet } = node;
    const isAuto = isAutoSized(node.node.node, node.node.kind);
    let low = mayReduce ? Math.min(instances, 2) : instances;
    // An auto count can't be lowered, but a trial of one fewer explains why it grew.
    if (isAuto) low = instances > instancesOf(before, id) ? instances - 1 : instances;
    // The policy's count and the one below it usually end the search.
    const expected = Math.min(
      countOf(node),
      fleet.recommend(utilizationOf(after, id), countOf(node), problem.maxUtilization),
    );
    const guesses = [expected, expected - 1, countOf(node) - 1];
    while (low < countOf(node)) {
      yield;
      const count =
        guesses.find((guess) => guess >= low && guess < countOf(node)) ?? Math.floor((low + countOf(node)) / 2);
      const fewer = sizer.evaluate(updateNode(after.design, id, { instances: count }), today.load);
      const violation =
        fewer === null
          ? limitViolation(id, "its other settings would be invalid")
          : (findViolation(problem, sizer, fewer, id) ??
            (count < instances
              ? limitViolation(id, isAuto ? "auto-sizing would add an instance" : exceededLimit(fewer, node))
              : null));
      if (violation !== null) {
        reasons.set(id, violation);
        low = count + 1;
      } else if (fewer !== null) after = fewer;
    }
  }
  return { after, reasons };
}

export function utilizationOf(trial: Trial, id: string): number {
  return trial.usages().get(resourceKey("capacity", id))?.utilization ?? 0;
}

export function instancesOf({ compiled }: Pick<Variant, "compiled">, id: string): number {
  return compiled.resolved.nodeById.get(id)?.serving?.instances ?? 1;
}

/** A replica's count is per shard, and the plan can shard its primary. */
export function instanceSettingOf(variant: Pick<Variant, "compiled">, id: string): number {
  const node = variant.compiled.resolved.nodeById.get(id);
  return node !== undefined && isShardReplica(node) ? instancesPerShardOf(node) : instancesOf(variant, id);
}

/** An SLO can take several times a small count. */
const minPlausibleCount = 25;

/** Returns a sizer whose only remedy is more instances. */
function instanceSizer({ today, catalog, scalable, maxUtilization }: InstanceProblem): Sizer {
  const firstCounts = new Map<string, number>();
  return {
    given: today.design,
    target: maxUtilization,
    relaxed: new Map(),
    waived: new Set(),
    evaluate(design, load) {
      const variant = design === today.design ? today : evaluateVariant({ design, catalog }, {}, load);
      return variant && createInstanceTrial(variant);
    },
    choose(context, need) {
      const { maxInstances } = itemById(scalable, need.node) ?? {};
      if (maxInstances === undefined || need.resource !== "capacity") return [];
      const node = context.node(need.node);
      const { count, remaining } =
        node.kind.role === "replica"
          ? { count: readersFor(context, node, need), remaining: 0 }
          : instancesFor(context, node, need);
      // Far beyond the first estimate, a serial limit or a blocked callee is the problem, not the count.
      const plausible = maxSkew * firstCounts.getOrInsertComputed(need.node, () => Math.max(count, minPlausibleCount));
      const instances = Math.min(count, maxInstances, plausible);
      const helps = remaining < 1 && Number.isFinite(count) && instances > instanceSettingOf(context, need.node);
      return helps ? [context.setting(node, { type: "instances", title: "" }, { instances })] : [];
    },
  };
}

export function createInstanceTrial(variant: Variant): Trial {
  const trial = createTrial(variant);
  return {
    ...trial,
    usages: once(() => withPoolsAsCapacity(trial.usages())),
  };
}

/** Each instance has its own connection pools, so more instances also relieve those. */
function withPoolsAsCapacity(usages: Usages): Usages {
  const merged = new Map([...usages].filter(([, { resource }]) => resource !== "pool" && resource !== "connections"));
  for (const { node, resource, utilization } of usages.values()) {
    const key = resourceKey("capacity", node);
    if (resource === "pool" && utilization > (merged.get(key)?.utilization ?? 0))
      merged.set(key, { id: node, node, resource: "capacity", utilization });
  }
  return merged;
}

/** Sizes a design, and gives up each constraint that instances can't meet so that it doesn't hide the others. */
function* sizeWithinReach(sizer: Sizer, { design, load }: Variant): Search<Fit> {
  const { relaxed, waived, target } = sizer;
  let fit = yield* fitLoad(sizer, { design, applied: [] }, load);
  while (fit.stuck.length > 0) {
    for (const need of fit.stuck) relaxed.set(keyOf(need), Number.POSITIVE_INFINITY);
    fit = yield* fitLoad(sizer, fit, load);
  }
  fit = yield* meetSlos(sizer, fit);
  for (const miss of missesOf(sizer, fit)) waived.add(sloKey(miss));
  // A component that stays above the target must not get any busier.
  for (const [key, { utilization }] of fit.trial.usages())
    if (relaxed.has(key)) relaxed.set(key, Math.max(utilization, target));
  return fit;
}

/** Returns the first constraint that a trial violates after the node `changedId` lost instances. */
function findViolation(
  { scalable }: InstanceProblem,
  { target, relaxed, waived }: Sizer,
  trial: Trial,
  changedId: string,
): PlanViolation | null {
  const nameOf = (id: string): string => nodeName(trial.design, id);
  for (const { id, fleet, maxInstances } of scalable.toSorted(descending((item) => Number(item.id === changedId)))) {
    const [utilization, instances] = [utilizationOf(trial, id), instancesOf(trial, id)];
    const limit = relaxed.get(resourceKey("capacity", id));
    if (exceedsTarget(utilization, limit ?? target))
      return { of: "headroom", node: id, utilization: finiteOrNull(utilization) };
    const withOneDown = fleet.utilizationWithOneDown(utilization, instances);
    if (limit === undefined && instances < maxInstances && saturates(withOneDown)) {
      const subject = id === changedId ? "it" : nameOf(id);
      return limitViolation(
        id,
        `${subject} would need ${formatUtilization(withOneDown)} of its capacity with one ${fleet.zones > 1 ? "zone" : "instance"} down`,
      );
    }
  }
  const [miss] = findSloMisses(trial, trial.solution(), waived);
  if (miss === undefined) return null;
  if (miss.type === "retry-storm")
    return limitViolation(miss.node, `a retry storm would overload ${nameOf(miss.node)}`);
  const { type: of, journey } = miss;
  return of === "latency"
    ? { of, journey, percentile: miss.percentile, ms: miss.targetMs, actualMs: miss.actualMs }
    : { of, journey, target: miss.target, actual: miss.actual };
}

export function limitViolation(node: string, description: string | null): PlanViolation | null {
  return description === null ? null : { of: "limit", node, description };
}

/** Returns a function that describes the replication, memory, storage, connection, or failover limit that a reduction exceeds. */
function limitCheckOf(
  { catalog, maxUtilization }: InstanceProblem,
  sized: Variant,
): (reduced: Variant, changed: ScalableNode) => string | null {
  const limitRules = new Set(idsOf(allRules(catalog).filter((rule) => rule.limitsScaleIn)));
  const reportOf = ({ analysis, load }: Variant) => reportForRules(analysis, catalog, load, limitRules);
  const sizedReport = once(() => reportOf(sized));
  return (reduced, { id, node }) => {
    const [count, replicas] = [instancesOf(reduced, id), replicationFactorOf(node)];
    if (count < replicas) return `it would have fewer instances than its replication factor of ${replicas}`;
    const [before, after] = [sizedReport(), reportOf(reduced)];
    const [oldUse, use] = [diskUseOf(before, node, instancesOf(sized, id)), diskUseOf(after, node, count)];
    if (use > Math.max(maxStorageUse, oldUse * (1 + 1e-6)))
      return `its data would need ${formatUtilization(use)} of its disks`;
    const risks = openRisks(after.risks).filter(({ rule }) => limitRules.has(rule));
    const [added] = risksMissingFrom(before.risks, risks);
    const [limit] = findRegressions(sized.design, { before, after }, maxUtilization);
    return limit ?? (added === undefined ? null : `the design would have a new risk: ${added.title}`);
  };
}

/** The configured number of replicas. The models cap it at the instance count, so no metric reveals a lost one. */
function replicationFactorOf({ kind, rawSettings, settings }: ResolvedNode): number {
  return Math.max(kind.quorum(rawSettings)?.replicas ?? 1, configuredReplicas(settings));
}

/** Returns the fraction of the disks that the data needs, or 0 if their size is unknown. Local disks can't grow. */
function diskUseOf({ data }: AnalysisReport, { node, kind, rawSettings }: ResolvedNode, instances: number): number {
  const store = data.growth.stores.find((each) => each.node === node.id);
  const diskBytes = store?.diskBytes ?? instances * dataDiskBytes(kind.deployment(rawSettings)?.machine ?? null);
  return store && diskBytes > 0 ? Math.max(store.storedBytes, store.bytesAtHorizon ?? 0) / diskBytes : 0;
}
