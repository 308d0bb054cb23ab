import { catalog } from "#library/catalog.ts";
import type { CompiledDesign } from "#src/analysis/compile/compile-design.ts";
import { measuredOutcome } from "#src/analysis/compile/simulation/measured-outcome.ts";
import { planSimulation } from "#src/analysis/compile/simulation/simulation-plan.ts";
import { seriesPoints } from "#src/analysis/compile/simulation/simulation-series.ts";
import { timelineOf } from "#src/analysis/compile/simulation/simulation-timeline.ts";
import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import { sharesOf } from "#src/core/engine/model/journey-outcome.ts";
import type { TimedEffect } from "#src/core/engine/simulation/plan.ts";
import type { ReplicationRecord } from "#src/core/engine/simulation/replication-record.ts";
import { InteractiveRun } from "#src/core/engine/simulation/results/interactive-run.ts";
import { sum, sumBy } from "#src/core/util/collections.ts";
import { type JourneySample, maxExerciseMs, type NodeSample, type Sample, tickMs } from "./on-call-types.ts";

/** A simulation that advances in fixed time steps (ticks) and supports injecting and clearing faults. */
export class IncidentSimulation {
  private readonly compiled: CompiledDesign;
  private readonly watched: InteractiveRun;
  private readonly activeEffects = new Map<string, readonly TimedEffect[]>();
  private last: ReplicationRecord | null = null;
  private ticks = 0;

  /** Throws if the design can't be simulated. */
  constructor(design: Design, load: number, seed: number) {
    const options = { load, seed, durationMs: maxExerciseMs, warmUpMs: 0, intervalMs: tickMs, scenario: null };
    const planned = planSimulation(design, catalog, { ...options, tracedRequests: 0, mayEmptyCaches: true });
    if (!planned.ok) throw new Error(planned.problem[0]?.message);
    this.compiled = planned.value.compiled;
    this.watched = new InteractiveRun(planned.value.plan);
  }

  get inFlight(): number {
    return this.watched.inFlight;
  }

  /** Applies an effect until `end` is called with the same key. */
  begin(key: string, effect: ScenarioEffect): void {
    const timed = timelineOf(this.compiled.resolved, { id: "", effects: [{ ...effect, atMs: this.watched.timeMs }] });
    if (!timed.ok) return;
    this.activeEffects.set(key, timed.value);
    for (const one of timed.value) this.watched.disturb(one);
  }

  end(key: string): void {
    const ended = this.activeEffects.get(key) ?? [];
    this.activeEffects.delete(key);
    for (const one of ended) this.watched.recover(one);
    // The simulator clears all effects of one type on a node together, so reapply any that are still active.
    const keyOf = (one: TimedEffect) => `${one.type} ${"node" in one ? one.node : ""}`;
    const clearedKeys = new Set(ended.map(keyOf));
    for (const one of [...this.activeEffects.values()].flat())
      if (clearedKeys.has(keyOf(one))) this.watched.disturb({ ...one, startMs: this.watched.timeMs });
  }

  tick(): Sample {
    this.ticks += 1;
    while (!this.watched.advance(this.ticks * tickMs, 1_000_000));
    const [before, record] = [this.last, this.watched.record()];
    this.last = record;
    const [point] = seriesPoints(this.compiled, [record], this.ticks - 1);
    const delta = (read: (totals: ReplicationRecord) => number | undefined): number =>
      (read(record) ?? 0) - ((before && read(before)) ?? 0);
    const nodeSamples = new Map<string, NodeSample>();
    for (const [index, { id, utilization, queueLength, hitRatio }] of point?.nodes.entries() ?? []) {
      const arrivals = delta(({ nodes }) => nodes[index]?.arrivals);
      const visits = delta(({ nodes }) => nodes[index]?.residenceMs.total);
      const failures = delta(({ nodes }) => sum(nodes[index]?.failedByCause ?? []));
      // Timeouts of outgoing calls count as this node's errors. Errors that a downstream node returns don't.
      const calls = this.compiled.resolved.edges.filter(({ source }) => source.index === index);
      const timeouts = sumBy(calls, (call) => delta(({ edges }) => edges[call.index]?.timeouts));
      nodeSamples.set(id, {
        perSecond: (arrivals * 1000) / tickMs,
        use: utilization,
        errors: arrivals === 0 ? null : Math.min(1, Math.max(timeouts, failures) / arrivals),
        waits: visits === 0 ? null : delta(({ nodes }) => nodes[index]?.residenceMs.sum) / visits,
        queue: queueLength,
        unanswered: arrivals === 0 ? null : 1 - delta(({ nodes }) => nodes[index]?.completed) / arrivals,
        hitRatio,
      });
    }
    const journeys = new Map<string, JourneySample>();
    for (const journey of point?.journeys ?? []) {
      const isStuck = journey.completedPerSecond === 0 && journey.offeredPerSecond >= 1;
      const outcome = measuredOutcome(journey, isStuck ? journey.offeredPerSecond : 0);
      journeys.set(journey.id, {
        errorRate: outcome === null ? 0 : sharesOf(outcome).failed,
        p99Ms: journey.latencyMs.p99,
      });
    }
    return { journeys, nodes: nodeSamples };
  }
}
