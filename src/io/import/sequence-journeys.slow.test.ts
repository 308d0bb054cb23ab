import { expect, test } from "vitest";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { importChart, listConnections, pasteMermaid, warningsOf } from "#tests/support/io/charts.ts";
import { readOrThrow } from "#tests/support/io/drawing-fixtures.ts";
import { edgeRatesOf } from "#tests/support/io/edge-rates.ts";
import { importGraph } from "#tests/support/io/import-graph.ts";
import { applyTextSyntax, routesOf } from "#tests/support/io/text-syntax.ts";
import { formatLabels } from "#tests/support/sequences.ts";
import { readGraph } from "../formats/mermaid/read-graph.ts";
import type { ImportChoices } from "./import-preview.ts";

const chartOf = (body: string): string => `sequenceDiagram\nactor U\n${body.replaceAll("; ", "\n")}`;
const importInto = (body: string, choices: ImportChoices, current?: Design): Design =>
  importGraph(readOrThrow(readGraph, chartOf(body)), choices, current).design;

const paste = (body: string, design: Design = emptyDesign()): Design => pasteMermaid(chartOf(body), design).design;

test.each([
  [
    "a connection that's used twice",
    "API->>Postgres: select; Postgres-->>API: rows; API->>Stripe: pay; API->>Postgres: insert",
    "select:read, pay, insert",
  ],
  ["parallel calls", "par; API->>A: a; A->>C: c; and; API->>B: b; end; API->>A: d; A->>C: c", "[a(c) & b], d repeat"],
  ["loops and percentages", "loop 3 times; API->>A: a; opt 20%; A->>B: b; end; end", "a x3(b x0.2)"],
  ["an error branch", "alt paid; API->>A: a; else card declined; API->>B: b; end", "[99% a | 1% b]"],
  ["an alternative that only replies", "alt unknown; API-->>U: 404; else; API->>A: a; end", "a"],
  [
    "cache outcomes",
    "API->>Redis: get; alt cache hit; Redis-->>API: value; else; API->>Postgres: select; API->>Redis: set; end; API->>MySQL: find",
    "get, select miss, set:write miss, find",
  ],
  [
    "a lookup in a loop",
    "loop 3 times; API->>Redis: get; opt miss; API->>Postgres: select; end; end",
    "get x3, select miss",
  ],
  ["a database before a cache", "API->>Postgres: select; API->>Redis: get", "select, get"],
  [
    "a router's alternatives",
    "API->>API gateway: g; alt 70%; API gateway->>A: a; else; API gateway->>B: b; end",
    "g([70% a | 30% b])",
  ],
  [
    "async work",
    "API-)Kafka: event; API-->>U: 202; Kafka-->>Worker: job; Worker->>A: a",
    "event publish(job async(a))",
  ],
  ["a consumer that polls", "API-)SQS: event; Worker->>SQS: poll; Worker->>A: a", "event publish(poll async(a))"],
  ["sync and async calls to one target", "API->>A: a; API-)A: b", "a, b async"],
])("imports and pastes %s as a route", (_name, body, calls) => {
  expect(formatLabels(paste(`U->>API: go; ${body}`))).toBe(`go(${calls})`);
  expect(formatLabels(importChart(chartOf(`U->>API: go; ${body}`)).design)).toBe(`go(${calls})`);
});

test("imports a PlantUML sequence as a route", () => {
  const text = "@startuml\nactor U\nU -> API: go\nalt 25%\nAPI -> A: a\nelse 50%\nAPI -> B: b\nend\n@enduml";
  expect(formatLabels(importChart(text).design)).toBe("go(a x0.25, b x0.5)");
});

test("makes a webhook a separate journey", () => {
  const design = importInto("U->>API: go; API->>Stripe: pay; Stripe-)API: paid; API->>A: a", { ratePerSecond: 8 });
  const journeys = [...design.journeys.values()].map(({ id, ratePerSecond }) => [
    formatLabels(design, id),
    ratePerSecond,
  ]);
  expect(journeys).toEqual([
    ["go(pay)", 8],
    ["paid async(a)", undefined],
  ]);
});

test("warns if a router can't make all of its calls", () => {
  const chart = chartOf("U->>API gateway: go; API gateway->>A: a; API gateway->>B: b");
  expect(warningsOf(chart).join()).toContain("sends each request to one target");
});

test("gives the journey the typed rate, updates its route, and keeps a second diagram separate", () => {
  const first = importInto("U->>API: POST /orders; API->>A: a", { ratePerSecond: 50 });
  const updated = importInto("U->>API: POST /orders; API->>B: b; API->>A: a", {}, first);
  expect([...updated.journeys.values()]).toMatchObject([
    { name: "POST /orders", operation: "write", ratePerSecond: 50 },
  ]);
  const both = importInto("U->>API: GET /menu; API->>A: a; API->>B: b; API->>C: c", {}, updated);
  expect([...both.journeys.keys()].map((id) => formatLabels(both, id))).toEqual([
    "POST /orders(b, a)",
    "GET /menu(a, b, c)",
  ]);
});

test("gives a pasted journey the rate that's typed for its client", () => {
  const { design } = applyTextSyntax("U 50/s", { design: paste("U->>API: POST /orders") });
  expect([...design.journeys.values()]).toMatchObject([{ operation: "write", ratePerSecond: 50 }]);
});

test.each([
  ["U (client) reads 5/s -> API", { "u>api": 5 }],
  ["U (client) reads 5/s", { "u>api": 5, "api>a": 5 }],
])("keeps the traffic of %j flowing after a paste", (text, rates) => {
  const design = paste("U->>API: go; API->>A: a", applyTextSyntax(text).design);
  expect([edgeRatesOf(design), routesOf(design)["go at api"]]).toEqual([rates, "a label=a"]);
});

test.each([
  [{ ratePerSecond: 8 }, "read"],
  [{ writesPerSecond: 8 }, "write"],
])("starts %j at the first sender if no client sends a message", (choices, operation) => {
  const { journeys } = importInto("API->>A: a", choices);
  expect([...journeys.values()]).toMatchObject([{ source: "api", operation, ratePerSecond: 8 }]);
});

test("gives a new rate to the same journey in an update", () => {
  const body = "U->>API: POST /orders; API->>Stripe: pay; Stripe-)API: paid";
  const { journeys } = importInto(body, { ratePerSecond: 9 }, importInto(body, { ratePerSecond: 8 }));
  expect([...journeys.values()].map(({ ratePerSecond }) => ratePerSecond)).toEqual([9, undefined]);
});

test("makes each call once if a service calls back to its caller", () => {
  const design = importInto("U->>API: go; API->>A: a; A->>B: b; B->>API: check", { ratePerSecond: 8 });
  expect(edgeRatesOf(design)).toEqual({ "u>api": 8, "api>a": 8, "a>b": 8, "b>api": 8 });
  const optional = importInto("U->>API: go; API->>A: a; A->>B: b; opt 50%; B->>API: check; end", { ratePerSecond: 8 });
  expect(edgeRatesOf(optional)).toEqual({ "u>api": 8, "api>a": 8, "a>b": 8, "b>api": 4 });
});

const accounts = `U (client) -> lb -> gateway -> account service, news service
account service -> accounts db, audit service
journey Save: writes 100/s { U -> account service }`;
const view =
  "title View; U->>gateway: GET /me; gateway->>account service: get; account service->>accounts db: SELECT account; opt 20%; account service->>audit service: check; end";

test("leaves other journeys and existing connections as they are", () => {
  const { design } = applyTextSyntax(accounts);
  for (const after of [paste(view, design), importInto(view, {}, design)]) {
    expect(edgeRatesOf(after)).toEqual(edgeRatesOf(design));
    expect(listConnections(after)).toEqual(listConnections(design));
    expect(routesOf(after)["View at account service"]).toContain("calls=0.2");
  }
});

test.each([
  "U (client) -> lb -> gateway -> API, news service; gateway -> auth service; API -> postgres",
  "U (client) -> cdn -> lb -> API -> pgbouncer -> postgres",
  "U (client) -> lb -> API, API 2 -> postgres",
  "U (client) -> dns -> lb 1, lb 2 -> API -> postgres",
])("takes the same path as a journey block in %s", (text) => {
  const { design } = applyTextSyntax(text.replaceAll("; ", "\n"));
  const pasted = pasteMermaid(chartOf("title View; U->>API: go; loop 3 times; API->>postgres: select; end"), design);
  const block = applyTextSyntax("journey View: reads 100/s {\nU -> API\nAPI -> postgres: x3\n}", { design });
  expect(edgeRatesOf(applyTextSyntax("U 100/s", { design: pasted.design }).design)).toEqual(edgeRatesOf(block.design));
  expect(pasted.plan.warnings).toEqual([]);
});

test("doesn't pass its counts on to a later journey", () => {
  const body = "loop 5 times; U->>API: go; opt 20%; API->>A: a; end; end";
  for (const design of [paste(body), importInto(body, {})]) {
    const extra = applyTextSyntax("journey Extra: reads 100/s { U -> API }", { design }).design;
    expect(edgeRatesOf(extra)).toEqual({ "u>api": 100, "api>a": 100 });
  }
});

test("doesn't pass a pasted operation on to a later journey", () => {
  const design = paste("U->>API: go; API->>Postgres: SELECT account");
  const extra = applyTextSyntax("journey Save: writes 100/s { U -> API }", { design }).design;
  expect(edgeRatesOf(extra)).toEqual({ "u>api": 100, "api>postgres": 100 });
});

test("applies its counts to both typed rates", () => {
  const design = importInto("U->>API: go; loop 3 times; API->>A: a; end", { readsPerSecond: 8, writesPerSecond: 2 });
  expect(edgeRatesOf(design)).toEqual({ "u>api": 10, "api>a": 30 });
});

test("reports the pasted journey, its missing rate, and a setting that it can't apply", () => {
  const { plan } = pasteMermaid(
    chartOf(view.replace("->>audit", "-)audit")),
    applyTextSyntax(accounts.replace("audit service", "audit service: synchronous")).design,
  );
  expect(plan.notice).toBe("Added journey View. Set a rate for View under Journeys.");
  expect(plan.warnings).toMatchObject([{ text: expect.stringContaining("keep their connection's mode") }]);
});
