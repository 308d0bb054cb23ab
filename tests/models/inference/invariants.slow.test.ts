import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import { recognizeName } from "#src/analysis/inference/names/recognize-name.ts";
import type { Design, DesignEdge, DesignNode, Journey } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { confirmGuesses, isGuessed, userSettings } from "#src/core/design/guesses.ts";
import { bySize } from "../../support/sample-size.ts";

const names = [
  ..."users,sensors,app,cdn,nginx,load balancer,api gateway,llm gateway,search service,order service,payment service,zorp".split(
    ",",
  ),
  ..."zorp api,worker,flink,redis,session cache,mysql,mysql 2,read replica,standby,shard 1,shard 2,kafka,click queue".split(
    ",",
  ),
  ..."retry queue,s3,clickhouse,stripe,auth0,grafana,datadog,alert service,dynamodb,lambda,cassandra".split(","),
];
const labels = [
  "",
  "",
  "",
  "POST /orders",
  "select",
  "20% of them",
  "tiles x3",
  "hourly",
  "cache miss",
  "fallback",
  "webhook",
];
const edgeSettings = [
  {},
  {},
  {},
  { condition: "always" },
  { condition: "read" },
  { calls: 0.5 },
  { mode: "asynchronous" },
  { batch: 1 },
  { endsLoop: false },
];
const mostly = fc.constantFrom(true, true, true, true, false);
const byId = <Item extends { id: string }>(items: readonly Item[]) => new Map(items.map((item) => [item.id, item]));
const nonEmpty = <Value extends object>(settings: Value) => (Object.keys(settings).length > 0 ? { settings } : {});

const designs = fc
  .record({
    nodes: fc.array(fc.tuple(fc.constantFrom(...names), mostly, mostly), { minLength: 2, maxLength: 10 }),
    edges: fc.array(
      fc.tuple(fc.nat(9), fc.nat(9), fc.constantFrom(...labels), fc.constantFrom(...edgeSettings), mostly),
      { maxLength: 18, size: "max" },
    ),
    journeys: fc.array(
      fc.tuple(
        fc.nat(2),
        fc.constantFrom("total", "total", "read", "write", "stored"),
        fc.double({ min: 0.01, max: 1e6, noNaN: true }),
      ),
      { minLength: 1, maxLength: 3 },
    ),
  })
  .map(({ nodes, edges, journeys }): Design => {
    const id = (index: number) => `n${index % nodes.length}`;
    const node = ([name, isOpen, isPlain]: (typeof nodes)[number], index: number): DesignNode => {
      const kind = recognizeName(name).kind ?? "service";
      const isCounted = !isPlain && kindDirectory.checkSettings(kind, { instances: 4 }).length === 0;
      return {
        id: id(index),
        name,
        kind,
        ...nonEmpty(isCounted ? { instances: 4 } : {}),
        ...(isOpen && { guessed: { kind: "name" } }),
      };
    };
    const edge = ([source, target, name, settings, isOpen]: (typeof edges)[number], index: number): DesignEdge => ({
      id: `e${index}`,
      source: id(source),
      target: id(target),
      name,
      ...nonEmpty(settings as NonNullable<DesignEdge["settings"]>),
      ...(isOpen && { guessed: {} }),
    });
    const journey = ([source, form, ratePerSecond]: (typeof journeys)[number], index: number): Journey => ({
      id: `j${index}`,
      name: ["Search", "Place order", "Users: reads"][index] ?? "",
      source: id(source),
      ratePerSecond,
      ...(form === "write" && { operation: "write" }),
      ...(form !== "stored" && { guessed: form === "total" ? { operation: "single-rate" } : {} }),
    });
    return {
      ...emptyDesign(),
      nodes: byId(nodes.map(node)),
      edges: byId(edges.map(edge)),
      journeys: byId(journeys.map(journey)),
    };
  });

const check = async (property: (design: Design, inferred: Design) => void) =>
  await fc.assert(
    fc.property(designs, (design) => property(design, inferTraffic(design))),
    { numRuns: bySize({ small: 300, full: 3000 }) },
  );

const totalRate = ({ journeys }: Design) =>
  [...journeys.values()].reduce((sum, { ratePerSecond = 0 }) => sum + ratePerSecond, 0);

describe("inference", { timeout: 120_000 }, () => {
  it("is idempotent, also after the design is saved and opened", async () => {
    await check((_, inferred) => {
      const opened = readDesignFile(printDesignFile(inferred), kindDirectory);
      if (!opened.ok) throw new Error(JSON.stringify(opened.problem));
      expect(inferTraffic(inferred)).toBe(inferred);
      expect(printDesignFile(inferTraffic(opened.value))).toBe(printDesignFile(opened.value));
    });
  });

  it("never changes a value that the user set", async () => {
    await check((design, inferred) => {
      for (const table of ["nodes", "edges"] as const) {
        for (const [id, record] of design[table])
          expect(userSettings(inferred[table].get(id) ?? {})).toEqual(record.settings ?? {});
      }
      for (const [id, journey] of design.journeys) {
        if (!isGuessed(journey, "operation")) expect(inferred.journeys.get(id)).toBe(journey);
      }
      expect(totalRate(inferred) / totalRate(design)).toBeCloseTo(1, 10);
    });
  });

  it("keeps every guess that the user confirms, even if the sketch changes", async () => {
    await check((_, inferred) => {
      const confirm = <Item extends DesignNode | DesignEdge | Journey>(table: ReadonlyMap<string, Item>) =>
        byId([...table.values()].map((record) => confirmGuesses(record, Object.keys(record.guessed ?? {}))));
      const nodes = byId([...confirm(inferred.nodes).values()].map((node) => ({ ...node, name: "zorp" })));
      const again = inferTraffic({
        ...inferred,
        nodes,
        edges: confirm(inferred.edges),
        journeys: confirm(inferred.journeys),
      });
      for (const [id, { kind, settings = {} }] of inferred.nodes)
        expect({ settings: {}, ...again.nodes.get(id) }).toMatchObject({ kind, settings });
      for (const [id, { settings = {} }] of inferred.edges)
        expect(again.edges.get(id)?.settings ?? {}).toMatchObject(settings);
    });
  });

  it("doesn't change records without `guessed`", async () => {
    await check((design, inferred) => {
      for (const table of ["nodes", "edges", "journeys"] as const) {
        for (const [id, record] of design[table])
          if (record.guessed === undefined) expect(inferred[table].get(id)).toBe(record);
      }
    });
  });

  it("handles a chain of 5,000 components", () => {
    const nodes = Array.from({ length: 5000 }, (_, index) => ({ id: `n${index}`, kind: "service", guessed: {} }));
    const edges = nodes.map(({ id }, index) => ({
      id: `e${index}`,
      source: id,
      target: `n${(index + 1) % 5000}`,
      guessed: {},
    }));
    const inferred = inferTraffic({ ...emptyDesign(), nodes: byId(nodes), edges: byId(edges) });
    expect([...inferred.edges.values()].filter(({ settings }) => settings?.["endsLoop"]).map(({ id }) => id)).toEqual([
      "e4999",
    ]);
  });
});
