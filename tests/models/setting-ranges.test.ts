import { expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { updateJourney } from "#src/core/design/commands/journey-commands.ts";
import { setEdgeSetting, setRange, setSetting } from "#src/core/design/commands/setting-commands.ts";
import type { Design, Problem } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";

const kinds = kindDirectory;

function fileWith({ node = {}, edge = {}, journey = {} }: { node?: object; edge?: object; journey?: object }): string {
  return JSON.stringify({
    format: "plimsoll",
    version: 1,
    name: "Ranges",
    journeys: [{ id: "j", source: "client", ratePerSecond: 100, ...journey }],
    nodes: [
      { id: "client", kind: "client" },
      { id: "api", kind: "service", settings: { capacityPerSecond: 1000 }, ...node },
    ],
    edges: [{ id: "e", source: "client", target: "api", settings: { networkMs: 1 }, ...edge }],
  });
}

function read(text: string): Design {
  const outcome = readDesignFile(text, kinds);
  if (!outcome.ok) throw new Error(JSON.stringify(outcome.problem));
  return outcome.value;
}

function errorsOf(overrides: Parameters<typeof fileWith>[0]): readonly Pick<Problem, "code" | "path" | "message">[] {
  const outcome = readDesignFile(fileWith(overrides), kinds);
  return outcome.ok ? [] : outcome.problem.map(({ code, path, message }) => ({ code, path, message }));
}

const withRanges = {
  node: { ranges: { capacityPerSecond: [800, 1200], variability: [0.5, 2] } },
  edge: { ranges: { networkMs: [0.5, 4] } },
  journey: { ranges: { ratePerSecond: [50, 300] } },
};

test("ranges on nodes, edges, and journeys survive a file round trip", () => {
  const design = read(fileWith(withRanges));
  expect(design.nodes.get("api")?.ranges).toEqual({ capacityPerSecond: [800, 1200], variability: [0.5, 2] });
  expect(design.edges.get("e")?.ranges).toEqual({ networkMs: [0.5, 4] });
  expect(design.journeys.get("j")?.ranges).toEqual({ ratePerSecond: [50, 300] });
  const printed = printDesignFile(design);
  expect(read(printed)).toEqual(design);
  expect(printDesignFile(read(printed))).toBe(printed);
  expect(printed).toContain('"ranges": { "capacityPerSecond": [800, 1200], "variability": [0.5, 2] }');
});

test("rejects a range that excludes the setting's explicit or default value", () => {
  expect(errorsOf({ node: { ranges: { capacityPerSecond: [1100, 1200] } } })).toEqual([
    {
      code: "bad-value",
      path: "$.nodes[1].ranges.capacityPerSecond",
      message: '"capacityPerSecond" is 1000, which is outside its range of 1100 to 1200.',
    },
  ]);
  expect(errorsOf({ node: { ranges: { concurrency: [1, 15] } } })).toMatchObject([
    { message: '"concurrency" is 16, which is outside its range of 1 to 15.' },
  ]);
  expect(errorsOf({ journey: { ranges: { ratePerSecond: [150, 200] } } })).toMatchObject([
    { path: "$.journeys[0].ranges.ratePerSecond" },
  ]);
});

test("rejects a range bound that isn't a valid value for the setting", () => {
  expect(errorsOf({ node: { ranges: { instances: [0, 4] } } })).toEqual([
    {
      code: "bad-value",
      path: "$.nodes[1].ranges.instances[0]",
      message: '0 is not a valid lower bound for "instances".',
    },
  ]);
  expect(errorsOf({ edge: { ranges: { networkMs: [-1, 4] } } })).toMatchObject([
    { path: "$.edges[0].ranges.networkMs[0]" },
  ]);
  // The range's lowest capacity implies a service time above the configured latency. That's valid, because sampling a
  // capacity also adjusts the latency.
  const node = { settings: { capacityPerSecond: 1000, latencyMs: 16 }, ranges: { capacityPerSecond: [500, 2000] } };
  expect(errorsOf({ node })).toEqual([]);
});

test("rejects a malformed range or an unknown setting and reports its path", () => {
  for (const range of [[2, 1], [1], [1, "2"], { low: 1, high: 2 }, 3, [1, null]]) {
    expect(errorsOf({ node: { ranges: { capacityPerSecond: range } } })).toMatchObject([
      { path: "$.nodes[1].ranges.capacityPerSecond" },
    ]);
  }
  expect(errorsOf({ node: { ranges: { capacityPerSec: [1, 2] } } })).toMatchObject([
    { code: "unknown-key", path: "$.nodes[1].ranges.capacityPerSec" },
  ]);
  expect(errorsOf({ node: { ranges: { dispatch: [1, 2] } } })).toMatchObject([{ code: "unknown-key" }]);
  expect(errorsOf({ edge: { ranges: { order: [1, 2] } } })).toMatchObject([{ code: "unknown-key" }]);
  expect(errorsOf({ journey: { ranges: { rate: [1, 2] } } })).toMatchObject([{ code: "unknown-key" }]);
});

test("rejects a range if the setting has no value", () => {
  expect(errorsOf({ node: { ranges: { queueLimit: [10, 20] } } })).toMatchObject([
    { code: "bad-value", path: "$.nodes[1].ranges.queueLimit" },
  ]);
  expect(errorsOf({ edge: { ranges: { timeoutMs: [10, 20] } } })).toMatchObject([
    { code: "bad-value", path: "$.edges[0].ranges.timeoutMs" },
  ]);
});

function unwrap(outcome: ReturnType<typeof setRange>): Design {
  if (!outcome.ok) throw new Error(outcome.problem.message);
  return outcome.value;
}

test("setRange sets and clears a range, and rejects an invalid one", () => {
  const design = read(fileWith({}));
  const set = { of: "nodes", id: "api", key: "capacityPerSecond", kinds } as const;
  const ranged = unwrap(setRange(design, { ...set, range: [900, 1100] }));
  expect(ranged.nodes.get("api")?.ranges).toEqual({ capacityPerSecond: [900, 1100] });
  expect(unwrap(setRange(ranged, { ...set, range: undefined }))).toEqual(design);
  expect(setRange(design, { ...set, range: [1100, 1200] }).ok).toBe(false);
  expect(setRange(design, { ...set, id: "none", range: [1, 2] }).ok).toBe(false);
  const onEdge = unwrap(setRange(design, { of: "edges", id: "e", key: "networkMs", kinds, range: [1, 2] }));
  expect(onEdge.edges.get("e")?.ranges).toEqual({ networkMs: [1, 2] });
  const onJourney = unwrap(setRange(design, { of: "journeys", id: "j", key: "ratePerSecond", kinds, range: [1, 200] }));
  expect(onJourney.journeys.get("j")?.ranges).toEqual({ ratePerSecond: [1, 200] });
});

test("a range widens to include a new value, and is removed if the value is cleared", () => {
  const design = read(fileWith(withRanges));
  const raised = unwrap(setSetting(design, { id: "api", key: "capacityPerSecond", value: 3000, kinds }));
  expect(raised.nodes.get("api")?.ranges?.["capacityPerSecond"]).toEqual([800, 3000]);
  const defaulted = unwrap(setSetting(design, { id: "api", key: "capacityPerSecond", value: undefined, kinds }));
  expect(defaulted.nodes.get("api")?.ranges?.["capacityPerSecond"]).toEqual([800, 2000]);
  const cleared = unwrap(setEdgeSetting(design, { id: "e", key: "networkMs", value: undefined }));
  expect(cleared.edges.get("e")?.ranges).toBeUndefined();
  const journey = design.journeys.get("j");
  if (journey === undefined) throw new Error("Expected journey j");
  const faster = unwrap(updateJourney(design, { journey: { ...journey, ratePerSecond: 500 } }));
  expect(faster.journeys.get("j")?.ranges).toEqual({ ratePerSecond: [50, 500] });
  for (const changed of [raised, defaulted, cleared, faster]) expect(read(printDesignFile(changed))).toEqual(changed);
});
