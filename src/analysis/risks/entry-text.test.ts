import { expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { withCheckedRisks } from "#src/analysis/report/full-report.ts";
import { impactMinutesPerYear } from "#src/analysis/what-if/outage-downtime.ts";
import { whatIf } from "#src/analysis/what-if/what-if.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { solve } from "#tests/support/solved-state.ts";
import { downtimeMinutesOf, formatEntryLine } from "./entry-text.ts";
import { listedRisks } from "./listed-risks.ts";
import { summarizeRisk } from "./risk-summary.ts";

const redisStore = "Geo x3 (key-value store, product: redis)";

function analyze(text: string) {
  const design = sketchFrom(text);
  const { analysis, report } = solve(design);
  const { risks } = withCheckedRisks(analysis, catalog, report);
  const lines = listedRisks(risks).map((entry) => formatEntryLine(design, entry).replace(/\s/g, " "));
  return { analysis, risks, lines };
}

it("leads a group with its worst member, and names every other one", () => {
  const names = ["Users", "Carts", "Prices", "Stock", "Reviews"];
  const stores = names.map((name) => `api -> ${name} (postgres) x1: 60%`).join("\n");
  const { lines } = analyze(`clients reads 100/s -> api x3\n${stores}\napi -> Orders (postgres) x1: always`);
  expect(lines[0]).toBe(`Orders outage fails all requests. Down 2 h a year. Also: ${names.join(", ")}`);
});

it("gives the titles of similar risks, which can be about other callers", () => {
  const { lines } = analyze("users writes 9/s -> api x3 ~> kafka x3 -> mail worker x2, audit worker x2");
  expect(lines).toContainEqual(expect.stringMatching(/ Mail worker\. Also: A poison message .* Audit worker$/));
});

it("gives the title of an outage that fails another journey", () => {
  const { lines } = analyze(
    "buyers 90/s -> shop x3 -> Orders (postgres) x1\nstaff 9/s -> admin x3 -> Audit (mysql) x1",
  );
  expect(lines[0]).toMatch(/^Orders outage .* Also: Audit outage /);
});

it("doesn't list other components' outages under data loss", () => {
  const { lines } = analyze(`users reads 99/s writes 99/s -> api x3 -> ${redisStore}, postgres x1`);
  expect(lines).toContainEqual(expect.stringMatching(/^A crash of Geo loses confirmed writes\. Also: Geo [^;]*$/));
  expect(lines).toContainEqual(expect.stringMatching(/^PostgreSQL outage /));
});

it("offers a standby for each instance that has its own keys", () => {
  const { risks } = analyze(`users reads 99/s writes 99/s -> api x3 -> ${redisStore}`);
  expect(risks.find(({ rule }) => rule === "database.primary-down")?.fix).toMatchObject({
    title: expect.stringMatching(/^Add 3\sstandbys to Geo$/),
    edit: { nodeSettings: { geo: { standbys: 3 } } },
  });
});

it("doesn't say that a next limit gets the traffic that an overload holds back", () => {
  const { risks } = analyze("users 500/s -> api x1 (100/s each) -> auth x1 (service, 400/s each)");
  const summaries = risks.filter(({ isNextLimit }) => isNextLimit).map(summarizeRisk);
  expect(summaries).toEqual(["Demand is 125% of its capacity, but an overload upstream holds back the excess"]);
});

it("names the consumer if the members have the same broker", () => {
  const workers = ["Mail", "Audit", "Billing", "Index", "Export"].map((name) => `${name} worker`);
  const { lines } = analyze(`users writes 9/s -> api x3 ~> kafka x3 -> ${workers.join(" x2, ")} x2`);
  expect(lines).toContainEqual(
    `A poison message can block a partition in Mail worker. Similar risks: ${workers.slice(1).join(", ")}`,
  );
});

it("gives the title of a single point of failure under the SLO that it helps to miss", () => {
  const { lines } = analyze("users reads 90/s 99.97% availability -> alb -> api -> postgres x1");
  expect(lines[0]).toBe("Reads miss their availability SLO. Also: PostgreSQL outage fails all requests");
});

it("gives a single point of failure its own entry beside a vendor's longer outage", () => {
  const { lines } = analyze("users 100/s -> alb -> api x3 -> redis x1, crm (external) 99.5%");
  expect(lines).toContainEqual(expect.stringMatching(/^CRM outage [^:]*$/));
  expect(lines).toContainEqual(expect.stringMatching(/^Redis outage /));
});

it("doesn't give the downtime of any one shard as that of all", () => {
  const { lines } = analyze("users 900/s -> api x3 -> shard 1, shard 2");
  expect(lines).toContain("The two shards have no failover replica. At least one is down 4 h a year");
});

it.each([
  "users 100/s -> alb -> api x1 -> postgres x1, crm (external) 99.5%",
  "users 100/s -> api x3 -> postgres (3 shards)",
  "users reads 40k/s -> api -> redis, postgres",
  "users 7500/s -> alb -> api x2",
  "users writes 9/s -> api x3 ~> sqs -> worker x1",
  "design 3 zones\nusers 100/s -> api x3 -> postgres x1",
])("shows the downtime that the outage table has: %s", (text) => {
  const { analysis, risks } = analyze(text);
  const { consequences } = whatIf(analysis, catalog, { load: 1, among: ({ isLeast }) => isLeast });
  const outages = risks.filter((risk) => downtimeMinutesOf(risk) > 0);
  expect(outages).not.toEqual([]);
  for (const risk of outages) {
    const row = consequences.find(({ loss }) => loss.target === risk.at[0]);
    expect(row && impactMinutesPerYear(row), risk.title).toBeCloseTo(downtimeMinutesOf(risk));
  }
});
