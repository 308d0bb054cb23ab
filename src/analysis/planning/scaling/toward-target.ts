import { primaryOf } from "#src/analysis/compile/resolve/replica-reads.ts";
import { instancesOf, type ResolvedNode } from "#src/analysis/compile/resolve/resolved-design.ts";
import { addCache } from "#src/analysis/remedies/add-cache.ts";
import { instancesFor } from "#src/analysis/remedies/add-instances.ts";
import { hasSinglePrimary, holdsData, isSelfManaged, shardsOf } from "#src/analysis/remedies/data-access.ts";
import { addReplicas, addShards } from "#src/analysis/remedies/database-remedies.ts";
import { batchWrites } from "#src/analysis/remedies/defer-writes.ts";
import { lastingRemedy, savesWork } from "#src/analysis/remedies/lasting-remedy.ts";
import { currentMachineSize, resize } from "#src/analysis/remedies/machine-size.ts";
import {
  excessOf,
  isGradual,
  isRemedy,
  membersOf,
  type Need,
  type Offer,
  type Remedy,
} from "#src/analysis/remedies/remedy.ts";
import { firstRemedy, smallCluster } from "#src/analysis/remedies/remedy-catalog.ts";
import type { RemedyContext } from "#src/analysis/remedies/remedy-context.ts";
import { growDisks, storedDataOf } from "#src/analysis/remedies/stored-data.ts";
import type { Trial } from "#src/analysis/remedies/usages.ts";
import { type Fit, keyOf, type Sizer } from "./fit-load.ts";

/** A resize stops at an interim size if the target's is more than this multiple of the current one. */
const maxResize = { today: 4, later: 8 };

/** Returns a sizer that gives each data store its changes from the target, each when the load first needs it. */
export function towardTarget(sizer: Sizer, target: Fit): Sizer {
  return {
    ...sizer,
    choose(context, need, trial) {
      const growth = Math.max(1, target.trial.load / trial.load);
      for (const offer of plannedOffers(context, need, trial, target))
        if (isRemedy(offer) && offer.remaining < 1) return [offer];
      return [lastingRemedy(context, { ...need, growth }, trial) ?? []].flat();
    },
  };
}

/** Yields the target's changes to a data store that the design lacks, from the cheapest to the most disruptive. */
function* plannedOffers(context: RemedyContext, need: Need, trial: Trial, target: Fit): Generator<Offer> {
  const node = context.node(need.node);
  const primary = primaryOf(context.compiled.resolved, node);
  const { nodeById } = target.trial.compiled.resolved;
  const goal = nodeById.get(need.node);
  if (goal === undefined || !holdsData(node)) return;
  const planned = target.applied
    .map(({ remedy }) => remedy)
    .filter((remedy) => membersOf(remedy).some((id) => id === need.node || id === primary.node.id));
  const last = (type: Remedy["type"]): Remedy | undefined => planned.findLast((remedy) => remedy.type === type);
  const shards = shardsOf(nodeById.get(primary.node.id) ?? primary);
  const split = (): Offer => (shards > shardsOf(primary) ? addShards(context, primary, need, shards) : null);

  if (need.resource === "storage") {
    const data = storedDataOf(trial).get(need.node);
    yield data ? growDisks(context, data, need) : null;
    yield split();
  }
  if (need.resource !== "capacity") return;
  if (last("batching")) yield batchWrites(context, primary, node);
  if (planned.some(savesWork)) yield firstRemedy(context, need, savesWork);
  const replicas = last("read-replicas");
  if (replicas && node.kind.role === "cache" && instancesOf(node) < Number(replicas.size)) yield replicas;
  if (last("cache")) yield addCache(context, primary, node);

  // A cluster grows by nodes first, but never beyond the target's count, because no step removes any.
  const isCluster = !hasSinglePrimary(primary) && isSelfManaged(node);
  const maxNodes = isCluster ? Math.max(instancesOf(node), Math.min(instancesOf(goal), smallCluster.nodes)) : 0;
  // Faster disks that the target's shards don't need are a stopgap, which pays only in the first half of the growth.
  const utilization = trial.usages().get(keyOf(need))?.utilization ?? need.utilization;
  const isLate = (trial.load * need.target) / utilization > Math.sqrt(target.trial.load);
  const isStopgap = isLate && !last("units") && isRemedy(split());
  const canGrow = isCluster ? instancesFor(context, node, need).count <= maxNodes : !isStopgap;
  if (canGrow) yield firstRemedy(context, need, isGradual);
  const slack = isCluster ? maxNodes / instancesOf(node) : 1;
  const afterNodes = (offer: Offer): Offer => (isRemedy(offer) ? { ...offer, slack } : offer);

  yield afterNodes(resizeToward(context, node, currentMachineSize(goal), need, trial.load));
  if (replicas) yield addReplicas(context, node, need, replicas.size);
  if (last("queue")) yield afterNodes(batchWrites(context, primary, node));
  yield split();
  if (isCluster) yield firstRemedy(context, { ...need, growth: target.trial.load / trial.load }, isScaleOut);
}

const isScaleOut = (remedy: Remedy): boolean => isGradual(remedy) || remedy.type === "shards";

function resizeToward(context: RemedyContext, node: ResolvedNode, vcpus: number, need: Need, load: number): Offer {
  const current = currentMachineSize(node);
  if (vcpus <= current) return null;
  const factor = vcpus / current;
  const isTooEarly = factor > (load === 1 ? maxResize.today * excessOf(need) : maxResize.later);
  return resize(context, node, isTooEarly ? Math.sqrt(factor) : factor, vcpus);
}
