import { type Random, seededRandom } from "#src/core/util/random.ts";

const styles = [
  "one pool",
  "sequential calls",
  "parallel calls",
  "nested pools",
  "a database shared by two tiers",
  "a connection pool",
  "multiple instances",
  "a bounded queue",
  "two journeys",
  "a fixed number of users",
] as const;
type Style = (typeof styles)[number];

export interface BlockingDesign {
  readonly style: Style;
  readonly file: string;
  /** The load for the comparison, as a fraction of the design's load limit. */
  readonly loadFraction: number;
}

/** A component and its callees, with their latency without queueing and their approximate throughput per ms. */
interface Subsystem {
  readonly id: string;
  readonly timeMs: number;
  readonly perMs: number;
}

type Settings = Readonly<Record<string, unknown>>;

export class DesignGenerator {
  readonly nodes: Settings[] = [{ id: "people", kind: "client" }];
  readonly edges: Settings[] = [];
  private readonly random: Random;

  constructor(seed: number) {
    this.random = seededRandom(seed);
  }

  between(low: number, high: number): number {
    return Number((low + (high - low) * this.random.next()).toPrecision(3));
  }

  oneOf<Item>(first: Item, ...others: readonly Item[]): Item {
    return others[this.random.below(others.length + 1) - 1] ?? first;
  }

  /** Adds a data store. All stores have similar capacity, so any of them can be the bottleneck. */
  store(calls = 1): Subsystem {
    const servers = this.oneOf(1, 2, 3, 4, 6);
    const timeMs = Number(((servers * this.between(3, 6)) / calls).toPrecision(3));
    return {
      id: this.addService(servers, timeMs, { holdsWorkerWhileWaiting: false }),
      timeMs,
      perMs: servers / timeMs,
    };
  }

  /** Adds a blocking thread pool with 0.7× to 2.4× the threads needed to saturate its callees. */
  pool(callees: readonly (readonly [Subsystem, Settings?])[], settings: Settings = {}): Subsystem {
    const ownMs = this.between(1, 10);
    const callsOf = (edge: Settings = {}): number => (typeof edge["calls"] === "number" ? edge["calls"] : 1);
    const timeMs = callees.reduce((sum, [callee, edge]) => sum + callsOf(edge) * callee.timeMs, ownMs);
    const perMs = Math.min(...callees.map(([callee, edge]) => callee.perMs / callsOf(edge)));
    const instances = Number(settings["instances"] ?? 1);
    const workers = Math.max(1, Math.round((timeMs * perMs * this.between(0.7, 2.4)) / instances));
    const id = this.addService(workers, ownMs, { holdsWorkerWhileWaiting: true, ...settings });
    for (const [index, [callee, edge]] of callees.entries())
      this.call(id, callee.id, { order: index + 1, networkMs: this.oneOf(0, 0.5, 2), ...edge });
    return { id, timeMs, perMs: Math.min(perMs, (instances * workers) / timeMs) };
  }

  call(source: string, target: string, settings: Settings): void {
    this.edges.push({ id: `${source}-to-${target}`, source, target, settings: { mode: "synchronous", ...settings } });
  }

  private addService(concurrency: number, latencyMs: number, settings: Settings): string {
    const id = `n${this.nodes.length}`;
    const own = { instances: 1, concurrency, latencyMs, capacityPerSecond: (1000 * concurrency) / latencyMs };
    const variability = this.oneOf(1, 1, 1, 1, 0.5, 0.5, 0, 1.5);
    this.nodes.push({ id, kind: "service", settings: { ...own, variability, dispatch: "shared-queue", ...settings } });
    return id;
  }
}

function sequentialCalls(generator: DesignGenerator): Subsystem {
  const calls = generator.oneOf(1, 1, 0.4, 2, 3);
  return generator.pool([[generator.store()], [generator.store(calls), { calls }]]);
}

function parallelCalls(generator: DesignGenerator): Subsystem {
  const stores = Array.from({ length: generator.oneOf(2, 2, 3) }, () => generator.store());
  return generator.pool(stores.map((store) => [store, { order: 1 }]));
}

function tiers(generator: DesignGenerator, count: number): Subsystem {
  return generator.pool([[count === 1 ? generator.store() : tiers(generator, count - 1)]]);
}

const entryBuilders: Readonly<Record<Style, (generator: DesignGenerator) => Subsystem>> = {
  "one pool": (generator) => generator.pool([[generator.store(), generator.oneOf<Settings>({}, { timeoutMs: 5000 })]]),
  "sequential calls": sequentialCalls,
  "parallel calls": parallelCalls,
  "nested pools": (generator) =>
    generator.pool([
      [
        generator.oneOf(
          sequentialCalls,
          (one) => tiers(one, 1),
          (one) => tiers(one, 2),
        )(generator),
      ],
    ]),
  "a database shared by two tiers": (generator) => {
    const store = generator.store(2);
    const inner = generator.pool([[{ ...store, perMs: store.perMs / 2 }]]);
    return generator.pool([[inner], [store]]);
  },
  "a connection pool": (generator) => {
    const store = generator.store();
    const connectionPool = Math.max(1, Math.round(store.timeMs * store.perMs * generator.between(0.7, 2)));
    return generator.pool([[store, { connectionPool }]]);
  },
  "multiple instances": (generator) => {
    const dispatch = generator.oneOf("round-robin", "random", "least-connections");
    return generator.pool([[generator.store()]], { instances: generator.oneOf(2, 2, 3), dispatch });
  },
  "a bounded queue": (generator) => generator.pool([[generator.store()]], { queueLimit: generator.oneOf(2, 5, 20) }),
  "two journeys": (generator) =>
    generator.pool([
      [generator.store(), { condition: "read" }],
      [generator.store(), { condition: "write" }],
    ]),
  "a fixed number of users": (generator) =>
    generator.oneOf(
      sequentialCalls,
      parallelCalls,
      (one) => tiers(one, 1),
      (one) => tiers(one, 2),
    )(generator),
};

/** Generates a small design with blocking I/O, deterministically from the index. */
export function blockingDesign(index: number): BlockingDesign {
  const style = styles[index % styles.length] ?? "one pool";
  const generator = new DesignGenerator(index + 1);
  const entry = entryBuilders[style](generator);
  generator.call("people", entry.id, { networkMs: 0 });
  const journey = { id: "ask", source: "people", operation: "read" };
  const users = generator.oneOf(12, 30, 60);
  const thinkTimeMs = Math.round((users / entry.perMs) * generator.between(0.6, 1.6));
  const journeys =
    style === "a fixed number of users"
      ? [{ ...journey, users, thinkTimeMs }]
      : [
          { ...journey, ratePerSecond: 100 },
          ...(style === "two journeys" ? [{ ...writeJourney, ratePerSecond: 50 }] : []),
        ];
  const { nodes, edges } = generator;
  const file = JSON.stringify({ format: "plimsoll", version: 1, name: `Held ${index}`, journeys, nodes, edges });
  return { style, file, loadFraction: generator.oneOf(0.5, 0.7, 0.8) };
}

const writeJourney = { id: "tell", source: "people", operation: "write" };
