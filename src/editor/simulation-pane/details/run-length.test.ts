import { expect, test } from "vitest";
import { computeDefaultRunLength } from "./run-length.ts";

test("the default run length shrinks as the request rate grows", () => {
  expect(computeDefaultRunLength(0, undefined, {})).toEqual({ seconds: 300, replications: 8 });
  expect(computeDefaultRunLength(10, undefined, {})).toEqual({ seconds: 300, replications: 8 });
  expect(computeDefaultRunLength(40_000, undefined, {})).toEqual({ seconds: 5, replications: 8 });
  expect(computeDefaultRunLength(1e9, undefined, {})).toEqual({ seconds: 1, replications: 8 });
  expect(computeDefaultRunLength(40_000, undefined, { replications: 1 }).seconds).toBe(60);
  expect(computeDefaultRunLength(40_000, undefined, { seconds: 7 }).seconds).toBe(7);
});

test("a run with a scenario outlasts its last effect, with fewer replications at high rates", () => {
  const scenario = {
    id: "s",
    effects: [
      { type: "cold" as const, atMs: 10_000 },
      { type: "traffic" as const, atMs: 20_000, forMs: 15_500 },
    ],
  };
  expect(computeDefaultRunLength(10, scenario, {})).toEqual({ seconds: 96, replications: 8 });
  expect(computeDefaultRunLength(200_000, scenario, {})).toEqual({ seconds: 96, replications: 3 });
});
