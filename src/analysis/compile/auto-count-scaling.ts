import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import { prepareModel } from "#src/core/engine/solve/prepare-model.ts";
import { appendTo, unique } from "#src/core/util/collections.ts";
import { once } from "#src/core/util/once.ts";
import { isAutoSized, withAutoSizes } from "./auto-size.ts";
import { autoSizeCounts } from "./auto-size-counts.ts";
import { compileDesign } from "./compile-design.ts";
import type { Catalog, ResolvedNode } from "./resolve/resolved-design.ts";
import { replacementMs } from "./rolling-deployment.ts";
import { applyEffects, type ScenarioState } from "./scenario.ts";

/** The default reaction time plus the default startup time of an autoscaling policy. */
export const assumedScalingMs = 60_000;

/** An auto count is `count` from `atMs` on. */
export interface ScalingStep {
  readonly atMs: number;
  readonly count: number;
}

export interface AutoCountScaling {
  /** The design with each node's highest count. It's the given design if no count rises. */
  readonly design: Design;
  /** By node ID, in rising order. */
  readonly steps: ReadonlyMap<string, readonly ScalingStep[]>;
}

/**
 * Sizes the auto-sized components for the load at the start of each effect. The new instances serve after the scaling
 * delay, and stay. The timeline and the simulator both follow these steps.
 * @param state a design from `withAutoSizes`, before the effects
 */
export function scaleAutoCounts(
  state: ScenarioState,
  catalog: Catalog,
  effects: readonly ScenarioEffect[],
  load: number,
): AutoCountScaling {
  const { design } = state;
  // The load becomes a traffic effect, so it must not apply twice.
  const { sizingLoad: _, ...atPeak } = design;
  const countsUnder = (active: readonly ScenarioEffect[]): ReadonlyMap<string, number> => {
    const applied = applyEffects({ ...state, design: atPeak }, [...active, { type: "traffic", amount: load }], catalog);
    if (!applied.ok) return new Map();
    // With fewer zones, the sizing policy would add spares for a second zone outage.
    const compiled = compileDesign(atPeak, catalog, { ...applied.value, downZones: state.downZones ?? new Set() });
    const prepared = compiled.ok ? prepareModel(compiled.value.model) : compiled;
    if (!compiled.ok || !prepared.ok) return new Map();
    const nodes = compiled.value.resolved.nodes.filter(({ node, kind }) => isAutoSized(node, kind));
    return new Map([...autoSizeCounts(compiled.value, prepared.value, nodes)].map(([{ node }, n]) => [node.id, n]));
  };
  const usual = once(() => countsUnder([]));
  const nodes = new Map(design.nodes);
  const steps = new Map<string, ScalingStep[]>();
  const hasAutoCounts = [...nodes.values()].some(({ guessed }) => guessed?.["instances"] !== undefined);
  for (const startMs of unique(hasAutoCounts ? effects.map(({ atMs = 0 }) => atMs) : []).sort((a, b) => a - b)) {
    const active = effects.filter(({ atMs = 0, forMs = Infinity }) => atMs <= startMs && startMs < atMs + forMs);
    for (const [id, count] of countsUnder(active)) {
      const node = nodes.get(id);
      // An effect doesn't relieve an overload that it has nothing to do with.
      if (!node || count <= Number(node.settings?.["instances"]) || count <= (usual().get(id) ?? 0)) continue;
      nodes.set(id, { ...node, settings: { ...node.settings, instances: count } });
      appendTo(steps, id, { atMs: startMs + assumedScalingMs, count });
    }
  }
  return { design: steps.size === 0 ? design : withAutoSizes({ ...design, nodes }, catalog), steps };
}

/** Returns an auto count at a time, given its count before the effects. */
export function countAt(steps: readonly ScalingStep[] | undefined, timeMs: number, from: number): number {
  return steps?.findLast(({ atMs }) => atMs <= timeMs)?.count ?? from;
}

/** Returns the time until a node's failed instances are replaced, or null if they stay down. */
export function replacedAfterMs({ node, kind, serving }: ResolvedNode, failed: number): number | null {
  if (!isAutoSized(node, kind)) return replacementMs(serving, failed);
  return failed < (serving?.instances ?? 1) && kind.partitioning(node.settings) === null ? assumedScalingMs : null;
}
