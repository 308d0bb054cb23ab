import { Ajv } from "ajv";
import { expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { designToValue } from "#src/core/design/file/print-design-file.ts";
import { readDesignValue } from "#src/core/design/file/read-design-file.ts";
import { exportTestDesigns } from "#tests/support/io/sample-designs.ts";
import { schemaText } from "./json-schema.ts";

const accepts = new Ajv({ strictTypes: false, inlineRefs: false, code: { optimize: false } }).compile(
  JSON.parse(schemaText()),
);
const nodes = [
  { id: "a", kind: "client" },
  { id: "b", kind: "service" },
];
const minimalDesign = {
  $schema: "design.schema.json",
  format: "plimsoll",
  version: 1,
  nodes,
  edges: [{ source: "a", target: "b" }],
};
const node = (overrides: object) => ({ nodes: [...nodes, { id: "c", kind: "cache", ...overrides }] });
const edge = (settings: object) => ({ edges: [{ source: "a", target: "b", settings }] });
const journey = (overrides: object) => ({ journeys: [{ source: "a", ratePerSecond: 1, ...overrides }] });

test("the schema accepts every template and every preset", async () => {
  const presets = [...catalog.values()].flatMap((kind) =>
    kind.presets.map(({ settings }) => ({ ...minimalDesign, ...node({ kind: kind.id, settings }) })),
  );
  for (const file of [minimalDesign, ...presets, ...(await exportTestDesigns()).map(designToValue)]) {
    accepts(file);
    expect(accepts.errors).toBeNull();
  }
});

test.each([
  { version: 99 },
  { nodez: [] },
  { about: { goals: 1 } },
  node({ kind: "zzz" }),
  node({ id: "" }),
  node({ settings: { hitRatioo: 0.5 } }),
  node({ settings: { hitRatio: -1 } }),
  node({ settings: { instances: 1.5 } }),
  node({ position: { x: 1 } }),
  edge({ mode: "zzz" }),
  edge({ calls: -1 }),
  edge({ circuitBreaker: { openMs: 0 } }),
  journey({ arrivals: { pattern: "bursty" } }),
  journey({ latencyTargets: [{ percentile: 100, ms: 1 }] }),
])("the schema and the file reader both reject %j", (invalidFields) => {
  const file = { ...minimalDesign, ...invalidFields };
  expect([accepts(file), readDesignValue(file, kindDirectory).ok]).toEqual([false, false]);
});
