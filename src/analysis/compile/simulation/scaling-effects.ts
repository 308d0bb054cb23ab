import type { Design } from "#src/core/design/document.ts";
import type { TimedEffect } from "#src/core/engine/simulation/plan.ts";
import { ascending } from "#src/core/util/collections.ts";
import { type AutoCountScaling, assumedScalingMs, countAt, replacedAfterMs } from "../auto-count-scaling.ts";
import type { ResolvedDesign } from "../resolve/resolved-design.ts";
import type { NodeScale } from "../resolve/scaled-nodes.ts";

const startUpMs = assumedScalingMs / 2;

/** Gives each auto count that rises an autoscaling policy. With a target of 100%, only its schedule adds instances. */
export function assumedPolicies(sized: Design, { steps }: AutoCountScaling): ReadonlyMap<string, NodeScale> {
  return new Map(
    [...steps].map(([id, own]) => {
      const minInstances = Number(sized.nodes.get(id)?.settings?.["instances"]);
      const maxInstances = countAt(own, Infinity, minInstances);
      const autoscaling = { minInstances, maxInstances, targetUtilization: 1, metricWindowMs: startUpMs, startUpMs };
      return [id, { serving: { instances: minInstances, autoscaling } }];
    }),
  );
}

/** Schedules the steps of the auto counts, and ends each instance failure when its replacement serves. */
export function withScaling(
  timeline: readonly TimedEffect[],
  resolved: ResolvedDesign,
  { steps }: AutoCountScaling,
): readonly TimedEffect[] {
  const replaced = timeline.map((effect) => {
    if (effect.type !== "down" || effect.instances === null) return effect;
    const { startMs, endMs, zoneOutage } = effect;
    const node = resolved.nodes[effect.node];
    const afterMs = node && replacedAfterMs(node, effect.instances);
    if (!node?.serving || !afterMs) return effect;
    const running = countAt(steps.get(node.node.id), startMs, 0);
    const instances = Math.max(effect.instances, zoneOutage ? Math.floor(running / zoneOutage.zones) : 0);
    return { ...effect, instances, endMs: Math.min(endMs ?? Infinity, startMs + afterMs) };
  });
  const scheduled = resolved.nodes.flatMap(({ node: { id }, index: node }) =>
    (steps.get(id) ?? []).map(
      ({ atMs, count }): TimedEffect => ({
        type: "scale",
        node,
        instances: count,
        startMs: atMs - startUpMs,
        endMs: null,
      }),
    ),
  );
  return [...replaced, ...scheduled].sort(ascending(({ startMs }) => startMs));
}
