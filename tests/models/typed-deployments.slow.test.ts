import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { chooseHosting, chooseMachine, chooseProduct } from "#src/analysis/editing/deployment-commands.ts";
import { finishEdit } from "#src/analysis/editing/journeys/finish-edit.ts";
import { componentCost } from "#src/analysis/metrics/definitions/cost-metrics.ts";
import { formatSetting } from "#src/analysis/metrics/text/format-setting.ts";
import { describeMemoryPressure } from "#src/analysis/metrics/text/resource-text.ts";
import { swapChoices } from "#src/analysis/planning/swap/swap-choices.ts";
import { hostingsFor } from "#src/core/component-api/deployment/hostings.ts";
import type { Design } from "#src/core/design/document.ts";
import { applyTextSyntax } from "#tests/support/io/text-syntax.ts";
import { solve } from "#tests/support/solved-state.ts";
import { present } from "./design-reports.ts";

function typed(text: string): Design {
  const { design, warnings } = applyTextSyntax(`users 2/s -> ${text}`);
  expect(warnings).toEqual([]);
  return design;
}

const nodeOf = ({ nodes }: Design) => present([...nodes.values()][1]);
const rowOf = (design: Design) => present(solve(design).report.nodes.find(({ id }) => id === nodeOf(design).id));
const costOf = (design: Design) => Number(componentCost(solve(design).report, nodeOf(design).id));
const settingsOf = (design: Design) => catalog.get(nodeOf(design).kind)?.resolve(nodeOf(design).settings);

test.each(["fastapi", "python fastapi", "aiohttp", "kotlin ktor", "spring webflux"])(
  "%s doesn't block on a slow call",
  (name) => {
    const api = `api (${name}, 2 x t3.medium)`;
    expect(rowOf(typed(`${api} -> claude sonnet`)).demandUtilization).toBeCloseTo(
      rowOf(typed(api)).demandUtilization,
      6,
    );
  },
);

// The tolerance covers the rounding of hourly prices. ClickHouse and MinIO store two copies, and an i4i has local disks.
test.each([
  ["clickhouse (3 x i4i.xlarge, 2 TB of data)", 3 * 0.343 * 730 + 0.08 * (2 * 2000 - 3 * 937)],
  ["redshift (2 x ra3.xlplus, 1 TB)", 2 * 1.086 * 730 + 24],
  ["minio (4 x m6i.xlarge, 10 TB)", 4 * 0.192 * 730 + 2 * 800],
  ["nfs (m6i.large, 1 TB)", 0.096 * 730 + 80],
  ["mongodb atlas (M30)", 0.54 * 730],
  ["orders (mongodb atlas, M30)", 0.54 * 730],
  ["events (redshift, 2 x ra3.xlplus)", 2 * 1.086 * 730],
])("bills the machines of %s", (text, dollars) => expect(costOf(typed(text)) / dollars).toBeCloseTo(1, 2));

test.each(["s3", "snowflake", "efs"])("%s rejects a machine", (name) => {
  expect(applyTextSyntax(`${name} (m5.large)`).warnings.join()).toContain("chooses its machines");
});

test.each(["sqlite", "duckdb", "rocksdb"])("bills only the disk space of %s", (name) => {
  const design = typed(`${name} (1 GB)`);
  expect(costOf(design)).toBeLessThan(0.2);
  expect(rowOf(design).assumedMachine).toBeUndefined();
});

test.each([
  ["redis (8 GB of data)", null],
  ["redis (multi-AZ, 8 GB of data)", null],
  // 75% of 8 GiB is 6.44 GB.
  ["redis (cache.m6g.large, multi-AZ, 8 GB of data)", "19.5% of the data doesn't fit in memory."],
  ["postgres (db.m6g.large, 100 GB)", "The working set exceeds memory, so 67.8% of it is read from disk."],
])("describes the memory of %s", (text, expected) => {
  expect(describeMemoryPressure(present(rowOf(typed(text)).resources))).toBe(expected);
});

test.each([
  [
    "db (aurora postgres, db.r6g.xlarge, 2 read replicas, 1 standby)",
    { hosting: "rds" },
    "db (rds postgres, db.r6g.xlarge, 2 read replicas, 1 standby)",
  ],
  ["db (rds postgres, db.r6g.large)", { hosting: "aurora" }, "aurora postgres (db.r6g.large)"],
  ["db (aurora postgres)", { choice: "n2-standard-8" }, "postgres (n2-standard-8)"],
  ["db (neon)", { hosting: "rds" }, "rds postgres"],
  ["db (memorydb)", { hosting: "memorydb" }, "memorydb"],
  ["msk kafka", { hosting: "self-hosted" }, "self-hosted kafka"],
  ["aurora postgres (db.r6g.large)", { productId: "oracle" }, "rds oracle (db.r6g.large)"],
  ["msk kafka (kafka.m5.large)", { productId: "redpanda" }, "redpanda (m5.large, rf=3)"],
  ["db (aurora postgres, db.r6g.large)", { productId: "sqlite" }, "sqlite"],
  ["s3", { productId: "minio" }, "minio"],
  ["snowflake", { productId: "real-time-olap" }, "clickhouse"],
])("%s with %j equals %s", (from, change, to) => {
  const design = typed(from);
  const command = "hosting" in change ? chooseHosting : "choice" in change ? chooseMachine : chooseProduct;
  const result = command(design, { id: nodeOf(design).id, hosting: "", choice: "", productId: "", ...change });
  const changed = result.ok ? finishEdit(design, result.value) : expect.unreachable(result.problem.message);
  expect(settingsOf(changed)).toEqual(settingsOf(typed(to)));
  expect(costOf(changed)).toBe(costOf(typed(to)));
});

test("offers only the hostings that run a product", () => {
  expect(hostingsFor("stream", "kafka").map(({ id }) => id)).toEqual(["self-hosted", "msk"]);
  for (const kind of catalog.values())
    for (const { id, settings } of kind.presets) {
      const { hosting, product } = kind.deployment(settings) ?? {};
      if (hosting) expect.soft(hostingsFor(kind.id, product?.id), id).toContain(hosting);
    }
});

test("shows a count setting without rounding", () => expect(formatSetting(1536, "count")).toBe("1,536"));

const sketch = (text: string): Design => applyTextSyntax(text).design;

// Memorystore's Standard tier, which has a replica, lists 16 GB at $0.046 per GB-hour.
test.each([
  "16 GB memory, multi-AZ)",
  "16 GB, 1 replica)",
  "16 GB)\nhot (multi-AZ)",
  "16 GB, multi-AZ)\nhot (16 GB, multi-AZ)",
])("each cache replica has the typed memory: %j", (facts) =>
  expect(costOf(typed(`hot (Memorystore Redis, ${facts}`))).toBeCloseTo(16 * 0.046 * 730, 6),
);

test("a cache without an instance count has one per replica", () => {
  const cost = (facts: string) => costOf(typed(`redis (cache.r6g.large, ${facts})`));
  expect(cost("copies: 2")).toBeCloseTo(2 * cost("copies: 1"), 6);
  expect(cost("copies: 2, instances: 1")).toBe(cost("copies: 1"));
});

test.each([
  ["(retention: 90 days)", 90],
  ["(90 days retention)", 90],
  ["(retention: 0 days)", 365],
])("a bucket's %s overrides the design's", (facts, days) => {
  const design = sketch(`cams writes 10/s -> api -> s3 ${facts}: 1 MB uploads\napi -> postgres: 1 KB writes`);
  const { stores } = solve({ ...design, requirements: { retentionDays: 30 } }).report.data.growth;
  expect(stores.map(({ bytesAtHorizon }) => bytesAtHorizon)).toEqual([1e7 * 86_400 * days, 1e4 * 86_400 * 30]);
});

test.each([{}, { planningYears: 2, growthPerYear: 0.5 }])(
  "twice the traffic doubles only new data: %j",
  (requirements) => {
    const costAt = (rate: number) =>
      solve({ ...sketch(`cams writes ${rate}/s -> s3 (50 TB of data): 1 MB uploads`), requirements }).report.cost;
    expect(costAt(10).doubledMonthlyTotal).toBeCloseTo(Number(costAt(20).monthlyTotal), 4);
  },
);

test.each([
  ["worker -> s3: download", 1],
  ["worker -> s3", 2],
])("stores an upload again only if a job writes it: %s", (job, writes) => {
  const design = sketch(`cams writes 10/s -> api -> s3: 1 MB uploads\napi -> queue -> ${job}`);
  expect(solve(design).report.data.growth.stores[0]?.bytesPerDay).toBeCloseTo(writes * 1e7 * 86_400, -3);
});

test.each(["alb", "nginx", "waf -> alb"])("%s forwards a response size", (proxies) => {
  const [first] = proxies.split(" ");
  const viewer = (size: string) => {
    const text = `users reads 300/s -> ${first}: 500 KB responses\n${proxies} -> viewer (2 x c6i.xlarge)${size}`;
    return Number(solve(sketch(text)).report.nodes.at(-1)?.demandUtilization);
  };
  expect(viewer("")).toBeCloseTo(viewer(": 500 KB responses"), 9);
  expect(viewer(": 1 KB responses")).toBeLessThan(viewer("") / 2);
});

test.each([
  ["gateway -> api\nbots reads 50/s -> gateway: 1 KB responses", "api", 100 * 5e5 + 50 * 1e3],
  ["gateway -> api -> orders db", "orders-db", 0],
  ["gateway -> auth service, api", "auth-service", 0],
  ["gateway (passesTo: all) -> api, search service", "api", 0],
])("a size follows only the forwarded request: %j", (text, id, bytes) => {
  const design = sketch(`users reads 100/s -> gateway: 500 KB responses\n${text}`);
  const edge = solve(design).report.edges.find((each) => design.edges.get(each.id)?.target === id);
  expect(edge?.bytesPerSecond).toBeCloseTo(bytes, 0);
});

test.each([
  ["Cloud SQL", "Google Cloud Spanner"],
  ["RDS", "DynamoDB"],
])("the default swap follows the cloud of %s", (hosting, swap) => {
  const design = typed(
    `api -> orders (${hosting} Postgres), events (Pub/Sub), files (Cloud Storage)\nCloud Scheduler -> api`,
  );
  expect(swapChoices(design, catalog, "orders")[0]?.to).toBe(swap);
  expect(design.nodes.get("cloud-scheduler")?.settings?.["productId"]).toBe("managed-scheduler");
});
