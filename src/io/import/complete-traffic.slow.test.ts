import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { prepareAnalysis, reportAt } from "#src/analysis/compile/analyze.ts";
import { edgeRatesOf } from "#tests/support/io/edge-rates.ts";
import { graphOf, importGraph, listEdges } from "#tests/support/io/import-graph.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { openFiles } from "../open-file.ts";
import { writeTextSyntax } from "../text-syntax/write-text-syntax.ts";
import type { ImportChoices } from "./import-preview.ts";

function answer(text: string, choices: ImportChoices = {}) {
  const opened = openFiles([{ path: "main", bytes: new TextEncoder().encode(text) }], {});
  if (!opened.ok || !opened.value.imported) throw new Error("Not imported");
  const { design, preview } = importGraph(opened.value.imported.source, { ratePerSecond: 500, ...choices });
  const prepared = prepareAnalysis(design, catalog);
  if (!prepared.ok) throw new Error(JSON.stringify(prepared.problem));
  const report = reportAt(prepared.value, 1, { isTrial: true, pathsOf: [] });
  expect(preview.coverage).toEqual(report.verdict.coverage);
  const rates = Object.fromEntries(
    report.nodes.map(({ id, arrivalsPerSecond }) => [id, Math.round(arrivalsPerSecond)]),
  );
  return { design, preview, report, rates };
}

const chart = (lines: string, choices?: ImportChoices) =>
  answer(`flowchart LR\n${lines.replaceAll("; ", "\n")}`, choices);

describe("a line without a direction", () => {
  test("leads away from the clients, in whichever order it's written", async () => {
    const calls = ["users > lb", "lb > app-servers", "app-servers > internal-lb", "internal-lb > postgres"];
    calls.push(
      "app-servers > orders",
      "orders > kafka",
      "app-servers > kafka",
      "kafka > billing",
      "billing > postgres",
    );
    const components = Object.fromEntries(calls.flatMap((call) => call.split(" > ").map((name) => [name, {}])));
    await fc.assert(
      fc.property(fc.shuffledSubarray(calls, { minLength: calls.length }), fc.subarray(calls), (order, flipped) => {
        const lines = order.map((call) => (flipped.includes(call) ? call.split(" > ").reverse().join(" > ") : call));
        const graph = graphOf(components, ...lines.map((line) => [line, { isUndirected: true }] as const));
        expect(listEdges(importGraph(graph).design).toSorted()).toEqual(calls.toSorted());
      }),
      { seed: 1, numRuns: bySize({ small: 10, full: 300 }) },
    );
  });

  test.each([
    "Users <--> L[Load balancer] <--> A[App servers] <--> I[Internal load balancer] <--> Postgres",
    "Postgres --- App --- LB --- Users",
    "Postgres --- Orders --- API --- Gateway",
  ])("reaches the database in %s", (lines) => expect(chart(lines).rates).toMatchObject({ postgres: 500 }));
});

test.each([
  ["Website; API", "API --> Orders --> Postgres", { website: 250, api: 250, postgres: 250 }],
  ["Postgres; API", "", { api: 500, postgres: 500 }],
  ["API; LB", "API --> Postgres", { lb: 500, api: 500 }],
])("an arrow to a group of %s reaches those that take requests", (members, rest, rates) => {
  expect(chart(`Browser --> Hosting; subgraph Hosting; ${members}; end; ${rest}`).rates).toMatchObject(rates);
});

describe("an idle component", () => {
  test.each([
    ["Users --> API; Postgres --> API", "API to Postgres"],
    ["Users --> API --> Postgres; S3 --> CDN --> Users", "CDN to S3"],
    ["Users --> LB; API --> Postgres", "LB to API"],
    ["Users --> Gateway --> Orders & Menu; D[(Menu DB)]", "Menu to Menu DB"],
    ["Users --> API --> Queue; Worker --> Postgres", "Queue to Worker"],
  ])("in %s gets calls from %s, unless the user drops them", (lines, call) => {
    const { guessed, coverage } = chart(lines).preview;
    expect(coverage?.unreached).toEqual([]);
    const { id = "" } = guessed.find(({ title }) => title === `Calls from ${call}`) ?? {};
    const dropped = chart(lines, { answers: { [id]: false } }).preview;
    expect(dropped.coverage?.unreached).toContain(id.replace("reach:", ""));
    expect(dropped.warnings.at(-1)?.message).toMatch(/^No traffic reaches/);
  });

  test("stays idle if its caller is unclear and the rest has traffic", () => {
    const lines = "Users --> Gateway --> Orders & Menu --> Postgres; Redis";
    expect(chart(lines).preview).toMatchObject({
      coverage: { unreached: ["redis"] },
      skipped: [{ id: "reach:redis" }],
    });
    expect(chart(lines, { answers: { "reach:redis": true } }).preview.coverage?.unreached).toEqual([]);
  });
});

describe("one rate", () => {
  const jobs = `services:
  api: { image: acme/api, ports: ["80:80"], depends_on: [db, redis] }
  worker: { image: acme/api, command: celery worker, depends_on: [db, redis] }
  redis: { image: "redis:7" }
  db: { image: "postgres:16" }`;

  test.each([
    [{}, 50],
    [{ writeFraction: 0.2 }, 100],
    [{ writeFraction: 0 }, 0],
    [{ readsPerSecond: 500 }, 0],
    [{ readsPerSecond: 499, writesPerSecond: 1 }, 1],
  ])("with %j enqueues %i jobs per second", (choices, worker) => {
    expect(answer(jobs, choices).rates).toMatchObject({ api: 500, worker });
  });

  test("sends few requests to an identity provider and a payment service", () => {
    const { rates } = answer(`services:
  api: { image: acme/api, ports: ["80:80"], depends_on: [payments, login] }
  payments: { image: acme/payments }
  login: { image: keycloak/keycloak }`);
    expect(rates).toMatchObject({ api: 500, payments: 50, login: 5 });
  });

  test("is shared by entry points of different types", () => {
    const { rates } = answer(`services:
  web: { image: acme/forum, ports: ["3000:3000"], depends_on: [db] }
  streaming: { image: acme/forum-streaming, ports: ["4000:4000"], depends_on: [db] }
  db: { image: "postgres:16" }`);
    expect(rates).toMatchObject({ web: 250, streaming: 250, db: 500 });
  });

  test.each([
    ["Users -->|get feed| API; Users -->|get profile| API", { api: 500 }],
    ["Users --> Shop; Admins --> Reports", { shop: 495, reports: 5 }],
    ["Users --> CDN --> LB --> API --> Postgres", { api: 500 }],
    ["Users --> A[DNS 1] --> Shop; Users --> B[DNS 2] --> Blog", { shop: 250, blog: 250 }],
    ["Users --> API --> Postgres & Elasticsearch", { postgres: 500, elasticsearch: 50 }],
    ["Users --> LB --> Shop & A[Admin API]", { shop: 495, "admin-api": 5 }],
    ["Users --> Nginx --> Shop & A[Admin API]", { shop: 495, "admin-api": 5 }],
    ["Users --> API --> Menu & Reviews & Venues & Hours", { menu: 125, hours: 125 }],
    [
      "Users --> API; API -->|read| Data; API -->|write| Data; subgraph Data; Postgres; Replica; end",
      { postgres: 50, replica: 450 },
    ],
    ["Users --> API --> Postgres; Feed --> Loader --> Postgres", { api: 500, feed: 0 }],
    ["Users --> CDN --> S3", { s3: 50 }],
  ])("in %s gives %j", (lines, rates) => expect(chart(lines).rates).toMatchObject(rates));
});

test("a worker behind an overloaded service isn't deadlocked", () => {
  const variables = '{ REDIS_URL: "redis://redis", THUMBNAIL_URL: "http://thumbnail-daemon:7000" }';
  const { report } = answer(
    `services:
  api: { image: acme/api, ports: ["80:80"], environment: ${variables} }
  worker: { image: acme/api, command: celery worker, environment: ${variables} }
  thumbnail-daemon: { image: acme/thumbnails }
  redis: { image: "redis:7" }`,
    { ratePerSecond: 5000 },
  );
  const daemon = report.nodes.find(({ id }) => id === "thumbnail-daemon");
  const worker = report.nodes.find(({ id }) => id === "worker");
  // The worker is too small for its own demand too, so it's a second cause.
  expect([daemon?.state, worker?.state]).toEqual(["overloaded", "overloaded"]);
  expect(worker?.completedPerSecond).toBeGreaterThan(0);
});

test("a text export keeps the traffic that was guessed for an import", () => {
  const { design } = chart(
    "Users --> Gateway --> API & A[Admin API]; API --> Menu & Reviews & Hours & Venues; Menu --> MySQL & Elasticsearch",
  );
  expect(edgeRatesOf(sketchFrom(writeTextSyntax(design)))).toEqual(edgeRatesOf(design));
});

test("scheduled jobs and network gateways don't make the coverage partial", () => {
  const { preview } = chart("Users --> API --> Postgres; Scheduler --> Reports --> Postgres; N[NAT gateway]");
  expect(preview.coverage).toMatchObject({ reached: 2, total: 2 });
});
