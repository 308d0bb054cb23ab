import { expect, test } from "vitest";
import { sketchFrom } from "../../support/sketches.ts";
import { variantOf } from "./subject.ts";

const analysisOf = (text: string) => variantOf(sketchFrom(text), 1).analysis;

test("each added HSM raises max throughput and availability", () => {
  const analyses = [1, 2, 3].map((count) => analysisOf(`users 1000/s -> hsm x${count}`));
  expect(analyses.map((analysis) => analysis.maxLoad())).toEqual([2, 4, 6].map((load) => expect.closeTo(load, 2)));
  const [one, two, three] = analyses.map(({ loadIndependent }) => loadIndependent.journeyAvailability[0] ?? 0);
  expect(two).toBeGreaterThan(one ?? 1);
  expect(three).toBeGreaterThanOrEqual(two ?? 1);
});

test.each(["vault", "consul", "eureka", "config store", "lock service", "etcd"])(
  "each added member of %s keeps max throughput and costs more",
  (name) => {
    const variants = [1, 2, 3, 4].map((count) => variantOf(sketchFrom(`users 1000/s -> ${name} x${count}`), 1));
    const [limit = 0, ...limits] = variants.map(({ analysis }) => analysis.maxLoad() ?? 0);
    expect(limits).toEqual(limits.map(() => expect.closeTo(limit, 2)));
    const costs = variants.map((variant) => variant.report().cost.monthlyTotal);
    expect(costs).toEqual(costs.map((_, index) => expect.closeTo((index + 1) * (costs[0] ?? 0), 2)));
  },
);

test.each(["nlb", "azure load balancer"])("%s loads four instances evenly", (balancer) => {
  const analysis = analysisOf(`users reads 1000/s -> ${balancer} -> api x4 (1000 rps each)`);
  expect(analysis.maxLoad()).toBeCloseTo(4, 2);
});
