import { catalog } from "#library/catalog.ts";
import { once } from "#src/core/util/once.ts";
import { createAnalysisLoop } from "#src/editor/workers/analysis-loop.ts";
import { yieldToEventLoop } from "./yield-to-event-loop.ts";

const receive = createAnalysisLoop({
  catalog,
  post: (response) => self.postMessage(response),
  yieldToEventLoop,
  sleep: (ms) => new Promise((resolve) => setTimeout(resolve, ms)),
  nowMs: () => performance.now(),
});

/** Background analyses load on first use, because a new design doesn't need them. */
const loadRunner = once(async () => {
  const [{ createBackgroundRunner }, { runExperiments }] = await Promise.all([
    import("#src/editor/workers/background-runner.ts"),
    import("#src/features/guide/model/experiments/run-experiments.ts"),
  ]);
  return createBackgroundRunner({
    catalog,
    runTrials: runExperiments,
    post: (response) => self.postMessage(response),
    nowMs: () => performance.now(),
  });
});

self.onmessage = (event: MessageEvent) => {
  if (event.data?.type === "study") {
    // An unhandled rejection wouldn't reach the page's error handler.
    loadRunner()
      .then((run) => run(event.data))
      .catch(reportError);
    return;
  }
  receive(event.data).catch(reportError);
};
