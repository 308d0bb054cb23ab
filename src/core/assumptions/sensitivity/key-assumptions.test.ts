import { expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { reportAt } from "#src/core/compile/analyze.ts";
import type { ScenarioEffect } from "#src/core/design/document.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { affectedSubgraph, type SolvedState } from "#src/core/what-if/affected-subgraph.ts";
import { analysisWithEffects } from "#src/core/what-if/scenario-analysis.ts";
import { describeKeyAssumption } from "./describe-key-assumption.ts";
import { findKeyAssumptions } from "./key-assumptions.ts";

interface DesignSpec {
  readonly journeys: readonly object[];
  readonly nodes: readonly object[];
  readonly edges: readonly string[];
  readonly requirements?: object;
}

function solve({ edges, nodes, ...rest }: DesignSpec, effects: readonly ScenarioEffect[] = []): SolvedState {
  const file = {
    ...{ format: "plimsoll", version: 1, ...rest },
    nodes: [{ id: "client", kind: "client" }, ...nodes],
    edges: edges.map((id) => ({ id, source: id.split("-")[0], target: id.split("-")[1] })),
  };
  const read = readDesignFile(JSON.stringify(file), kindDirectory);
  const prepared = read.ok ? analysisWithEffects(read.value, catalog, effects) : read;
  if (!read.ok || !prepared.ok) throw new Error(JSON.stringify(prepared));
  return {
    design: read.value,
    catalog,
    whatIfEffects: effects,
    analysis: prepared.value,
    report: reportAt(prepared.value, 1),
  };
}

const keyAssumptionIds = (state: SolvedState) => findKeyAssumptions(state).map(({ id, setting }) => `${id}.${setting}`);
const defaultCapacity = Number(catalog.get("service")?.resolve({})["capacityPerSecond"]);

/** Builds a design with one service at the given utilization of its default capacity. */
const service = (utilization: number, settings: object = {}): DesignSpec => ({
  journeys: [{ id: "j", source: "client", ratePerSecond: utilization * defaultCapacity }],
  nodes: [{ id: "api", kind: "service", settings }],
  edges: ["client-api"],
});

test("ranks the bottleneck's capacity first, and reports the load limit at half that capacity", () => {
  const state = solve(service(0.8));
  const [first] = findKeyAssumptions(state);
  expect(first).toMatchObject({ id: "api", setting: "capacityPerSecond", tried: defaultCapacity / 2 });
  expect(first?.after?.value).toBeCloseTo(0.5 / 0.8, 9);
  expect(first && describeKeyAssumption(state.design, catalog, first)?.outcome).toMatch(
    /the design saturates at 0\.625×, not 1\.25×, so it's overloaded\.$/,
  );
});

test("tries a value that would fix an overloaded design", () => {
  const [first] = findKeyAssumptions(solve(service(1.6)));
  expect(first).toMatchObject({ setting: "capacityPerSecond", tried: defaultCapacity * 2 });
  expect(first?.after?.value).toBeCloseTo(2 / 1.6, 9);
});

test("omits values that the user set, and values derived from them", () => {
  expect(keyAssumptionIds(solve(service(0.1, { capacityPerSecond: defaultCapacity / 4 })))).toEqual([
    "api.variability",
  ]);
  expect(keyAssumptionIds(solve(service(0.1, { capacityPerSecond: defaultCapacity / 4, variability: 1 })))).toEqual([]);
});

test("treats a value changed by a scenario as a default, and tries the alternative under that scenario", () => {
  const [first] = findKeyAssumptions(solve(service(0.2), [{ type: "slow", target: "api", amount: 4 }]));
  expect(first).toMatchObject({ setting: "capacityPerSecond", value: defaultCapacity });
  expect(first?.after?.value).toBeCloseTo(0.5 / 0.8, 9);
});

test("reports the hit ratio and the call-on-miss condition for a database behind a cache", () => {
  const assumptions = findKeyAssumptions(
    solve({
      journeys: [{ id: "j", source: "client", ratePerSecond: 400 }],
      nodes: [
        { id: "api", kind: "service", settings: { instances: 9 } },
        { id: "cache", kind: "cache" },
        { id: "db", kind: "relational-database", settings: { capacityPerSecond: 100, variability: 1 } },
      ],
      edges: ["client-api", "api-cache", "api-db"],
    }),
  );
  expect(assumptions.slice(0, 2)).toMatchObject([
    { id: "cache", setting: "hitRatio", tried: 0.6, after: { value: expect.closeTo(100 / 160, 6) } },
    { id: "api-db", setting: "condition", tried: "always", after: { value: expect.closeTo(100 / 400, 6) } },
  ]);
});

test.each([
  ["read", false],
  ["write", true],
])("if a route lists a %s, varies the call-on-miss condition: %s", (operation, isVaried) => {
  const route = [{ caller: "api", calls: [{ edge: "api-cache" }, { edge: "api-db" }] }];
  const state = solve({
    journeys: [
      { id: "j", source: "client", ratePerSecond: 350 },
      { id: "k", source: "client", ratePerSecond: 10, operation, route },
    ],
    nodes: [
      { id: "api", kind: "service", settings: { instances: 9 } },
      { id: "cache", kind: "cache" },
      { id: "db", kind: "relational-database", settings: { capacityPerSecond: 100, variability: 1 } },
    ],
    edges: ["client-api", "api-cache", "api-db"],
  });
  expect(keyAssumptionIds(state).includes("api-db.condition")).toBe(isVaried);
});

test("reports the peak factor if traffic is derived from the requirements", () => {
  const requirements = { dailyActiveUsers: 864 * defaultCapacity, requestsPerUserPerDay: 20 };
  const spec = { ...service(0, { capacityPerSecond: defaultCapacity }), journeys: [{ id: "j", source: "client" }] };
  const [first] = findKeyAssumptions(solve({ ...spec, requirements }));
  expect(first).toMatchObject({ of: "requirements", value: 3, tried: 6, after: { value: expect.closeTo(1 / 1.2, 6) } });
});

test("solves only the affected subgraph, but still applies the load limit of the rest", () => {
  const [first] = findKeyAssumptions(
    solve({
      journeys: [
        { id: "j", source: "client", ratePerSecond: 1.6 * defaultCapacity },
        { id: "k", source: "other", ratePerSecond: 90 },
      ],
      nodes: [
        { id: "api", kind: "service" },
        { id: "other", kind: "client" },
        { id: "apart", kind: "service", settings: { capacityPerSecond: 100 } },
      ],
      edges: ["client-api", "other-apart"],
    }),
  );
  expect(first).toMatchObject({ id: "api", after: { value: expect.closeTo(100 / 90, 9) } });
});

test("skips solving a large design in quick mode and ranks the same value first", () => {
  const downstreamIds = Array.from({ length: 60 }, (_, index) => `s${index}`);
  const { journeys, nodes, edges } = service(0.8);
  const state = solve({
    journeys,
    nodes: [...nodes, ...downstreamIds.map((id) => ({ id, kind: "service", settings: { instances: 9 } }))],
    edges: [...edges, ...downstreamIds.map((id) => `api-${id}`)],
  });
  const first = { id: "api", setting: "capacityPerSecond" };
  expect(findKeyAssumptions(state, true)[0]).toMatchObject({ ...first, after: null });
  expect(findKeyAssumptions(state)[0]).toMatchObject({ ...first, after: { value: expect.closeTo(0.5 / 0.8, 9) } });
});

test("affectedSubgraph includes journeys whose components share a machine with the changed one", () => {
  const state = solve({
    journeys: ["client", "other"].map((source) => ({ id: `of-${source}`, source, ratePerSecond: 100 })),
    nodes: [
      { id: "other", kind: "client" },
      { id: "box", kind: "boundary", settings: { cores: 2 } },
      ...["api", "beside"].map((id) => ({ id, kind: "service", parent: "box" })),
    ],
    edges: ["client-api", "other-beside"],
  });
  expect([...affectedSubgraph(state, ["api"]).journeys.keys()]).toEqual(["of-client", "of-other"]);
});

test("quotes the refined latency if a simulation replaced the analytic one", () => {
  const { design, report } = solve(service(0.8));
  const before = { type: "wait", journey: "j", percentile: 99, value: 100, bound: null } as const;
  const assumption = {
    of: "node",
    id: "api",
    setting: "variability",
    value: 1,
    tried: 2,
    before,
    after: { ...before, value: 300 },
  } as const;
  const journeys = report.journeys.map((journey) => ({
    ...journey,
    analyticLatencyMs: journey.latencyMs,
    latencyMs: { ...journey.latencyMs, p99: 120 },
  }));
  expect(describeKeyAssumption(design, catalog, assumption, report)?.outcome).toMatch(/is 300\sms, not 100\sms/);
  expect(describeKeyAssumption(design, catalog, assumption, { ...report, journeys })?.outcome).toMatch(
    /is 360\sms, not 120\sms/,
  );
});
