import { withoutImages } from "#src/core/design/images.ts";
import { RunPhases } from "#src/core/engine/simulation/results/run-phases.ts";
import { buildRunResult, computeRunProgress } from "#src/core/engine/simulation/results/run-result.ts";
import type { SeriesPoint } from "#src/core/results/simulation-report.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { errorMessageOf } from "#src/core/util/result.ts";
import type { Clock } from "#src/editor/session/ports.ts";
import type {
  RunningSimulation,
  SimulationEngine,
  SimulationRequest,
  SimulationResponse,
} from "#src/editor/session/simulation-ports.ts";
import type { WorkerLike } from "./client/worker-client.ts";
import { EventRate } from "./event-rate.ts";
import {
  parseSimulationWorkerMessage,
  type SimulationMessage,
  type SimulationWorkerMessage,
} from "./simulation-protocol.ts";

export type SimulationWorker = WorkerLike<SimulationMessage>;

export interface SimulationEngineOptions {
  readonly startWorker: () => SimulationWorker;
  /** The maximum number of workers per run. Must be at least 1. */
  readonly maxWorkers: number;
  readonly clock: Clock;
}

/**
 * Runs simulations in dedicated workers. In "measure" mode, the repetitions (replications) are split across workers,
 * and each phase ends on all workers before the next starts. The worker count doesn't affect the results. Stopping a
 * run terminates its workers. The workers of a completed run are reused.
 */
export function createSimulationEngine(options: SimulationEngineOptions): SimulationEngine {
  const idle: SimulationWorker[] = [];
  const runs = new Set<SimulationCoordinator>();

  return {
    start(request, listener) {
      const neededWorkers = request.mode.type === "watch" ? 1 : request.options.replications;
      const count = Math.max(1, Math.min(options.maxWorkers, neededWorkers));
      const workers = Array.from({ length: count }, () => idle.pop() ?? options.startWorker());
      const run = new SimulationCoordinator(workers, request, options.clock, (response, reusable) => {
        if (reusable !== null) {
          runs.delete(run);
          idle.push(...reusable);
        }
        listener(response);
      });
      runs.add(run);
      run.begin();
      return run;
    },
    dispose() {
      for (const run of runs) run.stop();
      runs.clear();
      for (const worker of idle) worker.terminate();
      idle.length = 0;
    },
  };
}

interface WorkerAssignment {
  readonly worker: SimulationWorker;
  readonly replications: readonly number[];
  events: number;
  simulatedMs: number;
  phaseResult: Extract<SimulationWorkerMessage, { type: "leg-done" }> | null;
}

/** Receives each response. The final response also includes the workers that can be reused. */
type ResponseListener = (response: SimulationResponse, reusable: readonly SimulationWorker[] | null) => void;

class SimulationCoordinator implements RunningSimulation {
  private readonly assignments: readonly WorkerAssignment[];
  private readonly request: SimulationRequest;
  private readonly clock: Clock;
  private readonly emit: ResponseListener;
  private readonly rate: EventRate;
  private phases: RunPhases | null = null;
  private hasEnded = false;

  constructor(workers: readonly SimulationWorker[], request: SimulationRequest, clock: Clock, emit: ResponseListener) {
    this.request = request;
    this.clock = clock;
    this.emit = emit;
    this.rate = new EventRate(clock.nowMs());
    const all = Array.from({ length: request.options.replications }, (_, replication) => replication);
    this.assignments = workers.map((worker, index) => ({
      worker,
      replications: all.filter((replication) => replication % workers.length === index),
      events: 0,
      simulatedMs: 0,
      phaseResult: null,
    }));
  }

  begin(): void {
    const { options, mode } = this.request;
    const design = withoutImages(this.request.design);
    for (const assignment of this.assignments) {
      const { worker, replications } = assignment;
      worker.onmessage = (event) => {
        const workerMessage = parseSimulationWorkerMessage(event.data);
        if (workerMessage !== null && !this.hasEnded) this.handleWorkerMessage(assignment, workerMessage);
      };
      worker.onerror = (event) => {
        event.preventDefault?.();
        this.handleCrash(event.message || "the worker stopped");
      };
      worker.onmessageerror = () => this.handleCrash("the worker's response couldn't be read");
      worker.postMessage(
        mode.type === "watch" ? { ...mode, design, options } : { type: "measure", design, options, replications },
      );
    }
  }

  private handleWorkerMessage(assignment: WorkerAssignment, workerMessage: SimulationWorkerMessage): void {
    switch (workerMessage.type) {
      case "ready":
        // All workers compute the same warm-up and measurement schedule, so use the first worker's.
        if (assignment !== this.assignments[0]) return;
        this.phases = new RunPhases(workerMessage.course);
        this.startPhase();
        return;
      case "going":
        this.recordProgress(assignment, workerMessage);
        this.emitProgress(workerMessage.points);
        return;
      case "leg-done":
        this.recordProgress(assignment, workerMessage);
        assignment.phaseResult = workerMessage;
        if (this.assignments.every(({ phaseResult }) => phaseResult !== null)) this.finishPhase();
        return;
      case "progress":
        this.emit(workerMessage, null);
        return;
      case "problem":
        // Reuse only this worker, because the others might still report the same error.
        if (workerMessage.endsRun) this.end(workerMessage, [assignment]);
        else this.emit(workerMessage, null);
        return;
      case "report":
        this.end(workerMessage, this.assignments);
        return;
      case "failure":
        this.handleCrash(workerMessage.message);
        return;
    }
  }

  private startPhase(): void {
    const leg = this.phases?.current ?? null;
    if (leg === null) return;
    for (const assignment of this.assignments) {
      assignment.phaseResult = null;
      assignment.worker.postMessage({ type: "leg", leg });
    }
  }

  private finishPhase(): void {
    const { phases } = this;
    if (phases === null) return;
    try {
      phases.completePhase(this.mergeResults(({ observations }) => observations));
      if (phases.current !== null) {
        this.startPhase();
        return;
      }
      const result = buildRunResult(
        phases,
        this.mergeResults(({ records }) => records),
      );
      const eventsPerSecond = this.rate.overall(this.clock.nowMs(), this.events);
      this.assignments[0]?.worker.postMessage({ type: "conclude", result, eventsPerSecond });
    } catch (error) {
      this.handleCrash(errorMessageOf(error));
    }
  }

  /** Merges the per-replication results of all workers in replication order. */
  private mergeResults<Entry>(
    entriesOf: (done: NonNullable<WorkerAssignment["phaseResult"]>) => readonly Entry[],
  ): readonly Entry[] {
    const entries = this.assignments.flatMap(({ phaseResult, replications }) =>
      (phaseResult === null ? [] : entriesOf(phaseResult)).map((entry, index) => ({
        at: replications[index] ?? 0,
        entry,
      })),
    );
    return entries.sort((left, right) => left.at - right.at).map(({ entry }) => entry);
  }

  private get events(): number {
    return sumBy(this.assignments, ({ events }) => events);
  }

  private recordProgress(
    assignment: WorkerAssignment,
    { events, simulatedMs }: { events: number; simulatedMs: number },
  ): void {
    assignment.events = events;
    assignment.simulatedMs = simulatedMs;
  }

  private emitProgress(points: readonly SeriesPoint[]): void {
    if (this.phases === null) return;
    const simulatedMs = sumBy(this.assignments, (assignment) => assignment.simulatedMs);
    const { isMeasuring, done, timeMs, events } = computeRunProgress(
      this.phases,
      this.request.options.replications,
      this.events,
      simulatedMs,
    );
    const progress = {
      phase: isMeasuring ? ("measuring" as const) : ("warm-up" as const),
      seconds: timeMs / 1000,
      done,
      events,
      eventsPerSecond: this.rate.recent(this.clock.nowMs(), events),
      inFlight: 0,
      points,
      eventLog: [],
      traces: [],
    };
    this.emit({ type: "progress", progress }, null);
  }

  /** Sends the final response and terminates all workers except the `reusable` ones. */
  private end(response: SimulationResponse, reusable: readonly WorkerAssignment[]): void {
    this.hasEnded = true;
    for (const assignment of this.assignments) {
      assignment.worker.onmessage = null;
      if (!reusable.includes(assignment)) assignment.worker.terminate();
    }
    this.emit(
      response,
      reusable.map(({ worker }) => worker),
    );
  }

  private handleCrash(reason: string): void {
    if (this.hasEnded) return;
    this.stop();
    this.emit({ type: "failure", message: `The simulation failed: ${reason}` }, []);
  }

  private broadcast(message: SimulationMessage): void {
    if (this.hasEnded) return;
    for (const { worker } of this.assignments) worker.postMessage(message);
  }

  pause(): void {
    this.rate.pause(this.clock.nowMs());
    this.broadcast({ type: "pause" });
  }

  resume(): void {
    this.rate.resume(this.clock.nowMs());
    this.broadcast({ type: "resume" });
  }

  setSpeed(speed: Parameters<RunningSimulation["setSpeed"]>[0]): void {
    this.broadcast({ type: "speed", speed });
  }

  injectFailure(disturbance: Parameters<RunningSimulation["injectFailure"]>[0]): void {
    this.broadcast({ type: "disturb", disturbance });
  }

  recover(target: string | null): void {
    this.broadcast({ type: "recover", target });
  }

  finish(): void {
    this.broadcast({ type: "finish" });
  }

  stop(): void {
    if (this.hasEnded) return;
    this.hasEnded = true;
    for (const { worker } of this.assignments) {
      worker.onmessage = null;
      worker.terminate();
    }
  }
}
