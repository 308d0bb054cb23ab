import { startAnalysisWorker } from "#src/app/workers/start-analysis-worker.ts";
import type { Design } from "#src/core/design/document.ts";
import type { AnalysisEngine, AnalysisResponse, Clock } from "#src/editor/session/ports.ts";
import { createAnalysisEngine } from "#src/editor/workers/analysis-engine.ts";

/** The worker shuts down after it has been idle for this long. */
const idleMs = 10_000;

/**
 * Returns a function that analyzes unopened designs sequentially in a lazily started worker. It resolves to a report, the
 * design's errors, or the worker's failure.
 */
export function createBackgroundAnalyzer(
  clock: Clock,
): (design: Design, load?: number, isRetry?: boolean) => Promise<AnalysisResponse> {
  let engine: AnalysisEngine | null = null;
  let queueTail: Promise<unknown> = Promise.resolve();
  let idleTimer: ReturnType<typeof setTimeout> | undefined;

  function requestReport(design: Design, load: number, isRetry: boolean): Promise<AnalysisResponse> {
    engine ??= createAnalysisEngine(startAnalysisWorker, clock);
    const { analyze, onResponse } = engine;
    return new Promise((resolve) => {
      const unsubscribe = onResponse((response) => {
        unsubscribe();
        resolve(response);
      });
      analyze({ revision: 0, design, load, withCurve: false, refinesFirst: true, isRetry });
    });
  }

  return (design, load = 1, isRetry = false) => {
    clearTimeout(idleTimer);
    const report = queueTail.then(() => requestReport(design, load, isRetry));
    queueTail = report.finally(() => {
      clearTimeout(idleTimer);
      idleTimer = setTimeout(() => {
        engine?.dispose();
        engine = null;
      }, idleMs);
    });
    return report;
  };
}
