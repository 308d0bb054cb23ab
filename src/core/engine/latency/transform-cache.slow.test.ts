import { expect, test } from "vitest";
import type { ComplexVector, Transform } from "../model/latency-distribution.ts";
import { memoizeTransform, toMemoized, uncachedProduct } from "./laplace-transform.ts";

const pointsAt = (value: number): ComplexVector => ({
  re: new Float64Array(1000).fill(value),
  im: new Float64Array(1000).fill(value / 2),
});

/** Creates a fake Laplace transform, rate · s, that counts its evaluations. */
function createCountingTransform(rate: number): { readonly transform: Transform; readonly count: () => number } {
  let count = 0;
  const transform = memoizeTransform((points, result) => {
    count += 1;
    for (let k = 0; k < result.re.length; k++) {
      result.re[k] = rate * (points.re[k] ?? 0);
      result.im[k] = rate * (points.im[k] ?? 0);
    }
  });
  return { transform, count: () => count };
}

test("the transform cache bounds its memory and recomputes an evicted result with the same values", () => {
  const points = pointsAt(3);
  const before = process.memoryUsage().arrayBuffers;
  const transforms = Array.from({ length: 20_000 }, (_, index) => createCountingTransform(index));
  for (const { transform } of transforms) transform(points);
  // Caching all results would take 320 MB.
  expect(process.memoryUsage().arrayBuffers - before).toBeLessThan(100e6);
  expect(transforms[7]?.transform(points).re[0]).toBe(21);
  expect(transforms[7]?.transform(points).im[999]).toBe(10.5);
  expect(transforms[7]?.count()).toBe(2);
  expect(transforms.at(-1)?.count()).toBe(1);
});

test("the transform cache evicts nothing during an evaluation, so a shared factor is computed once", () => {
  const shared = createCountingTransform(1);
  const products = Array.from({ length: 10_000 }, () =>
    toMemoized(
      uncachedProduct([
        { atom: 0, smooth: shared.transform },
        { atom: 0, smooth: shared.transform },
      ]),
    ),
  );
  const total = memoizeTransform((points, result) => {
    result.re.fill(0);
    result.im.fill(0);
    for (const product of products) result.re[0] = (result.re[0] ?? 0) + (product(points).re[0] ?? 0);
  }, products);
  // Each product evaluates to (2 + i)², whose real part is 3.
  expect(total(pointsAt(2)).re[0]).toBe(30_000);
  expect(shared.count()).toBe(1);
});
