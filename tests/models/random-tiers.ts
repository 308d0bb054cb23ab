import * as fc from "fast-check";

const tier = fc.record({
  kind: fc.constantFrom("service", "web-server"),
  settings: fc.record(
    {
      instances: fc.constantFrom(2, 4),
      concurrency: fc.constantFrom(4, 16, 64),
      latencyMs: fc.constantFrom(20, 100),
      holdsWorkerWhileWaiting: fc.boolean(),
      queueLimit: fc.constantFrom(null, null, 50),
    },
    { requiredKeys: ["holdsWorkerWhileWaiting"] },
  ),
});

const call = fc.oneof(
  { weight: 3, arbitrary: fc.constant({}) },
  fc.constantFrom(
    { calls: 3 },
    { calls: 0.3 },
    { connectionPool: 10 },
    { timeoutMs: 1000 },
    { timeoutMs: 500, retries: 2 },
  ),
);

const dataStore = fc.record({
  kind: fc.constantFrom("relational-database", "key-value-store", "search-index", "object-storage", "external-api"),
  settings: fc.constantFrom(
    {},
    {},
    { concurrency: 2, capacityPerSecond: 100 },
    { concurrency: 8, capacityPerSecond: 400 },
  ),
  from: fc.nat(2),
  call,
});

/**
 * Generates realistic design files with mostly default settings: server tiers that often use blocking I/O, data stores,
 * and an optional cache and queue. In these designs, a slow dependency often saturates its caller.
 */
export const randomTiers = fc
  .record({
    tiers: fc.array(fc.tuple(tier, call), { minLength: 1, maxLength: 3 }),
    ends: fc.array(dataStore, { minLength: 1, maxLength: 2 }),
    hasCache: fc.boolean(),
    hasQueue: fc.boolean(),
  })
  .map(({ tiers, ends: dataStores, hasCache, hasQueue }) => {
    const last = `t${tiers.length - 1}`;
    const nodes = [
      { id: "client", kind: "client" },
      ...tiers.map(([{ kind, settings }], index) => ({ id: `t${index}`, kind, settings })),
      ...dataStores.map(({ kind, settings }, index) => ({ id: `s${index}`, kind, settings })),
      ...(hasCache ? [{ id: "cache", kind: "cache" }] : []),
      ...(hasQueue ? ["queue", "worker"].map((kind) => ({ id: kind, kind })) : []),
    ];
    const edges = [
      ...tiers.map(([, settings], index) =>
        index === 0 ? { source: "client", target: "t0" } : { source: `t${index - 1}`, target: `t${index}`, settings },
      ),
      ...(hasCache ? [{ source: last, target: "cache" }] : []),
      ...dataStores.map(({ from, call: settings }, index) => ({
        source: index === 0 ? last : `t${from % tiers.length}`,
        target: `s${index}`,
        settings,
      })),
      ...(hasQueue
        ? [
            { source: last, target: "queue", settings: { condition: "write" } },
            { source: "queue", target: "worker" },
          ]
        : []),
    ];
    const journeys = [
      { id: "read", source: "client", ratePerSecond: 40 },
      { id: "write", source: "client", operation: "write", ratePerSecond: 4 },
    ];
    return { file: JSON.stringify({ format: "plimsoll", version: 1, journeys, nodes, edges }) };
  });
