import type { ComponentKind, ServingSettings } from "#src/core/component-api/kind.ts";
import { serviceTimeMs } from "#src/core/component-api/serving-settings.ts";
import type { ResolvedNode } from "./resolved-design.ts";

/**
 * `work` divides the capacity, `service` multiplies the service time, and `delay` multiplies the remaining latency. If
 * `work` and `service` differ, the concurrency follows from them. `failures` multiplies the failure rate.
 */
export type ScaledQuantity = "work" | "service" | "delay" | "variability" | "failures" | "repairs";

export type NodeScale = { readonly [Quantity in ScaledQuantity]?: number } & {
  /** Values that replace the derived ones. */
  readonly serving?: Partial<ServingSettings>;
};

/** Scales derived values in place. Settings can't, because a configured capacity lifts machine limits and quotas. */
export function withScales(
  nodes: readonly ResolvedNode[],
  scales: ReadonlyMap<string, NodeScale> | undefined,
): readonly ResolvedNode[] {
  if (scales === undefined) return nodes;
  return nodes.map((node) => {
    const scale = scales.get(node.node.id);
    if (scale === undefined) return node;
    const { failures = 1, repairs = 1 } = scale;
    const kind: ComponentKind = {
      ...node.kind,
      serving: (raw) => scaleServing(node.kind.serving(raw), scale),
      reliability: (raw) => {
        const spec = node.kind.reliability(raw);
        return { ...spec, mtbfHours: spec.mtbfHours / failures, mttrMinutes: spec.mttrMinutes * repairs };
      },
    };
    return { ...node, kind, serving: scaleServing(node.serving, scale) };
  });
}

function scaleServing(
  serving: ServingSettings | null,
  { work = 1, service = 1, delay = 1, variability = 1, serving: replaced }: NodeScale,
): ServingSettings | null {
  if (serving === null) return null;
  const serviceMs = serviceTimeMs(serving);
  const speed = {
    capacityPerSecond: serving.capacityPerSecond / work,
    concurrency: Math.max(1, Math.round((serving.concurrency * service) / work)),
  };
  return {
    ...serving,
    ...speed,
    latencyMs: Math.max(serviceTimeMs(speed), serviceMs * service + (serving.latencyMs - serviceMs) * delay),
    variability: serving.variability * variability,
    ...replaced,
  };
}
