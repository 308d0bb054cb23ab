import { describe, expect, it } from "vitest";
import { openFiles } from "#src/io/open-file.ts";
import { type TestSpan, toJaeger, toOtlp } from "#tests/support/io/test-spans.ts";
import { range } from "#tests/support/sample-size.ts";
import { toOpenOptions } from "./options.ts";

type Tags = NonNullable<TestSpan["tags"]>;

const root: TestSpan = { id: "a", service: "shop", kind: "server", name: "GET /items", start: 0, ms: 30 };
const exit = (id: string, tags: Tags, more: Partial<TestSpan> = {}): TestSpan => ({
  id,
  parent: "a",
  service: "shop",
  kind: "client",
  start: 2,
  ms: 10,
  tags,
  ...more,
});

/** Imports 40 requests at 2 per second. Links point to the request's first trace. */
function open(
  spansOf: (index: number) => readonly TestSpan[],
  options: Parameters<typeof toOpenOptions>[0] = {},
  isJaeger = false,
) {
  const spans = range(40).flatMap((index) =>
    spansOf(index).map((span) => ({
      ...span,
      trace: `t${index}${span.trace ?? ""}`,
      start: span.start + 500 * index,
      ...(span.link && { link: { ...span.link, trace: `t${index}` } }),
    })),
  );
  const bytes = new TextEncoder().encode(JSON.stringify(isJaeger ? toJaeger(spans) : { resourceSpans: toOtlp(spans) }));
  const opened = openFiles([{ path: "traces.json", bytes }], toOpenOptions(options));
  if (!opened.ok || !opened.value.imported) throw new Error("The import failed");
  const {
    source: { graph },
    preview,
  } = opened.value.imported;
  return {
    preview,
    rates: [...opened.value.design.journeys.values()].map(({ ratePerSecond }) => ratePerSecond),
    notes: opened.value.notes.map(({ message }) => message).join(" "),
    measured: Object.fromEntries(graph.components.map(({ name, measured }) => [name, measured])),
    callsTo: (name: string) =>
      graph.connections.filter(({ target }) => target.endsWith(name)).map(({ settings }) => settings),
  };
}

it.each<[Tags, boolean, number]>([
  [{ "rpc.system.name": "grpc", "rpc.status_code": "NOT_FOUND" }, true, 0],
  [{ "rpc.response.status_code": "INVALID_ARGUMENT" }, true, 0],
  [{ "rpc.grpc.status_code": 16, "http.status_code": 200 }, true, 0],
  [{ "rpc.connect_rpc.error_code": "canceled" }, true, 0],
  [{ "grpc.code": "AlreadyExists" }, true, 0],
  [{ "rpc.system": "grpc", "error.type": "PERMISSION_DENIED" }, true, 0],
  [{ "rpc.grpc.status_code": 14, "http.status_code": 200 }, false, 0.25],
  [{ "rpc.grpc.status_code": 8 }, true, 0.25],
  [{ "rpc.system.name": "jsonrpc", "rpc.response.status_code": 5 }, true, 0.25],
])("counts only server failures for %o", (tags, isError, errorRate) => {
  const server = { ...root, id: "c", parent: "b", service: "stock", ms: 8 };
  const { measured, callsTo } = open((index) => [
    root,
    index % 4 ? exit("b", {}) : exit("b", tags, { isError }),
    server,
  ]);
  expect([measured["stock"]?.errorRate, callsTo("stock")[0]?.["optional"] ?? false]).toEqual([
    errorRate,
    errorRate > 0,
  ]);
});

describe("sampling", () => {
  const sampled = { ...root, traceState: "ot=th:fd70a" };
  it.each<[Partial<TestSpan>, number, RegExp]>([
    [sampled, 200, /sampling rate of 1%/],
    [{ traceState: "vendor=th:8, ot=rv:ffffffffffffff;th:c" }, 8, /25%/],
    [{ traceState: "ot=r:9;p:3" }, 16, /12.5%/],
    [{ traceState: "ot=p:63,not=th:8" }, 2, /^$/],
    [{ tags: { "sampler.type": "probabilistic", "sampler.param": 0.1 } }, 20, /10%/],
    [{ tags: { "sampler.type": "ratelimiting", "sampler.param": 0.5 } }, 2, /rate-limiting/],
  ])("scales the rate by %o", (more, rate, note) => {
    for (const isJaeger of [false, true]) {
      const { rates, notes, preview } = open(() => [{ ...root, ...more }], {}, isJaeger);
      expect([rates, notes, preview.samplingRate]).toEqual([[rate], expect.stringMatching(note), 2 / rate]);
    }
  });

  it("replaces the recorded rate with one that the user enters", () => {
    expect([0.01, 1].flatMap((samplingRate) => open(() => [sampled], { samplingRate }).rates)).toEqual([200, 2]);
  });

  it("weights each journey by its own rate", () => {
    const spansOf = (index: number) => [index % 2 ? sampled : { ...root, name: "GET /cart" }];
    expect([open(spansOf).rates, open(spansOf, { rate: 202 }).rates]).toEqual([
      [100, 1],
      [200, 2],
    ]);
  });

  it("corrects for a sampler that keeps every slow failure", () => {
    const failure = [{ ...root, ms: 140, isError: true, traceState: "ot=th:0" }, exit("b", { "db.system": "redis" })];
    const { measured, callsTo } = open((index) => (index % 2 ? [{ ...root, traceState: "ot=th:c" }] : failure));
    expect(measured["shop"]).toMatchObject({ latencyMs: 50, errorRate: 0.2 });
    expect(callsTo("Redis")).toMatchObject([{ calls: 0.2 }]);
  });
});

describe("messages", () => {
  const kafka = { "messaging.system": "kafka" };
  const step = (type: string) => ({ ...kafka, "messaging.operation.type": type });
  const link = { trace: "", id: "b" };
  const create = exit("b", step("create"), { kind: "producer", ms: 1 });
  const send = exit("c", step("send"));
  const consume: TestSpan = {
    id: "d",
    trace: "m",
    service: "mailer",
    kind: "consumer",
    start: 50,
    ms: 9,
    tags: kafka,
    link,
  };
  const settle = exit("e", step("settle"), { trace: "m", service: "mailer", parent: "d" });
  it.each<[string, readonly TestSpan[], number]>([
    ["a linked send", [create, { ...send, link }], 1],
    ["a send inside the create", [create, { ...send, parent: "b" }], 1],
    ["a create inside the send", [{ ...create, parent: "c" }, send], 1],
    ["only a create", [{ ...create, ms: 10 }], 1],
    [
      "only names",
      [{ ...create, tags: kafka, name: "create orders" }, send, { ...settle, tags: kafka, name: "ack orders" }],
      1,
    ],
    ["a settle with a child", [create, send, settle, { ...settle, id: "f", parent: "e", tags: {} }], 1],
    ["a batch", [create, { ...create, id: "f" }, send, { ...consume, trace: "n", link: { ...link, id: "f" } }], 2],
  ])("counts one broker call for %s", (_, spans, messages) => {
    const { callsTo, measured, rates } = open(() => [root, ...spans, consume]);
    expect([callsTo("Kafka"), callsTo("mailer")]).toMatchObject([[{ calls: 1 }], [{ calls: messages }]]);
    expect([measured["Kafka"]?.latencyMs, rates]).toEqual([10, [2]]);
  });
});

it.each([
  ["db1.internal:3306/orders db1.internal:3306/billing", ["MySQL"]],
  ["10.0.0.5:3306/orders 10.0.0.5/billing 10.0.0.5/", ["MySQL"]],
  ["localhost/orders 127.0.0.1/billing", ["MySQL"]],
  ["db1/orders db1/billing db2/users", ["MySQL db1", "MySQL users"]],
  ["db1:3306/orders db1:3307/orders", ["MySQL db1", "MySQL db1:3307"]],
  ["10.0.0.5/orders 10.0.0.6/billing", ["MySQL billing", "MySQL orders"]],
])("finds the database servers of %s", (addresses, names) => {
  const queries = addresses.split(" ").map((address, index) => {
    const [host = "", namespace = ""] = address.split("/");
    return exit(`b${index}`, { "db.system.name": "mysql", "server.address": host, "db.namespace": namespace });
  });
  expect(
    Object.keys(open(() => [root, ...queries]).measured)
      .slice(2)
      .sort(),
  ).toEqual(names);
});
