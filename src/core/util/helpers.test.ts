import { expect, test, vi } from "vitest";
import { definedFields, maxBy, minBy, sum, sumBy, totalsBy } from "./collections.ts";
import { postOrder, reachableFrom } from "./graph.ts";
import { memoize } from "./memoize.ts";
import { bisect, clamp, firstInteger, lastInteger } from "./numbers.ts";

test("adds from left to right, so rounding is reproducible", () => {
  expect(sum([1, 1e16, -1e16])).toBe(0);
  expect(sumBy([1e16, -1e16, 1], (value) => value)).toBe(1);
});

test("picks the first extreme item if scores tie or are infinite", () => {
  expect(maxBy(["a", "bb", "cc"], (text) => text.length)).toBe("bb");
  expect(minBy(["a", "b"], () => Number.POSITIVE_INFINITY)).toBe("a");
  expect(minBy([], Number)).toBeUndefined();
});

test("visits each vertex of a cycle once, nearest first", () => {
  const successors: Record<string, string[]> = { a: ["b", "c"], b: ["a", "d"], e: ["a"] };
  expect([...reachableFrom(["a"], (vertex) => successors[vertex])]).toEqual(["a", "b", "c", "d"]);
});

test("clamps to the upper bound if the bounds cross", () => {
  expect([clamp(-1, 0, 1), clamp(2, 0, 1), clamp(0, 5, 3)]).toEqual([0, 1, 3]);
});

test("brackets a root after the given number of steps", () => {
  expect(bisect(0, 2, 3, (value) => value * value < 2)).toEqual({ low: 1.25, middle: 1.375, high: 1.5 });
});

test("finds an integer threshold, or the bound if it's out of range", () => {
  expect([0, 4, 99].map((threshold) => firstInteger(1, 9, (value) => value >= threshold))).toEqual([1, 4, 9]);
  expect([0, 4, 99].map((threshold) => lastInteger(1, 9, (value) => value <= threshold))).toEqual([1, 4, 9]);
});

test("lists successors first, even in a cycle or a long chain", () => {
  expect(postOrder([0, 1], (vertex) => [[1, 2], [2], [0]][vertex] ?? [])).toEqual([2, 1, 0]);
  expect(postOrder([0], (vertex) => (vertex < 20_000 ? [vertex + 1] : []))[0]).toBe(20_000);
});

test("omits undefined fields, but keeps other falsy values", () => {
  expect(definedFields({ a: undefined, b: null, c: 0 })).toStrictEqual({ b: null, c: 0 });
});

test("counts or sums the items that have the same key", () => {
  expect([...totalsBy([3, 2, 1], (value) => value % 2)]).toEqual([
    [1, 2],
    [0, 1],
  ]);
  expect(
    totalsBy(
      [3, 2, 1],
      (value) => value % 2,
      (value) => value,
    ).get(1),
  ).toBe(4);
});

test("memoizes by the identity of the first argument, even if the result is null", () => {
  const compute = vi.fn((_key: object, _other: number) => null);
  const [memoized, key] = [memoize(compute), {}];
  for (const [index, each] of [key, key, {}].entries()) memoized(each, index);
  expect(compute.mock.calls.map(([, other]) => other)).toEqual([0, 2]);
});
