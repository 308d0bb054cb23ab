import { expect, it } from "vitest";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { callRates } from "#tests/support/call-rates.ts";
import { applyTextSyntax } from "#tests/support/io/text-syntax.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { withWording } from "../with-wording.ts";
import { writeTextSyntax } from "./write-text-syntax.ts";

function arrivals(text: string): Record<string, number> {
  const design = sketchFrom(text);
  const rates = callRates(design);
  return Object.fromEntries([...design.edges.values()].map(({ id, target }) => [target, rates[id] ?? 0]));
}

const lines = [
  "couriers 100/s -> lb -> gateway -> scans -> kafka",
  "recipients reads 500/s -> lb -> gateway -> tracking",
];

it("sends each client to the service in its own line, in any order and after an export", () => {
  const text = lines.join("\n");
  for (const each of [text, lines.toReversed().join("\n"), writeTextSyntax(sketchFrom(text))])
    expect(arrivals(each)).toMatchObject({ scans: 100, kafka: 100, tracking: 500 });
});

it("keeps both rates of a client that starts two different chains", () => {
  const text = "buyers reads 2200/s -> lb -> listings\nbuyers reads 500/s -> lb -> search api";
  expect(arrivals(text)).toMatchObject({ listings: 2200, "search-api": 500 });
  expect(arrivals("buyers 100/s -> api\nbuyers 200/s -> api")).toEqual({ api: 200 });
});

it("shares a service that no client's line names", () => {
  const text = "staff reads 100/s -> gateway -> a\nguests reads 500/s -> gateway -> tracking\ngateway -> help";
  expect(arrivals(text)).toMatchObject({ a: 50, tracking: 250, help: 300 });
});

it.each([
  "web 100/s -> lb -> api 1\nmobile 50/s -> lb -> api 2",
  "web 100/s -> gateway -> menu, orders\nmobile 50/s -> gateway",
  "web reads 100/s -> api -> postgres\nmobile reads 50/s -> api -> redis",
])("adds no route for %j", (text) => {
  expect([...sketchFrom(text).journeys.values()].map(({ route }) => route)).toEqual([undefined, undefined]);
});

it.each([
  ["hotels", "reviews", { gateway: 200, hotels: 100, reviews: 100 }],
  ["hotels: 70%", "reviews: 30%", { gateway: 100, hotels: 70, reviews: 30 }],
  ["hotels -> postgres", "hotels -> s3", { gateway: 100, hotels: 100 }],
  ["api 1", "api 2", { gateway: 100, "api-1": 50 }],
])("counts the calls of a block with lines through a gateway to %s and %s", (first, second, expected) => {
  const text = `journey View: reads 100/s {\napp -> lb -> gateway -> ${first}\napp -> lb -> gateway -> ${second}\n}`;
  expect(arrivals(text)).toMatchObject(expected);
});

const court = [
  "attorneys 400/s -> lb -> gateway -> filing service",
  "public 3000/s -> lb",
  "gateway -> docket service",
  "gateway -> calendar service",
];

it("keeps a client on its path if later lines add services that another client can use", () => {
  expect(arrivals(court.join("\n"))).toMatchObject({ "filing-service": 1400, "docket-service": 1000 });
  const typed = court.reduce(
    (design, line) => withWording(design, applyTextSyntax(line, { design }).design, line),
    emptyDesign(),
  );
  expect(callRates(typed)).toEqual(callRates(sketchFrom(court.join("\n"))));
});

it.each([
  ["a 100/s -> lb -> api 1\nb 50/s -> lb\nlb -> api 2", { "api-2": 75 }],
  ["a 100/s -> lb -> api\nb 50/s -> lb\nlb -> canary 10%", { canary: 15 }],
  ["a 100/s -> gateway -> menu\ngateway -> orders\nb 50/s -> gateway", { orders: 75 }],
])("shares the later target of %j", (text, expected) => {
  expect(arrivals(text)).toMatchObject(expected);
});

it("keeps a path open if the other client's traffic suggests that its service only writes", () => {
  const text = "a 100/s -> gateway -> checkout service -> postgres\nb 1000/s -> gateway\ngateway -> search service";
  expect(arrivals(text)).toMatchObject({ "checkout-service": 200, "search-service": 900 });
});
