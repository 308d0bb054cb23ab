import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { withCurrentProducts, withStoredProducts } from "#src/analysis/inference/current-products.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import { withCapacity } from "#src/core/component-api/deployment/varied-speed.ts";
import type { Design, DesignNode, Settings } from "#src/core/design/document.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { applyTextSyntax } from "#tests/support/io/text-syntax.ts";
import { present } from "./design-reports.ts";

const kindOf = (id: string) => present(catalog.get(id));
const sketchOf = (text: string): Design => inferTraffic(applyTextSyntax(`users 500/s -> ${text}`).design);
const lastNode = ({ nodes }: Design): DesignNode => present([...nodes.values()].at(-1));

function capacityOf(text: string): number {
  const { kind, settings } = lastNode(sketchOf(text));
  return present(kindOf(kind).serving(settings)).capacityPerSecond;
}

test.each(["rds postgres", "aurora postgres", "azure postgres", "mysql", "postgres shard", "postgres replica"])(
  "%s serves as many reads as postgres on the same vCPUs",
  (name) => expect(capacityOf(`${name} (16 vCPU)`)).toBe(capacityOf("postgres (16 vCPU)")),
);

test("a write costs one typical query, even if the capacity is set", () => {
  const settings = { productId: "postgresql", workload: "typical", capacityPerSecond: 2800 };
  expect(kindOf("relational-database").resolve(settings)["writeWork"]).toBeCloseTo(1, 9);
});

test("a generic database serves as much as PostgreSQL with the same workload", () => {
  expect(capacityOf("postgres (workload: typical)")).toBeCloseTo(capacityOf("database (workload: typical)"), 6);
  expect(capacityOf("postgres")).toBeCloseTo(capacityOf("database"), 6);
});

test("Redis and PgBouncer use one core in every component type", () => {
  for (const kind of catalog.values()) {
    for (const { id } of kind.products.filter(({ title }) => /Redis|Redlock|Valkey|PgBouncer/.test(title))) {
      const on = (cpusPerInstance: number) => kind.serving({ productId: id, cpusPerInstance })?.capacityPerSecond;
      expect(on(16), `${kind.id} ${id}`).toBe(on(1));
    }
  }
});

test("a preset with a hosting has no SLA", () => {
  for (const kind of catalog.values())
    for (const { id, settings } of kind.presets.filter((preset) => "hosting" in preset.settings))
      expect(kind.reliability(settings).basis, id).not.toBe("service-level");
});

test("blocking workers follow Little's law until the CPU saturates", () => {
  expect(capacityOf("rails app (10 workers, 200 ms)")).toBeCloseTo(10 / 0.2, 6);
  expect(capacityOf("rails app (2 vCPU, 100 workers, 200 ms)")).toBeCloseTo(2 / 0.04, 6);
});

test("varying the capacity of a CPU-bound product doesn't change its concurrency", () => {
  const settings = { productId: "rails" };
  const varied = kindOf("service").serving({ ...settings, ...withCapacity(kindOf("service"), settings, 50) });
  expect(varied).toMatchObject({ concurrency: 12, capacityPerSecond: 50 });
});

test("a login label adds a password hash to each Keycloak request", () => {
  expect(4000 / capacityOf("keycloak: sign in") - 4000 / capacityOf("keycloak: refresh token")).toBeCloseTo(100, 6);
});

test("a vector count gives the data size of Qdrant's sizing example", () => {
  expect(kindOf("search-index").data({ vectors: 1e6, dimensions: 1024 })?.storedBytes).toBe(6_144_000_000);
});

test("a drawn replica inherits its primary's deployment, except a size of its own", () => {
  const primary = "aurora mysql (db.r6g.large, workload: heavy)";
  const inherited = { productId: "mysql", hosting: "aurora", workload: "heavy" };
  const replica = lastNode(sketchOf(`${primary} -> replica`));
  expect(replica.settings).toMatchObject({ ...inherited, machine: "db.r6g.large" });
  expect(userSettings(replica)).toEqual({});
  expect(lastNode(sketchOf(`${primary} -> replica (16 vCPU)`)).settings).not.toHaveProperty("machine");
});

test("a configured hosting or machine replaces what the name suggests", () => {
  expect(lastNode(sketchOf("aurora (hosting: rds)")).settings).not.toHaveProperty("replication");
  expect(lastNode(sketchOf("supabase (m6g.large)")).settings).not.toHaveProperty("promisedAvailability");
});

describe("stored designs", () => {
  test.each(["food", "first-sketch"])("%s opens with the values that an edit would guess", (name) => {
    const text = readFileSync(`tests/support/realistic/designs/${name}.plimsoll.json`, "utf8");
    const read = readDesignFile(text, kindDirectory);
    const stored = present(read.ok ? read.value : undefined);
    const current = withCurrentProducts(stored);
    expect(current.nodes).toEqual(inferTraffic(stored).nodes);
    expect([...current.nodes.values()].map(userSettings)).toEqual([...stored.nodes.values()].map(userSettings));
    expect(withCurrentProducts(current)).toBe(current);
    expect(withStoredProducts(current)).toEqual(stored);
  });

  function reopen(name: string, configured: Settings, guesses: Settings): Settings | undefined {
    const design = sketchOf(name);
    const guessed = Object.fromEntries(Object.keys(guesses).map((key) => [key, "product"]));
    const node = { ...lastNode(design), settings: { ...configured, ...guesses }, guessed };
    return lastNode(withCurrentProducts({ ...design, nodes: new Map(design.nodes).set(node.id, node) })).settings;
  }
  const mysql = { concurrency: 8, capacityPerSecond: 5600, latencyMs: 3, isolation: "repeatable-read" };

  test("derives marked values again, and keeps unmarked ones", () => {
    expect(reopen("mysql", {}, mysql)).toEqual({ productId: "mysql" });
    expect(reopen("mysql", mysql, {})).toEqual({ ...mysql, productId: "mysql", writeWork: 1 });
  });

  test("keeps the guesses that go with a configured capacity", () => {
    const guesses = { concurrency: 4, latencyMs: 3 };
    expect(reopen("mysql", { capacityPerSecond: 3000 }, guesses)).toEqual({ capacityPerSecond: 3000, ...guesses });
  });
});

test.each(["mysql", "sql server", "postgres"])("gives %s the typed capacity for writes too", (name) => {
  const { kind, settings } = lastNode(sketchOf(`${name} (500 rps each)`));
  expect(kindOf(kind).resolve(settings)).toMatchObject({ capacityPerSecond: 500, writeWork: 1 });
});
