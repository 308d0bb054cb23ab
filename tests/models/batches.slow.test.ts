import { describe, expect, it } from "vitest";
import { simulateDesign } from "#src/api/simulate-design.ts";
import type { ScenarioEffect } from "#src/core/design/document.ts";
import { client, type DesignText, designOf, type NodeText, present, reportOf, serves } from "./design-reports.ts";
import { expectNear, simulated } from "./simulation-helpers.ts";
import { pipeline, serves as servesRate, spike } from "./timeline/timeline-designs.ts";
import { expectSolversAgree } from "./two-solvers/expect-agreement.ts";

const api: NodeText = ["api", "service", serves(1, 100)];
const db: NodeText = ["db", "relational-database", serves(50, 1, { writeWork: 1 })];

function through(source: NodeText, settings: object): DesignText {
  const [id] = source;
  return {
    operation: "write",
    nodes: [client, source, db],
    edges: [
      ["client", id],
      [id, "db", settings],
    ],
  };
}

const readsAndWrites = [
  { id: "reads", source: "client", operation: "read", ratePerSecond: 5 },
  { id: "writes", source: "client", operation: "write", ratePerSecond: 100 },
];

describe("batched writes", () => {
  it("load the target as an M/M/1 queue of batches, and the caller doesn't wait", () => {
    const text = through(api, { batch: 10 });
    const { edge, node, journey } = reportOf(text);
    expectNear(edge("api-db").callsPerSecond, 10);
    expect(edge("api-db").mode).toBe("asynchronous");
    expectNear(node("db").utilization, 0.5);
    expectNear(node("db").waitMs.mean, 50);
    expectNear(journey().latencyMs.mean, 1);
    expectSolversAgree(text);
  });

  it.each<[kind: string, settings?: object]>([
    ["load-balancer"],
    ["api-gateway"],
    ["stream"],
    ["queue"],
    ["key-value-store"],
    ["cdn"],
    ["cache", { strategy: "write-through" }],
    ["cache", { strategy: "write-behind", coalescedWrites: 1 }],
  ])("combine with calls if the source is a %s (case %#)", (kind, settings = {}) => {
    const source: NodeText = ["source", kind, settings];
    const text = through(source, { batch: 30, calls: 3 });
    const single = reportOf(through(source, { calls: 0.1, mode: "asynchronous" }));
    const { edge, journey } = reportOf(text);
    expectNear(edge("source-db").callsPerSecond, 10, 0.002);
    expectNear(journey().latencyMs.mean, single.journey().latencyMs.mean);
    expectNear(simulated(text, 100).node("db").arrivalsPerSecond, 10, 0.13);
  });

  it.each(["round-robin", "least-connections", "power-of-two"])(
    "keep their traffic split behind a %s router",
    (policy) => {
      const text: DesignText = {
        operation: "write",
        nodes: [client, ["lb", "load-balancer", { policy }], api, ["other", "service", serves(1, 100)]],
        edges: [
          ["client", "lb"],
          ["lb", "api", { batch: 5 }],
          ["lb", "other", { batch: 10 }],
        ],
      };
      const { edge } = reportOf(text);
      expectNear(edge("lb-api").callsPerSecond, 10);
      expectNear(edge("lb-other").callsPerSecond, 5);
      expectNear(simulated(text, 200).node("api").arrivalsPerSecond, 10, 0.1);
    },
  );

  it("don't affect reads", () => {
    const text = { ...through(api, { batch: 20 }), journeys: readsAndWrites };
    const { edge, journey } = reportOf(text);
    expectNear(edge("api-db").callsPerSecond, 5 + 5);
    expect(edge("api-db").mode).toBe("synchronous");
    expectNear(journey("reads").latencyMs.mean, 1 + 100);
    expectNear(journey("writes").latencyMs.mean, 1);
  });

  it("follow the connection's operation", () => {
    const asWrites = { ...through(api, { batch: 10, operation: "write" }), operation: "read" } as const;
    expectNear(reportOf(asWrites).edge("api-db").callsPerSecond, 10);
    const asReads = { ...through(api, { batch: 10, operation: "read" }), ratePerSecond: 10 };
    expectNear(reportOf(asReads).edge("api-db").callsPerSecond, 10);
  });

  it("change nothing at size 1", () => {
    const plain = (settings: object) => reportOf({ ...through(api, settings), ratePerSecond: 10 }).report;
    expect(plain({ batch: 1 })).toEqual(plain({}));
  });

  it("succeed while the target is down, even if it's a broker", () => {
    const text: DesignText = {
      operation: "write",
      nodes: [client, api, ["log", "stream"]],
      edges: [
        ["client", "api"],
        ["api", "log", { batch: 10 }],
      ],
      scenarios: [{ id: "outage", effects: [{ type: "down", target: "log" }] }],
    };
    const { journey, node } = reportOf(text);
    expectNear(journey().availability, node("api").availability, 1e-12);
    expect(reportOf(text, { scenario: "outage" }).journey().errorRate).toBe(0);
  });

  it("raise no risk that an async connection doesn't", () => {
    const rules = (settings: object) =>
      reportOf({ ...through(api, settings), ratePerSecond: 5 }).report.risks.map(({ rule }) => rule);
    expect(rules({ mode: "asynchronous" })).toEqual(expect.arrayContaining(rules({ batch: 10 })));
  });

  const pipeline = (first: number, second: number): DesignText => ({
    operation: "write",
    nodes: [client, api, ["worker", "worker", serves(1, 10)], ["files", "object-storage"], ["copy", "object-storage"]],
    edges: [
      ["client", "api"],
      ["api", "worker", { batch: first, payloadBytes: 100, bandwidthBytesPerSecond: 20_000 }],
      ["worker", "files", { batch: second, payloadBytes: 200 }],
      ["files", "copy", { mode: "replication" }],
    ],
  });

  it("preserve the bytes and data growth of every record, including downstream of the target", () => {
    const [single, batched] = [reportOf(pipeline(1, 1)), reportOf(pipeline(10, 5))];
    expectNear(batched.edge("files-copy").callsPerSecond, 2);
    expectNear(batched.edge("api-worker").bytesPerSecond, 10_000);
    expectNear(batched.edge("api-worker").link?.utilization, 0.5);
    expectNear(batched.edge("worker-files").bytesPerSecond, 20_000);
    const growth = ({ report }: typeof single) =>
      report.data.growth.stores.map(({ bytesPerDay }) => present(bytesPerDay));
    expect(growth(single)).toHaveLength(2);
    for (const [index, bytes] of growth(single).entries()) expectNear(growth(batched)[index], bytes);
  });

  it("are billed per batch", () => {
    const billed = (text: DesignText) =>
      reportOf(text).report.cost.lines.find(({ id, resource }) => id === "files" && resource?.includes("write"))
        ?.quantity;
    expectNear(billed(pipeline(10, 5)), present(billed(pipeline(1, 1)) ?? null) / 50);
  });

  it("make sync replication async", () => {
    const primary: NodeText = [
      "primary",
      "relational-database",
      serves(1, 100, { replication: "synchronous", writeWork: 1 }),
    ];
    const { journey, report } = reportOf(through(primary, { mode: "replication", batch: 10 }));
    expectNear(journey().latencyMs.mean, 1);
    expect(report.data.replicas).toMatchObject([{ mode: "asynchronous", appliesPerSecond: expect.closeTo(10) }]);
  });

  it("damp a loop", () => {
    const { node } = reportOf({
      operation: "write",
      nodes: [client, api, ["worker", "worker", serves(1, 100)]],
      edges: [
        ["client", "api"],
        ["api", "worker", { batch: 5 }],
        ["worker", "api"],
      ],
    });
    expectNear(node("api").arrivalsPerSecond, 100 / (1 - 1 / 5));
  });
});

async function simulateConsumer(text: DesignText, call: object, effect: ScenarioEffect) {
  const design = designOf({ ...text, edges: text.edges.with(2, ["worker", "backend", call]) });
  const scenarios = new Map([["s", { id: "s", effects: [{ ...effect, atMs: 10_000 }] }]]);
  const options = { scenario: "s", seconds: 100, replications: 3, warmup: 0, seed: 1 };
  return (await simulateDesign({ ...design, scenarios }, options)).report;
}

const consumer = (queue: object = {}): DesignText => pipeline(servesRate(400), queue, servesRate(1000));
const throttled = pipeline(servesRate(400), {}, { rateLimitPerSecond: 20, latencyMs: 5 }, "external-api");
const backendDown = { type: "down", target: "backend", forMs: 40_000 } as const;

// Each case leaves 100 messages/s for 40 s. The 10% covers three standard errors (up to 5%) and a quota's burst.
// Recovery gets 15%, because it adds the noise of the drain and ends at 100 messages.
it.each([
  ["batches", consumer(), { batch: 10 }, backendDown, 4000 / (400 - 100)],
  ["retried batches", consumer(), { batch: 30, calls: 3, retries: 2 }, backendDown, 4000 / (400 - 100)],
  ["throttled batches", throttled, { batch: 10 }, spike(3, 40), 4000 / (200 - 100)],
  ["calls with a visibility timeout", consumer({ visibilityTimeoutMs: 30_000 }), {}, backendDown, 30],
])("the simulator keeps the messages of failed %s as a backlog", async (_, text, call, effect, drainSeconds) => {
  const { peakBacklog, recoveredAtSeconds } = (await simulateConsumer(text, call, effect)).totals;
  expect(Math.abs(Number(peakBacklog?.count) / 4000 - 1)).toBeLessThan(0.1);
  expect(Math.abs((Number(recoveredAtSeconds) - 50) / drainSeconds - 1)).toBeLessThan(0.15);
});

it.each([1, 0.5])("the simulator dead-letters failed batches at %d writes per message", async (calls) => {
  const { nodes, totals } = await simulateConsumer(consumer({ maxReceives: 1 }), { batch: 10, calls }, backendDown);
  expect((100 * Number(nodes[2]?.messages?.deadLetteredPerSecond)) / (4000 * calls)).toBeCloseTo(1, 1);
  expect(totals.peakBacklog).toBeNull();
});
