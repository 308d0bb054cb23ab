import { kindDirectory } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { seededRandom } from "#src/core/util/random.ts";

/** Returns a web application of three to six components, and the load to plan it for. */
export function randomSystem(seed: number): { readonly design: Design; readonly load: number } {
  const random = seededRandom(seed);
  const pick = <Value>(...values: readonly Value[]) => values[random.below(values.length)] as Value;
  const nodes: object[] = [{ id: "users", kind: "client" }];
  const edges: object[] = [];
  const add = (source: string, id: string, kind: string, settings: object = {}, call: object = {}): string => {
    nodes.push({ id, kind, settings });
    edges.push({ id: `to-${id}`, source, target: id, settings: call });
    return id;
  };
  const service = () => {
    const [concurrency, latencyMs] = [pick(8, 16, 32), pick(4, 10, 20)];
    const capacityPerSecond = (1000 * concurrency) / latencyMs;
    return {
      instances: pick(2, 3),
      concurrency,
      latencyMs,
      capacityPerSecond,
      holdsWorkerWhileWaiting: pick(false, false, true),
    };
  };
  const database = () => {
    const latencyMs = pick(2, 4, 8);
    const hotShard = pick({}, {}, {}, { hotShardShare: 0.2 });
    return { concurrency: 8, latencyMs, capacityPerSecond: 8000 / latencyMs, standbys: pick(0, 1), ...hotShard };
  };
  const entry = pick(true, false) ? add("users", "balancer", "load-balancer", { instances: 2 }) : "users";
  const app = add(entry, "app", pick("service", "service", "web-server"), service());
  const kind = pick("relational-database", "relational-database", "document-store");
  const shape = pick("direct", "two-tiers", "worker", "cached", "two-databases");
  if (shape === "cached") add(app, "cache", "cache", { instances: 2, hitRatio: pick(0.5, 0.9) });
  add(shape === "two-tiers" ? add(app, "backend", "service", service()) : app, "db", kind, database());
  if (shape === "worker")
    add(add(app, "jobs", "queue", { instances: 3 }, { condition: "write" }), "worker", "worker", service());
  if (shape === "two-databases") add(app, "audit", "document-store", database(), { condition: "write" });

  const [rate, writeFraction] = [pick(100, 200, 400), pick(0.02, 0.1, 0.3, 0.6)];
  const slo = () => pick<object>({}, ...[200, 400].map((ms) => ({ latencyTargets: [{ percentile: 99, ms }] })));
  const consistency = pick("eventual", "eventual", "read-your-writes", "strong");
  const journeys = [
    { id: "read", source: "users", ratePerSecond: rate * (1 - writeFraction), consistency, ...slo() },
    {
      id: "write",
      name: pick("Post", "Checkout"),
      source: "users",
      ratePerSecond: rate * writeFraction,
      operation: "write",
      ...slo(),
    },
  ];
  const file = { format: "plimsoll", version: 1, name: `System ${seed}`, nodes, edges, journeys };
  const design = readDesignFile(JSON.stringify(file), kindDirectory);
  if (!design.ok) throw new Error(`Seed ${seed} gave an invalid design: ${JSON.stringify(design.problem)}`);
  return { design: design.value, load: pick(30, 100, 300) };
}
