import { catalog } from "#library/catalog.ts";
import { createAnalysisLoop } from "#src/editor/workers/analysis-loop.ts";
import { parseAnalysisMessage } from "#src/editor/workers/analysis-protocol.ts";
import { parseBackgroundAnalysisMessage } from "#src/editor/workers/background-analysis-protocol.ts";
import { runBackgroundAnalysis } from "#src/editor/workers/run-background-analysis.ts";
import { runExperiments } from "#src/features/guide/model/experiments/run-experiments.ts";

/**
 * Yield by posting a message to this worker. Pending messages run first, and there is no minimum delay as with
 * `setTimeout`.
 */
const pendingYields: (() => void)[] = [];
const { port1, port2 } = new MessageChannel();
port1.onmessage = () => pendingYields.shift()?.();

const loop = createAnalysisLoop({
  catalog,
  post: (response) => self.postMessage(response),
  yieldToEventLoop: () =>
    new Promise<void>((resolve) => {
      pendingYields.push(resolve);
      port2.postMessage(null);
    }),
  nowMs: () => performance.now(),
});

self.onmessage = (event: MessageEvent) => {
  const backgroundRequest = parseBackgroundAnalysisMessage(event.data);
  if (backgroundRequest !== null) {
    runBackgroundAnalysis(backgroundRequest, {
      catalog,
      runTrials: runExperiments,
      post: (response) => self.postMessage(response),
      nowMs: () => performance.now(),
    });
    return;
  }
  const message = parseAnalysisMessage(event.data);
  if (message === null) throw new Error("The analysis worker received an unknown message");
  void loop.receive(message);
};
