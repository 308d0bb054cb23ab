import { sumBy } from "#src/core/util/collections.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import type { ResolvedDesign, ResolvedNode } from "../resolve/resolved-design.ts";

/**
 * Returns the fraction of reads that fail because the file is on another instance's local disk. That instance can
 * belong to this node or to a copy behind the same router. With hashing or sticky sessions, reads always reach the
 * instance that has the file. For an autoscaled node, `instances` defaults to the minimum count.
 */
export function missingFileFraction(
  { incoming, outgoing }: ResolvedDesign,
  node: ResolvedNode,
  instances?: number,
): number {
  const { serving } = node;
  if (serving?.localFileRatio === undefined) return 0;
  const routed = incoming[node.index]?.find(({ source }) => source.kind.role === "router");
  const router = routed?.source;
  const isSticky =
    router?.expectations.hasStickySessions === true || router?.kind.routing(router.rawSettings) === "hash";
  const reachesSameInstance = serving.dispatch === "hash" || (isSticky && serving.dispatch === "default");
  const disks = reachesSameInstance ? 1 : (instances ?? serving.autoscaling?.minInstances ?? serving.instances);
  if (routed === undefined || isSticky || router?.expectations.callsAllTargets === true)
    return serving.localFileRatio * (1 - 1 / disks);
  const weights = sumBy(
    (outgoing[routed.source.index] ?? [])
      .filter(({ copyGroup }) => copyGroup === routed.copyGroup)
      .filter(({ target, calls }) => target.serving?.localFileRatio !== undefined && sameJson(calls, routed.calls)),
    ({ weight }) => weight,
  );
  const fileFraction = weights > 0 ? Math.min(1, routed.weight / weights) : 1;
  return serving.localFileRatio * (1 - fileFraction / disks);
}
