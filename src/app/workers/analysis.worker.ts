import { catalog } from "#library/catalog.ts";
import { createAnalysisLoop } from "#src/editor/workers/analysis-loop.ts";
import type { BackgroundAnalysisMessage } from "#src/editor/workers/background-analysis-engine.ts";
import { yieldToEventLoop } from "./yield-to-event-loop.ts";

const receive = createAnalysisLoop({
  catalog,
  post: (response) => self.postMessage(response),
  yieldToEventLoop,
  sleep: (ms) => new Promise((resolve) => setTimeout(resolve, ms)),
  nowMs: () => performance.now(),
});

/** Background analyses load on first use, because a new design doesn't need them. */
async function loadAndRun(request: BackgroundAnalysisMessage): Promise<void> {
  const [{ runBackgroundAnalysis }, { runExperiments }] = await Promise.all([
    import("#src/editor/workers/run-background-analysis.ts"),
    import("#src/features/guide/model/experiments/run-experiments.ts"),
  ]);
  await runBackgroundAnalysis(request, {
    catalog,
    runTrials: runExperiments,
    post: (response) => self.postMessage(response),
    nowMs: () => performance.now(),
  });
}

self.onmessage = (event: MessageEvent) => {
  if (event.data?.type === "study") {
    // An unhandled rejection wouldn't reach the page's error handler.
    loadAndRun(event.data).catch(reportError);
    return;
  }
  receive(event.data).catch(reportError);
};
