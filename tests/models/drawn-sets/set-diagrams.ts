import { analyze, edit, readDesign, whatIf } from "#src/api/api.ts";
import type { Design } from "#src/api/types.ts";
import { present } from "../design-reports.ts";

/** 9,000 reads and 1,000 writes per second reach a service. */
export const app = "users reads 9000/s writes 1000/s -> api";
export const shards = "shard 1, shard 2, shard 3";
export const replicas = "replica 1, replica 2";
export const ownReplicas = "shard 1 -> replica 1; shard 2 -> replica 2; shard 3 -> replica 3";

/** Returns each component's requests per second, by ID. */
export function ratesOf(design: Design): Record<string, number> {
  return Object.fromEntries(
    analyze(design).nodes.map(({ id, arrivalsPerSecond }) => [id, Math.round(arrivalsPerSecond)]),
  );
}

/** Returns the smallest outage of a component: one instance or shard, or all of it if it has only one. */
function outageOf(design: Design, id: string) {
  return present(whatIf(design).consequences?.find(({ loss }) => loss.target === id));
}

/** Measures a design in the ways in which two drawings of one system must agree. */
export function measure(text: string, member: string) {
  const design = readDesign(text);
  const { maxThroughputPerSecond, journeys, cost, risks } = analyze(design);
  // A drawn shard and a sharded database are the same subject, and so are drawn and counted replicas.
  const typeOf = (id = ""): string =>
    (design.nodes?.find((node) => node.id === id)?.kind ?? "read-replica").replace("shard", "relational-database");
  const notable = risks.filter(({ severity }) => severity !== "low");
  return {
    throughput: maxThroughputPerSecond ?? Number.POSITIVE_INFINITY,
    latency: Math.max(...journeys.map(({ latencyMs }) => latencyMs.p99 ?? Number.POSITIVE_INFINITY)),
    downtime: journeys.reduce((minutes, { availability }) => minutes + (1 - Number(availability)) * 525_600, 0),
    outage: present(outageOf(design, member).after).failedPerSecond,
    cost: present(cost.monthlyTotal),
    risks: [...new Set(notable.map(({ severity, rule, nodes }) => `${severity} ${rule} ${typeOf(nodes[0])}`))].sort(),
  };
}

/** Returns the design after each fix that the answer offers at ten times the load. */
export function fixedAtTenTimes(design: Design): readonly Design[] {
  const { edits = [] } = analyze(design, { load: 10, scale: true }).answer;
  return edits.map((text) => edit(design, { text }).design);
}
