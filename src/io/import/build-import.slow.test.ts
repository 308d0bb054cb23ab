import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { productsOfKind } from "#src/analysis/appearance/products-of.ts";
import { listGuesses } from "#src/analysis/assumptions/list-guesses.ts";
import { prepareAnalysis } from "#src/analysis/compile/analyze.ts";
import { presetForNode } from "#src/analysis/inference/names/preset-for-name.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { graphOf, importGraph, listEdges, sourceOf } from "#tests/support/io/import-graph.ts";
import { reportOf } from "#tests/support/io/sample-designs.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { applySizes } from "./apply-sizes.ts";
import { buildImport } from "./build-import.ts";
import { publicAccess } from "./evidence.ts";
import type { ImportedComponent, ImportedSizes } from "./imported-graph.ts";

const code = { fallbackKind: "service" };
const stripeKey = "api has a variable named STRIPE_KEY";
const shop = graphOf(
  {
    proxy: { hints: ["nginx:1"], access: publicAccess("proxy publishes port 443") },
    api: { ...code, access: publicAccess("api publishes port 8080"), sizes: { instances: 4 } },
    cache: { hints: ["redis:7"] },
    db: { hints: ["postgres:16"] },
    broker: { hints: ["rabbitmq:4"] },
    indexer: code,
    Stripe: { guess: stripeKey },
    migrate: { ...code, skipped: "Runs once and exits" },
  },
  ...["proxy > api", "api > cache", "api > db", "api > broker", "indexer > broker", "migrate > db"],
  ["api > Stripe", { guess: stripeKey }],
);
const traffic = { readsPerSecond: 1000, writesPerSecond: 100 };

describe("the preview", () => {
  test("lists each guess with its choice, and a client at the outermost entry point", () => {
    const { design, preview } = importGraph(shop, traffic);
    const rows = preview.guessed.map((row) => (row.type === "choice" ? `${row.title}: ${row.selected}` : row.title));
    expect(rows).toEqual(
      expect.arrayContaining([
        "Calls from Users to proxy",
        "Calls from api to Stripe",
        "Direction between broker and indexer: consumer",
      ]),
    );
    expect(preview.skipped).toMatchObject([{ title: "migrate", isOn: false }]);
    expect(listEdges(design)).toEqual(expect.arrayContaining(["users > proxy", "broker > indexer"]));
    expect([...design.journeys.values()].map(({ ratePerSecond }) => ratePerSecond)).toEqual([1000, 100]);
    expect(design.nodes.get("db")).toMatchObject({ product: "PostgreSQL", from: "compose.yaml#db" });
    expect(Object.values(design.nodes.get("db")?.guessed ?? {})).toContain("product");
  });

  test("applies the answers and keeps their rows", () => {
    const answers = {
      "component:Stripe": false,
      "component:migrate": true,
      "direction:indexer > broker": "producer",
    };
    const { design, preview } = importGraph(shop, { ...traffic, answers, statements: ["api -> broker: always"] });
    expect([design.nodes.has("stripe"), design.nodes.has("migrate")]).toEqual([false, true]);
    expect(listEdges(design)).toContain("indexer > broker");
    expect(design.edges.get("api-to-broker")?.settings?.["condition"]).toBe("always");
    expect([...preview.guessed, ...preview.skipped].map(({ id }) => id)).toEqual(
      expect.arrayContaining(Object.keys(answers)),
    );
  });
});

describe("traffic", () => {
  const chain = graphOf({ api: {}, db: {}, island: {} }, "api > db");

  test("imports only the diagram if there's no rate", () => {
    const { design } = importGraph(chain);
    expect([design.nodes.size, design.journeys.size]).toEqual([3, 0]);
  });

  test("adds a client at what nothing calls if there's a rate", () => {
    const { design, preview } = importGraph(chain, { ratePerSecond: 10 });
    expect(listEdges(design)).toEqual(["api > db", "users > api"]);
    expect(preview.warnings[0]?.message).toMatch(/^No traffic reaches island\./);
  });

  test("connects a drawn client that has no connection instead of adding another", () => {
    const { design } = importGraph(graphOf({ visitors: {}, nat: {}, lb: {}, api: {} }, "lb > api"), {
      ratePerSecond: 10,
    });
    expect(listEdges(design)).toEqual(["lb > api", "visitors > lb"]);
  });

  test("gives all the traffic to a client app, and none to the person who uses it", () => {
    const graph = graphOf({ user: { kind: "client" }, cli: { kind: "client" }, api: {} }, "user > cli", "cli > api");
    const { design } = importGraph(graph, { readsPerSecond: 10 });
    expect([...design.journeys.values()]).toMatchObject([{ source: "cli", ratePerSecond: 10 }]);
  });

  test("starts at the entry point if the user drops the client", () => {
    const { design } = importGraph(chain, { readsPerSecond: 10, answers: { client: false } });
    expect([...design.journeys.values()]).toMatchObject([{ source: "api", ratePerSecond: 10 }]);
  });

  test("scales measured journeys by the sampling rate, unless a rate is typed", () => {
    const journeys = [3, 1].map((requests) => ({
      key: `j${requests}`,
      source: "api",
      requests,
      ratePerSecond: requests,
    }));
    const ratesOf = (choices: object) =>
      [...importGraph({ ...chain, journeys }, choices).design.journeys.values()].map(
        (journey) => journey.ratePerSecond,
      );
    expect(ratesOf({ samplingRate: 0.01 })).toEqual([300, 100]);
    expect(ratesOf({ samplingRate: 0.01, ratePerSecond: 40 })).toEqual([30, 10]);
  });
});

describe("connections", () => {
  test("an undirected line runs from the caller to the data store, and from a queue to its worker", () => {
    const lines = ["db > api", "api > users", "worker > queue"].map((key) => [key, { isUndirected: true }] as const);
    const { design } = importGraph(graphOf({ users: {}, api: {}, db: {}, queue: {}, worker: {} }, ...lines));
    expect(listEdges(design)).toEqual(["api > db", "users > api", "queue > worker"]);
  });

  test("a connection to a group reaches all its like members, and says so", () => {
    const member = { parent: "pool", kind: "service" };
    const { design, preview } = importGraph(
      graphOf({ lb: {}, pool: { isGroup: true }, a: member, b: member }, "lb > pool"),
    );
    expect(listEdges(design)).toEqual(["lb > a", "lb > b"]);
    expect(preview.warnings[0]?.message).toContain("2 members");
  });

  test("a cache doesn't serve the reads of a time-series database beside the primary database", () => {
    const graph = graphOf(
      { api: {}, redis: {}, postgres: {}, influx: {} },
      "api > redis",
      "api > postgres",
      "api > influx",
    );
    const { design } = importGraph(graph, traffic);
    const misses = listGuesses(design, reportOf(design)).filter(({ label }) => label === "on cache miss");
    expect(misses).toMatchObject([{ record: "api-to-postgres" }]);
  });

  test("keeps a display-only connection next to the call", () => {
    const { design } = importGraph(graphOf({ api: {}, db: {} }, "api > db", ["db > api", { isDisplayOnly: true }]));
    expect([...design.edges.values()].map(({ drawnOnly }) => drawnOnly)).toEqual([undefined, true]);
  });
});

describe("sizes", () => {
  function settingsOf(component: Partial<ImportedComponent>) {
    return importGraph(graphOf({ a: component })).design.nodes.get("a")?.settings ?? {};
  }
  function capacityOf(kind: string, sizes: ImportedSizes): number {
    return catalog.get(kind)?.serving(settingsOf({ kind, sizes }))?.capacityPerSecond ?? 0;
  }

  test("capacity is proportional to the CPU limit", () => {
    const [small, one, large] = [0.2, 1, 16].map((cpuLimit) => capacityOf("service", { cpuLimit }));
    expect(small).toBeCloseTo(0.2 * Number(one));
    expect(large).toBeCloseTo(16 * Number(one));
  });

  test("capacity is proportional to the vCPUs of the instance class", () => {
    const [small, large] = ["db.r6g.large", "db.r6g.4xlarge"].map((instanceClass) =>
      capacityOf("relational-database", { instanceClass }),
    );
    expect(large).toBeCloseTo(8 * Number(small));
    expect(settingsOf({ kind: "service", sizes: { instanceClass: "m5.large" } })).toEqual({ machine: "m5.large" });
  });

  test.each(["kafka:3", "cassandra:5", "mongo:8", "elasticsearch:8", "etcd:3", "minio/minio:1", "cockroach:24"])(
    "one container of %s is one instance, although its preset has more",
    (image) => expect(settingsOf({ hints: [image], sizes: { instances: 1 } })["instances"]).toBe(1),
  );

  test("one container of any self-hosted product has no redundancy", () => {
    for (const kind of catalog.values())
      for (const hint of ["", ...productsOfKind(kind)]) {
        const bare = { id: "a", kind: kind.id, product: hint, from: "compose.yaml#a" };
        const { node, unread } = applySizes(bare, { key: "a", name: "a", sizes: { instances: 1 } });
        const { instances = 1, members = 1, standbys = 0 } = { ...presetForNode(bare), ...node.settings };
        const isManaged = presetForNode(bare)?.["promisedAvailability"] !== undefined;
        if (!isManaged) expect([instances, members, standbys, unread], `${kind.id} ${hint}`).toEqual([1, 1, 0, []]);
      }
  });

  test.each(["zookeeper:3.9", "bitnami/etcd:3", "hashicorp/consul:1", "hashicorp/vault:1"])(
    "each container of %s is one member",
    (image) => {
      for (const instances of [1, 3])
        expect(settingsOf({ hints: [image], sizes: { instances } })).toMatchObject({
          instances: 1,
          members: instances,
        });
    },
  );

  test("one ZooKeeper container is a single point of failure, and costs a third of three", () => {
    const [one, three] = [1, 3].map((instances) => {
      const graph = graphOf({ users: {}, zookeeper: { sizes: { instances } } }, "users > zookeeper");
      return reportOf(importGraph(graph, traffic).design);
    });
    expect(one?.risks.map(({ title }) => title)).toContain("zookeeper outage fails all requests");
    expect(three?.cost.monthlyTotal).toBeCloseTo(3 * Number(one?.cost.monthlyTotal));
  });

  test("workers limit the capacity until the CPU limit does", () => {
    const capacity = (sizes: ImportedSizes) =>
      catalog.get("service")?.serving(settingsOf({ hints: ["Django"], sizes }))?.capacityPerSecond;
    expect([2, 8].map((workers) => capacity({ workers }))).toEqual([100, 200]);
    expect([0.5, 2, 16].map((cpuLimit) => capacity({ workers: 8, cpuLimit }))).toEqual([25, 100, 400]);
    const generic = settingsOf({ kind: "service", sizes: { workers: 2, zones: 3 } });
    expect(generic).toEqual({ concurrency: 2, cpusPerInstance: 4, holdsWorkerWhileWaiting: true, zones: 3 });
  });

  test.each<[Partial<ImportedComponent>, string]>([
    [{ sizes: { instanceClass: "huge-9" } }, "a: machine. Unknown instance type"],
    [{ sizes: { autoscaling: { min: 1, max: 3, targetUtilization: 2 } } }, "a: target utilization. Out of range"],
    [{ kind: "cache", sizes: { autoscaling: { min: 1, max: 3 } } }, "a: autoscaling. No matching setting"],
    [{ sizes: { shards: 3 } }, "a: count. The Service type has no shards"],
    [{ sizes: { zones: 1e6 } }, "a: zones. Expected"],
    [{ settings: { partitions: 3, queueLimit: 5 }, unread: [{ attribute: "iops" }] }, "a: iops, partitions. No"],
  ])("lists %j as skipped", (component, text) => {
    const { skippedLimits } = importGraph(graphOf({ a: { kind: "service", ...component } })).preview;
    expect(skippedLimits.map(({ title, reason }) => `${title}. ${reason}`)).toEqual([expect.stringContaining(text)]);
  });

  test("a probe applies to the router in front, and a timeout to the call", () => {
    const sizes = { healthCheck: { intervalMs: 5000, failureThreshold: 2 }, timeoutMs: 300 };
    const { design } = importGraph(graphOf({ lb: {}, api: { sizes } }, "lb > api"));
    expect(design.nodes.get("lb")?.settings).toMatchObject({ healthCheckIntervalMs: 5000, failedChecks: 2 });
    expect(design.edges.get("lb-to-api")?.settings).toMatchObject({ timeoutMs: 300 });
  });

  test("every type accepts every size and still computes", () => {
    const sizes: ImportedSizes = {
      ...{ instances: 2, cpuLimit: 0.2, memoryBytes: 5e8, storageBytes: 1e10, instanceClass: "t3.medium" },
      ...{ autoscaling: { min: 0, max: 9, targetUtilization: 2 }, readReplicas: 1, standbys: 1, shards: 2 },
    };
    for (const { id: kind } of [...catalog.values()].filter(({ isContainer }) => !isContainer)) {
      const { design } = importGraph(graphOf({ users: {}, a: { kind, sizes } }, "users > a"), traffic);
      expect(readDesignFile(printDesignFile(design), kindDirectory).ok, kind).toBe(true);
      expect(prepareAnalysis(design, catalog).ok, kind).toBe(true);
    }
  });
});

test("gives a single MongoDB container no standbys", () => {
  const { design } = importGraph(graphOf({ api: {}, mongodb: { sizes: { instances: 1 } } }, "api > mongodb"));
  expect(design.nodes.get("mongodb")).toMatchObject({ kind: "document-store" });
  expect(design.nodes.get("mongodb")?.settings?.["standbys"] ?? 0).toBe(0);
});

test("types a connected box by its position even without traffic, and offers other types", () => {
  const { design, preview } = importGraph(graphOf({ kafka: {}, ratings: {}, loose: {} }, "kafka > ratings"));
  expect([...design.nodes.values()].map(({ kind }) => kind)).toEqual(["stream", "worker", "undecided"]);
  expect(preview.guessed).toMatchObject([{ title: "Type of ratings", options: ["worker", "service", "external API"] }]);
});

test("rejects a source with no components, so that an update can't empty a design", () => {
  expect(buildImport(sourceOf(graphOf({})), {})).toMatchObject({ problem: { message: "The file has no components." } });
});

test("rejects more components than a design can have", () => {
  const components = Object.fromEntries(Array.from({ length: 5001 }, (_, index) => [`n${index}`, {}]));
  expect(buildImport(sourceOf(graphOf(components)), {})).toMatchObject({ problem: { code: "too-large" } });
});

test("any graph gives a design that reopens, and importing it again changes nothing", async () => {
  const key = fc.constantFrom("a", "b", "c", "d", "__proto__", "constructor", "");
  const name = fc.constantFrom("users", "lb", "api", "db", "kafka", "worker", "__proto__", "", "x".repeat(300));
  const sizes = fc.record(
    { instances: fc.double(), cpuLimit: fc.double(), timeoutMs: fc.double() },
    { requiredKeys: [] },
  );
  const component = fc.record(
    { key, name, parent: key, isGroup: fc.boolean(), kind: name, access: name.map(publicAccess), skipped: name, sizes },
    { requiredKeys: ["key", "name"] },
  );
  const connection = fc.record(
    { key, source: key, target: key, label: name, isUndirected: fc.boolean(), isDashed: fc.boolean() },
    { requiredKeys: ["key", "source", "target"] },
  );
  await fc.assert(
    fc.property(
      fc.uniqueArray(component, { minLength: 1, selector: (item) => item.key }),
      fc.array(connection),
      (components, connections) => {
        const graph = { components, connections, warnings: [] };
        const { design } = importGraph(graph, traffic);
        const text = printDesignFile(design);
        expect(readDesignFile(text, kindDirectory)).toMatchObject({ ok: true });
        expect(printDesignFile(importGraph(graph, {}, design).design)).toBe(text);
      },
    ),
    { seed: 31, numRuns: bySize({ small: 37, full: 150 }) },
  );
});

test("previews an autoscaling range, and doesn't list vCPUs that are set", () => {
  const sizes = { cpus: 0.5, workers: 3, singleCoreProcesses: 3, autoscaling: { min: 4, max: 12 } };
  const { found, skippedLimits } = importGraph(graphOf({ api: { kind: "auto-scaling-group", sizes } })).preview;
  expect([found[0]?.autoscaling, skippedLimits]).toEqual([sizes.autoscaling, []]);
});

test("lists the reads and failover of counted replicas as guesses, but not those of a standby", () => {
  const graphWith = (sizes: ImportedSizes) => graphOf({ api: code, db: { hints: ["postgres:16"], sizes } }, "api > db");
  const titlesWith = (sizes: ImportedSizes) =>
    importGraph(graphWith(sizes)).preview.guessed.flatMap(({ title }) => (title.endsWith(" of db") ? title : []));
  expect(titlesWith({ readReplicas: 2 })).toEqual(["Failover of db", "Reads of db"]);
  expect(titlesWith({ standbys: 1 })).toEqual([]);
  const answers = { "replica-reads:db": "reads from primary", "failover:db": "manual, after 15 min" };
  expect(importGraph(graphWith({ readReplicas: 2 }), { answers }).design.nodes.get("db")?.settings).toMatchObject({
    replicasPerShard: 2,
    readFrom: "primary",
    manualPromotionMinutes: 15,
  });
});
