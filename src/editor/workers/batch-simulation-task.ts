import type { Catalog } from "#src/core/compile/resolve/resolved-design.ts";
import { seriesPoints } from "#src/core/compile/simulation/simulation-series.ts";
import type { Problem } from "#src/core/design/document.ts";
import { Replications } from "#src/core/engine/simulation/results/replications.ts";
import type { RunPhase } from "#src/core/engine/simulation/results/run-phases.ts";
import { type DesignRun, planDesignRun, reportDesignRun } from "#src/core/metrics/simulation/simulate-design.ts";
import type { SeriesPoint } from "#src/core/results/simulation-report.ts";
import { type Result, succeed } from "#src/core/util/result.ts";
import type { SimulationMessage, SimulationWorkerMessage } from "./simulation-protocol.ts";
import { type SimulationTask, SliceSize } from "./simulation-task.ts";

const progressIntervalMs = 200;

/**
 * Runs one worker's share of a simulation's repetitions (replications). After each warm-up or measurement phase, it
 * waits for the main thread to start the next.
 */
export class BatchSimulationTask implements SimulationTask {
  private readonly run: DesignRun;
  private readonly replications: Replications;
  private readonly post: (message: SimulationWorkerMessage) => void;
  private readonly nowMs: () => number;
  private readonly slice = new SliceSize();
  private phase: RunPhase | null = null;
  private isPaused = false;
  private lastProgressMs = Number.NEGATIVE_INFINITY;
  /** True only for the worker that runs the simulation's first repetition, which sends the chart data. */
  private readonly sendsPoints: boolean;
  private sentPointCount = 0;

  private constructor(
    run: DesignRun,
    replications: readonly number[],
    post: (message: SimulationWorkerMessage) => void,
    nowMs: () => number,
  ) {
    this.run = run;
    this.replications = new Replications(run.plan, replications);
    this.sendsPoints = replications.includes(0);
    this.post = post;
    this.nowMs = nowMs;
  }

  static plan(
    { design, options, replications }: Extract<SimulationMessage, { type: "measure" }>,
    catalog: Catalog,
    post: (message: SimulationWorkerMessage) => void,
    nowMs: () => number,
  ): Result<BatchSimulationTask, readonly Problem[]> {
    const planned = planDesignRun(design, catalog, options);
    if (!planned.ok) return planned;
    const { durationMs, warmUpMs, timeline } = planned.value.plan;
    post({ type: "ready", course: { durationMs, warmUpMs, timeline } });
    return succeed(new BatchSimulationTask(planned.value, replications, post, nowMs));
  }

  step(): number | null {
    if (this.isPaused || this.phase === null) return null;
    const startMs = this.nowMs();
    const isDone = this.replications.advance(this.slice.events);
    const now = this.nowMs();
    this.slice.recordDuration(now - startMs);
    const { events, simulatedMs, observations } = this.replications;
    if (isDone) {
      const { isLast } = this.phase;
      this.phase = null;
      this.post({
        type: "leg-done",
        events,
        simulatedMs,
        observations: isLast ? [] : observations,
        records: isLast ? this.replications.records() : [],
      });
      return null;
    }
    if (now - this.lastProgressMs >= progressIntervalMs) {
      this.lastProgressMs = now;
      this.post({ type: "going", events, simulatedMs, points: this.takeNewPoints() });
    }
    return 0;
  }

  private takeNewPoints(): readonly SeriesPoint[] {
    if (!this.sendsPoints) return [];
    const points = seriesPoints(this.run.compiled, this.replications.timeSeries(), this.sentPointCount);
    this.sentPointCount += points.length;
    return points;
  }

  receive(message: SimulationMessage): void {
    switch (message.type) {
      case "leg":
        this.phase = message.leg;
        this.replications.begin(message.leg);
        return;
      case "conclude":
        this.post({ type: "report", ...reportDesignRun(this.run, message.result, message.eventsPerSecond) });
        return;
      case "pause":
        this.isPaused = true;
        return;
      case "resume":
        this.isPaused = false;
        return;
      default:
        return;
    }
  }
}
