import { test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { planSimulation } from "#src/analysis/compile/simulation/simulation-plan.ts";
import { Replication } from "#src/core/engine/simulation/replication.ts";
import { designOf, type EdgeText, type NodeText, serves } from "../models/design-reports.ts";
import { compileCReference } from "./support/c-reference.ts";
import { compareCosts } from "./support/ratios.ts";

/** A batch takes only a few milliseconds, so other processes leave some batches undisturbed. */
const eventsPerBatch = 50_000;
const batches = 120;
/** Enough for JIT compilation and for the requests in flight to reach steady state. */
const warmUpEvents = 1_000_000;

/** Returns the CPU time per event in ns, for a chain of single-server services at 80% utilization. */
function measureChain(services: number): number {
  const names = Array.from({ length: services }, (_, index) => `service-${index}`);
  const design = designOf({
    journeys: [{ id: "request", source: "client", ratePerSecond: 800 }],
    nodes: [["client", "client"], ...names.map((id): NodeText => [id, "service", serves(1)])],
    edges: names.map((target, index): EdgeText => [names[index - 1] ?? "client", target]),
    inferNetwork: true,
  });
  const planned = planSimulation(design, catalog, {
    load: 1,
    seed: 1,
    durationMs: 1e9,
    warmUpMs: 0,
    scenario: null,
    intervalMs: 1e6,
    tracedRequests: 0,
  });
  if (!planned.ok) throw new Error(planned.problem.map(({ message }) => message).join(" "));
  const replication = new Replication(planned.value.plan, 0);
  replication.advance(Number.MAX_VALUE, warmUpEvents);
  const times = Array.from({ length: batches }, () => {
    const [events, usage] = [replication.events, process.cpuUsage()];
    replication.advance(Number.MAX_VALUE, eventsPerBatch);
    const { user, system } = process.cpuUsage(usage);
    return (1000 * (user + system)) / (replication.events - events);
  });
  return Math.min(...times);
}

// Each limit is 15% above the highest ratio that was measured on shared cores.
test.each([
  { services: 1, maxRatio: 7 },
  { services: 20, maxRatio: 4 },
])("simulate a chain of $services", async ({ services, maxRatio }) => {
  const measureC = compileCReference();
  if (measureC === null) return console.log("Skipped the comparison with C because no C compiler is installed.");
  await compareCosts({
    title: `Simulator, chain of ${services}`,
    reference: "C",
    measure: () => ({ "CPU time per event, ns": measureChain(services) }),
    measureReference: () => ({ "CPU time per event, ns": measureC(services) }),
    maxRatio,
  });
});
