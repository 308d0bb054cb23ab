import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import { type AnalysisEngine, type AnalysisResponse, type Clock, followUpResponseTypes } from "./ports.ts";

const minRequestIntervalMs = 1000 / 60;
/** Designs with up to this many nodes always get a latency-versus-load curve. One curve costs about 20 analyses. */
const maxNodesForEagerCurve = 50;

export interface AnalysisScheduler {
  /** Call after the model revision changes. Invalidates all earlier requests. */
  designChanged(): void;
  loadChanged(): void;
  /** Includes the journey's paths in reports until the returned function is called. */
  subscribeToPaths(journey: string): () => void;
  /** Computes a load curve for every revision until the returned function is called. */
  subscribeToCurve(): () => void;
  close(): void;
}

export interface AnalysisSchedulerOptions {
  readonly engine: AnalysisEngine;
  readonly clock: Clock;
  readonly current: () => {
    readonly design: Design;
    readonly modelRevision: number;
    readonly load: number;
    readonly whatIfEffects: readonly ScenarioEffect[];
  };
  /** Receives responses for the current revision only. */
  readonly onResponse: (response: AnalysisResponse) => void;
  /** Called if the latency-versus-load curve isn't recomputed for this revision, so the old curve is outdated. */
  readonly onCurveSkipped: () => void;
}

/**
 * Sends analysis requests for the open design. Load changes are throttled to one request in flight and 60 per second,
 * always with the latest load.
 */
export function createAnalysisScheduler({
  engine,
  clock,
  current,
  onResponse,
  onCurveSkipped,
}: AnalysisSchedulerOptions): AnalysisScheduler {
  let inFlight = false;
  let requestedLoad = Number.NaN;
  let requestedPaths: readonly string[] = [];
  /** IDs of the journeys whose paths are requested, repeated once per subscriber. */
  let subscribedJourneys: readonly string[] = [];
  let curveSubscriberCount = 0;
  let withCurve = false;
  let lastRequestMs = Number.NEGATIVE_INFINITY;
  let timer: ReturnType<typeof setTimeout> | null = null;
  let isDesignInvalid = false;

  function analyze(): void {
    const { design, modelRevision: revision, load, whatIfEffects } = current();
    inFlight = true;
    isDesignInvalid = false;
    requestedLoad = load;
    requestedPaths = [...new Set(subscribedJourneys)];
    lastRequestMs = clock.nowMs();
    withCurve = curveSubscriberCount > 0 || design.nodes.size <= maxNodesForEagerCurve;
    engine.analyze({ revision, design, load, supposed: whatIfEffects, withCurve, pathsOf: requestedPaths });
    if (!withCurve) onCurveSkipped();
  }

  function requestLoad(): void {
    if (timer !== null || inFlight || isDesignInvalid) return;
    const { modelRevision: revision, load } = current();
    const needsCurve = curveSubscriberCount > 0 && !withCurve;
    // Send no request if the last one covers the current load, the load curve, and every subscribed journey.
    if (
      load === requestedLoad &&
      !needsCurve &&
      subscribedJourneys.every((journey) => requestedPaths.includes(journey))
    )
      return;
    const delayMs = Math.min(minRequestIntervalMs, lastRequestMs + minRequestIntervalMs - clock.nowMs());
    if (delayMs > 0) {
      timer = setTimeout(() => {
        timer = null;
        requestLoad();
      }, delayMs);
      return;
    }
    inFlight = true;
    requestedLoad = load;
    requestedPaths = [...new Set(subscribedJourneys)];
    lastRequestMs = clock.nowMs();
    withCurve ||= needsCurve;
    engine.changeLoad(revision, load, requestedPaths, withCurve);
  }

  const unsubscribe = engine.onResponse((response) => {
    if (response.revision !== current().modelRevision) return;
    if (!followUpResponseTypes.has(response.type)) inFlight = false;
    // An invalid design fails at every load, so wait for the next revision.
    if (response.type === "problem") isDesignInvalid = true;
    onResponse(response);
    requestLoad();
  });

  return {
    designChanged: analyze,
    loadChanged: requestLoad,
    subscribeToPaths(journey) {
      subscribedJourneys = [...subscribedJourneys, journey];
      requestLoad();
      return () => {
        const position = subscribedJourneys.indexOf(journey);
        subscribedJourneys = subscribedJourneys.filter((_, index) => index !== position);
      };
    },
    subscribeToCurve() {
      curveSubscriberCount += 1;
      requestLoad();
      return () => {
        curveSubscriberCount -= 1;
      };
    },
    close() {
      if (timer !== null) clearTimeout(timer);
      unsubscribe();
    },
  };
}
