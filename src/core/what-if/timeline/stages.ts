import { isAutoSized } from "#src/core/compile/auto-size.ts";
import { autoSizeCounts } from "#src/core/compile/auto-size-counts.ts";
import { replacementMs } from "#src/core/compile/rolling-deployment.ts";
import { defaultEffectAmounts, isTargetedBy, type ScenarioState } from "#src/core/compile/scenario.ts";
import type { Problem, ScenarioEffect } from "#src/core/design/document.ts";
import { sumBy, unique } from "#src/core/util/collections.ts";
import { type Result, succeed } from "#src/core/util/result.ts";
import { hourMs, minuteMs } from "#src/core/util/time-units.ts";
import { detectionTimes, failoverTimes, stateAfter } from "../assess-outage.ts";
import { settleCascade, withFailures } from "../settle-cascade.ts";
import { evaluateVariant, type Variant, type VariantBase, variantOrProblems } from "../variant.ts";
import { steadyCountOf } from "./scaling-fleet.ts";

/** A period in which traffic and failures don't change. Times are from the start of the first effect. */
export interface Stage {
  readonly endMs: number;
  readonly variant: Variant;
  /** The nodes whose failover ended before this stage, and how long it took. */
  readonly failovers?: ReadonlyMap<string, number>;
  /** The nodes whose failed instances still get traffic, and the time that health checks take to remove them. */
  readonly undetected?: ReadonlyMap<string, number>;
  /** The failed instances that an autoscaler hasn't replaced yet. */
  readonly lost?: readonly LostInstances[];
  /** Set if a failover, health check, or replacement ends the stage, so the next one has the same effects. */
  readonly isTransient?: boolean;
}

export interface LostInstances {
  readonly node: string;
  readonly count: number;
  readonly untilMs: number;
}

interface Span {
  readonly effect: ScenarioEffect;
  readonly startMs: number;
  readonly endMs: number;
}

/** Without a duration, a flushed cache is assumed to stay cold for a minute, and any other effect to last an hour. */
export function effectDurationMs({ type, forMs }: ScenarioEffect): number {
  return forMs ?? (type === "cold" ? minuteMs : hourMs);
}

function spansOf(effects: readonly ScenarioEffect[]): readonly Span[] {
  const firstMs = Math.min(...effects.map(({ atMs = 0 }) => atMs));
  return effects.map((effect) => {
    const startMs = (effect.atMs ?? 0) - firstMs;
    return { effect, startMs, endMs: startMs + effectDurationMs(effect) };
  });
}

function activeAt(spans: readonly Span[], atMs: number): readonly Span[] {
  return spans.filter(({ startMs, endMs }) => startMs <= atMs && atMs < endMs);
}

/** Gives each auto-sized component the count that the highest traffic needs. Returns `deployed` if none needs more. */
export function scaledForTraffic(deployed: VariantBase, effects: readonly ScenarioEffect[], load: number): VariantBase {
  const spans = spansOf(effects).filter(({ effect }) => effect.type === "traffic");
  const multipleAt = ({ startMs }: Span): number =>
    activeAt(spans, startMs).reduce((all, { effect }) => all * (effect.amount ?? defaultEffectAmounts.traffic), 1);
  const multiple = Math.max(1, ...spans.map(multipleAt));
  const peak = multiple > 1 && evaluateVariant(deployed, { effects: [{ type: "traffic", amount: multiple * load }] });
  if (!peak) return deployed;
  const { compiled, prepared } = peak;
  const autoSized = compiled.resolved.nodes.filter(({ node, kind }) => isAutoSized(node, kind));
  const grown = [...autoSizeCounts(compiled, prepared, autoSized)].flatMap(([resolved, instances]) => {
    const node = deployed.design.nodes.get(resolved.node.id);
    if (node === undefined || instances <= (resolved.serving?.instances ?? 1)) return [];
    return [[node.id, { ...node, settings: { ...node.settings, instances } }] as const];
  });
  if (grown.length === 0) return deployed;
  return { ...deployed, design: { ...deployed.design, nodes: new Map([...deployed.design.nodes, ...grown]) } };
}

/** Splits the effects at each start, end, failover, and health check. `rest` is the variant of `base` without effects. */
export function* stagesOf(
  base: VariantBase,
  rest: Variant,
  effects: readonly ScenarioEffect[],
): Generator<Result<Stage, readonly Problem[]>> {
  const { resolved } = rest.compiled;
  const spans = spansOf(effects);
  const wasSaturated = (node: string): boolean => rest.loads().some(({ id, saturated }) => id === node && saturated);
  const times = unique(spans.flatMap(({ startMs, endMs }) => [startMs, endMs])).sort((a, b) => a - b);
  for (const [index, endMs] of times.slice(1).entries()) {
    const startMs = times[index] ?? 0;
    const active = activeAt(spans, startMs);
    const change = { effects: active.map(({ effect }) => effect) };
    if (active.length === 0) {
      yield succeed({ endMs, variant: rest });
      continue;
    }
    const during = variantOrProblems(base, change, rest.load);
    if (!during.ok) return yield during;
    const outage = { ...change, scope: "scenario", target: "" } as const;
    const failovers = failoverTimes(resolved, during.value.compiled.state, outage);
    const failedAtMs = Math.max(...active.map((span) => (span.effect.type === "down" ? span.startMs : 0)));
    const { state } = during.value.compiled;
    const lost = lostInstances(rest, state, change.effects, failedAtMs);
    const left = new Map(state.instancesLeft);
    for (const { node, count } of lost) left.set(node, 1 - count / steadyCountOf(rest, node));
    const checks = detectionTimes(during.value, left).filter(([id]) => !rest.compiled.state.instancesLeft.has(id));
    const switches = [...failovers, ...checks]
      .map(([, ms]) => failedAtMs + ms)
      .concat(lost.map(({ untilMs }) => untilMs));
    const ends = unique([...switches.filter((ms) => ms > startMs && ms < endMs), endMs]).sort((a, b) => a - b);
    for (const untilMs of ends) {
      const finished = failovers.filter(([, ms]) => untilMs > failedAtMs + ms);
      const undetected = checks.filter(([, ms]) => untilMs <= failedAtMs + ms);
      const failures = stateAfter(state, finished, undetected);
      const variant =
        finished.length + undetected.length > 0 ? withFailures(during.value, base.catalog, failures) : during.value;
      yield succeed({
        endMs: untilMs,
        variant: settleCascade(variant, base.catalog, wasSaturated)?.variant ?? during.value,
        failovers: new Map(finished),
        undetected: new Map(undetected.map(([id, ms]) => [id, ms])),
        lost: lost.filter((each) => untilMs <= each.untilMs),
        isTransient: untilMs < endMs,
      });
    }
  }
}

function lostInstances(
  rest: Variant,
  { design, down, zoneLosses }: ScenarioState,
  effects: readonly ScenarioEffect[],
  atMs: number,
): readonly LostInstances[] {
  return rest.compiled.resolved.nodes.flatMap(({ node, serving, index }) => {
    if (serving?.autoscaling === undefined || down.has(node.id)) return [];
    const running = steadyCountOf(rest, node.id);
    const { failed = 0, instances = 1 } = zoneLosses?.get(node.id) ?? {};
    const zones = rest.compiled.resolved.placements?.get(index)?.zones.length ?? instances;
    const inZone = failed && Math.max(failed, Math.floor(running / zones));
    const named = sumBy(effects, ({ type, target, amount = 0 }) =>
      type === "down" && isTargetedBy(design, node, target) ? amount : 0,
    );
    const count = Math.min(running, inZone + named);
    const ms = replacementMs(serving, count);
    return count > 0 && ms !== null ? { node: node.id, count, untilMs: atMs + ms } : [];
  });
}

/** Whether a stage adds to the usual load. The margin covers the iteration's tolerance. */
export function isMoreLoad(load: number, usual: number): boolean {
  return load > 1.005 * usual;
}
