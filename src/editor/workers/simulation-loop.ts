import type { Catalog } from "#src/core/compile/resolve/resolved-design.ts";
import type { Problem } from "#src/core/design/document.ts";
import type { Result } from "#src/core/util/result.ts";
import { errorMessageOf } from "#src/core/util/result.ts";
import { BatchSimulationTask } from "./batch-simulation-task.ts";
import { LiveSimulationTask } from "./live-simulation-task.ts";
import type { SimulationMessage, SimulationWorkerMessage } from "./simulation-protocol.ts";
import type { SimulationTask } from "./simulation-task.ts";

export interface SimulationLoopOptions {
  readonly catalog: Catalog;
  readonly post: (message: SimulationWorkerMessage) => void;
  /** Yields to the event loop for `afterMs`, which can be 0, so that queued messages are handled. */
  readonly yieldToEventLoop: (afterMs: number) => Promise<void>;
  readonly nowMs: () => number;
}

/**
 * Runs the simulation in slices of about 20 ms, so that the worker responds to messages promptly. A new run replaces
 * the current run.
 */
export function createSimulationLoop({ catalog, post, yieldToEventLoop, nowMs }: SimulationLoopOptions) {
  let task: SimulationTask | null = null;
  let isRunning = false;

  function receive(message: SimulationMessage): Promise<void> {
    runGuarded(() => {
      if (message.type === "measure") task = taskOrReportError(BatchSimulationTask.plan(message, catalog, post, nowMs));
      else if (message.type === "watch")
        task = taskOrReportError(LiveSimulationTask.plan(message, catalog, post, nowMs));
      else task?.receive(message);
    });
    return isRunning ? Promise.resolve() : run();
  }

  function taskOrReportError(planned: Result<SimulationTask, readonly Problem[]>): SimulationTask | null {
    if (planned.ok) return planned.value;
    post({ type: "problem", problems: planned.problem, endsRun: true });
    return null;
  }

  async function run(): Promise<void> {
    isRunning = true;
    try {
      for (;;) {
        const delayMs = runGuarded(() => task?.step() ?? null);
        if (delayMs === null) return;
        await yieldToEventLoop(delayMs);
      }
    } finally {
      isRunning = false;
    }
  }

  /** Reports an exception as a failure and ends the run. */
  function runGuarded<Outcome>(action: () => Outcome): Outcome | null {
    try {
      return action();
    } catch (error) {
      task = null;
      post({ type: "failure", message: errorMessageOf(error) });
      return null;
    }
  }

  return { receive };
}
