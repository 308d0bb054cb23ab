import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { reportAt } from "#src/analysis/compile/analyze.ts";
import { type Change, variantOrProblems } from "#src/analysis/what-if/variant.ts";
import { edgeRatesOf } from "#tests/support/io/edge-rates.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

function reportOf(text: string, change: Change = {}) {
  const variant = variantOrProblems({ design: sketchFrom(text), catalog }, change, 1);
  if (!variant.ok) throw new Error(JSON.stringify(variant.problem));
  return reportAt(variant.value.analysis, 1);
}

test.each([
  ["api -> redis; api -> mysql: on miss; api -> orders db: 20%", "api>orders db", 20],
  ["api -> redis; api -> mysql: on miss; api -> orders db: on miss 20%", "api>orders db", 4],
])("guesses which calls a cache saves in %s", (text, edge, rate) => {
  expect(edgeRatesOf(sketchFrom(`users reads 100/s -> ${text}`))[edge]).toBe(rate);
});

test.each([
  [{}, 100],
  [{ pointsPerWrite: 3 }, 60],
])("stores a batched record as a tenth of 1 kB, unless the points are set: %o", (settings, bytes) => {
  const edits = [{ nodeSettings: { "apache-druid": settings } }];
  const { data } = reportOf("users writes 1000/s -> api -> druid: batch 2000", { edits });
  expect(data?.growth.stores[0]?.recordBytes).toBe(bytes);
});

test("inserts 5,000 rows in 50 ms plus 5 µs per row", () => {
  const { nodes } = reportOf("users writes 8000/s -> api -> clickhouse: batch 5000");
  expect(nodes.find(({ id }) => id === "clickhouse")?.residenceMs.mean).toBeCloseTo(75, 1);
});

test.each([
  ["opensearch", 2],
  ["postgres: batch 100", 1],
])("writes every event to %s next to a cache lookup, in %d copies", (store, copies) => {
  const { data } = reportOf(`agents writes 100/s -> api -> redis 99% hit rate; api ~> kafka; api -> ${store}`);
  expect(data?.growth.stores[0]?.recordsPerDay).toBeCloseTo(copies * 100 * 86_400);
});

test.each([
  ["brokers 100/s -> api", "brokers", "client"],
  ["stores 100/s -> api", "stores", "client"],
  ["brokers 100/s -> worker", "brokers", "queue"],
  ["api -> scans (filestore)", "scans", "file-storage"],
  ["api -> scans (file store)", "scans", "object-storage"],
  ["api -> build jobs (sqs) -> runner", "build-jobs", "queue"],
  ["api -> import jobs (bullmq) -> worker", "import-jobs", "queue"],
  ["api -> jobs (postgres)", "jobs", "relational-database"],
  ["queue -> email worker (bullmq)", "email-worker-bullmq", "worker"],
  ["nats 100/s -> api", "nats", "pub-sub"],
  ["users 9/s -> app -> acme api 800 ms", "acme-api", "external-api"],
  ["users 9/s -> app -> acme api 20 ms", "acme-api", "external-api"],
])("in %s, guesses that %s has the type %s", (text, id, kind) => {
  expect(sketchFrom(text).nodes.get(id)?.kind).toBe(kind);
});

test.each([
  ["reads 9/s -> api -> memcached 85% hit rate; api -> mysql: always", true],
  ["reads 9/s -> api -> memcached; api -> mysql: always", false],
  ["writes 9/s -> api -> locks (redis), mysql", false],
])("guesses whether a request survives a cache outage in %s", (text, survives) => {
  const target = text.includes("locks") ? "locks" : "memcached";
  const { journeys } = reportOf(`users ${text}`, { effects: [{ type: "down", target }] });
  expect(journeys[0]?.errorRate).toBeCloseTo(Number(!survives));
});

test("treats a global load balancer as managed", () => {
  const [node] = sketchFrom("global load balancer").nodes.values();
  expect(node?.settings?.["productId"]).toBe("managed-load-balancer");
});

test.each([
  ["api -> redis -> mysql; api -> mysql", 20],
  // The labeled call adds a write to each request, so the misses still go through the cache.
  ["api -> redis -> mysql; api -> mysql: writes", 120],
  ["api -> redis -> mysql", 20],
])("counts each miss once in %s", (text, rate) => {
  const { nodes } = reportOf(`users reads 100/s -> ${text}`);
  expect(nodes.find(({ id }) => id === "mysql")?.arrivalsPerSecond).toBeCloseTo(rate, 1);
});

test.each([
  ["router worker", 20],
  ["prefs worker", 100],
])("a worker that passes messages on looks up data that it isn't named for: %s", (worker, rate) => {
  const design = sketchFrom(`users writes 100/s -> kafka -> ${worker} -> prefs cache, prefs db, email queue`);
  expect(edgeRatesOf(design)[`${worker}>prefs db`]).toBe(rate);
});
