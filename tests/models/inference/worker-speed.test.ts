import { expect, test } from "vitest";
import { listGuesses } from "#src/analysis/assumptions/list-guesses.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import { confirmGuesses } from "#src/core/design/guesses.ts";
import { indexById } from "#src/core/util/collections.ts";
import { idleReport } from "#tests/support/call-rates.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

// Throughput is the lower of vCPUs / CPU time and concurrency / job time (Little's law). 5% covers network time.
test.each([
  ["kafka -> worker x1 (4 vCPU) -> redis", 4 / 0.001],
  ["kafka -> worker x1 (8 vCPU) -> redis", 8 / 0.001],
  ["kafka -> worker x1 (4 vCPU) -> clickhouse: batch 5000", 4 / 0.0004],
  ["sqs -> worker x1 (4 vCPU) -> redis", 4 / 0.01],
  ["sqs -> worker x1 (4 vCPU) -> partner (external) 2 s", 64 / 2.04],
  ["sqs -> worker x1 (4 vCPU) 500 ms -> partner (external) 2 s", 64 / 2.5],
  ["sqs -> worker x1 (8 threads) -> partner (external) 2 s", 8 / 2.04],
  ["sqs -> sidekiq worker x1 (4 vCPU) 400 ms", 20 / 0.4],
  ["sqs -> celery worker x1 (4 vCPU) -> redis", 8 / 0.05],
  ["sqs -> worker x1 (4 vCPU) 3 s -> redis", 4 / 3],
  ["kafka -> worker x1 500 rps each -> partner (external) 10 ms", 500],
  ["sqs -> celery worker x1 50 rps each -> partner (external) 300 ms", 50],
  ["sqs -> worker x1 on L4 30 s", 1 / 30],
  ["kafka -> transcoder x1 (4 vCPU) -> redis", 4 / 0.04],
])("guesses the throughput of the worker in %s", (text, perSecond) => {
  const design = sketchFrom(`users writes 1/s -> ${text}`);
  const worker = idleReport(design).nodes.find(({ id }) => design.nodes.get(id)?.kind === "worker");
  expect(Number(worker?.capacityPerSecond) / perSecond).toBeCloseTo(1, 1);
});

test("keeps the speed if the type is confirmed, and the defaults if it was always explicit", () => {
  const design = sketchFrom("users writes 1/s -> kafka -> worker");
  const confirmed = [...design.nodes.values()].map((node) => confirmGuesses(node, ["kind"]));
  const explicit = confirmed.map((node) => ({ ...node, settings: {}, guessed: {} }));
  const products = [confirmed, explicit].map(
    (nodes) => inferTraffic({ ...design, nodes: indexById(nodes) }).nodes.get("worker")?.settings?.["productId"],
  );
  expect(products).toEqual(["event-consumer", undefined]);
});

test("a service's workers are busy for the latency that the user set", () => {
  const { nodes } = idleReport(sketchFrom("users 2/s -> api -> renderer (4 workers) x2 3 s"));
  expect(indexById(nodes).get("renderer")?.capacityPerSecond).toBeCloseTo((2 * 4) / 3, 2);
});

test("a blocking framework doesn't lower the capacity that the user set", () => {
  const design = sketchFrom("users 2/s -> rails app x6 50 rps each -> partner (external) 300 ms");
  const report = idleReport(design);
  expect(indexById(report.nodes).get("rails-app")?.capacityPerSecond).toBeCloseTo(300);
  expect(listGuesses(design, report)).toContainEqual(expect.objectContaining({ label: "non-blocking I/O" }));
});
