import { expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { client, type DesignText, type NodeText, reportAfter, reportOf, serves } from "../design-reports.ts";
import { directDesign } from "../rules/structure-designs.ts";
import { findRisk, seriesOf } from "./helpers.ts";

function product(kind: string, title: string, more: object = {}): NodeText {
  const preset = catalog.get(kind)?.presets.find((one) => one.title === title);
  if (preset === undefined) throw new Error(`No preset is titled ${title}`);
  return ["it", kind, { ...preset.settings, ...more }];
}

const withConsumer = (broker: NodeText): DesignText => ({
  nodes: [client, broker, ["worker", "worker", serves(10, 8, { instances: 2 })]],
  edges: [
    ["client", "it"],
    ["it", "worker"],
  ],
  operation: "write",
});

it("the suggested timeout for a cache 60 ms away doesn't fail normal calls", () => {
  const text: DesignText = {
    nodes: [client, ["api", "service"], ["cache", "cache"], ["db", "relational-database"]],
    edges: [
      ["client", "api"],
      ["api", "cache", { networkMs: 60 }],
      ["api", "db", { timeoutMs: 1000 }],
    ],
  };
  const edit = findRisk(text, "cache.partition")?.fix?.edit ?? {};
  expect(edit.edgeSettings).toHaveProperty("api-cache");
  expect(reportAfter(text, edit).journeys[0]?.completedPerSecond).toBeCloseTo(100, 6);
});

it.each([
  ["queue.broker-down", withConsumer(product("queue", "RabbitMQ classic queue")), /quorum queue/],
  ["queue.poison", withConsumer(product("queue", "Amazon SQS FIFO")), /blocks all later messages with the same key/],
  ["queue.out-of-order", withConsumer(product("queue", "Amazon SQS", { messageOrder: "needed" })), /message group/],
  ["queue.message-loss", withConsumer(product("pub-sub", "NATS, core")), /JetStream/],
  [
    "storage.throttling",
    directDesign([product("file-storage", "Amazon EFS, elastic")], { ratePerSecond: 1e6 }),
    /PercentIOLimit/,
  ],
  ["storage.throttling", directDesign([product("block-storage", "Amazon EBS gp3")], { ratePerSecond: 4000 }), /volume/],
])("%s gives product-specific advice", (rule, text, pattern) => {
  const { impact, detection, prevention } = findRisk(text, rule) ?? {};
  expect([impact, detection, prevention].join(" ")).toMatch(pattern);
});

it.each([
  ["queue.out-of-order", product("queue", "Amazon SQS FIFO", { messageOrder: "needed" })],
  ["queue.poison", product("pub-sub", "Redis publish and subscribe")],
  ["queue.poison", product("queue", "RabbitMQ quorum queue")],
])("%s isn't reported for a product that prevents it", (rule, broker) => {
  expect(findRisk(withConsumer(broker), rule)).toBeUndefined();
});

it("Amazon API Gateway's 29 s timeout also applies behind DNS", () => {
  const text: DesignText = {
    nodes: [
      client,
      ["dns", "dns"],
      product("api-gateway", "Amazon API Gateway"),
      ["api", "service", serves(10_000, 50)],
    ],
    edges: [
      ["client", "dns"],
      ["dns", "it"],
      ["it", "api"],
    ],
    ratePerSecond: 1,
  };
  expect(findRisk(text, "gateway.answer-limit")?.evidence["longestAnswerMs"]).toBe(29_000);
});

it("a crashed Kafka consumer's partitions stall for 45 s while the others continue", () => {
  const text = {
    ...withConsumer(product("stream", "Kafka, 3 brokers, 1 kB messages")),
    scenarios: [{ id: "lost", effects: [{ type: "down", target: "worker", amount: 1, atMs: 5000 }] }],
  };
  const station = reportOf(text).analysis.compiled.stationOfNode[2] ?? -1;
  const waiting = seriesOf(text, "lost", 70_000, 1000).stations[station]?.waiting ?? [];
  // The backlog is half of 100 messages/s for 44.5 s. The tolerance is three standard deviations.
  expect(Math.abs((waiting[49] ?? 0) - 2225)).toBeLessThan(142);
  expect(waiting[65]).toBeLessThan(1);
});
