import { expect, it } from "vitest";
import { exponentialDistribution } from "./basic-distributions.ts";
import { quantile } from "./quantile.ts";
import { slowestQuantile } from "./slowest-quantile.ts";

it("slowestQuantile is −m ln(1 − p^(1/n)) for n identical exponentials", () => {
  for (const n of [1, 2, 10, 100]) {
    const distributions = new Array(n).fill(exponentialDistribution(5));
    expect(slowestQuantile(distributions, 0.99) / (-5 * Math.log(1 - 0.99 ** (1 / n)))).toBeCloseTo(1, 6);
  }
});

it("slowestQuantile inverts the product of the CDFs for different distributions", () => {
  const [fast, slow] = [exponentialDistribution(1), exponentialDistribution(4)];
  const time = slowestQuantile([fast, slow], 0.5);
  expect((1 - Math.exp(-time)) * (1 - Math.exp(-time / 4))).toBeCloseTo(0.5, 6);
  expect(time).toBeGreaterThan(quantile(slow, 0.5));
});

it("slowestQuantile equals the slow branch's quantile if the other branch always finishes first", () => {
  expect(slowestQuantile([exponentialDistribution(1e-6), exponentialDistribution(10)], 0.99)).toBeCloseTo(
    10 * Math.log(100),
    5,
  );
});
