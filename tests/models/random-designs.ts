import * as fc from "fast-check";
import { catalog } from "#library/catalog.ts";
import type { ComponentKind } from "#src/core/component-api/kind.ts";

const containers = ["zone-a", "zone-b"];

const serviceMs = fc.constantFrom(0.2, 1, 5, 20);
const settings = fc.record(
  {
    instances: fc.constantFrom(1, 2, 3, 8),
    concurrency: fc.constantFrom(1, 2, 4, 16),
    serviceMs,
    extraMs: fc.constantFrom(0, 0, 3),
    variability: fc.constantFrom(0, 0.5, 1, 2),
    dispatch: fc.constantFrom("shared-queue", "random", "round-robin", "least-connections", "power-of-two", "hash"),
    queueLimit: fc.constantFrom(0, 3, 20),
    instanceWeights: fc.constantFrom("2, 1", "1, 0, 3"),
    discipline: fc.constantFrom("first-come", "processor-sharing"),
    patienceMs: fc.constantFrom(0.5, 10, 1000),
    contention: fc.constantFrom(0, 0.05, 1),
    coherency: fc.constantFrom(0, 0.002, 0.1),
    holdsWorkerWhileWaiting: fc.boolean(),
    hitRatio: fc.constantFrom(0, 0.5, 0.9, 1),
    strategy: fc.constantFrom(
      "cache-aside",
      "read-through",
      "write-through",
      "write-behind",
      "write-around",
      "refresh-ahead",
    ),
    policy: fc.constantFrom("round-robin", "random", "least-connections", "power-of-two", "hash"),
    replication: fc.constantFrom("synchronous", "asynchronous"),
    rateLimitPerSecond: fc.constantFrom(20, 200),
    partitions: fc.constantFrom(1, 3, 12),
    partitionSkew: fc.constantFrom(0, 1),
    retentionHours: fc.constantFrom(1, 168),
    maxMessages: fc.constantFrom(100, 1_000_000),
    batchSize: fc.constantFrom(1, 4, 50),
    batchFixedMs: fc.constantFrom(0, 5),
    lingerMs: fc.constantFrom(0, 20),
    maxInstances: fc.constantFrom(4, 20),
    minInstances: fc.constantFrom(1, 2),
    replicas: fc.constantFrom(3, 5),
    writeQuorum: fc.constantFrom(1, 2),
    readQuorum: fc.constantFrom(1, 3),
    limiterPolicy: fc.constantFrom("token-bucket", "leaky-bucket", "fixed-window", "sliding-log", "sliding-counter"),
    burst: fc.constantFrom(1, 5, 1000),
    windowMs: fc.constantFrom(10, 1000, 60_000),
  },
  { requiredKeys: ["concurrency", "serviceMs"] },
);

/** Queueing settings. Only designs of the "waiting" style get them, which keeps the others simple. */
const waitingSettings = new Set(["instanceWeights", "discipline", "patienceMs", "contention", "coherency"]);

/** Settings for cache contents, key distribution, and scatter-gather reads. */
const keyedSettings = fc.record(
  {
    keys: fc.constantFrom(1, 50, 50, 1000, 1_000_000),
    keySkew: fc.constantFrom(0, 0.8, 1.2),
    skew: fc.constantFrom(0, 0.8, 1.2),
    memoryBytes: fc.constantFrom(0, 20, 20, 500),
    eviction: fc.constantFrom("lru", "lfu", "fifo", "random"),
    ttlMs: fc.constantFrom(0, 100, 10_000),
    ttlRenewedByHits: fc.boolean(),
    writesPerSecond: fc.constantFrom(0, 5),
    recomputeMs: fc.constantFrom(0, 100),
    refreshWindow: fc.constantFrom(0, 0.2, 1),
    coalescedWrites: fc.constantFrom(1, 5),
    flushMs: fc.constantFrom(0, 1000),
    scatterRatio: fc.constantFrom(0, 0.3, 1),
    shardsAsked: fc.constantFrom(1, 2, 8),
    recordTtlMs: fc.constantFrom(1000, 60_000),
    resolverPerSecond: fc.constantFrom(0, 2),
  },
  { requiredKeys: ["keys"] },
);

/** Rate limiter settings. Only designs of the "limited" style use them. */
const limitSettings = new Set(["limiterPolicy", "burst", "windowMs"]);

/** Messaging, replication, and autoscaling settings. Only designs of the "flowing" style use them. */
const messagingSettings = new Set([
  "partitions",
  "partitionSkew",
  "retentionHours",
  "maxMessages",
  "batchSize",
  "batchFixedMs",
  "lingerMs",
  "maxInstances",
  "minInstances",
  "replicas",
  "writeQuorum",
  "readQuorum",
]);

const nodeOf = (kinds: readonly ComponentKind[]) =>
  fc.record({
    kind: fc.nat(kinds.length - 1),
    settings,
    keyed: keyedSettings,
    /** 0 and 1 select a zone. Higher values mean no zone. */
    zone: fc.nat(3),
  });

const callSettings = fc.record(
  {
    calls: fc.oneof(
      fc.constantFrom(0.3, 1, 1, 2, 2.5),
      fc.constantFrom({ read: 1 }, { write: 0.5, other: 2 }, { read: 2, write: 1, other: 1 }),
    ),
    order: fc.constantFrom(1, 1, 2),
    condition: fc.constantFrom("always", "read", "write", "fallback"),
    mode: fc.constantFrom("synchronous", "asynchronous", "replication"),
    weight: fc.constantFrom(0, 1, 3),
    networkMs: fc.constantFrom(0, 0.5, 10),
    payloadBytes: fc.constantFrom(0, 1000),
  },
  { requiredKeys: [] },
);
const protection = fc.record(
  {
    timeoutMs: fc.constantFrom(1, 10, 100, 1000),
    retries: fc.nat(3),
    backoffMs: fc.constantFrom(0, 5),
    jitter: fc.boolean(),
  },
  { requiredKeys: ["timeoutMs"] },
);
/** Connection pool and bandwidth settings, which make calls queue on the connection. */
const connectionLimits = fc.record(
  {
    connectionPool: fc.constantFrom(1, 3, 20, 200),
    bandwidthBytesPerSecond: fc.constantFrom(1e5, 1e7),
    payloadBytes: fc.constantFrom(100, 1000),
  },
  { requiredKeys: ["connectionPool"] },
);
const circuitBreaker = fc.oneof(
  fc.constant(true),
  fc.record(
    {
      failureRatio: fc.constantFrom(0.1, 0.5, 1),
      minimumCalls: fc.constantFrom(1, 5, 100),
      windowMs: fc.constantFrom(100, 60_000),
      openMs: fc.constantFrom(1, 30_000),
      halfOpenCalls: fc.constantFrom(1, 10),
    },
    { requiredKeys: [] },
  ),
);
const edgeSettings = fc.record({
  passage: fc.option(connectionLimits, { freq: 3 }),
  circuitBreaker: fc.option(circuitBreaker, { freq: 3 }),
  call: callSettings,
  protection: fc.option(protection, { freq: 3 }),
  hedged: fc.nat(9),
});

/**
 * Selects the one feature that a design exercises. Combining parallel calls, blocking I/O, retries, and call loops
 * would nest the solver's iterations, which is too slow for thousands of runs. Any design can have queue limits.
 */
const style = fc.oneof(
  { weight: 16, arbitrary: fc.constant("plain") },
  {
    weight: 4,
    arbitrary: fc.constantFrom(
      "joined",
      "protected",
      "looping",
      "holding",
      "waiting",
      "pooled",
      "guarded",
      "limited",
      "flowing",
      "keyed",
      "crowded",
    ),
  },
);

const edge = fc.record({
  from: fc.nat(100),
  to: fc.nat(100),
  settings: edgeSettings,
  back: fc.boolean(),
});

/** A fixed number of users on one or two journeys. */
const closedWorkload = fc.record({
  users: fc.constantFrom(1, 3, 40, 400),
  thinkTimeMs: fc.constantFrom(0, 10, 1000),
  others: fc.constantFrom(null, null, 5),
});

const shapeOf = (kinds: readonly ComponentKind[]) =>
  fc.record({
    nodes: fc.array(nodeOf(kinds), { minLength: 1, maxLength: 7 }),
    edges: fc.array(edge, { minLength: 6, maxLength: 10 }),
    rates: fc.tuple(fc.constantFrom(0, 1, 10, 100), fc.constantFrom(0, 1, 10, 50), fc.constantFrom(0, 5)),
    quorum: fc.constantFrom(null, null, 1, 2),
    crowd: closedWorkload,
    style,
  });
type Shape = ReturnType<typeof shapeOf> extends fc.Arbitrary<infer Drawn> ? Drawn : never;

export interface RandomDesign {
  readonly file: string;
  /** Features that the design uses, for coverage counts. */
  readonly constructs: readonly string[];
}

/**
 * Generates valid designs from the given component types. Adding other types to the catalog doesn't change the output.
 */
export function randomDesignOf(kinds: readonly ComponentKind[]): fc.Arbitrary<RandomDesign> {
  return shapeOf(kinds).map((generated) => serializeShape(generated, kinds));
}

/** Generates valid designs from every component type except containers and traffic sources. */
export const randomDesign = randomDesignOf(
  [...catalog.values()].filter((kind) => !kind.isContainer && kind.role !== "source"),
);

function serializeShape(generated: Shape, kinds: readonly ComponentKind[]): RandomDesign {
  const constructs = new Set<string>();
  const recordConstruct = (construct: string): void => {
    constructs.add(construct);
  };
  const nodes = generated.nodes.map((spec, index) => {
    const kind = kinds[spec.kind];
    if (kind === undefined) throw new Error(`No component type at index ${spec.kind}`);
    recordConstruct(`kind:${kind.id}`);
    const minimums = new Map(kind.form.map((field) => [field.name, field.minimum ?? Number.NEGATIVE_INFINITY]));
    const { serviceMs: serviceTime, extraMs = 0, ...others } = spec.settings;
    const { hitRatio, ...withoutHitRatio } = others;
    const isKeyed = generated.style === "keyed";
    // Omit the hit ratio so that the engine computes it from the key settings.
    const rest = isKeyed ? { ...withoutHitRatio, objectBytes: 1, ...spec.keyed } : others;
    const candidates = {
      capacityPerSecond: (spec.settings.concurrency * 1000) / serviceTime,
      latencyMs: serviceTime + extraMs,
      ...rest,
    };
    const applicable = Object.entries(candidates).filter(
      ([name, value]) =>
        minimums.has(name) &&
        // Skip values below the setting's minimum, because only some component types accept 0.
        !(typeof value === "number" && value < (minimums.get(name) ?? 0)) &&
        (name !== "holdsWorkerWhileWaiting" || generated.style === "holding") &&
        (!waitingSettings.has(name) || generated.style === "waiting") &&
        (!limitSettings.has(name) || generated.style === "limited") &&
        (!messagingSettings.has(name) || generated.style === "flowing") &&
        // The engine doesn't support batching with a bounded queue.
        (name !== "queueLimit" || generated.style !== "flowing" || (spec.settings.batchSize ?? 1) === 1),
    );
    for (const [name, value] of applicable)
      recordConstruct(value === true || typeof value === "string" ? `${name}:${value}` : name);
    const parent = containers[spec.zone];
    if (parent !== undefined) recordConstruct("zone");
    return { id: `n${index}`, kind: kind.id, settings: Object.fromEntries(applicable), ...(parent && { parent }) };
  });
  const edges = generated.edges.flatMap((spec, index) => {
    const last = nodes.length - 1;
    // The first edges form a spanning tree. Later edges may point backward, with a 10% call probability.
    const isTree = index < last;
    const isBack = spec.back && !isTree && generated.style === "looping";
    const from = spec.from % (isTree ? index + 1 : nodes.length);
    if (isBack ? from === 0 : from === last) return [];
    const to = isTree ? index + 1 : isBack ? spec.to % from : from + 1 + (spec.to % (last - from));
    const { order, ...call } = spec.settings.call;
    const isParallel = generated.style === "joined" && order !== undefined;
    const settingsOfEdge = {
      ...call,
      ...(isBack && { calls: 0.1 }),
      ...(isParallel && { order }),
      ...(isParallel && order === 1 && generated.quorum !== null && { quorum: generated.quorum }),
      ...(generated.style === "pooled" && spec.settings.passage),
      ...(generated.style === "guarded" && {
        ...spec.settings.protection,
        circuitBreaker: spec.settings.circuitBreaker ?? false,
      }),
      ...(generated.style === "protected" && spec.settings.protection),
      ...(generated.style === "protected" && spec.settings.hedged === 0 && { hedgeAfterMs: 20 }),
    };
    if (isBack) recordConstruct("loop");
    for (const [name, value] of Object.entries(settingsOfEdge)) {
      if (name === "circuitBreaker") {
        if (value !== false) recordConstruct(name);
        continue;
      }
      recordConstruct(
        typeof value === "string" ? `${name}:${value}` : typeof value === "object" ? "calls:by-journey" : name,
      );
    }
    return [{ id: `e${index}`, source: `n${from}`, target: `n${to}`, settings: settingsOfEdge }];
  });
  recordConstruct(`style:${generated.style}`);
  const [read, write, other] = generated.rates;
  const closed = generated.style === "crowded" ? generated.crowd : null;
  const file = JSON.stringify({
    format: "plimsoll",
    version: 1,
    journeys: [
      {
        id: "read",
        source: "client",
        ...(closed === null ? { ratePerSecond: read } : { users: closed.users, thinkTimeMs: closed.thinkTimeMs }),
        // A latency SLO requires many solves, so only a style that solves quickly gets one.
        latencyTargets: generated.style === "holding" ? [{ percentile: 99, ms: 200 }] : [],
      },
      {
        id: "write",
        source: "client",
        operation: "write",
        ...(typeof closed?.others === "number" ? { users: closed.others } : { ratePerSecond: write }),
        availabilityTarget: 0.999,
      },
      { id: "other", source: "client", ratePerSecond: other },
    ],
    nodes: [{ id: "client", kind: "client" }, ...containers.map((id) => ({ id, kind: "availability-zone" })), ...nodes],
    edges: [{ id: "entry", source: "client", target: "n0" }, ...edges],
  });
  return { file, constructs: [...constructs] };
}
