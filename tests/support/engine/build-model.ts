import type {
  AnalysisModel,
  CallSite,
  Dispatch,
  JourneyEntry,
  Limiter,
  Program,
  Routine,
  Scalability,
  Station,
  TimeDistribution,
} from "#src/core/engine/model/analysis-model.ts";

export interface StationSettings {
  readonly serviceMs?: number;
  readonly servers?: number;
  readonly queues?: number;
  readonly dispatch?: Dispatch;
  readonly shares?: readonly number[];
  readonly queueLimit?: number;
  readonly discipline?: Station["discipline"];
  readonly patienceMs?: number;
  readonly scalability?: Scalability;
  /** The edge index, if the resource is a connection pool or a network link. */
  readonly edge?: number;
}

/** Builds an analysis model node by node, for textbook reference problems. */
export class ModelBuilder {
  private readonly nodeIds: string[] = [];
  private readonly edgeIds: string[] = [];
  private readonly journeyIds: string[] = [];
  private readonly stations: Station[] = [];
  private readonly routines: Routine[] = [];
  private readonly limiters: Limiter[] = [];
  private readonly calls: CallSite[] = [];
  private readonly journeys: JourneyEntry[] = [];

  station(node: string, settings: StationSettings = {}): number {
    const {
      serviceMs = 0,
      servers = 1,
      queues = 1,
      dispatch = "shared-queue",
      shares = null,
      queueLimit = null,
      discipline = "first-come",
      patienceMs = null,
      scalability = null,
      edge = null,
    } = settings;
    this.stations.push({
      node: this.nodeIndex(node),
      edge,
      servers,
      queues,
      dispatch,
      queueFractions: shares,
      queueLimit,
      nominalServiceMs: serviceMs,
      discipline,
      patienceMs,
      scalability,
    });
    return this.stations.length - 1;
  }

  /** Adds a rate limiter, a token bucket by default, and returns the step that checks it. */
  limiter(node: string, ratePerSecond: number, settings: Partial<Limiter> = {}): Program {
    this.limiters.push({
      node: this.nodeIndex(node),
      policy: "token-bucket",
      ratePerSecond,
      burst: 1,
      windowMs: 1000,
      ...settings,
    });
    return { op: "limit", limiter: this.limiters.length - 1 };
  }

  /** Adds a request handler to a node. To build a call loop, omit `program` and set it later with `define`. */
  routine(node: string, program: Program = sequence(), journey = 0, outcome: "hit" | "miss" | null = null): number {
    this.routines.push({ node: this.nodeIndex(node), edge: null, journey, outcome, program });
    return this.routines.length - 1;
  }

  define(routine: number, program: Program): void {
    const existing = this.routines[routine];
    if (existing === undefined) throw new RangeError(`Routine ${routine} doesn't exist`);
    this.routines[routine] = { ...existing, program };
  }

  /**
   * Adds a node with one station, and a request handler that runs `after` once the request is served. Service times are
   * exponential by default.
   */
  server(
    node: string,
    settings: StationSettings & { readonly variability?: number },
    after?: Program,
    journey = 0,
  ): number {
    const station = this.station(node, settings);
    const visit = work(station, settings.serviceMs ?? 0, settings.variability ?? 1);
    return this.routine(node, after === undefined ? visit : sequence(visit, after), journey);
  }

  callIndex(routine: number, settings: Partial<CallSite> = {}): number {
    this.edgeIds.push(`edge-${this.edgeIds.length}`);
    this.calls.push({
      edge: this.edgeIds.length - 1,
      routine,
      networkMs: 0,
      timeoutMs: null,
      retries: 0,
      backoffMs: 0,
      jitter: false,
      hedgeAfterMs: null,
      circuitBreaker: null,
      ...settings,
    });
    return this.calls.length - 1;
  }

  call(routine: number, settings: Partial<CallSite> = {}): Program {
    return { op: "call", call: this.callIndex(routine, settings) };
  }

  send(routine: number, settings: Partial<CallSite> = {}): Program {
    return { op: "send", call: this.callIndex(routine, settings) };
  }

  journey(ratePerSecond: number, routine: number, latencyTargets: JourneyEntry["latencyTargets"] = []): number {
    this.journeyIds.push(`journey-${this.journeyIds.length}`);
    this.journeys.push({ ratePerSecond, closed: null, routine, latencyTargets });
    return this.journeys.length - 1;
  }

  /**
   * Adds a journey with a fixed number of users. Each waits a mean of `thinkTimeMs` after a response before the next
   * request.
   */
  closedJourney(
    users: number,
    thinkTimeMs: number,
    routine: number,
    latencyTargets: JourneyEntry["latencyTargets"] = [],
  ): number {
    this.journeyIds.push(`journey-${this.journeyIds.length}`);
    this.journeys.push({ ratePerSecond: 0, closed: { users, thinkTimeMs }, routine, latencyTargets });
    return this.journeys.length - 1;
  }

  build(): AnalysisModel {
    return {
      nodeIds: this.nodeIds,
      edgeIds: this.edgeIds,
      journeyIds: this.journeyIds,
      stations: this.stations,
      limiters: this.limiters,
      routines: this.routines,
      calls: this.calls,
      journeys: this.journeys,
    };
  }

  private nodeIndex(node: string): number {
    const index = this.nodeIds.indexOf(node);
    if (index >= 0) return index;
    this.nodeIds.push(node);
    return this.nodeIds.length - 1;
  }
}

function time(meanMs: number, variability = 1): TimeDistribution {
  return { meanMs, variability };
}

export function work(station: number, meanMs: number, variability = 1): Program {
  return { op: "work", station, demand: time(meanMs, variability) };
}

export function delay(meanMs: number, variability = 0): Program {
  return { op: "delay", time: time(meanMs, variability) };
}

export function hold(station: number, ...steps: readonly Program[]): Program {
  return { op: "hold", station, body: sequence(...steps) };
}

export function sequence(...steps: readonly Program[]): Program {
  return { op: "sequence", steps };
}

export function parallel(needed: number | null, ...branches: readonly Program[]): Program {
  return { op: "parallel", branches, needed };
}

export function choice(...options: readonly (readonly [probability: number, step: Program])[]): Program {
  return { op: "choice", options: options.map(([probability, step]) => ({ probability, step })) };
}

export function repeated(meanCalls: number, step: Program): Program {
  return { op: "repeat", meanCalls, step };
}
