import { expect, test } from "vitest";
import { utilizationState } from "./utilization-text.ts";

test.each([
  [0, "ok"],
  [0.7, "ok"],
  [0.7001, "near"],
  [0.999, "near"],
  [1 - 1e-14, "over"],
  [3.7, "over"],
  [Number.POSITIVE_INFINITY, "over"],
])("a utilization of %s is %s", (utilization, state) => expect(utilizationState(utilization)).toBe(state));
