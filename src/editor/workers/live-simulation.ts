import { simulationReport } from "#src/analysis/compile/simulation/simulation-report.ts";
import { seriesPoints, simulatedTrace, toSimulatedEvent } from "#src/analysis/compile/simulation/simulation-series.ts";
import { timelineOf } from "#src/analysis/compile/simulation/simulation-timeline.ts";
import type { DesignRun } from "#src/analysis/metrics/simulation/simulate-design.ts";
import type { ScenarioEffect } from "#src/core/design/document.ts";
import type { TimedEffect } from "#src/core/engine/simulation/plan.ts";
import { InteractiveRun } from "#src/core/engine/simulation/results/interactive-run.ts";
import type {
  InjectedFailure,
  SimulationCommand,
  SimulationRequest,
  SimulationResponse,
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

export interface LiveSimulation {
  /** Simulates one slice. Returns the delay before the next in ms, or undefined to wait for a command. */
  step(): number | undefined;
  receive(command: SimulationCommand): void;
}

/** Runs a simulation in slices, at the speed that the user selects. */
export function createLiveSimulation(
  run: DesignRun,
  { speed, skipSeconds = 0 }: SimulationRequest,
  host: SimulationHost,
): LiveSimulation {
  let sliceEvents = 1000;
  let isPaused = false;
  let isDone = false;
  let lastProgressMs = Number.NEGATIVE_INFINITY;
  let sentPointCount = 0;
  let sentEventCount = 0;
  const sentTraceKeys = new Set<string>();
  const liveRun = new InteractiveRun(run.plan);
  const skipUntilMs = skipSeconds * 1000;
  /** A wall-clock time and the simulated time at that moment, from which the target time is extrapolated. */
  let anchor = { clockMs: host.nowMs(), timeMs: 0 };

  function step(): number | undefined {
    if (isPaused || isDone) return undefined;
    const startMs = host.nowMs();
    const hasCaughtUp = liveRun.advance(targetTimeMs(startMs), sliceEvents);
    const nowMs = host.nowMs();
    if (!hasCaughtUp) resizeSlice(nowMs - startMs);
    if (liveRun.isAtEnd || liveRun.isOutOfMemory) sendReport();
    else if (nowMs - lastProgressMs >= progressIntervalMs) sendProgress();
    return hasCaughtUp && speed !== "max" ? idleDelayMs : 0;
  }

  function receive(command: SimulationCommand): void {
    if (isDone) return;
    switch (command.type) {
      case "pause":
        isPaused = true;
        sendProgress();
        break;
      case "resume":
        if (isPaused) resetAnchor();
        isPaused = false;
        break;
      case "speed":
        speed = command.speed;
        resetAnchor();
        break;
      case "inject":
        inject(command.failure);
        break;
      case "recover":
        recover(command.target);
        break;
      case "finish":
        sendReport();
    }
  }

  function resizeSlice(tookMs: number): void {
    const { minMs, maxMs, minEvents, maxEvents } = sliceLimits;
    if (tookMs > maxMs) sliceEvents = Math.max(minEvents, Math.round(sliceEvents / 2));
    else if (tookMs < minMs) sliceEvents = Math.min(maxEvents, sliceEvents * 2);
  }

  /** Returns the simulated time that the run should have reached by now. */
  function targetTimeMs(nowMs: number): number {
    if (speed === "max") return Number.POSITIVE_INFINITY;
    if (liveRun.timeMs < skipUntilMs) {
      anchor = { clockMs: nowMs, timeMs: skipUntilMs };
      return skipUntilMs;
    }
    const targetMs = anchor.timeMs + (nowMs - anchor.clockMs) * speed;
    if (targetMs - liveRun.timeMs > maxLagMs * speed) resetAnchor();
    return targetMs;
  }

  function resetAnchor(): void {
    anchor = { clockMs: host.nowMs(), timeMs: liveRun.timeMs };
  }

  function inject(failure: InjectedFailure): void {
    const timeline = timelineOrReject([{ ...failure, atMs: liveRun.timeMs }]);
    if (timeline?.length === 0)
      host.post({ type: "rejection", message: "This failure has no effect on that component." });
    for (const timed of timeline ?? []) liveRun.disturb(timed);
  }

  function recover(target: string | null): void {
    const { resolved } = run.compiled;
    const isEdge = (id: string): boolean => resolved.edges.some(({ edge }) => edge.id === id);
    const allTargets = [...resolved.nodes.map(({ node }) => node.id), ...resolved.edges.map(({ edge }) => edge.id)];
    const effects = (target === null ? allTargets : [target]).flatMap((id) =>
      (isEdge(id) ? edgeEffects : resolved.nodeById.has(id) ? nodeEffects : (["down"] as const)).map((type) => ({
        type,
        target: id,
      })),
    );
    const timeline = timelineOrReject(target === null ? [...effects, { type: "traffic" }] : effects);
    for (const timed of timeline ?? []) liveRun.recover(timed);
  }

  function timelineOrReject(effects: readonly ScenarioEffect[]): readonly TimedEffect[] | null {
    const timeline = timelineOf(run.compiled.resolved, { id: "", effects });
    if (timeline.ok) return timeline.value;
    host.post({ type: "rejection", message: timeline.problem.map(({ message }) => message).join(" ") });
    return null;
  }

  function sendReport(): void {
    isDone = true;
    const { result } = liveRun;
    const traces = result.records.flatMap((record) => record.traces);
    host.post({
      type: "report",
      report: simulationReport(run, result),
      traces: traces.map((trace) => simulatedTrace(run.compiled, trace)),
    });
  }

  /** Sends the completed points, the events, and the ended traces that haven't been sent yet. */
  function sendProgress(): void {
    const { compiled } = run;
    const { timeMs } = liveRun;
    const record = liveRun.record();
    const newPointCount = Math.floor(timeMs / record.series.intervalMs) - sentPointCount;
    const points = seriesPoints(compiled, [record], sentPointCount).slice(0, newPointCount);
    const eventLog = record.eventLog.slice(sentEventCount).map((event) => toSimulatedEvent(compiled, event));
    const traces = record.traces.flatMap((trace) => {
      const key = `${trace.journey} ${trace.arrivedMs}`;
      if (trace.endedMs === null || sentTraceKeys.has(key)) return [];
      sentTraceKeys.add(key);
      return simulatedTrace(compiled, trace);
    });
    sentPointCount += newPointCount;
    sentEventCount += eventLog.length;
    lastProgressMs = host.nowMs();
    host.post({ type: "progress", seconds: timeMs / 1000, points, eventLog, traces });
  }

  return { step, receive };
}
