import { DesignGenerator } from "./designs.ts";

type Subsystem = ReturnType<DesignGenerator["store"]>;

/** Divides a shared backend's capacity evenly among its callers. */
function splitCapacity(shared: Subsystem, callers: number): Subsystem {
  return { ...shared, perMs: shared.perMs / callers };
}

function pools(generator: DesignGenerator, shared: Subsystem, count: number): readonly Subsystem[] {
  return Array.from({ length: count }, () => generator.pool([[splitCapacity(shared, count)]]));
}

/** Ways to share a backend. Each builder returns the entry components of its journeys. */
const styles: Readonly<Record<string, (generator: DesignGenerator) => readonly Subsystem[]>> = {
  "two pools": (generator) => pools(generator, generator.store(), 2),
  "three pools": (generator) => pools(generator, generator.store(), 3),
  "a pool and open traffic": (generator) => {
    const store = splitCapacity(generator.store(), 2);
    return [generator.pool([[store]]), store];
  },
  "a shared store and a dedicated store": (generator) => {
    const store = splitCapacity(generator.store(), 2);
    return [generator.pool([[store], [generator.store()]]), generator.pool([[store, { timeoutMs: 1000 }]])];
  },
  "two stores": (generator) => {
    const stores = [generator.store(), generator.store()].map((store) => [splitCapacity(store, 2)] as const);
    return [generator.pool(stores), generator.pool(stores)];
  },
  "connection pools": (generator) => {
    const store = splitCapacity(generator.store(), 2);
    const connections = () => Math.max(1, Math.round(store.timeMs * store.perMs * generator.between(0.7, 2)));
    return [1, 2].map(() => generator.pool([[store, { connectionPool: connections() }]]));
  },
  "a shared blocking pool": (generator) => pools(generator, generator.pool([[generator.store()]]), 2),
};

/** Generates a small design in which blocking pools share a backend, deterministically from the index. */
export function sharedBackendDesign(index: number): { readonly file: string; readonly loadFraction: number } {
  const all = Object.entries(styles);
  const [name, build] = all[index % all.length] ?? [];
  const generator = new DesignGenerator(index + 1);
  const journeys = (build?.(generator) ?? []).map(({ id, perMs }) => {
    const source = `people-${id}`;
    generator.nodes.push({ id: source, kind: "client" });
    generator.call(source, id, { networkMs: 0 });
    return { id, source, operation: "read", ratePerSecond: Math.round(1000 * perMs * generator.between(0.7, 1)) };
  });
  const nodes = generator.nodes.filter(({ id }) => id !== "people");
  const file = JSON.stringify({ format: "plimsoll", version: 1, name, journeys, nodes, edges: generator.edges });
  return { file, loadFraction: generator.oneOf(0.5, 0.7, 0.8) };
}
