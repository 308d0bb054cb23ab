import { simulationReport } from "#src/core/compile/simulation/simulation-report.ts";
import { seriesPoints, simulatedTrace, toSimulatedEvent } from "#src/core/compile/simulation/simulation-series.ts";
import { timelineOf } from "#src/core/compile/simulation/simulation-timeline.ts";
import type { ScenarioEffect } from "#src/core/design/document.ts";
import type { TimedEffect } from "#src/core/engine/simulation/plan.ts";
import { InteractiveRun } from "#src/core/engine/simulation/results/interactive-run.ts";
import type { DesignRun } from "#src/core/metrics/simulation/simulate-design.ts";
import type {
  InjectedFailure,
  SimulationCommand,
  SimulationRequest,
  SimulationResponse,
  SimulationSpeed,
} from "#src/editor/session/simulation-ports.ts";

export interface SimulationHost {
  readonly post: (response: SimulationResponse) => void;
  readonly nowMs: () => number;
}

const progressIntervalMs = 150;
/** The polling interval while simulated time is ahead of the wall clock. */
const idleDelayMs = 16;
/** If the simulation falls further behind the wall clock than this, it stops trying to catch up. */
const maxLagMs = 250;
/** The worker handles messages only between slices, so the events per slice adapt to make one take about 10 ms. */
const sliceLimits = { minMs: 5, maxMs: 15, minEvents: 100, maxEvents: 1_000_000 };

const nodeEffects = ["down", "slow", "errors", "partition"] as const;
const edgeEffects = ["partition"] as const;

/** Runs a simulation in slices, at the speed that the user selects. */
export class LiveSimulation {
  private readonly run: DesignRun;
  private readonly liveRun: InteractiveRun;
  private readonly host: SimulationHost;
  private readonly skipUntilMs: number;
  private speed: SimulationSpeed;
  /** A wall-clock time and the simulated time at that moment, from which the target time is extrapolated. */
  private anchor: { readonly clockMs: number; readonly timeMs: number };
  private sliceEvents = 1000;
  private isPaused = false;
  private isDone = false;
  private lastProgressMs = Number.NEGATIVE_INFINITY;
  private sentPointCount = 0;
  private sentEventCount = 0;
  private readonly sentTraceKeys = new Set<string>();

  constructor(run: DesignRun, { speed, skipSeconds = 0 }: SimulationRequest, host: SimulationHost) {
    this.run = run;
    this.liveRun = new InteractiveRun(run.plan);
    this.speed = speed;
    this.skipUntilMs = skipSeconds * 1000;
    this.host = host;
    this.anchor = { clockMs: host.nowMs(), timeMs: 0 };
  }

  /** Simulates one slice. Returns the delay before the next in ms, or undefined to wait for a command. */
  step(): number | undefined {
    if (this.isPaused || this.isDone) return undefined;
    const startMs = this.host.nowMs();
    const hasCaughtUp = this.liveRun.advance(this.targetTimeMs(startMs), this.sliceEvents);
    const nowMs = this.host.nowMs();
    if (!hasCaughtUp) this.resizeSlice(nowMs - startMs);
    if (this.liveRun.isAtEnd || this.liveRun.isOutOfMemory) this.sendReport();
    else if (nowMs - this.lastProgressMs >= progressIntervalMs) this.sendProgress();
    return hasCaughtUp && this.speed !== "max" ? idleDelayMs : 0;
  }

  receive(command: SimulationCommand): void {
    if (this.isDone) return;
    switch (command.type) {
      case "pause":
        this.isPaused = true;
        this.sendProgress();
        break;
      case "resume":
        if (this.isPaused) this.resetAnchor();
        this.isPaused = false;
        break;
      case "speed":
        this.speed = command.speed;
        this.resetAnchor();
        break;
      case "inject":
        this.inject(command.failure);
        break;
      case "recover":
        this.recover(command.target);
        break;
      case "finish":
        this.sendReport();
    }
  }

  private resizeSlice(tookMs: number): void {
    const { minMs, maxMs, minEvents, maxEvents } = sliceLimits;
    if (tookMs > maxMs) this.sliceEvents = Math.max(minEvents, Math.round(this.sliceEvents / 2));
    else if (tookMs < minMs) this.sliceEvents = Math.min(maxEvents, this.sliceEvents * 2);
  }

  /** Returns the simulated time that the run should have reached by now. */
  private targetTimeMs(nowMs: number): number {
    if (this.speed === "max") return Number.POSITIVE_INFINITY;
    if (this.liveRun.timeMs < this.skipUntilMs) {
      this.anchor = { clockMs: nowMs, timeMs: this.skipUntilMs };
      return this.skipUntilMs;
    }
    const targetMs = this.anchor.timeMs + (nowMs - this.anchor.clockMs) * this.speed;
    if (targetMs - this.liveRun.timeMs > maxLagMs * this.speed) this.resetAnchor();
    return targetMs;
  }

  private resetAnchor(): void {
    this.anchor = { clockMs: this.host.nowMs(), timeMs: this.liveRun.timeMs };
  }

  private inject(failure: InjectedFailure): void {
    const timeline = this.timelineOrReject([{ ...failure, atMs: this.liveRun.timeMs }]);
    if (timeline?.length === 0)
      this.host.post({ type: "rejection", message: "This failure has no effect on that component." });
    for (const timed of timeline ?? []) this.liveRun.disturb(timed);
  }

  private recover(target: string | null): void {
    const { resolved } = this.run.compiled;
    const isEdge = (id: string): boolean => resolved.edges.some(({ edge }) => edge.id === id);
    const allTargets = [...resolved.nodes.map(({ node }) => node.id), ...resolved.edges.map(({ edge }) => edge.id)];
    const effects = (target === null ? allTargets : [target]).flatMap((id) =>
      (isEdge(id) ? edgeEffects : resolved.nodeById.has(id) ? nodeEffects : (["down"] as const)).map((type) => ({
        type,
        target: id,
      })),
    );
    const timeline = this.timelineOrReject(target === null ? [...effects, { type: "traffic" }] : effects);
    for (const timed of timeline ?? []) this.liveRun.recover(timed);
  }

  private timelineOrReject(effects: readonly ScenarioEffect[]): readonly TimedEffect[] | null {
    const timeline = timelineOf(this.run.compiled.resolved, { id: "", effects });
    if (timeline.ok) return timeline.value;
    this.host.post({ type: "rejection", message: timeline.problem.map(({ message }) => message).join(" ") });
    return null;
  }

  private sendReport(): void {
    this.isDone = true;
    const { result } = this.liveRun;
    const traces = result.records.flatMap((record) => record.traces);
    this.host.post({
      type: "report",
      report: simulationReport(this.run, result, null),
      traces: traces.map((trace) => simulatedTrace(this.run.compiled, trace)),
    });
  }

  /** Sends the completed points, the events, and the ended traces that haven't been sent yet. */
  private sendProgress(): void {
    const { compiled } = this.run;
    const { timeMs } = this.liveRun;
    const record = this.liveRun.record();
    const newPointCount = Math.floor(timeMs / record.series.intervalMs) - this.sentPointCount;
    const points = seriesPoints(compiled, [record], this.sentPointCount).slice(0, newPointCount);
    const eventLog = record.eventLog.slice(this.sentEventCount).map((event) => toSimulatedEvent(compiled, event));
    const traces = record.traces.flatMap((trace) => {
      const key = `${trace.journey} ${trace.arrivedMs}`;
      if (trace.endedMs === null || this.sentTraceKeys.has(key)) return [];
      this.sentTraceKeys.add(key);
      return simulatedTrace(compiled, trace);
    });
    this.sentPointCount += newPointCount;
    this.sentEventCount += eventLog.length;
    this.lastProgressMs = this.host.nowMs();
    this.host.post({ type: "progress", seconds: timeMs / 1000, points, eventLog, traces });
  }
}
