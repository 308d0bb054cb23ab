import { catalog } from "#library/catalog.ts";
import { planSimulation } from "#src/core/compile/simulation/simulation-plan.ts";
import type { SimulationPlan } from "#src/core/engine/simulation/plan.ts";
import { Replication } from "#src/core/engine/simulation/replication.ts";
import { type DesignText, designOf, type EdgeText, type NodeText, serves } from "../../models/design-reports.ts";
import { compileCReference } from "./c-reference.ts";
import { medianCpuMs } from "./ratios.ts";

/** Events per round. A round takes only a few milliseconds, so other processes leave some rounds undisturbed. */
const EVENTS = 50_000;
const ROUNDS = 120;
/** Warm-up events, enough for JIT compilation and for the requests in flight to reach steady state. */
const WARM_UP_EVENTS = 1_000_000;
/** Ring buffer size. The queue never gets close to it at 80% utilization. */
const RING = 1 << 16;
const ARRIVAL = 0;
const DEPARTURE = 1;

/**
 * A minimal single-server simulation: a typed-array event heap, a small random number generator, the built-in
 * logarithm, a ring buffer of arrival times, and a sum of latencies. It has no configuration or statistics.
 */
function bareLoop(events: number): number {
  const times = new Float64Array(16);
  const codes = new Int32Array(16);
  const ring = new Float64Array(RING);
  let state = 123_456_789;
  let waiting = 1;
  let first = 0;
  let last = 0;
  let total = 0;
  for (let event = 0; event < events; event++) {
    const time = times[0] ?? 0;
    const isArrival = codes[0] === ARRIVAL;
    heapPop(times, codes, --waiting);
    if (isArrival) {
      ring[last++ % RING] = time;
      state = xorshift32(state);
      heapPush(times, codes, waiting++, time - 1.25 * Math.log((state >>> 0) / 2 ** 32), ARRIVAL);
    } else total += time - (ring[first++ % RING] ?? 0);
    const starts = isArrival ? last - first === 1 : last > first;
    if (!starts) continue;
    state = xorshift32(state);
    heapPush(times, codes, waiting++, time - Math.log((state >>> 0) / 2 ** 32), DEPARTURE);
  }
  return total / first;
}

/** Returns the next xorshift32 state, which is never 0 (G. Marsaglia, Journal of Statistical Software 8, 2003). */
function xorshift32(state: number): number {
  let next = state ^ (state << 13);
  next ^= next >>> 17;
  return next ^ (next << 5);
}

function heapPush(times: Float64Array, codes: Int32Array, index: number, time: number, code: number): void {
  let hole = index;
  while (hole > 0) {
    const above = (hole - 1) >> 1;
    if ((times[above] ?? 0) <= time) break;
    times[hole] = times[above] ?? 0;
    codes[hole] = codes[above] ?? 0;
    hole = above;
  }
  times[hole] = time;
  codes[hole] = code;
}

function heapPop(times: Float64Array, codes: Int32Array, left: number): void {
  const lastTime = times[left] ?? 0;
  const lastCode = codes[left] ?? 0;
  let hole = 0;
  for (let child = 1; child < left; child = 2 * hole + 1) {
    if (child + 1 < left && (times[child + 1] ?? 0) < (times[child] ?? 0)) child++;
    if ((times[child] ?? 0) >= lastTime) break;
    times[hole] = times[child] ?? 0;
    codes[hole] = codes[child] ?? 0;
    hole = child;
  }
  times[hole] = lastTime;
  codes[hole] = lastCode;
}

/** Builds a chain of single-server services at 80% utilization, with the default network latency between them. */
function chain(services: number): SimulationPlan {
  const names = Array.from({ length: services }, (_, index) => `service-${index}`);
  return planOf({
    journeys: [{ id: "ask", source: "client", ratePerSecond: 800 }],
    nodes: [["client", "client"], ...names.map((id): NodeText => [id, "service", serves(1)])],
    edges: names.map((target, index): EdgeText => [names[index - 1] ?? "client", target]),
    inferNetwork: true,
  });
}

/** Builds a fixed number of users with no think time, and a service with one server per user. */
function closedWorkload(users: number): SimulationPlan {
  return planOf({
    journeys: [{ id: "ask", source: "client", users, thinkTimeMs: 0 }],
    nodes: [
      ["client", "client"],
      ["service", "service", serves(1000, users)],
    ],
    edges: [["client", "service"]],
  });
}

function planOf(design: DesignText): SimulationPlan {
  const planned = planSimulation(designOf(design), catalog, {
    load: 1,
    seed: 1,
    durationMs: 1e9,
    warmUpMs: 0,
    scenario: null,
    intervalMs: 1e6,
    tracedRequests: 0,
  });
  if (!planned.ok) throw new Error(planned.problem.map(({ message }) => message).join(" "));
  return planned.value.plan;
}

/** Returns a function that continues the simulation and returns the CPU time per event in µs. */
function startSimulation(plan: SimulationPlan): () => number {
  const replication = new Replication(plan, 0);
  replication.advance(Number.MAX_VALUE, WARM_UP_EVENTS);
  return () => {
    const before = replication.events;
    const spentMs = medianCpuMs(1, () => replication.advance(Number.MAX_VALUE, EVENTS));
    return (1000 * spentMs) / (replication.events - before);
  };
}

function bare(): number {
  const spentMs = medianCpuMs(1, () => {
    if (!(bareLoop(EVENTS) > 0)) throw new Error("Simulated time didn't advance");
  });
  return (1000 * spentMs) / EVENTS;
}

/** Alternates two measurements and returns the ratio of their minimums, because other processes only add time. */
function ratioOfMinimums(upper: () => number, lower: () => number): number {
  let minUpper = Number.POSITIVE_INFINITY;
  let minLower = Number.POSITIVE_INFINITY;
  for (let round = 0; round < ROUNDS; round++) {
    minUpper = Math.min(minUpper, upper());
    minLower = Math.min(minLower, lower());
  }
  return minUpper / minLower;
}

/** Returns the simulator's speed relative to the same chain in C, which is measured before and after. */
function speedRelativeToC(services: number): number | null {
  const inC = compileCReference();
  if (inC === null) return null;
  const ours = startSimulation(chain(services));
  let minInC = inC(services);
  let minOurs = Number.POSITIVE_INFINITY;
  for (let round = 0; round < ROUNDS; round++) minOurs = Math.min(minOurs, ours());
  minInC = Math.min(minInC, inC(services));
  return minInC / minOurs;
}

/** Measures the simulator's speed relative to the bare loop, and the cost per event as requests in flight increase. */
export function measureSimulationSpeed() {
  const single = ratioOfMinimums(bare, startSimulation(chain(1)));
  const twenty = ratioOfMinimums(bare, startSimulation(chain(20)));
  const reference = startSimulation(closedWorkload(100));
  const growth = [1000, 10_000, 100_000].map((users) => ({
    users,
    ratio: ratioOfMinimums(startSimulation(closedWorkload(users)), reference),
    ratioOfLogarithms: Math.log(users) / Math.log(100),
  }));
  return { single, twenty, singleOfC: speedRelativeToC(1), twentyOfC: speedRelativeToC(20), growth };
}
