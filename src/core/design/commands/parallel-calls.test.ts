import { expect, test } from "vitest";
import { design } from "#tests/support/design/sample-designs.ts";
import { callOrderOf, makeCallSequential, makeCallsParallel } from "./parallel-calls.ts";

const orders = (of: ReturnType<typeof design>) => [...of.edges.values()].map((edge) => callOrderOf(of, edge));

test("makeCallsParallel gives two calls the same order and leaves the others unchanged", () => {
  const start = design("api -> cache", "api -> db", "api -> service2");
  expect(orders(start)).toEqual([0, 1, 2]);
  const parallel = makeCallsParallel(start, { id: "e3", with: "e2" });
  expect(parallel.ok && orders(parallel.value)).toEqual([0, 1, 1]);
});

test("makeCallsParallel rejects calls from different components", () => {
  expect(makeCallsParallel(design("api -> cache", "service2 -> db"), { id: "e1", with: "e2" }).ok).toBe(false);
});

test("makeCallSequential moves a call after the calls that it was parallel to", () => {
  const start = design("api -> cache", "api -> db", "api -> service2");
  const parallel = makeCallsParallel(start, { id: "e1", with: "e2" });
  if (!parallel.ok) throw new Error(parallel.problem.message);
  expect(orders(parallel.value)).toEqual([1, 1, 2]);
  const sequential = makeCallSequential(parallel.value, { id: "e1" });
  expect(sequential.ok && orders(sequential.value)).toEqual([1, 0, 2]);
});
