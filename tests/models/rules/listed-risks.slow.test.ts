import { expect, it } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { prepareAnalysis } from "#src/analysis/compile/analyze.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import { isSinglePoint, listedRisks, membersOf } from "#src/analysis/risks/listed-risks.ts";
import { insertPooler } from "#src/core/component-api/insert-pooler.ts";
import { applyEdit } from "#src/core/design/commands/apply-edit.ts";
import type { Design } from "#src/core/design/document.ts";
import { realisticDesigns } from "#tests/support/realistic/realistic-designs.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

function reportOf(design: Design) {
  const prepared = prepareAnalysis(design, catalog);
  if (!prepared.ok) throw new Error(JSON.stringify(prepared.problem));
  return fullReportAt(prepared.value, catalog, 1, { pathsOf: [] });
}

const entriesOf = (text: string) => listedRisks(reportOf(sketchFrom(text)).risks);
const shop =
  "users writes 20/s -> alb -> api -> postgres, s3; api ~> kafka -> mail worker, audit worker; mail worker -> sendgrid";

it("lists each generic topic once, below the specific risks of its severity", () => {
  const entries = entriesOf(shop).map(({ severity, topic, rule }) => `${severity} ${topic ?? rule}`);
  expect(entries.slice(-3)).toEqual(["low structure.repeated-side-effect", "low poison-messages", "low timeouts"]);
});

it("lists the outages, hangs, and unknown quotas of third parties as one entry", () => {
  const [entry, ...others] = entriesOf("users 500/s -> api x3 -> scoring (external), tax (external)");
  const rules = membersOf(entry ?? expect.unreachable()).map(({ rule }) => rule);
  expect(new Set(rules)).toEqual(new Set(["external.down", "external.slow", "structure.unknown-quota"]));
  expect(entry?.similar?.map(({ nodes }) => nodes[0])).toEqual(["tax"]);
  expect(others.filter(({ nodes: [id] }) => id === "scoring" || id === "tax")).toEqual([]);
});

it.each([
  ["users writes 9/s 99.99% availability -> api -> google maps 99.9%: always", "external.down", "critical"],
  ["users writes 9/s -> api ~> kafka (1 partitions) -> worker", "stream.poison", "medium"],
])("raises a generic risk that the design makes severe: %s", (text, rule, severity) => {
  expect(
    entriesOf(text)
      .flatMap(membersOf)
      .find((risk) => risk.rule === rule)?.severity,
  ).toBe(severity);
});

it.each([
  ["users 90/s 99.999% availability -> akamai -> api", /^critical .* SLO on default failure rates/],
  ["users 90/s 99.95% availability -> api -> scoring (external) 99.9%", /^critical .* availability SLO$/],
  ["users writes 9/s p99 < 50ms -> api -> stripe", /^critical .* SLO on default service times$/],
  ["users writes 900/s -> api -> redis", /^medium .* its memory on whether writes add data/],
  ["users 9/s -> api -> scoring api (external) 150 ms", /^medium API has no timeout for Scoring/],
  ["users 9/s p99 < 2s -> api -> scoring (external): timeout 2s 2 retries", /^medium .* but the latency SLO is 2.s$/],
  ["users writes 9/s -> api -> bank api: timeout 2s 2 retries", /^high A retry can repeat/],
  ["users writes 9/s -> api -> crm (external): timeout 2s 2 retries", /^medium A retry can repeat/],
  ["users writes 9/s -> sqs -> worker -> twilio", /^low A redelivered/],
  ["users writes 9/s -> sqs -> worker -> crm (external): timeout 20s", /^low Worker runs out of threads/],
  ["users writes 9/s -> sqs -> worker -> crm (external): timeout 20s 1 retry", /^medium .* is still processing$/],
  ["users writes 9/s -> sqs -> worker x1", /^medium Worker outage stops all processing/],
  ["users writes 9/s -> api -> postgres; api -> stripe: in a transaction", /^medium .* inside a transaction$/],
  ["users 900/s -> api -> postgres; analysts reads 1/s -> metabase -> postgres: x10", /^medium Metabase competes/],
  ["users 90/s -> dns -> a lb || b lb; a lb -> east api x6; b lb -> west api x2", /^medium West API may not handle/],
  ["users 90/s -> api -> scoring (external) 99.5%: 3%", /^medium Scoring outage/],
  ["users 10/s -> api -> openai (900 input tokens, 100 output tokens)", /^medium .* 600,000 tokens\/min/],
  ["users reads 5k/s -> api -> redis 90%, postgres", /^medium If Redis is empty, PostgreSQL gets 10×/],
  ["users 90/s 99.99% availability -> nlb -> api x3 -> cockroachdb x3", /^critical .* SLO on default failure rates/],
  ["users writes 3/s -> api -> s3: 25 MB uploads", /^medium .* cost will grow by up to/],
  ["users writes 120/s -> api -> stripe", /^critical Stripe is overloaded on the default limit of Stripe$/],
  ["users 9/s p99 < 400ms -> api -> crm (external) 110 ms", /^critical .* SLO on the default tail latency of CRM/],
  ["users 9/s p99 < 400ms -> api -> crm (external) 500 ms", /^critical .* latency SLO$/],
])("rates and words a risk by what the design sets: %s", (text, expected) => {
  const titles = reportOf(sketchFrom(text)).risks.map(
    ({ severity, title, assumption }) => `${severity} ${title}${assumption ? ` on ${assumption}` : ""}`,
  );
  expect(titles).toContainEqual(expect.stringMatching(expected));
});

it("lists a backlog at a default capacity first, and then the single points of failure", () => {
  const entries = entriesOf("users writes 900/s -> api x1 -> tax service x1 ~> sqs -> worker x2 -> crm (external) 2 s");
  expect(entries.slice(0, 2).map(({ title }) => title)).toEqual([
    "Worker is overloaded",
    "API outage fails all requests",
  ]);
});

it("blames a missed p99 on a slow call that 2% of requests make", () => {
  const [entry] = entriesOf("users reads 90/s p99 < 200ms -> api 20 ms -> crm (external) 500 ms: 2%");
  expect(entry).toMatchObject({ rule: "target.latency-missed", nodes: ["crm"] });
});

it("ranks a total outage above a longer partial one", () => {
  expect(entriesOf("users 90/s -> haproxy x1 -> api -> nfs: 15%")[0]?.at).toEqual(["haproxy"]);
});

it("ranks equal outages by their traffic", () => {
  const entries = entriesOf(
    "analysts 1/min -> a api -> a db; staff 5/s -> b api -> b db; users 900/s -> c api -> c db",
  );
  expect(
    entries
      .flatMap(membersOf)
      .filter(isSinglePoint)
      .map(({ at, severity }) => `${at} ${severity}`),
  ).toEqual(["c-db high", "b-db high", "a-db high"]);
});

it.each([
  ["analysts 1/min -> athena -> s3", "structure.exposed-data-store"],
  ["users writes 9/s -> api -> sns", "structure.no-consumer"],
  ["users writes 9/s -> api -> eventbridge -> lambda", "queue.poison"],
  ["users 90/s -> cloudflare -> nginx -> api -> postgres: timeout 1s", "cache.partition"],
  ["users reads 90/s writes 9/s -> api ~> queue -> worker; api -> elasticsearch: 3%", "structure.dual-write"],
  ["users writes 8k/s -> kafka -> worker x4 -> clickhouse: batch 5000", "structure.saturated"],
  ["users writes 90/s -> api -> azure sql -> debezium -> kafka", "structure.stalled-change-stream"],
  ["users writes 1/s -> sqs -> worker -> openai: timeout 20s 2 retries", "structure.repeated-side-effect"],
  ["users 90/s -> api -> milvus x2", "search.split-brain"],
  ["users writes 9/s -> api -> ledger db (postgres, multi-AZ) => ledger dr (postgres)", "database.primary-down"],
  ["users 90/s -> api -> alloydb", "database.primary-down"],
  ["users 200/s -> api -> embedding model x2 on T4 6 ms", "structure.unknown-quota"],
  ["users writes 9/s p99 < 90ms -> api ~> kafka -> worker -> s3", "structure.object-storage-hot-path"],
  ["users 90/s -> api -> solr x2", "search.split-brain"],
  ["users 90/s -> api -> profiles (mongodb, 3 shards)", "database.primary-down"],
  ["airflow 1/hour -> dbt -> snowflake", "gateway.cascade"],
])("in %s, doesn't report %s", (text, rule) => {
  expect(reportOf(sketchFrom(text)).risks.map((risk) => risk.rule)).not.toContain(rule);
});

it.each([
  ["users 90/s -> api -> postgres x1", "database.primary-down", "high"],
  ["users 900/s p99 < 1s -> api; staff 5/s -> admin app x1", "structure.single-point-of-failure", "high"],
  ["users writes 9/s -> sqs -> worker x3 -> signing service x1", "structure.single-consumer", "medium"],
  ["users writes 9/s -> sqs -> worker -> dynamodb; worker ~> kafka", "structure.dual-write", "low"],
  ["users writes 9/s -> sqs -> worker -> github api: x3 timeout 9s 2 retries", "structure.repeated-side-effect", "low"],
  ["users 90/s 99.999% availability -> api -> sessions (redis) x2", "cache.down", "critical"],
])("in %s, rates %s as %s", (text, rule, severity) => {
  expect(reportOf(sketchFrom(text)).risks.find((risk) => risk.rule === rule)?.severity).toBe(severity);
});

it.each([
  ["users 90/s -> api -> alloydb x1", /If the primary goes down/],
  ["users 90/s -> api -> alloydb (zonal)", /If the primary goes down/],
  ["users 90/s -> api -> opensearch x2", /loses quorum/],
  ["users writes 9/s -> api ~> changes (rabbitmq) x3 -> worker", /assumes classic queues/],
  ["users writes 18/s -> events (oci streaming, 2 partitions) -> ocr worker x10 2 s", /more than the 2 partitions/],
  ["users reads 1000/s -> api -> redis 93% hit rate; api -> neo4j x1: 7%", /down, 70.reads/],
  ["scheduler 3/s -> worker -> mysql: x20 in a transaction", /down, 60.writes/],
  ["users 900/s -> api -> mysql; scheduler 3/s -> worker -> mysql: x20 in a transaction", /Worker competes/],
  ["users 100/s -> api -> a (mysql): on write; api -> b (mysql): on read; a => b", /replica goes down, \d+.reads/],
  ["users 90/s p99 < 400ms -> api -> duo (external) 350 ms", /async if they don't need its result/],
  ["users writes 96/s p99 < 3s -> api -> ses (rate limit: 100/s)", /^Amazon SES rate limits.*Related: .* latency SLO/],
  ["users 3000/s -> alb -> api x2", /Losing one instance.*depends on the default capacity of API/],
])("describes the cause in %s", (text, expected) => {
  const texts = entriesOf(text)
    .flatMap((entry) => [entry, ...membersOf(entry)])
    .map(({ title, impact, prevention }) => `${title} ${impact} ${prevention}`);
  expect(texts).toContainEqual(expect.stringMatching(expected));
});

it("shares one backlog among the consumers of a queue that's named for its jobs", () => {
  const { nodes } = reportOf(sketchFrom("users writes 1.8/s -> jobs (sqs) -> runner (worker, 2 workers) x260 4 min"));
  // Erlang C: with 432 of 520 workers busy, under 0.01% of jobs wait, for 2.7 s on average.
  expect(nodes.find(({ id }) => id === "runner")?.waitMs.mean).toBeLessThan(10);
});

it("doesn't put a database behind a cache that requests always require", () => {
  const { nodes } = reportOf(sketchFrom("users reads 100/s -> api -> redis: always; api -> db: 40%"));
  expect(nodes.at(-1)?.arrivalsPerSecond).toBeCloseTo(40);
});

it("leaves time for lock waits in the timeouts above a database write", () => {
  const { fix } =
    entriesOf("users writes 50/s -> api -> order service -> postgres").find(({ topic }) => topic === "timeouts") ?? {};
  expect(Object.values(fix?.edit.edgeSettings ?? {})).toEqual([{ timeoutMs: 1000 }, { timeoutMs: 1000 }]);
});

it.each(["transcoder", "transcoder x12"])("blames the partitions if they limit %s", (worker) => {
  const { nodes, risks } = reportOf(sketchFrom(`users writes 900/s -> api ~> kafka (4 partitions) -> ${worker}`));
  expect(nodes.find(({ id }) => id === "transcoder")?.limitingResource).toBe("Partitions");
  expect(listedRisks(risks)[0]).toMatchObject({
    title: "Transcoder is overloaded",
    impact: expect.stringContaining("It needs more than the 4 partitions of Kafka"),
  });
});

it("counts only a region's own writes as lost if both regions take writes", () => {
  const { risks } = reportOf(
    sketchFrom(`us-east-1 { us api -> us cassandra }; eu-west-1 { eu api -> eu cassandra }
    us users reads 9/s writes 70/s -> us api; eu users reads 9/s writes 35/s -> eu api; us cassandra <-> eu cassandra`),
  );
  const losses = risks.filter(({ rule }) => rule === "structure.failover-data-loss");
  expect(losses.map(({ evidence }) => Math.round(Number(evidence["writesPerSecond"]))).sort()).toEqual([35, 70]);
  expect(risks.map(({ rule }) => rule)).not.toContain("structure.read-after-write");
});

it.each([
  ["postgres", /^A retry from .* can duplicate/],
  ["stripe", /^A retry can charge/],
])("reports a proxy's duplicate write to %s only if it retries writes", (target, title) => {
  const isReported = (retryWrites: boolean) =>
    reportOf(
      sketchFrom(
        `users writes 20/s -> nginx (retryWrites=${retryWrites}, longestAnswerMs=9000) -> api x3 -> ${target}`,
      ),
    ).risks.some((risk) => title.test(risk.title));
  expect([true, false].map(isReported)).toEqual([true, false]);
});

it.each(realisticDesigns.filter(({ id }) => id === "food"))(
  "keeps the write risks of $id behind poolers",
  ({ open }) => {
    const titlesOf = (design: Design) =>
      reportOf(design)
        .risks.flatMap(({ rule, title }) => (/write|side-effect|shared-database/.test(rule) ? title : []))
        .sort();
    let pooled = open();
    for (const database of [...pooled.nodes.values()].filter(({ kind }) => kind === "relational-database")) {
      const edges = [...pooled.edges.values()].flatMap(({ id, target }) => (target === database.id ? id : []));
      const edit = insertPooler(database, { edges, connections: 80, isIdTaken: () => false });
      const edited = applyEdit(pooled, { edit, kinds: kindDirectory });
      if (!edited.ok) throw new Error(edited.problem.message);
      pooled = edited.value;
    }
    const titles = titlesOf(open());
    expect(titles).toContain("Orders DB and Order events can get out of sync");
    expect(titlesOf(pooled)).toEqual(titles);
  },
);

const risksOf = (text: string, id: string) => reportOf(sketchFrom(text)).risks.filter(({ rule }) => rule === id);

it("doesn't suggest removing a cache that is a reader's only source", () => {
  const feeds = "readers reads 40/s p99 < 400ms -> feed api -> feed cache";
  const fanOut = "authors writes 2/s -> fanout service -> feed cache, postgres";
  const rule = "structure.unneeded-component";
  expect(risksOf(`${feeds}; ${fanOut}`, rule)).toEqual([]);
  expect(risksOf(`${feeds}, postgres; ${fanOut}`, rule)).toMatchObject([
    { prevention: expect.stringMatching(/^Remove it until Postgre/) },
  ]);
});

it("names the queue that can fail after a charge", () => {
  const [risk] = risksOf("users writes 9/s -> api -> postgres, stripe, sqs; sqs -> worker", "structure.partial-write");
  expect(risk?.impact).toMatch(/^No transaction spans Stripe, PostgreSQL, and .*SQS\./);
});

it("says that the downtime of a sharded database counts any shard", () => {
  expect(JSON.stringify(entriesOf("users writes 90/s -> api -> postgres (3 shards)"))).toMatch(
    /at least one shard down about 6.h a year/,
  );
});

it("advises a third member, and not a second instance, for a cluster of two", () => {
  const { risks } = reportOf(sketchFrom("users 50/s -> api -> vault x2"));
  const outage = risks.find(({ singlePointOfFailure, at }) => singlePointOfFailure && at.includes("vault"));
  expect(outage?.prevention).toMatch(/^Run 3 members/);
  expect(outage?.evidence).not.toHaveProperty("instances");
});

it("reports a replica's stale reads once if only one of its journeys requires consistency", () => {
  const { risks } = reportOf(
    sketchFrom(`Users (client) -> API (service, x2) -> Primary (postgres), Replicas (read-replica)
Primary => Replicas
journey Save: writes 100/s { Users -> API -> Primary }
journey Reload: reads 100/s consistency: read-your-writes { Users -> API -> Replicas }
journey Browse: reads 100/s { Users -> API -> Replicas }`),
  );
  const stale = risks.filter(({ title }) => title.includes("their own writes"));
  expect(stale.map(({ rule }) => rule)).toEqual(["database.replica-lag"]);
});
