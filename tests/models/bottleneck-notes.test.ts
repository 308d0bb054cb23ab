import { expect, test } from "vitest";
import { describeRejections, limitRows } from "#src/analysis/metrics/limit-rows.ts";
import { solveWithoutRisks } from "#src/api/solved-state.ts";
import { findById } from "#src/core/util/collections.ts";
import { sketchFrom } from "../support/sketches.ts";

function notesOf(text: string, throttled: string): string {
  const { design, report } = solveWithoutRisks(sketchFrom(text), {}, { pathsOf: [], isBrief: true });
  expect(findById(report.nodes, throttled)?.state).toBe("throttled");
  const rows = limitRows(design, report).slice(0, 5);
  const waits = rows.flatMap(({ name, waitsFor }) => (waitsFor === null ? [] : `${name} waits for ${waitsFor}.`));
  return [...waits, describeRejections(design, report, rows)].join(" ");
}

const blockedIndexer = `agents reads 1600/s -> search x6 (elasticsearch)
  writers writes 160/s ~> jobs (queue) -> indexer x4 (worker) -> search`;

const limited = (name: string): string =>
  `${name} users reads 200/s -> ${name} gate (api gateway, rateLimitPerSecond: 100) -> ${name} api x1 150 rps each`;

test.each([
  ["stripe", "payers writes 100/s -> stripe"],
  ["gate", "users reads 200/s -> gate (api gateway, rateLimitPerSecond: 100) -> api"],
])("doesn't attribute a blocked worker's limit to the rejections of %s", (id, other) => {
  const notes = notesOf(`${blockedIndexer}\n${other}`, id);
  expect(notes).toContain("Indexer waits for Search.");
  expect(notes).not.toContain("Utilization excludes");
});

test("names every rate limit that lowers a utilization, but not a quota that's exactly met", () => {
  const notes = notesOf(`${limited("web")}\n${limited("shop")}\npayers writes 100/s -> stripe`, "stripe");
  expect(notes).toMatch(/excludes the requests that \w+ gate and \w+ gate reject\. With them, .* would be at 133%/);
});
