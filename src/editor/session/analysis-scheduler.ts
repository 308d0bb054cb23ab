import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import { unique } from "#src/core/util/collections.ts";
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
  /** Updates a journey's details, or `allDetails`, in every report until the returned function is called. */
  subscribeToDetails(subject: string): () => void;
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
  let requestedDetails: readonly string[] = [];
  let areDetailsDeferred = false;
  /** These lists have one entry per subscriber. */
  const subscribedJourneys: string[] = [];
  const subscribedDetails: string[] = [];
  let curveSubscriberCount = 0;
  let withCurve = false;
  let lastRequestMs = Number.NEGATIVE_INFINITY;
  let timer: ReturnType<typeof setTimeout> | null = null;
  let isDesignInvalid = false;

  function analyze(): void {
    const { design, modelRevision: revision, load, whatIfEffects } = current();
    inFlight = true;
    isDesignInvalid = false;
    areDetailsDeferred = false;
    requestedLoad = load;
    requestedPaths = unique(subscribedJourneys);
    lastRequestMs = clock.nowMs();
    withCurve = curveSubscriberCount > 0 || design.nodes.size <= maxNodesForEagerCurve;
    engine.analyze({ revision, design, load, supposed: whatIfEffects, withCurve, pathsOf: requestedPaths });
    if (!withCurve) onCurveSkipped();
  }

  function requestLoad(): void {
    if (timer !== null || inFlight || isDesignInvalid) return;
    const { modelRevision: revision, load } = current();
    const needsCurve = curveSubscriberCount > 0 && !withCurve;
    const needsDetails = areDetailsDeferred && !subscribedDetails.every((id) => requestedDetails.includes(id));
    // Send no request if the last one covers the current load and every subscription.
    if (
      load === requestedLoad &&
      !needsCurve &&
      !needsDetails &&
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
    requestedPaths = unique(subscribedJourneys);
    lastRequestMs = clock.nowMs();
    requestedDetails = unique(subscribedDetails);
    withCurve ||= needsCurve;
    engine.changeLoad(revision, load, requestedPaths, withCurve, requestedDetails);
  }

  function subscribe(subscriptions: string[], id: string): () => void {
    subscriptions.push(id);
    requestLoad();
    return () => {
      if (subscriptions.includes(id)) subscriptions.splice(subscriptions.indexOf(id), 1);
    };
  }

  const unsubscribe = engine.onResponse((response) => {
    if (response.revision !== current().modelRevision) return;
    if (!followUpResponseTypes.has(response.type)) inFlight = false;
    // An invalid design fails at every load, so wait for the next revision.
    if (response.type === "problem") isDesignInvalid = true;
    if (response.type === "report") areDetailsDeferred = response.areDetailsDeferred === true;
    onResponse(response);
    requestLoad();
  });

  return {
    designChanged: analyze,
    loadChanged: requestLoad,
    subscribeToPaths: (journey) => subscribe(subscribedJourneys, journey),
    subscribeToDetails: (subject) => subscribe(subscribedDetails, subject),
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
