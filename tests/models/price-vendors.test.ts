import { describe, expect, it } from "vitest";
import { costHeadline } from "#src/analysis/metrics/cost-text.ts";
import { headlineTiles } from "#src/analysis/metrics/headline-tiles.ts";
import { likelyRanges } from "#src/analysis/uncertainty/likely-ranges.ts";
import { solvedStateOf } from "#src/api/solved-state.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { solve } from "#tests/support/solved-state.ts";

const billOf = (text: string) => solve(sketchFrom(text)).report.cost;
const servers = (group: string, rate = 200) => `${group} { api x2 (8 vCPU, 32 GB RAM) }\nusers ${rate}/s -> api`;

describe("a vendor without a price list", () => {
  it.each([
    [servers("hetzner"), "Hetzner at big-cloud prices"],
    [servers("on-prem"), "On-prem at big-cloud prices"],
    ["hetzner { api }\nusers 1/s -> api", "Hetzner at AWS prices"],
    ["users 200/s -> api on hetzner", "Hetzner at big-cloud prices"],
    ["users 200/s -> photos (wasabi)", "Wasabi at big-cloud prices"],
    ["users 200/s -> fastly -> heroku", "2 vendors at big-cloud prices"],
    ["users 200/s -> cloudflare load balancing -> api", "$18 for Cloudflare at big-cloud prices"],
    [`${servers("hetzner")} -> db (monthly cost: 8000)`, "$560 for Hetzner at big-cloud prices"],
  ])("names the substitute for %s", (text, caveat) => {
    const { design, report } = solve(sketchFrom(text));
    expect(headlineTiles(design, report, null).cost.substitutes).toBe(caveat);
    expect(costHeadline(design, report)).toContain(caveat);
    expect(report.cost.isLowerBound).toBe(false);
  });

  it("lists the components, except those with their own vendor or cost", () => {
    const text = "hetzner { api, s3, worker (monthly cost: 40) }\nusers 200/s -> api -> s3, worker";
    expect(billOf(text).substitutes).toEqual([{ vendor: "Hetzner", priceLists: ["neutral"], nodes: ["api"] }]);
  });
});

it.each([
  [servers("hetzner"), 8],
  ["users 200/s -> api x2 (m5.large, spot)", 3],
  ["users 200/s -> api x2 (m5.large, reserved)", 1.8],
])("the likely cost of %s reaches %d times lower", (text, factor) => {
  const [low] = likelyRanges(solvedStateOf(sketchFrom(text), {})).monthlyCost ?? [];
  expect(low).toBeLessThan(Number(billOf(text).monthlyTotal) / factor);
});

describe("Cloudflare", () => {
  it.each([
    ["users reads 10M/month -> cloudflare r2 with 1 TB of data: 50 TB/month", 3.6 + 15],
    ["users reads 100M/month -> cloudflare workers (7 ms)", 30 + 14],
    ["users reads 10M/month -> workers kv with 2 GB of data", 5 + 1],
    ["users reads 10M/month -> cloudflare d1 with 4 GB of data", 1 + 3],
    ["app writes 10M/month -> cloudflare queues", 12],
    ["users reads 10M/month -> cloudflare (hitRatio: 90%): 1 MB responses\ncloudflare -> r2 with 1 TB of data", 40.36],
  ])("bills %s at its own prices", (text, monthlyTotal) => {
    const bill = billOf(text);
    expect(bill.monthlyTotal).toBeCloseTo(monthlyTotal, 1);
    expect([bill.substitutes, bill.isLowerBound]).toEqual([undefined, false]);
  });

  it("bills the origin's egress to the CDN", () => {
    const { lines } = billOf("users reads 1M/month -> cloudflare (hitRatio: 0%): 1 MB responses\ncloudflare -> api");
    expect(lines.find(({ resource }) => resource === "internet-traffic")?.monthlyCost).toBeCloseTo(90, 6);
  });

  it("is a substitute at a price list that the user chose", () => {
    const { report } = solve({ ...sketchFrom("users 10/s -> r2"), prices: { list: "aws" } });
    expect(report.cost.substitutes).toMatchObject([{ vendor: "Cloudflare", priceLists: ["aws"] }]);
  });
});

it.each([servers("gcp"), "gcp { api }\nusers 1/s -> api"])("uses the list of the provider group in %s", (text) => {
  expect(billOf(text).lines[0]?.vendor).toBe("google-cloud");
});

it("guesses a machine of the group's service for the product", () => {
  const { nodes } = solve(sketchFrom("azure { postgres }\nusers 1/s -> postgres")).report;
  expect(nodes.flatMap(({ assumedMachine }) => assumedMachine ?? []).join()).toMatch(/B1ms$/);
});

it.each([
  ["eu-west-1", "api (m5.large)", ["eu-west-1 is billed at us-east-1 prices."]],
  ["eu-west-1", "api", ["eu-west-1 is billed at US prices."]],
  ["us-east-1", "api (m5.large)", undefined],
  ["us-east-1a", "api", undefined],
  ["region b", "api", undefined],
])("says whether %s { %s } has another region's prices", (region, api, notes) => {
  expect(billOf(`${region} { ${api} }\nusers 200/s -> api`).notes).toEqual(notes);
});

it.each([
  ["users 1/s -> alb -> api", 7.3],
  ["users 1/s -> aws waf -> alb -> api", 7.3],
  ["users 1/s -> web -> alb -> api", undefined],
])("bills public IPv4 addresses only for an internet-facing ALB: %s", (text, monthlyCost) => {
  expect(billOf(text).lines.find(({ label }) => label === "Public IPv4 addresses")?.monthlyCost).toBe(monthlyCost);
});

it.each([
  [200_000, 615],
  [300_000, 1822.5],
])("bills a prompt of %d tokens at its price tier", (tokens, monthlyTotal) => {
  const bill = billOf(`users 1000/month -> claude sonnet 4.5 (${tokens} input tokens, 1000 output tokens)`);
  expect(bill.monthlyTotal).toBeCloseTo(monthlyTotal, 0);
  expect(bill.lines[0]?.citation?.status).toBe("sourced");
});
