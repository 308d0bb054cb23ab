import { setTimeout as sleep } from "node:timers/promises";
import { catalog } from "#library/catalog.ts";
import { createAnalysisLoop } from "#src/editor/workers/analysis-loop.ts";
import type { AnalysisMessage } from "#src/editor/workers/analysis-protocol.ts";
import type { BackgroundAnalysisMessage } from "#src/editor/workers/background-analysis-engine.ts";
import { createBackgroundRunner } from "#src/editor/workers/background-runner.ts";
import type { WorkerLike } from "#src/editor/workers/client/worker-client.ts";
import { runExperiments } from "#src/features/guide/model/experiments/run-experiments.ts";

type AnalysisWorker = WorkerLike<AnalysisMessage | BackgroundAnalysisMessage>;

/** Runs the analysis worker in this thread. Its clock stands still, so no time limit expires. */
export function startInProcessWorker(): AnalysisWorker {
  let isTerminated = false;
  /** Never resolves after termination, which stops the analysis. */
  const nextTurn = (): Promise<void> => new Promise((resolve) => setImmediate(() => isTerminated || resolve()));
  function post(message: unknown): void {
    const data = structuredClone(message);
    void nextTurn().then(() => worker.onmessage?.(new MessageEvent("message", { data })));
  }
  const options = { catalog, post, nowMs: () => 0 };
  const analyze = createAnalysisLoop({ ...options, yieldToEventLoop: nextTurn, sleep });
  const runInBackground = createBackgroundRunner({ ...options, runTrials: runExperiments });
  const worker: AnalysisWorker = {
    onmessage: null,
    onerror: null,
    onmessageerror: null,
    postMessage(request) {
      const message = structuredClone(request);
      void nextTurn().then(() => (message.type === "study" ? runInBackground(message) : analyze(message)));
    },
    terminate() {
      isTerminated = true;
    },
  };
  return worker;
}
