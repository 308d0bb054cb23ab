import { expect, test } from "vitest";
import { componentGuesses } from "#src/analysis/assumptions/component-guesses.ts";
import { withCurrentProducts } from "#src/analysis/inference/current-products.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import { callRates } from "#tests/support/call-rates.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

function readCdn(text: string) {
  const design = sketchFrom(`users reads 100/s -> ${text}`);
  const cdn = [...design.nodes.values()].find(({ kind }) => kind === "cdn");
  const origin = [...design.edges.values()].find(({ source }) => source === cdn?.id);
  if (cdn === undefined || origin === undefined) throw new Error("The sketch has no CDN with an origin.");
  const guess = componentGuesses(design, cdn).find(({ values }) => "hitRatio" in values);
  return { originRate: callRates(design)[origin.id], guess };
}

test.each([
  "cloudfront -> alb -> api x6 -> postgres",
  "cdn -> api",
  "edge (cloudfront) -> api",
  "edge (fastly) -> orders lambda",
  "akamai -> waf -> nginx -> image service",
  "azure front door -> api gateway",
  "cloudflare -> web server -> mysql",
])("a CDN in front of application code caches nothing: %s", (text) => {
  const { originRate, guess } = readCdn(text);
  expect(originRate).toBe(100);
  expect(guess).toMatchObject({ label: "no caching", values: { hitRatio: 0 } });
  expect(guess?.alternatives.map(({ label }) => label)).toEqual(["50% hit ratio", "90% hit ratio"]);
});

test.each([
  ["cloudfront -> s3", 95],
  ["edge (cloudfront) -> s3", 95],
  ["cdn -> lb -> web server", 90],
  ["cloudflare -> api: on miss", 70],
  ["cloudfront (ttl 60s) -> api", 95],
])("lists the hit ratio that it assumes for cacheable content: %s", (text, percent) => {
  const { originRate, guess } = readCdn(text);
  expect(originRate).toBe(100 - percent);
  expect(guess?.label).toBe(`${percent}% hit ratio`);
  expect(guess?.alternatives[0]?.values).toEqual({ hitRatio: 0 });
});

test("keeps a configured hit rate", () => {
  expect(readCdn("cloudfront 60% hit rate -> api")).toEqual({ originRate: 40, guess: undefined });
});

test("a saved design keeps its preset's hit ratio until it's edited", () => {
  const design = sketchFrom("users reads 100/s -> cloudfront -> api");
  const settings = { hitRatio: 0.95, vendor: "aws" };
  const guessed = { kind: "name", hitRatio: "product", vendor: "product" };
  const cdn = { id: "cloudfront", kind: "cdn", name: "CloudFront", settings, guessed };
  const opened = withCurrentProducts({ ...design, nodes: new Map(design.nodes).set(cdn.id, cdn) });
  expect(opened.nodes.get(cdn.id)?.settings).toEqual(settings);
  expect(inferTraffic(opened).nodes.get(cdn.id)?.settings?.["hitRatio"]).toBe(0);
});
