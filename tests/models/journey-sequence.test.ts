import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { prepareAnalysis, reportAt } from "#src/analysis/compile/analyze.ts";
import type { Design, Settings } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import type { RouteCall } from "#src/core/design/route.ts";
import { sequenceCalls } from "#src/core/results/journey-sequence.ts";
import { indexById } from "#src/core/util/collections.ts";
import { range } from "../support/sample-size.ts";
import { formatItems, sequenceOf } from "../support/sequences.ts";

const kinds: Readonly<Record<string, string>> = {
  client: "client",
  cache: "cache",
  db: "relational-database",
  gateway: "api-gateway",
  proxy: "reverse-proxy",
  queue: "queue",
};

/** Each key is "source target". The client calls `api`, and `listed` is the route's list for `api`. */
function designOf(calls: Readonly<Record<string, Settings>>, listed?: readonly RouteCall[], ratePerSecond = 1): Design {
  const edges = Object.entries({ "client api": {}, ...calls }).map(([ends, settings]) => {
    const [source = "", target = ""] = ends.split(" ");
    return { id: `${source}-${target}`, source, target, settings };
  });
  const nodes = edges
    .flatMap(({ source, target }) => [source, target])
    .map((id) => ({
      id,
      kind: kinds[id] ?? "service",
      settings: id === "db" ? { replicasPerShard: 2, readFrom: "replicas" } : {},
    }));
  const journey = {
    id: "j",
    source: "client",
    ratePerSecond,
    ...(listed && { route: [{ caller: "api", calls: listed }] }),
  };
  return { ...emptyDesign(), nodes: indexById(nodes), edges: indexById(edges), journeys: indexById([journey]) };
}

function solvedCalls(design: Design) {
  const analysis = prepareAnalysis(design, catalog);
  if (!analysis.ok) throw new Error(JSON.stringify(analysis.problem));
  return sequenceCalls(
    reportAt(analysis.value, 1, { withFlows: true, pathsOf: [] }).journeys[0]?.flow?.sequence.items ?? [],
  );
}

test.each<[string, Record<string, Settings>]>([
  ["cache, db miss, a", { "api db": {}, "api cache": {}, "api a": {} }],
  ["cache x20, db miss", { "api cache": { calls: 20, callsPerTrip: 8, optional: true }, "api db": {} }],
  ["a x7.5", { "api a": { calls: 7.5, concurrentCalls: 3 } }],
  ["[a & cache], db miss", { "api a": { order: 1 }, "api cache": { order: 1 }, "api db": { order: 2 } }],
  ["gateway([75% a | 25% b])", { "api gateway": { retries: 2 }, "gateway a": { weight: 3 }, "gateway b": {} }],
  ["[50% a | 50% b]", { "api a": { calls: 0.5, targetGroup: "x" }, "api b": { calls: 0.5, targetGroup: "x" } }],
  ["a x0.1, [30% b | 70% c]", { "api a": { calls: 0.1 }, "api b": { calls: 0.3 }, "api c": { calls: 0.7 } }],
  ["a x0.5, db x0.5", { "api a": { calls: 0.5 }, "api db": { calls: 0.5 } }],
  ["proxy(a)", { "api proxy": {}, "proxy a": {} }],
  ["gateway(db), a(gateway(db))", { "api gateway": {}, "api a": {}, "a gateway": {}, "gateway db": {} }],
  ["a(c(db)), b(c repeat)", { "api a": {}, "api b": {}, "a c": {}, "b c": {}, "c db": {} }],
  ["queue publish(a async(db)), a(db)", { "api queue": {}, "queue a": {}, "api a": {}, "a db": {} }],
  ["a x0.5(api loop)", { "api a": { calls: 0.5 }, "a api": {} }],
])("traces %s", (expected, calls) => {
  expect(formatItems(sequenceOf(designOf(calls)).items)).toBe(`api(${expected})`);
});

test.each([0, 1, 1e6])("shows every listed call at %d req/s", (rate) => {
  const listed: readonly RouteCall[] = [{ edge: "api-db" }, { edge: "api-a" }, { edge: "api-db", operation: "write" }];
  const calls = solvedCalls(designOf({ "api a": {}, "api db": {} }, listed, rate)).slice(1);
  expect(
    calls.map(({ callIndex, target, operation, visits }) => [callIndex, target, operation, visits].join(" ")),
  ).toEqual(["0 db read 1", "1 a read 1", "2 db write 1"]);
  expect(calls[0]?.latency === null).toBe(rate > 1);
});

test("gives async work its own time, which adds no latency", () => {
  const [, sync, async] = solvedCalls(designOf({ "api a": {}, "api b": { mode: "asynchronous" } }));
  expect(async?.latency).toEqual({ addedMs: 0, eachMs: expect.closeTo(sync?.latency?.addedMs ?? 0, 3) });
});

test("bounds a design with exponentially many paths", () => {
  const pairs = range(100).flatMap((level) => [1, 2].map((step) => [`s${level} s${level + step}`, { calls: 0.5 }]));
  const calls = sequenceCalls(sequenceOf(designOf({ "api s0": {}, ...Object.fromEntries(pairs) })).items);
  expect(calls.length).toBeLessThan(200);
  expect(calls.map(({ omitted }) => omitted)).toContain("limit");
});
