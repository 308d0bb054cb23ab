import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { buildImport } from "#src/io/import/build-import.ts";
import type { ImportedGraph } from "#src/io/import/imported-graph.ts";
import { damagedJson } from "#tests/support/io/damaged-json.ts";
import { importGraph } from "#tests/support/io/import-graph.ts";
import { type TestSpan, toJaeger, toOtlp } from "#tests/support/io/test-spans.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { formatLabels } from "#tests/support/sequences.ts";
import { detect } from "./detect.ts";
import { readGraph } from "./read-graph.ts";

const read = (text: string) => readGraph({ files: [{ path: "traces.json", text }], findFile: () => undefined });

function graphOf(document: unknown): ImportedGraph {
  const text = typeof document === "string" ? document : JSON.stringify(document);
  const result = read(text);
  if (!result.ok) throw new Error(result.problem.message);
  expect(detect(text)).toBe(true);
  return JSON.parse(JSON.stringify(result.value, (key, value: unknown) => (key === "at" ? undefined : value)));
}

function importSpans(...spans: readonly TestSpan[]) {
  const graph = graphOf(toJaeger(spans));
  const nameOf = (key: string) => graph.components.find((component) => component.key === key)?.name;
  return {
    graph,
    kinds: Object.fromEntries(graph.components.map(({ name, kind }) => [name, kind])),
    measured: Object.fromEntries(graph.components.map(({ name, measured }) => [name, measured])),
    calls: Object.fromEntries(
      graph.connections.map((each) => [`${nameOf(each.source)} > ${nameOf(each.target)}`, each.settings]),
    ),
    journeys: graph.journeys?.map(({ name, operation }) => `${operation} ${name}`),
    warnings: graph.warnings.map(({ message }) => message).join(" "),
  };
}

const root: TestSpan = { id: "a", service: "api", kind: "server", name: "GET /items", start: 0, ms: 100 };

/** A call from the root with 2 ms of network time. */
function call(id: string, service: string, start: number, ms: number, more: Partial<TestSpan> = {}): TestSpan[] {
  return [
    { id, parent: "a", service: "api", kind: "client", start, ms: ms + 2, ...more },
    { id: `${id}f`, parent: id, service, kind: "server", start: start + 1, ms, ...more },
  ];
}

function exit(id: string, start: number, ms: number, tags: NonNullable<TestSpan["tags"]>): TestSpan {
  return { id, parent: "a", service: "api", kind: "client", start, ms, tags };
}

const sample = [root, ...call("b", "stock", 10, 20), exit("c", 40, 5, { "db.system": "postgresql" })];

it("gives each journey a route with its own order, labels, and repeated connections", () => {
  const query = (id: string, start: number, sql: string) => ({
    ...exit(id, start, 5, { "db.system": "postgresql", "db.statement": sql }),
    name: sql,
  });
  const first = [
    root,
    query("c", 0, "SELECT alice"),
    ...call("b", "stock", 10, 20, { name: "Reserve" }),
    ...call("d", "tax", 10, 20, { name: "Quote" }),
    query("e", 50, "INSERT alice"),
  ];
  const second = [
    { ...root, name: "GET /stock" },
    ...call("b", "stock", 0, 20, { name: "Count" }),
    query("c", 30, "SELECT 1"),
    query("e", 40, "SELECT 2"),
  ];
  const { design } = importGraph(importSpans(...first, ...second.map((span) => ({ ...span, trace: "2" }))).graph);
  expect([...design.journeys.keys()].map((id) => formatLabels(design, id))).toEqual([
    "api(SELECT, [Reserve & Quote], INSERT:write)",
    "api(Count, SELECT x2)",
  ]);
});

describe("formats", () => {
  const resourceSpans = toOtlp(sample);
  it.each([
    ["OTLP", JSON.stringify({ resourceSpans })],
    ["indented OTLP from Jaeger's API", JSON.stringify({ result: { resourceSpans } }, null, "\t")],
    ["Tempo", JSON.stringify({ batches: resourceSpans })],
    ["Tempo's second API", JSON.stringify({ trace: { resourceSpans } })],
    ["JSON Lines", resourceSpans.map((each) => JSON.stringify({ resourceSpans: [each] })).join("\n")],
    ["duplicate spans", JSON.stringify({ resourceSpans: [...resourceSpans, ...resourceSpans] })],
    ["named span kinds", JSON.stringify({ resourceSpans }).replaceAll('"kind":2', '"kind":"SPAN_KIND_SERVER"')],
  ])("reads %s like Jaeger's JSON", (_, text) => {
    expect(graphOf(text)).toEqual(graphOf(toJaeger(sample)));
  });

  it("turns a dependency list into calls per request", () => {
    const rows = [
      ["web", "cart", 100],
      ["web", "ads", 25],
      ["cart", "redis", 300],
      ["cart", "cart", 900],
    ];
    const graph = graphOf({ data: rows.map(([parent, child, callCount]) => ({ parent, child, callCount })) });
    expect(graph.components.map(({ kind, access }) => [kind, access !== undefined])).toEqual([
      ["service", true],
      ["service", false],
      ["service", false],
      ["cache", false],
    ]);
    expect(graph.connections.map(({ settings }) => settings?.["calls"])).toEqual([1, 0.25, 3]);
  });

  it("rejects a file without spans in one sentence", () => {
    const problem = {
      message: "The file has no spans with an ID and a start time.",
      at: { file: "traces.json", line: 1 },
    };
    expect(read('{"resourceSpans": []}')).toEqual({ ok: false, problem });
  });
});

describe("times", () => {
  it("splits a request into self time, network time, and calls", () => {
    const { measured, calls } = importSpans(...sample);
    expect([measured["api"], measured["stock"], measured["PostgreSQL"]].map((each) => each?.latencyMs)).toEqual([
      73, 20, 5,
    ]);
    expect(calls["api > stock"]).toEqual({
      mode: "synchronous",
      calls: 1,
      condition: "always",
      networkMs: 2,
      order: 0,
    });
    expect(calls["api > PostgreSQL"]).toMatchObject({ networkMs: 0, order: 1 });
  });

  it("is unaffected by clock skew, with or without a client span", () => {
    const skewed = sample.map((span) => (span.service === "stock" ? { ...span, start: span.start - 5000 } : span));
    expect(importSpans(...skewed).graph).toEqual(importSpans(...sample).graph);
    const { measured, calls } = importSpans(root, {
      id: "b",
      parent: "a",
      service: "stock",
      kind: "server",
      start: 900,
      ms: 30,
    });
    expect([measured["api"]?.latencyMs, calls["api > stock"]?.["mode"]]).toEqual([70, "synchronous"]);
  });

  it("gives overlapping calls one order, and counts their time once", () => {
    const { measured, calls } = importSpans(
      root,
      ...call("b", "x", 0, 28),
      ...call("c", "y", 0, 18),
      ...call("d", "z", 30, 8),
    );
    expect(["x", "y", "z"].map((name) => calls[`api > ${name}`]?.["order"])).toEqual([0, 0, 1]);
    expect(measured["api"]?.latencyMs).toBe(60);
  });

  it("finds the size of a pool of parallel calls to one target", () => {
    const spans = [0, 0, 0, 20, 20, 20, 40].flatMap((start, index) => call(`b${index}`, "route", start, 18));
    expect(importSpans(root, ...spans).calls["api > route"]).toMatchObject({ calls: 7, concurrentCalls: 3 });
  });

  it.each([
    ["outlasts the response", call("b", "audit", 95, 300)],
    ["follows from its parent", [{ id: "b", parent: "a", service: "audit", start: 5, ms: 9, followsParent: true }]],
  ])("makes a call async if it %s", (_, spans) => {
    const { measured, calls } = importSpans(root, ...spans);
    expect([calls["api > audit"]?.["mode"], measured["api"]?.latencyMs]).toEqual(["asynchronous", 100]);
  });
});

describe("components", () => {
  it("types services by their behavior, not by a name that suggests a person or a vendor", () => {
    const spans = ["driver", "email", "auth-service"].flatMap((name, index) => call(`b${index}`, name, 20 * index, 5));
    expect(importSpans(root, ...spans).kinds).toEqual({
      Users: "client",
      api: "service",
      driver: "service",
      email: "service",
      "auth-service": "authentication-service",
    });
  });

  it("keeps a gateway's type only if it forwards each request to one target", () => {
    const renamed = (spans: readonly TestSpan[]) =>
      spans.map((span) => (span.service === "api" ? { ...span, service: "api-gateway" } : span));
    expect(importSpans(...renamed([root, ...call("b", "x", 0, 5)])).kinds["api-gateway"]).toBe("api-gateway");
    expect(importSpans(...renamed(sample)).kinds["api-gateway"]).toBe("service");
  });

  it("finds uninstrumented components by old and new semantic conventions", () => {
    const { kinds } = importSpans(
      root,
      exit("b", 0, 1, { "db.system": "redis", "db.name": "0" }),
      exit("c", 2, 1, { "db.system.name": "microsoft.sql_server" }),
      exit("d", 4, 1, { "rpc.system": "aws-api", "rpc.service": "DynamoDB" }),
      exit("e", 6, 1, { "http.url": "https://api.stripe.com/v1/charges" }),
      exit("f", 8, 1, { "server.address": "ledger.prod.svc.cluster.local" }),
      exit("1b", 10, 1, { "gen_ai.system": "openai" }),
    );
    expect(kinds).toMatchObject({
      Redis: "cache",
      "SQL Server": "relational-database",
      DynamoDB: "key-value-store",
      "api.stripe.com": "payment-provider",
      ledger: "service",
      OpenAI: "external-api",
    });
  });

  it("tells databases of one product apart, and counts nested client spans once", () => {
    const query = (id: string, name: string) => exit(id, 0, 9, { "db.system": "mysql", "db.name": name });
    const driver = { ...query("d", "orders"), parent: "b" };
    const http = { ...exit("e", 1, 2, { "server.address": "db.example.com" }), parent: "c" };
    const { calls } = importSpans(root, query("b", "orders"), query("c", "users"), driver, http);
    expect(
      Object.entries(calls)
        .map(([name, settings]) => [name, settings?.["calls"]])
        .sort(),
    ).toEqual([
      ["Users > api", 1],
      ["api > MySQL orders", 1],
      ["api > MySQL users", 1],
    ]);
  });

  it("follows a link from a consumer's own trace through the broker", () => {
    const tags = { "messaging.system": "kafka", "messaging.destination.name": "orders" };
    const consumer = { trace: "2", service: "mailer", kind: "consumer", start: 500, ms: 40, tags } as const;
    const { kinds, calls, journeys, measured } = importSpans(
      root,
      { ...exit("b", 10, 3, tags), kind: "producer" },
      { ...consumer, id: "c", name: "orders receive" },
      { ...consumer, id: "d", parent: "c", name: "orders process", link: { trace: "1", id: "b" } },
    );
    expect(kinds).toEqual({ Users: "client", api: "service", Kafka: "stream", mailer: "worker" });
    expect(calls["Kafka > mailer"]).toMatchObject({ mode: "asynchronous", calls: 1 });
    expect([journeys?.length, measured["Kafka"]?.latencyMs, measured["api"]?.latencyMs]).toEqual([1, 3, 97]);
  });
});

describe("errors", () => {
  const failed = { isError: true };
  it("blames the component in which an error starts", () => {
    const { measured, calls } = importSpans({ ...root, ...failed }, ...call("b", "stock", 0, 5, failed));
    expect([measured["api"]?.errorRate, measured["stock"]?.errorRate]).toEqual([0, 1]);
    expect(calls["api > stock"]).not.toHaveProperty("optional");
  });

  it("makes a call optional if the request survives its failure", () => {
    expect(importSpans(root, ...call("b", "ads", 0, 5, failed)).calls["api > ads"]).toHaveProperty("optional", true);
  });

  it.each([
    ["a retry repairs it", [...call("b", "x", 0, 5, failed), ...call("c", "x", 10, 5)]],
    ["it's a 404", call("b", "x", 0, 5, { ...failed, tags: { "http.status_code": 404 } })],
  ])("counts no error if %s", (_, spans) => {
    expect(importSpans(root, ...spans).measured["x"]?.errorRate).toBe(0);
  });
});

describe("journeys", () => {
  const repeated = (count: number, gapMs: number, from = 0): TestSpan[] =>
    Array.from({ length: count }, (_, index) => ({
      ...root,
      trace: `${from + index + 1}`,
      start: from + index * gapMs,
    }));
  const rateOf = (spans: readonly TestSpan[]) => importSpans(...spans).graph.journeys?.[0]?.ratePerSecond;

  it("gives no rate for one trace or a short window, and says so", () => {
    expect(importSpans(root).warnings).toMatch(/^A single trace can't give a request rate/);
    expect([rateOf([root]), rateOf(repeated(19, 1000)), rateOf(repeated(100, 10))]).toEqual([
      undefined,
      undefined,
      undefined,
    ]);
  });

  it("leaves the time between two recordings out of the rate", () => {
    expect(rateOf([...repeated(30, 500), ...repeated(30, 500, 3_600_000)])).toBe(2);
  });

  it("treats a POST as a read if it only reads, and skips health checks", () => {
    const post = (trace: string, name: string, statement: string): TestSpan[] => [
      { ...root, trace, name },
      { ...exit("b", 1, 1, { "db.system": "mysql", "db.statement": statement }), trace },
    ];
    const { journeys, warnings } = importSpans(
      ...post("1", "POST /search", "SELECT 1"),
      ...post("2", "POST /orders", "INSERT INTO x"),
      { ...root, trace: "3", name: "GET /healthz" },
    );
    expect(journeys).toEqual(["read POST /search", "write POST /orders"]);
    expect(warnings).toContain("Skipped 1 trace of health checks");
  });

  it.each([
    ["GET /users/alice?token=hunter2", {}, "GET /users/*"],
    ["GET /api/v2/users/8812/orders", {}, "GET /api/v2/users/*/orders"],
    ["GET", { "http.url": "https://bob:hunter2@shop.example/reset/alice@example.com" }, "GET /reset/*"],
    ["GET /users/alice", { "http.route": "/users/{name}" }, "GET /users/{name}"],
    ["SELECT * FROM users WHERE name = 'alice'", {}, "SELECT"],
    ["notify alice@example.com", {}, "notify *"],
    ["shop.v1.CartService/GetCart", {}, "CartService/GetCart"],
  ])("keeps only the template of %s", (name, tags, expected) => {
    const secrets = {
      "http.url": "https://bob:hunter2@partner.example/alice?key=hunter2",
      "db.name": "x;Password=hunter2",
    };
    const { graph } = importSpans(
      { ...root, name, tags },
      exit("b", 0, 1, secrets),
      exit("c", 1, 1, { ...secrets, "db.system": "mysql" }),
    );
    expect(graph.journeys?.[0]?.name).toBe(expected);
    expect(JSON.stringify(graph)).not.toMatch(/hunter2|alice|bob/);
  });
});

describe("damaged traces", () => {
  it("attaches an orphan to its service's request, and reports one that has none", () => {
    const query = { ...exit("b", 5, 5, { "db.system": "redis" }), parent: "dead" };
    const { calls, warnings } = importSpans(root, query, { ...root, id: "c", parent: "dead", service: "stock" });
    expect(Object.keys(calls).sort()).toEqual(["Users > api", "Users > stock", "api > Redis"]);
    expect(warnings).toContain("The parent is missing for 1 span.");
  });

  it("breaks a cycle of parents at its earliest span", () => {
    const { calls } = importSpans(
      { ...root, id: "b", parent: "a", service: "stock", start: 1, ms: 5 },
      { ...root, parent: "b" },
    );
    expect(Object.keys(calls)).toEqual(["Users > api", "api > stock"]);
  });

  it("reads a client and a server span that share an ID as one call", () => {
    const shared = call("b", "stock", 10, 20).map((span) => ({ ...span, id: "b", parent: "a" }));
    expect(importSpans(root, ...shared).calls["api > stock"]).toMatchObject({ calls: 1, networkMs: 2 });
  });

  it("reads a trace that is 12,000 spans deep, with services named like prototype keys", () => {
    const spans = Array.from({ length: 12_000 }, (_, index) => ({
      ...root,
      id: `x${index}`,
      parent: `x${index - 1}`,
      service: index % 2 === 0 ? "__proto__" : "constructor",
    }));
    expect(graphOf(toJaeger(spans)).components.map(({ name }) => name)).toEqual(["Users", "__proto__", "constructor"]);
  });

  it("gives a valid design or an error for any damage", async () => {
    const documents = [
      toJaeger(sample),
      { resourceSpans: toOtlp(sample) },
      [{ parent: "a", child: "b", callCount: 2 }],
    ];
    await fc.assert(
      fc.property(fc.oneof(...documents.map(damagedJson)), (text) => {
        const result = read(text);
        const files = [{ path: "traces.json", text }] as const;
        if (result.ok)
          expect(buildImport({ graph: result.value, files, formats: [] }, { ratePerSecond: 5 })).toMatchObject({
            ok: true,
          });
        else expect(result.problem.at?.line).toBe(1);
      }),
      { numRuns: bySize({ small: 25, full: 100 }) },
    );
  });
});
