import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { fitCaption } from "./fit-caption.ts";

const metricText = "54%";

test.each([
  ["service, 4 × 16", 0, "service, 4 × 16"],
  ["database, 1 × 8, 1 standby", 0, "database, 1 standby"],
  ["database, 1 × 8, 1 standby", 1, "1 standby"],
  ["key-value store, 4 × 12", 0, "key-value store × 4"],
  ["shard, 8, 2 standbys", 0, "shard, 2 standbys"],
  ["stream, 3 × 24 partitions", 0, "3 × 24 partitions"],
  ["load balancer, 12 × round-robin", 1, "round-robin"],
  ["documents, 12800", 1, "documents"],
] as const)("shortens %s, with the metric on line %i, to %s", (caption, metricLine, expected) => {
  expect(fitCaption(caption, metricText, metricLine)).toBe(expected);
});

test("every component type's caption fits a node and includes its standby count", () => {
  for (const kind of catalog.values()) {
    if (kind.isContainer) continue;
    expect.soft(fitCaption(kind.caption({}), metricText, 0), kind.id).not.toBe("");
    if (!kind.form.some(({ name }) => name === "standbys")) continue;
    expect.soft(fitCaption(kind.caption({ standbys: 2 }), metricText, 1), kind.id).toMatch(/2 standbys$/);
  }
});
