import * as fc from "fast-check";

/** A component with a random call count per upstream request and a random capacity. */
const component = fc.record({
  kind: fc.constantFrom("service", "cache", "relational-database", "block-storage"),
  calls: fc.constantFrom(0.3, 1, 1, 2, 5, 12.5, 28),
  /** Capacity as a multiple of the component's request rate at peak load. */
  room: fc.constantFrom(0.2, 0.5, 0.8, 1.3, 2, 5, 20),
  concurrency: fc.constantFrom(1, 4, 20),
  holds: fc.constantFrom(false, false, true),
  timeoutMs: fc.constantFrom(null, null, null, 50, 1000),
  retries: fc.constantFrom(0, 0, 2),
  queueLimit: fc.constantFrom(null, null, null, 20),
  /** Selects the caller: 0 is the previous component, 1 is the one before that, and so on. */
  back: fc.constantFrom(0, 0, 1, 2),
});

const shape = fc.record({
  parts: fc.array(component, { minLength: 1, maxLength: 5 }),
  ratePerSecond: fc.constantFrom(50, 400),
  /** A second journey with a separate entry component. */
  other: fc.option(fc.record({ entry: fc.nat(4), ratePerSecond: fc.constantFrom(20, 200) }), { freq: 2 }),
  /** Adds a direct call from the first component to the last, so that two paths reach it. */
  shared: fc.boolean(),
});

/** Generates JSON for small designs that have overloaded components and long series of calls. */
export const overloadedDesign: fc.Arbitrary<string> = shape.map(({ parts, ratePerSecond, other, shared }) => {
  const rates: number[] = [ratePerSecond];
  const nodes: object[] = [{ id: "people", kind: "client" }];
  const edges: object[] = [];
  for (const [
    index,
    {
      kind,
      calls,
      room: capacityFactor,
      concurrency,
      holds: blocking,
      timeoutMs,
      retries,
      queueLimit,
      back: callerOffset,
    },
  ] of parts.entries()) {
    const caller = index === 0 ? -1 : Math.max(0, index - 1 - callerOffset);
    const rate = caller < 0 ? ratePerSecond : (rates[caller] ?? 0) * calls;
    rates[index] = rate;
    const capacityPerSecond = rate * capacityFactor;
    nodes.push({
      id: `n${index}`,
      kind,
      settings: {
        concurrency,
        capacityPerSecond,
        latencyMs: (concurrency * 1000) / capacityPerSecond,
        ...(kind === "service" && { holdsWorkerWhileWaiting: blocking }),
        ...(queueLimit !== null && { queueLimit }),
      },
    });
    edges.push({
      id: `e${index}`,
      source: caller < 0 ? "people" : `n${caller}`,
      target: `n${index}`,
      settings: {
        condition: "always",
        ...(caller >= 0 && { calls }),
        ...(timeoutMs !== null && { timeoutMs, retries }),
      },
    });
  }
  const last = parts.length - 1;
  if (shared && last >= 2)
    edges.push({ id: "shared", source: "n0", target: `n${last}`, settings: { condition: "always" } });
  const journeys: object[] = [
    { id: "main", source: "people", ratePerSecond, latencyTargets: [{ percentile: 99, ms: 1000 }] },
  ];
  if (other !== null) {
    const entry = other.entry % parts.length;
    nodes.push({ id: "others", kind: "client" });
    edges.push({ id: "entry", source: "others", target: `n${entry}` });
    journeys.push({ id: "other", source: "others", ratePerSecond: other.ratePerSecond, availabilityTarget: 0.99 });
  }
  return JSON.stringify({ format: "plimsoll", version: 1, journeys, nodes, edges });
});
