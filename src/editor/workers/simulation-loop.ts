import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import { planDesignRun } from "#src/analysis/metrics/simulation/simulate-design.ts";
import { errorMessageOf } from "#src/core/util/result.ts";
import type { SimulationRequest } from "#src/editor/session/simulation-ports.ts";
import { createLiveSimulation, type LiveSimulation, type SimulationHost } from "./live-simulation.ts";
import type { SimulationMessage } from "./simulation-engine.ts";

interface SimulationLoopOptions extends SimulationHost {
  readonly catalog: Catalog;
  /** Yields to the event loop for `afterMs`, which can be 0, so that queued messages are handled. */
  readonly yieldToEventLoop: (afterMs: number) => Promise<void>;
}

/** The number of requests per journey that are traced for playback. */
const tracedRequests = 300;

/**
 * Returns the worker's message handler. It runs the simulation in slices, so that the worker responds to messages
 * promptly. A new run replaces the current run.
 */
export function createSimulationLoop({ catalog, yieldToEventLoop, ...host }: SimulationLoopOptions) {
  let simulation: LiveSimulation | null = null;
  let isStepping = false;

  function start(request: SimulationRequest): LiveSimulation | null {
    const { design, effects } = request;
    const id = "unsaved";
    const planned = planDesignRun({ ...design, scenarios: new Map([[id, { id, effects }]]) }, catalog, {
      ...request,
      scenario: effects.length === 0 ? null : id,
      seed: 1,
      warmUpSeconds: 0,
      tracedRequests,
      mayEmptyCaches: true,
    });
    if (planned.ok) return createLiveSimulation(planned.value, request, host);
    host.post({ type: "failure", message: planned.problem[0]?.message ?? "The design can't be simulated." });
    return null;
  }

  async function stepUntilIdle(): Promise<void> {
    isStepping = true;
    try {
      for (let delayMs = simulation?.step(); delayMs !== undefined; delayMs = simulation?.step())
        await yieldToEventLoop(delayMs);
    } finally {
      isStepping = false;
    }
  }

  return async (message: SimulationMessage): Promise<void> => {
    try {
      if (message.type === "start") simulation = start(message);
      else simulation?.receive(message);
      if (!isStepping) await stepUntilIdle();
    } catch (error) {
      simulation = null;
      host.post({ type: "failure", message: `The simulation failed: ${errorMessageOf(error)}` });
    }
  };
}
