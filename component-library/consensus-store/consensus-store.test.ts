import { expect, test } from "vitest";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import consensus from "./definition.ts";

test("serves reads and writes on the leader", () => {
  expect(recordVisit(consensus, {})).toBe("serve(calls in order)");
  expect(recordVisit(consensus, {}, { operation: "write" })).toBe("serve(calls in order)");
});

test.each([
  [1, 1],
  [3, 2],
  [4, 3],
  [5, 3],
])("a cluster of %d has a quorum of %d", (members, needed) => {
  expect(consensus.reliability({ members })).toMatchObject({ units: members, unitsNeeded: needed });
});

test("a three-member cluster has an availability of 99.999984%", () => {
  const { mtbfHours, mttrMinutes } = consensus.reliability({});
  const up = mtbfHours / (mtbfHours + mttrMinutes / 60);
  expect(up ** 3 + 3 * up ** 2 * (1 - up)).toBeCloseTo(0.99999984, 8);
});
