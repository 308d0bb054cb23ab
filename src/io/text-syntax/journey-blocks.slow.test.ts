import { describe, expect, test } from "vitest";
import { edgeRatesOf } from "#tests/support/io/edge-rates.ts";
import { applyTextSyntax, routesOf } from "#tests/support/io/text-syntax.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { detectFormat } from "../files/identify-file.ts";
import { hasJourneyBlock, isSketch } from "./detect-sketch.ts";
import { openText } from "./open-text.ts";
import { parsePastedText } from "./parse-pasted-text.ts";
import { parseTextSyntax } from "./parse-text-syntax.ts";
import { planText } from "./plan-text.ts";
import { writeTextSyntax } from "./write-text-syntax.ts";

const topology = "app -> lb -> gateway -> menu service, order service";
const browse = "journey Browse: reads 2k/s {\n  app -> menu service -> redis, menu db\n}";
const checkout = `journey Checkout: writes 60/s p99 < 1s {
  app -> order service
  order service -> orders db: read cart: as read
  order service -> pricing service, stock service: in parallel
  order service -> payment service -> stripe
  order service -> orders db: save order: as write
  order service ~> order events
}`;

test("gives the same rates in any order, and if typed one block at a time", () => {
  const typed = applyTextSyntax(browse, applyTextSyntax(checkout, applyTextSyntax(topology)));
  const parts = [topology, browse, checkout];
  for (const { design, warnings } of [
    typed,
    ...[parts, parts.toReversed()].map((each) => applyTextSyntax(each.join("\n"))),
  ]) {
    expect([design.journeys.size, design.edges.size, warnings]).toEqual([2, 12, []]);
    expect(edgeRatesOf(design)).toEqual({
      "app>load balancer": 2060,
      "load balancer>gateway": 2060,
      "gateway>menu service": 2000,
      "gateway>order service": 60,
      "menu service>redis": 2000,
      "menu service>menu db": 400,
      "order service>orders db": 120,
      "order service>pricing service": 60,
      "order service>stock service": 60,
      "order service>payment service": 60,
      "payment service>stripe": 60,
      "order service>order events": 60,
    });
  }
});

describe("calls", () => {
  test.each([
    ["", "app -> api -> x; app -> api -> y", "x, y"],
    ["", "app -> api -> x; app -> api -> x", "x, x"],
    ["", "app -> api -> x: hold -> y; api -> x: release -> y", "x label=hold, x label=release"],
    ["", "app -> api -> x 10%, y: ping x3", "x calls=0.1, y calls=3 label=ping"],
    ["", "app -> api -> x: 10% of carts", "x calls=0.1 label=10% of carts"],
    ["", "app -> api -> mysql: save cart", "mysql label=save cart operation=write"],
    ["", "app calls api; api writes to mysql", "mysql operation=write"],
    ["", "app -> api -> x; api -> y: in parallel; api -> z", "x & y, z"],
    ["", "app -> api -> x; api -> y: in parallel; api -> z: in parallel", "x, y & z"],
    ["", "app -> api -> (x, y): in parallel; api -> x, z: parallel", "x & y, x & z"],
    ["", "app -> api -> redis, memcached, x: on hit of redis", "redis, memcached, x condition=hit of=redis"],
    ["", "app -> api -> x, y: in parallel as write", "x operation=write & y operation=write"],
    ["", "app -> api -> x: x2, y: in parallel x3", "x calls=2 & y calls=3"],
    ["", "app -> api -> x: a, y: b x3 in parallel", "x label=a & y calls=3 label=b"],
    ["", "app -> api -> x, y: parallel; api -> x: parallel, z: x2 parallel", "x & y, x & z calls=2"],
    ["", "app -> api -> x || y; api -> app", "x"],
    ["", "app -> api -> cdn 90% -> api", "cdn"],
    ["api -> x", "app -> api -> nothing", ""],
    ["api -> x: on write x3, y: 10%", "app -> api -> x, y: 20%", "x calls=3, y calls=0.2"],
    ["api -> x: x3", "app -> api -> x, nothing else", "x"],
    ["api -> x: on write x2, x: on read x3", "app -> api -> x", "x calls=3"],
    [
      "",
      "app -> api -> pgbouncer -> mysql; api -> pgbouncer -> mysql: as write",
      "pgbouncer, pgbouncer operation=write",
    ],
  ])("reads and exports %j with the block %j", (outside, block, calls) => {
    const { design, warnings } = applyTextSyntax(`${outside}\njourney J: reads 100/s { ${block} }`);
    expect([routesOf(design), warnings]).toMatchObject([{ "J at app": "api", "J at api": calls }, []]);
    expect(routesOf(sketchFrom(writeTextSyntax(design)))).toEqual(routesOf(design));
  });

  const gateway = "app -> gateway -> auth service, cart, menu";
  test.each([
    [gateway, "app -> cart", { "auth service": 100, cart: 100, menu: 0 }],
    [gateway, "app -> gateway -> cart", { "auth service": 100, cart: 100, menu: 0 }],
    [gateway, "app; gateway -> cart, nothing else", { "auth service": 0, cart: 100 }],
    [gateway, "app -> auth service", { "auth service": 100, cart: 0 }],
    [gateway, "app -> cart, menu: x3", { cart: 100, menu: 300 }],
    [gateway, "app -> gateway -> cart: 30%, menu", { cart: 30, menu: 70 }],
    ["app -> gateway -> cart: 90%, menu: 10%", "app -> gateway -> cart, menu", { cart: 90, menu: 10 }],
    ["app -> lb -> cart service, menu service", "app -> cart service", { "cart service": 100, "menu service": 0 }],
    ["app -> lb -> api 1, api 2", "app -> api 1", { "api 1": 50, "api 2": 50 }],
    ["app -> cdn 90% -> lb -> api; cdn -> minio", "app -> minio", { minio: 10, api: 0 }],
    ["app -> cdn 90% -> gateway -> cart, menu", "app -> cart, menu", { gateway: 20, cart: 10, menu: 10 }],
    ["api -> pgbouncer -> mysql", "app -> api -> redis 90%, mysql", { pgbouncer: 10, mysql: 10 }],
    ["journey K: reads 5/s { app -> lb -> api -> stripe }", "app -> api", { "load balancer": 105, stripe: 5 }],
    ["journey K: reads 5/s { app -> y -> x -> redis }", "app -> x -> y -> mysql", { mysql: 100, redis: 5 }],
    ["app 100/s -> api -> mysql", "app -> api", { mysql: 100 }],
    ["", "app -> api ~> kafka; worker reads from kafka; worker -> mysql", { mysql: 100 }],
  ])("routes %j with the block %j", (outside, block, expected) => {
    const rates = Object.entries(edgeRatesOf(sketchFrom(`journey J: reads 100/s { ${block} }\n${outside}`)));
    const rateOf = (name: string) => rates.find(([key]) => key.endsWith(`>${name}`))?.[1] ?? 0;
    expect(Object.fromEntries(Object.keys(expected).map((name) => [name, rateOf(name)]))).toEqual(expected);
  });

  test.each([
    ["app -> api: a; api -> x; app -> api: b; api -> y", { x: 100, y: 100 }, 1],
    ["app -> api: a x3 -> x; app -> api: b -> y: x2", { x: 300, y: 200 }, 1],
    ["app -> gateway: a -> api -> x; app -> gateway: b -> api -> y", { x: 100, y: 100 }, 1],
    ["app -> api: a -> x; app -> api: b -> y; app -> api: a -> z", { x: 100, y: 100, z: 100 }, 1],
    ["app -> api: a -> x; app -> api: b -> x", { x: 200 }, 0],
    ["app -> api: a; api -> x; app -> api: b", { x: 100 }, 1],
    ["app -> api: a; api -> x; app -> api: a", { x: 200 }, 0],
    ["app -> api: a; app -> api: b; api -> x", { x: 200 }, 0],
    ["app -> api: a x3 -> z -> x; app -> api: b -> z -> y", { z: 400, x: 300, y: 100 }, 1],
    ["app -> api -> x; app -> menu: x2 -> api -> y", { x: 100, y: 200 }, 1],
    ["app -> api: a -> redis, mysql; app -> api: b -> mongodb", { redis: 100, mysql: 20, mongodb: 100 }, 1],
    ["app -> api: a x3 -> redis, mysql; app -> api: b -> redis, mongodb", { redis: 400, mysql: 60, mongodb: 20 }, 1],
    ["app -> api: a -> redis, mysql; app -> api: b as write -> mysql", { redis: 100, mysql: 120 }, 1],
  ])("makes only the calls written under each request in %j", (block, expected, warningCount) => {
    const { design, warnings } = applyTextSyntax(`app -> gateway -> api, menu; journey J: reads 100/s { ${block} }`);
    const rates = Object.entries(edgeRatesOf(design)).map(([key, rate]) => [key.split(">")[1], rate]);
    expect(Object.fromEntries(rates)).toMatchObject(expected);
    expect(warnings).toEqual(Array(warningCount).fill(expect.stringContaining("different requests")));
    expect(routesOf(sketchFrom(writeTextSyntax(design)))).toEqual(routesOf(design));
  });

  test("puts timeouts and retries on the connection", () => {
    const { edges } = sketchFrom("journey J: writes 1/s { app -> api timeout 3s -> stripe: charge 2 retries }");
    expect([...edges.values()].map(({ settings }) => settings)).toMatchObject([{ timeoutMs: 3000 }, { retries: 2 }]);
  });
});

test.each([
  ["journey Track order 5/s", { name: "Track order", operation: "read", ratePerSecond: 5 }],
  ["Journey: Checkout (60 rpm)\n", { name: "Checkout", operation: "write", ratePerSecond: 1 }],
  ["journey GET /a/{id}: 5 reads/s, 99.9%", { name: "GET /a/{id}", availabilityTarget: 0.999 }],
  [
    'journey "a; {b}": writes 2k users think 5s',
    { name: "a; {b}", operation: "write", users: 2000, thinkTimeMs: 5000 },
  ],
  ["journey Top 10: reads 5/s soon p99 < 1s", { name: "Top 10", latencyTargets: [{ percentile: 99, ms: 1000 }] }],
])("reads and exports the header %j", (header, journey) => {
  const design = sketchFrom(`${header} { app -> api }`);
  for (const { journeys } of [design, sketchFrom(writeTextSyntax(design))])
    expect([...journeys.values()]).toMatchObject([journey]);
});

test("replaces the route and rate of an existing journey, and keeps its SLO", () => {
  const { design } = applyTextSyntax(
    "journey checkout 5/s { app -> order service -> orders db }",
    applyTextSyntax(checkout),
  );
  expect([...design.journeys.values()]).toMatchObject([
    { operation: "write", ratePerSecond: 5, latencyTargets: [{ ms: 1000 }] },
  ]);
  expect(edgeRatesOf(design)).toEqual({ "app>order service": 5, "order service>orders db": 5 });
});

test.each([
  ["journey A { app -> api }", "it's a group", 0],
  ["journey A: reads 1/s { }", "has no source", 0],
  ["journey A: 1/s { app -> api }", "assumed to be reads", 1],
  ["journey A: reads 1/s writes 2/s { app -> api }", "one rate", 1],
  ["app 5/s; journey A: reads 4/s { app -> api }", "adds to the 4", 2],
  ["app -> lb -> api; journey A: reads 1/s { app ~> api }", "mode isn't changed", 1],
  ["journey A: reads 1/s { app -> api\njourney B: reads 1/s { app -> api }", "closing brace", 2],
  ["api -> x, y: in parallel", "in a journey block", 0],
])("warns about %j", (text, warning, journeyCount) => {
  const { design, warnings } = applyTextSyntax(text);
  expect([warnings, design.journeys.size]).toEqual([[expect.stringContaining(warning)], journeyCount]);
});

test.each([
  ["cart -> mysql", "never reaches Cart", 3],
  ["api -> cart -> api", "never ends", 15],
  ["api -> cart -> menu -> api", "never ends", 23],
  ["api -> cart: on hit", "hit", 7],
])("gives one error with a position for %j", (line, message, column) => {
  const read = openText("a.line.txt", `journey A: reads 1/s {\n  app -> api\n  ${line}\n}`);
  expect(read.ok || read.problem).toMatchObject([{ message: expect.stringContaining(message), line: 3, column }]);
});

test("detects a block in a file and on the clipboard", () => {
  expect(detectFormat(browse)).toBeNull();
  expect([isSketch(browse), hasJourneyBlock(browse), parsePastedText(browse)?.journeys?.length]).toEqual([
    true,
    true,
    1,
  ]);
});

describe("a loop over connections that exist outside the block", () => {
  const loop = "app -> a -> b -> c -> a";

  test("is an error if the block closes it", () => {
    const read = openText("a.line.txt", `${loop}\njourney J: reads 1/s {\n${loop}\n}`);
    expect(read.ok || read.problem).toMatchObject([{ code: "unbounded-call-loop", line: 3, column: 20 }]);
  });

  test("keeps its guessed end in an export", () => {
    const { design } = applyTextSyntax(`${loop}; journey J: reads 1/s { ${loop} }`);
    expect(edgeRatesOf(sketchFrom(writeTextSyntax(design)))).toEqual(edgeRatesOf(design));
  });

  test("has the same rates with a percentage on the call as on the connection", () => {
    expect(edgeRatesOf(sketchFrom(`${loop}; journey J: reads 1/s { ${loop}: 50% }`))).toEqual(
      edgeRatesOf(sketchFrom(`app reads 1/s; ${loop}: 50%`)),
    );
  });
});

test.each([
  ["", "", "", 10],
  [": on read 50%", "", "", 50],
  ["", "; api ~> kafka", "", 100],
  ["", "", "; api -> nothing else", undefined],
])("adds an async call only if no journey uses it (%s|%s|%s)", (options, read, write, rate) => {
  const design = sketchFrom(`api ~> kafka${options}
    kafka -> worker
    journey Browse: reads 100/s { app -> api -> db${read} }
    journey Order: writes 10/s { app -> api -> db${write} }`);
  for (const each of [design, sketchFrom(writeTextSyntax(design))])
    expect(edgeRatesOf(each)["kafka>worker"]).toBe(rate);
});

test("adds an async call if another journey takes another target of the same load balancer", () => {
  const design = sketchFrom(`app -> alb -> orders, search; orders ~> kafka -> worker
    journey Browse: writes 100/s { app -> search -> redis }
    journey Order: writes 10/s { app -> orders -> db }`);
  for (const each of [design, sketchFrom(writeTextSyntax(design))]) expect(edgeRatesOf(each)["kafka>worker"]).toBe(10);
});

test("adds an async call to every write block", () => {
  const design = sketchFrom(`api ~> kafka -> worker
    journey Cancel: writes 2/s { app -> api -> db }
    journey Order: writes 10/s { app -> api -> db }`);
  expect(edgeRatesOf(design)["kafka>worker"]).toBe(12);
});

describe("edits", () => {
  const shop = applyTextSyntax([topology, browse, checkout].join("\n"));
  const ratesOf = ({ design }: typeof shop) => [...design.journeys.values()].map((each) => each.ratePerSecond);

  test.each([
    ["app 4120/s", [4000, 120], /current proportions/],
    ["journey Checkout: 90/s", [2000, 90], /^$/],
    ["journey Browse: reads 5k/s\njourney checkout 6/s; redis x2", [5000, 6], /^$/],
    ["journey Chekout: 90/s", [2000, 60], /To change “Checkout”/],
    ["journey Checkouts: writes 9/s { app -> order service }", [2000, 60, 9], /To change “Checkout”/],
  ])("%j keeps the components and routes", (text, rates, warning) => {
    const edited = applyTextSyntax(text, shop);
    expect([ratesOf(edited), edited.design.nodes.size]).toEqual([rates, shop.design.nodes.size]);
    expect(routesOf(edited.design)).toMatchObject(routesOf(shop.design));
    expect(edited.warnings.join()).toMatch(warning);
  });

  test.each([
    ["app writes 5/s -> api", ""],
    ["app 100/s -> api -> db", "journey Pay: writes 25/s { app -> api }"],
  ])("a total rate covers all journeys of %j", (first, second) => {
    const { design } = applyTextSyntax("app 1k/s", applyTextSyntax(second, applyTextSyntax(first)));
    expect(edgeRatesOf(design)["app>api"]).toBe(1000);
  });

  test.each([
    ["2 weeks", 14],
    ["30d", 30],
    ["7 years", 7 * 365.25],
  ])("sets a retention of %s", (time, retentionDays) => {
    const { design } = applyTextSyntax(`audit s3 ${time} retention`, applyTextSyntax("audit s3"));
    expect([...design.nodes.values()]).toMatchObject([{ settings: { retentionDays } }]);
  });
});

test.each([
  ["", "app -> cart: always", 100],
  ["", "app -> cart: always; app -> menu", 110],
  ["", "app -> menu; app -> cart: always", 110],
  ["", "app -> cart; app -> cart: always", 110],
  ["", "app -> cdn: always; cdn -> gateway; gateway -> cart", 10],
  ["cdn -> gateway: always", "app -> cart", 100],
])("“always” bypasses a CDN's cache for its own call, also after export: %s %s", (extra, calls, rate) => {
  const { design } = applyTextSyntax(
    `app -> cdn 90% -> gateway -> cart, menu; ${extra}\njourney Read: reads 100/s { ${calls} }`,
  );
  for (const each of [design, applyTextSyntax(writeTextSyntax(design)).design])
    expect(edgeRatesOf(each)["cdn>gateway"]).toBe(rate);
});

test("previews that a client's existing journeys stay", () => {
  const design = sketchFrom("app 90 reads/s 10 writes/s -> api\nstaff 1/s -> api");
  const { summary } = planText(parseTextSyntax("journey Pay: writes 5/s { app -> api }", design), { design });
  expect(summary).toBe("Adds journey Pay, keeps 2 existing journeys from App");
});

test("reads the token cache in a write journey's inherited auth check, also after export", () => {
  const { design } = applyTextSyntax(`app -> gateway -> auth service, cart
auth service -> redis 90% hit rate, tokens db
journey Save: writes 100/s { app -> cart }`);
  for (const each of [design, applyTextSyntax(writeTextSyntax(design)).design])
    expect(edgeRatesOf(each)).toMatchObject({ "auth service>redis": 100, "auth service>tokens db": 10 });
});

test("reads on a miss in a write journey if the call says so", () => {
  const design = sketchFrom("journey S: writes 10/s { app -> api -> redis: as read; api -> mysql: on miss, as read }");
  expect(routesOf(design)["S at api"]).toBe("redis operation=read, mysql condition=miss operation=read");
});
