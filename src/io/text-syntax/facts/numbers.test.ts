import { expect, test } from "vitest";
import { applyTextSyntax } from "#tests/support/io/text-syntax.ts";

test.each([
  ["0,5%", { calls: 0.005 }],
  [".5%", { calls: 0.005 }],
  ["0,5% of orders", { calls: 0.005 }],
  ["charge 12,25 %", { calls: 0.1225 }],
  ["x1,5", { calls: 1.5 }],
  ["x1.500", { calls: 1.5 }],
  ["x1,000", { calls: 1000 }],
  ["x2,5 per order", { calls: 2.5 }],
  ["2,5 items per order", { calls: 2.5 }],
  ["1,200 followers per post", { calls: 1200 }],
  ["1 in 2,5k", { calls: 0.0004 }],
  ["1 in 1,000", { calls: 0.001 }],
  ["batch 1,5k", { batch: 1500 }],
  ["batches of 1.5k rows", { batch: 1500 }],
  ["timeout 1,5s", { timeoutMs: 1500 }],
  ["timeout 1,500 ms", { timeoutMs: 1500 }],
])("reads the whole number in the label %j", (label, settings) => {
  const { design, warnings } = applyTextSyntax(`users 100/s -> api -> pricing service: ${label}`);
  expect([...design.edges.values()][1]?.settings).toMatchObject(settings);
  expect(warnings).toEqual([]);
});

test.each([
  ["redis 92,5% hit rate", { hitRatio: 0.925 }],
  ["redis (7,5% misses)", { hitRatio: 0.925 }],
  ["redis (hit ratio: 0,925)", { hitRatio: 0.925 }],
  ["stripe 99,999%", { promisedAvailability: 0.99999 }],
  ["stripe 99.990%", { promisedAvailability: 0.9999 }],
  ["api x1,200", { instances: 1200 }],
  ["1,200 app servers", { instances: 1200 }],
  ["kafka (1,024 partitions)", { partitions: 1024 }],
])("reads the whole number in %j", (text, settings) => {
  const { design, warnings } = applyTextSyntax(text);
  expect([...design.nodes.values()]).toMatchObject([{ settings }]);
  expect(warnings).toEqual([]);
});
