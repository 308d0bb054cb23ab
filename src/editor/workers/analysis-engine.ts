import { withoutImages } from "#src/core/design/images.ts";
import { isSubset } from "#src/core/util/collections.ts";
import { addListener } from "#src/core/util/listeners.ts";
import type {
  AnalysisEngine,
  AnalysisRequest,
  AnalysisResponse,
  AnalysisStage,
  Clock,
} from "#src/editor/session/ports.ts";
import { type AnalysisMessage, createStageDecoder } from "./analysis-protocol.ts";
import { createWorkerClient, type WorkerLike } from "./client/worker-client.ts";

/** If the worker has been busy for longer than this when a new design arrives, it's restarted. */
const maxBusyMs = 2000;
/** The timeout for the headline, and again for the details. */
const firstTimeoutMs = 30_000;
const minLoadIntervalMs = 1000 / 60;

/**
 * Tracks the latest request, and runs it in a worker that starts on first use. A new design is sent at once. A new load
 * waits for the metrics of the previous one, so that metrics keep arriving while the slider moves. After a crash, the
 * request is retried once in a new worker.
 */
export function createAnalysisEngine(startWorker: () => WorkerLike<AnalysisMessage>, clock: Clock): AnalysisEngine {
  const listeners = new Set<(response: AnalysisResponse) => void>();
  const client = createWorkerClient({ startWorker, onMessage: receive, onFailure: handleCrash });
  const decode = createStageDecoder();
  let latest: (AnalysisRequest & { readonly serial: number }) | null = null;
  let sent: { readonly request: AnalysisRequest; readonly atMs: number; isAnswered: boolean } | null = null;
  let busySinceMs: number | null = null;
  let timeout: ReturnType<typeof setTimeout> | undefined;
  let loadTimer: ReturnType<typeof setTimeout> | undefined;
  let timeoutMs = firstTimeoutMs;
  let hasCrashed = false;
  let hasTimedOut = false;
  let isDisposed = false;

  function send(type: AnalysisMessage["type"]): void {
    if (latest === null || isDisposed) return;
    const { design: _design, ...withoutDesign } = latest;
    // A restarted worker doesn't have the design.
    client.post(
      type === "change-load" && client.isRunning() ? { type, ...withoutDesign } : { type: "analyse", ...latest },
    );
    sent = { request: latest, atMs: clock.nowMs(), isAnswered: false };
    markBusy();
  }

  function sendLoadIfChanged(): void {
    clearTimeout(loadTimer);
    if (sent === null || sent.request === latest || !sent.isAnswered) return;
    const delayMs = Math.min(minLoadIntervalMs, sent.atMs + minLoadIntervalMs - clock.nowMs());
    if (delayMs > 0) loadTimer = setTimeout(sendLoadIfChanged, Math.ceil(delayMs));
    else send("change-load");
  }

  function markBusy(): void {
    busySinceMs ??= clock.nowMs();
    clearTimeout(timeout);
    timeout = setTimeout(() => {
      client.stop();
      hasTimedOut = true;
      fail(`The analysis timed out after ${timeoutMs / 1000} seconds.`);
    }, timeoutMs);
  }

  function markIdle(): void {
    busySinceMs = null;
    clearTimeout(timeout);
  }

  function receive(data: unknown): void {
    const stage = decode(data);
    if (stage === null) return;
    if (stage.serial === latest?.serial) emit(stage);
    else if (busySinceMs !== null) busySinceMs = clock.nowMs();
  }

  function emit(stage: AnalysisStage & { readonly load: number }): void {
    if (latest === null || sent === null) return;
    if (stage.load === sent.request.load && stage.type !== "loads" && stage.type !== "curve") {
      sent.isAnswered = true;
      markIdle();
      if (stage.type === "headline") markBusy();
      sendLoadIfChanged();
    }
    const response = { ...stage, revision: latest.revision };
    for (const listener of listeners) listener(response);
  }

  function fail(message: string): void {
    if (sent !== null) emit({ type: "failure", load: sent.request.load, message });
  }

  function handleCrash(reason: string): void {
    markIdle();
    if (hasCrashed) fail(`The analysis failed: ${reason}`);
    else {
      hasCrashed = true;
      send("analyse");
    }
  }

  return {
    analyze({ isRetry = false, ...request }) {
      latest = { ...request, design: withoutImages(request.design), serial: (latest?.serial ?? 0) + 1 };
      hasCrashed = false;
      if (isRetry && hasTimedOut) timeoutMs *= 2;
      hasTimedOut = false;
      const isStuck = busySinceMs !== null && clock.nowMs() - busySinceMs > maxBusyMs;
      // A worker never downloads a script again after it failed to.
      if (isStuck || isRetry) {
        client.stop();
        markIdle();
      }
      send("analyse");
    },
    changeLoad(request) {
      if (latest === null) return;
      const { load, withCurve, tailsOf = [] } = latest;
      const hasTails = isSubset(request.tailsOf ?? [], tailsOf);
      if (request.load === load && hasTails && request.withCurve === withCurve) return;
      latest = { ...latest, ...request };
      sendLoadIfChanged();
    },
    onResponse(listener) {
      return addListener(listeners, listener);
    },
    dispose() {
      isDisposed = true;
      client.stop();
      markIdle();
      listeners.clear();
    },
  };
}
