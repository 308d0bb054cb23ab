import { expect, it } from "vitest";
import * as cause from "./kernel/failure-causes.ts";
import * as happening from "./kernel/log-event-codes.ts";
import * as spanType from "./kernel/span-types.ts";
import { failureCauses, logEventTypes, spanTypes } from "./replication-record.ts";

/** Returns kebab-case names in code order, such as "queue-full" for `queueFull`. */
function namesOf(codes: Readonly<Record<string, number>>): readonly string[] {
  return Object.entries(codes)
    .filter(([name]) => name !== "COUNT")
    .sort(([, one], [, other]) => one - other)
    .map(([name]) => name.replace(/[A-Z]/g, (char) => `-${char.toLowerCase()}`));
}

it("the kernel's numeric codes match the names in the simulation record", () => {
  expect(namesOf(cause)).toEqual(failureCauses);
  expect([cause.queueFull, cause.COUNT]).toEqual([1, failureCauses.length]);
  expect(namesOf(happening)).toEqual(logEventTypes);
  expect(happening.down).toBe(0);
  expect(namesOf(spanType)).toEqual(spanTypes);
  expect(spanType.visit).toBe(0);
});
