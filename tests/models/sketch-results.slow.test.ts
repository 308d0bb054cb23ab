import { expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { type PreparedAnalysis, prepareAnalysis, reportAt } from "#src/analysis/compile/analyze.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import { whatIf } from "#src/analysis/what-if/what-if.ts";
import type { Design } from "#src/core/design/document.ts";
import { identifyFile } from "#src/io/files/identify-file.ts";
import { describeComponents } from "#src/io/report/describe-components.ts";
import { verdictOf } from "#src/io/report/sections/verdict.ts";
import { parsePastedText } from "#src/io/text-syntax/parse-pasted-text.ts";
import { parseTextSyntax } from "#src/io/text-syntax/parse-text-syntax.ts";
import { writeTextSyntax } from "#src/io/text-syntax/write-text-syntax.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

function prepare(design: Design): PreparedAnalysis {
  const prepared = prepareAnalysis(design, catalog);
  if (!prepared.ok) throw new Error(JSON.stringify(prepared.problem));
  return prepared.value;
}

const risksOf = (design: Design, rule: string) =>
  fullReportAt(prepare(design), catalog, 1).risks.filter((risk) => risk.rule === rule);

it.each([
  ["hotel service: 70%, lb: 30%; lb -> api", [700, 300]],
  ["hotel service, lb: 30%; lb -> api", [700, 300]],
  ["hotel service: 70% of traffic, lb: 30% of traffic; lb -> api", [700, 300]],
  ["hotel service: 50%, lb: 30%, review service: 20%; lb -> api", [500, 300, 200]],
  ["api, s3: 10%", [900, 100]],
  ["api: 60%, nginx: 40%; nginx -> legacy service", [600, 400]],
  ["api: 70%, lb, auth service, redis; lb -> web server", [700, 300, 1000, 1000]],
  ["api, redis: 10%", [1000, 100]],
  ["api, audit service: async 10%", [1000, 100]],
])("applies each percentage once for gateway -> %s", (targets, rates) => {
  const typed = sketchFrom(`users reads 1000/s -> gateway -> ${targets}`);
  for (const design of [typed, sketchFrom(writeTextSyntax(typed))]) {
    const calls = reportAt(prepare(design), 1).edges.filter(({ id }) => design.edges.get(id)?.source === "gateway");
    expect(calls.map(({ callsPerSecond }) => Math.round(callsPerSecond))).toEqual(rates);
  }
});

it.each([
  "users 100/s -> lb -> api -> postgres",
  "users 100k/s -> api x1 -> postgres",
  "users 100/s p99 < 1ms -> api -> postgres",
  "users 100/s p99 < 9s -> api -> postgres",
  "users 9k/s -> api -> stripe",
  "users 100/s -> zork -> blorp",
  "api -> redis -> postgres",
])("doesn't open the description of %s as a sketch", (sketch) => {
  const design = sketchFrom(sketch);
  const context = { design, catalog, report: reportAt(prepare(design), 1) };
  const text = [`${design.name}. ${verdictOf(context)}`, ...describeComponents(context)].join("\n");
  expect(identifyFile({ path: "a.txt", bytes: new TextEncoder().encode(text) }).open(), text).toMatchObject({
    problem: [
      {
        message: expect.stringContaining("is a description"),
        expected: expect.stringContaining("Share > Design file"),
      },
    ],
  });
  expect(parsePastedText(text)).toBeNull();
});

it("reports one dual write for all writers of the same two destinations", () => {
  const design = sketchFrom("users writes 60/s -> lb -> api 1, api 2; api 1 -> mysql, kafka; api 2 -> kafka, mysql");
  expect(risksOf(design, "structure.dual-write")).toMatchObject([
    { evidence: { writesPerSecond: expect.closeTo(60) }, impact: expect.stringMatching(/^API 1 and API 2 write to/) },
  ]);
});

it.each([
  [{}, 8.64e9, /mean of 100\swrites\/s \(peak-to-average ratio: 1\) at 1\skB/],
  [{ peakFactor: 4 }, 2.16e9, /mean of 25\swrites\/s \(peak-to-average ratio: 4\)/],
])("grows a change stream's log at the mean rate for requirements %j", (requirements, bytes, basis) => {
  const design = { ...sketchFrom("users writes 100/s -> api -> postgres -> kafka -> worker"), requirements };
  expect(risksOf(design, "structure.stalled-change-stream")).toMatchObject([
    { evidence: { logPerDayBytes: expect.closeTo(bytes, -3) }, impact: expect.stringMatching(basis) },
  ]);
});

it("names the design's busiest component after a failover or an unrelated outage", () => {
  const design = sketchFrom("users reads 900/s -> api x1 -> mongodb: 1%; admins reads 5/s -> photo service -> s3");
  const { consequences } = whatIf(prepare(design), catalog, { load: 1 });
  const busiest = (id: string) => consequences.find(({ loss }) => loss.target === id && loss.isLeast)?.fullestNext;
  for (const id of ["amazon-s3", "mongodb"])
    expect(busiest(id)).toEqual({ node: "api", utilization: expect.closeTo(0.45) });
  expect(busiest("api")?.node).toBe("photo-service");
});

it.each([
  ["report service 40s", "report service 40000 ms"],
  ["runners x500 2s", "runners x500 2000 ms"],
  ["encoder 1.5 seconds x2 timeout 9s", "encoder 1500 ms x2 timeout 9s"],
])("reads the latency in %s", (seconds, ms) => {
  expect(sketchFrom(`api -> ${seconds}`).nodes).toEqual(sketchFrom(`api -> ${ms}`).nodes);
});

it.each(["redis ttl 60s", "redis expires after 60s", "cron every 5s", "k8s"])("reads no latency in %s", (name) => {
  expect(parseTextSyntax(name).nodes[0]?.latencyMs).toBeUndefined();
});

it.each([
  ["us-east-1a", "availability-zone"],
  ["europe-west1-b", "availability-zone"],
  ["AWS ap-southeast-2c", "availability-zone"],
  ["australia-southeast1-a", "availability-zone"],
  ["subnet us-east-1a", "network"],
  ["us-east-1", "region"],
  ["us-east-1-prod", "region"],
  ["europe-west1", "region"],
])("reads the group %s as %s", (name, kind) => {
  const { nodes } = sketchFrom(`${name} { api }`);
  expect(nodes.get(nodes.get("api")?.parent ?? "")?.kind).toBe(kind);
});

it.each([
  ["redis 60s", { ttlMs: 60_000 }],
  ["redis latency 2s", { latencyMs: 2000 }],
  ["redis 2 ms", { latencyMs: 2 }],
])("tells a TTL from a latency in %s", (text, settings) => {
  expect(sketchFrom(`api -> ${text}`).nodes.get("redis")?.settings).toMatchObject(settings);
});
