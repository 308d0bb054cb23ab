import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { prepareAnalysis, reportAt } from "#src/analysis/compile/analyze.ts";
import { nodeCostItems, sumCosts } from "#src/analysis/compile/results/cost/cost-items.ts";
import { machineSettingsFor, machineSizes } from "#src/analysis/remedies/machine-size.ts";
import { idleMonth } from "#src/core/component-api/cost.ts";
import { hostingsOf, machinesFor } from "#src/core/component-api/deployment/hostings.ts";
import { largerMachines } from "#src/core/component-api/deployment/machines.ts";
import { withMachine } from "#src/core/component-api/deployment/with-machine.ts";
import type { Design, DesignNode, Settings } from "#src/core/design/document.ts";
import { readGraph } from "#src/io/formats/terraform/read-graph.ts";
import { buildImport } from "#src/io/import/build-import.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { unwrap } from "./scaling/forum.ts";

const sketch = sketchFrom("users 200/s -> it");

function analyze(kind: string, settings: Settings = {}) {
  const design: Design = { ...sketch, nodes: new Map(sketch.nodes).set("it", { id: "it", kind, settings }) };
  return unwrap(prepareAnalysis(design, catalog));
}

const resolve = (kind: string, settings: Settings) =>
  analyze(kind, settings).compiled.resolved.nodeById.get("it") ?? expect.unreachable();
const report = (kind: string, settings?: Settings) => reportAt(analyze(kind, settings), 1);
const sql = "relational-database";

describe("cost", () => {
  // The vendors' prices in their default regions. A markup covers several engines, whose prices differ by up to 7%.
  test.each<[string, Settings, number]>([
    [sql, { machine: "db.t4g.small", standbys: 1, diskBytes: 20 * 2 ** 30 }, 47.45 + 4.6],
    [sql, { machine: "db.t3.medium", hosting: "aurora", replicasPerShard: 2, diskBytes: 1e11 }, 3 * 59.86 + 10],
    [sql, { machine: "db-custom-2-7680", diskBytes: 5e11 }, 60.3 + 38.33 + 85],
    [sql, { machine: "db-g1-small", standbys: 1 }, 51.1],
    [sql, { machine: "GP_Gen5_4", standbys: 1 }, 444.47 + 291.9 + 266.68],
    [sql, { machine: "GP_Standard_D4ds_v5" }, 259.88],
    [sql, { machine: "db.m5.xlarge", productId: "sql-server" }, 893.52],
    ["document-store", { machine: "db.r5.4xlarge", standbys: 0 }, 1617.68],
    ["search-index", { machine: "c4.2xlarge.search", instances: 3 }, 1285.53],
    ["stream", { machine: "kafka.m5.24xlarge", instances: 4, diskBytes: 1e12 }, 29_433.6 + 400],
    ["queue", { machine: "mq.m5.xlarge", instances: 3 }, 1261.44],
    ["cache", { machine: "cache.m6g.12xlarge", instances: 3 }, 7789.83],
    ["queue", { productId: "azure-service-bus" }, 677.08],
    ["pub-sub", { productId: "azure-service-bus-topic", instances: 2 }, 1354.15],
    ["api-gateway", { productId: "azure-api-management", instances: 2 }, 294.34],
    ["api-gateway", { productId: "azure-api-management", instances: 7 }, 2060.13],
    ["api-gateway", { productId: "azure-api-management", instances: 16 }, 11_180.68],
    ["cache", { machine: "Standard C3" }, 328.5],
    ["cache", { hosting: "memorystore", memoryBytes: 25e9 }, 419.75],
    ["cache", { hosting: "memorystore-standard", memoryBytes: 45e9 }, 1149.75],
    ["service", { hosting: "fargate", cpusPerInstance: 1, ramBytes: 2e9, instances: 2 }, 59.1 + 12.98],
  ])("of a %s with %j is close to the vendor's $%d", (kind, settings, dollars) => {
    expect(Math.abs(Number(report(kind, settings).cost.monthlyTotal) / dollars - 1)).toBeLessThan(0.04);
  });

  test.each([
    ["azure cache for redis", "Premium P1", 2],
    ["azure cache for redis", "Basic C4", 1],
    ["mongodb atlas", "M40", 3],
  ])("bills %s (%s) as %d nodes", (service, name, value) => {
    const design = sketchFrom(`users 200/s -> ${service} (${name})`);
    const { lines } = reportAt(unwrap(prepareAnalysis(design, catalog)), 1).cost;
    expect(lines[0]?.factors?.[0]).toEqual({ value, name });
  });

  test("bills Front Door's base fee and requests as in Microsoft's example", () => {
    const items = nodeCostItems(undefined, resolve("cdn", { vendor: "azure" }), { ...idleMonth, reads: 5e8 });
    expect(sumCosts(items)).toBe(35 + 450);
  });

  test.each<[string, Settings]>([
    ["authentication-service", { productId: "auth0" }],
    ["websocket-gateway", { productId: "aws-api-gateway-websocket" }],
    ["time-series-database", { productId: "amazon-timestream" }],
    ["internet-gateway", { promisedAvailability: 0.9995 }],
  ])("excludes a managed %s with no known price", (kind, settings) => {
    expect(nodeCostItems(undefined, resolve(kind, settings), idleMonth)).toMatchObject([{ monthlyCost: null }]);
  });

  test.each<[Settings, number]>([
    [{ machine: "Premium P1" }, 2],
    [{ machine: "Basic C4" }, 1],
    [{ hosting: "azure-cache" }, 2],
    [{ hosting: "memorystore-standard" }, 2],
  ])("models the cache nodes that it bills for %j", (settings, count) => {
    expect(catalog.get("cache")?.resolve(settings)).toMatchObject({ instances: count, copies: count });
    expect(report("cache", settings).cost.lines[0]?.factors?.[0]?.value).toBe(count);
  });

  test("lists a license without a price if it depends on a contract", () => {
    const { lines } = report(sql, { machine: "m5.large", productId: "sql-server" }).cost;
    expect(lines.find(({ resource }) => resource === "license")).toMatchObject({ quantity: 1460, monthlyCost: null });
  });

  test("includes local disks in the machine's price", () => {
    const { cost } = report(sql, { machine: "i4i.xlarge", diskBytes: 5e11 });
    expect(cost.monthlyTotal).toBeCloseTo(0.343 * 730, 0);
  });
});

test("warns about an estimated machine", () => {
  expect(report("service", { machine: "m12i.large" }).warnings.join()).toContain("estimated from the m8i family");
});

const machineKinds = [...catalog.values()].filter(({ form }) => form.some(({ name }) => name === "machine"));

test.each(machineKinds)("a larger machine never serves less or costs less: $id", async (kind) => {
  const base = resolve("service", {});
  const measure = (rawSettings: Settings) => ({
    capacity: kind.serving(rawSettings)?.capacityPerSecond ?? 0,
    cost: sumCosts(nodeCostItems(undefined, { ...base, kind, rawSettings }, { ...idleMonth, storedBytes: 1e12 })) ?? 0,
  });
  const productIds = fc.constantFrom("", ...kind.products.map(({ id }) => id));
  for (const hosting of hostingsOf(kind.id)) {
    const offered = machinesFor(hosting);
    const isMonotonic = fc.property(fc.nat(), productIds, (index, productId) => {
      const machine = offered[index % offered.length];
      const sizes = machine
        ? [machine, ...largerMachines(machine)].map(({ id }) => id)
        : [0.5, 2, 8].map((cpus) => ({ cpusPerInstance: cpus, ramBytes: cpus * 4e9 }));
      const results = sizes.map((size) => measure(withMachine({ hosting: hosting.id, productId }, size)));
      for (const metric of ["capacity", "cost"] as const) {
        // Rounding hides floating-point noise between equal capacities.
        const values = results.map((result) => Math.fround(result[metric]));
        expect(values, `${metric} of ${machine?.id} on ${hosting.id}`).toEqual([...values].sort((a, b) => a - b));
      }
    });
    await fc.assert(isMonotonic, { numRuns: 3 });
  }
});

describe("scaling up", () => {
  test.each<[Settings, Settings]>([
    [{ machine: "db.r6g.large" }, { machine: "db.r6g.xlarge" }],
    [{ machine: "db.t3.small" }, { machine: "db.t3.large" }],
    [{ machine: "db-custom-1-3840" }, { machine: "db-custom-2-7680" }],
    [
      { cpusPerInstance: 2, ramBytes: 4e9 },
      { cpusPerInstance: 4, ramBytes: 8e9 },
    ],
    [{}, { cpusPerInstance: 16 }],
  ])("from %j sets only %j", (settings, changes) => {
    const node = resolve(sql, settings);
    expect(machineSettingsFor(node, machineSizes(node)[1] ?? 0)).toEqual(changes);
  });

  test.each<Settings>([
    {},
    { concurrency: 4 },
    { latencyMs: 20 },
    { latencyMs: 0.2 },
    { concurrency: 16, latencyMs: 20 },
    { capacityPerSecond: 900 },
    { machine: "db.m5.large", capacityPerSecond: 900 },
    { machine: "db.t3.small" },
    { cpuLimit: 1 },
  ])("from %j multiplies the capacity by the growth in vCPUs", (settings) => {
    const node = resolve(sql, settings);
    const [current = 0, , larger = 0] = machineSizes(node);
    const scaled = resolve(sql, { ...settings, ...machineSettingsFor(node, larger) });
    expect(Number(scaled.serving?.capacityPerSecond) / Number(node.serving?.capacityPerSecond)).toBeCloseTo(
      larger / current,
    );
  });
});

test.each<[string, string, string, (id: string) => object]>([
  ["rds mysql", "rds", "aws_db_instance", (id) => ({ engine: "mysql", instance_class: id })],
  ["rds sql server", "rds", "aws_db_instance", (id) => ({ engine: "sqlserver-se", instance_class: id })],
  [
    "cloud sql postgres",
    "cloud-sql",
    "google_sql_database_instance",
    (id) => ({ database_version: "POSTGRES_16", settings: [{ tier: id }] }),
  ],
  ["azure postgres", "azure-database", "azurerm_postgresql_flexible_server", (id) => ({ sku_name: id })],
  [
    "elasticache memcached x2",
    "elasticache",
    "aws_elasticache_cluster",
    (id) => ({ engine: "memcached", num_cache_nodes: 2, node_type: id }),
  ],
  [
    "amazon msk x3",
    "msk",
    "aws_msk_cluster",
    (id) => ({ number_of_broker_nodes: 3, broker_node_group_info: [{ instance_type: id }] }),
  ],
])(
  "%s gives the same result if its machine is typed, imported, or chosen",
  async (name, hostingId, type, attributesOf) => {
    const nodeOf = ({ nodes }: Design) =>
      [...nodes.values()].find(({ kind }) => kind !== "client") ?? expect.unreachable();
    const resultOf = ({ kind, settings }: DesignNode) => {
      const { cost, nodes } = report(kind, settings);
      return [cost.monthlyTotal, nodes.map(({ offeredUtilization }) => offeredUtilization)];
    };
    const unsized = nodeOf(sketchFrom(`users 200/s -> ${name}`));
    const kind = catalog.get(unsized.kind) ?? expect.unreachable();
    const machines = machinesFor(hostingsOf(kind.id).find(({ id }) => id === hostingId) ?? null);
    const isSame = fc.property(fc.constantFrom(...machines.map(({ id }) => id)), (id) => {
      const resources = [{ mode: "managed", type, name: "orders", instances: [{ attributes: attributesOf(id) }] }];
      const state = JSON.stringify({ version: 4, terraform_version: "1.9.0", resources });
      const files = [{ path: "main.tfstate", text: state }] as const;
      const graph = unwrap(readGraph({ files, findFile: () => undefined }));
      const imported = unwrap(buildImport({ graph, files, formats: [] }, {})).design;
      const chosen = resultOf({ ...unsized, settings: withMachine(unsized.settings ?? {}, id) });
      expect(resultOf(nodeOf(sketchFrom(`users 200/s -> ${name} (${id})`))), "typed").toEqual(chosen);
      expect(resultOf(nodeOf(imported)), "imported").toEqual(chosen);
    });
    await fc.assert(isSame, { numRuns: 3 });
  },
);
