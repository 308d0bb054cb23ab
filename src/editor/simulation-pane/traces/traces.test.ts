import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { describe, expect, test } from "vitest";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import type { SimulatedSpan, SimulatedTrace } from "#src/core/results/simulation-report.ts";
import { traceRows } from "./trace-rows.ts";
import { TraceWaterfall } from "./trace-waterfall.tsx";
import { pickTraces } from "./traces-panel.tsx";

function trace(overrides: Partial<SimulatedTrace>, spans: readonly Partial<SimulatedSpan>[] = []): SimulatedTrace {
  return {
    journey: "j",
    arrivedMs: 0,
    endedMs: 10,
    outcome: "completed",
    ...overrides,
    spans: spans.map((span) => ({
      parent: -1,
      type: "visit",
      node: "a",
      edge: null,
      startMs: 0,
      endMs: 0,
      failed: false,
      ...span,
    })),
  };
}

describe("pickTraces", () => {
  test("picks the failed, slowest, and median requests", () => {
    const traces = [
      ...[50, 10, 40, 20, 30, 60].map((endedMs) => trace({ endedMs })),
      trace({ outcome: "timeout", arrivedMs: 5, endedMs: 9 }),
      trace({ outcome: "running", endedMs: null }),
      trace({ journey: "other", endedMs: 500 }),
    ];
    expect(pickTraces(traces, "j").map(({ reason, latencyMs }) => [reason, latencyMs])).toEqual([
      ["failed", 4],
      ["slowest", 60],
      ["slowest", 50],
      ["slowest", 40],
      ["slowest", 30],
      ["median", 30],
    ]);
    expect(pickTraces([], "j")).toEqual([]);
  });
});

describe("traceRows", () => {
  test("separates queueing, service, and network time", () => {
    const rows = traceRows(
      trace({ arrivedMs: 100, endedMs: 130 }, [
        { startMs: 100, endMs: 130 },
        { parent: 0, node: "b", startMs: 104, endMs: 126 },
        { parent: 1, type: "wait", node: "b", startMs: 104, endMs: 116 },
        { parent: 1, type: "service", node: "b", startMs: 116, endMs: 126 },
      ]),
    );
    expect(rows.map(({ node, depth, startMs, endMs }) => [node, depth, startMs, endMs])).toEqual([
      ["a", 0, 0, 30],
      ["b", 1, 4, 26],
    ]);
    expect(rows[1]).toMatchObject({ waitingMs: 12, serviceMs: 10, failed: false });
    expect(rows[1]?.segments.map(({ type, startMs, endMs }) => [type, startMs, endMs])).toEqual([
      ["network", 0, 4],
      ["network", 26, 30],
      ["waiting", 4, 16],
      ["service", 16, 26],
    ]);
  });

  test("adds a row for each failed or retried attempt, but not for a call that succeeds the first time", () => {
    const rows = traceRows(
      trace({ endedMs: 100 }, [
        { endMs: 100 },
        { parent: 0, type: "call", edge: "e", endMs: 60 },
        { parent: 1, type: "attempt", edge: "e", endMs: 20, failed: true },
        { parent: 1, type: "pause", startMs: 20, endMs: 30 },
        { parent: 1, type: "attempt", edge: "e", startMs: 30, endMs: 60 },
        { parent: 4, node: "b", startMs: 31, endMs: 59 },
        { parent: 0, type: "call", edge: "f", startMs: 60, endMs: 90 },
        { parent: 6, type: "attempt", edge: "f", startMs: 60, endMs: 90 },
        { parent: 7, node: "c", startMs: 61, endMs: null },
      ]),
    );
    expect(rows.map(({ kind, node, edge, attempt, failed }) => [kind, edge ?? node, attempt, failed])).toEqual([
      ["visit", "a", 0, false],
      ["attempt", "e", 1, true],
      ["attempt", "e", 2, false],
      ["visit", "b", 0, false],
      ["visit", "c", 0, false],
    ]);
    expect(rows.at(-1)).toMatchObject({ isOpen: true, endMs: 100 });
    expect(rows[0]?.segments.map(({ type }) => type)).toEqual(["pause"]);
  });
});

test("a waterfall's summary doesn't report the end of async work as latency", () => {
  const spans = [{ endMs: 10 }, { parent: 0, type: "message", startMs: 9, endMs: 94 }] as const;
  const html = renderToStaticMarkup(
    createElement(TraceWaterfall, { design: emptyDesign("Design"), trace: trace({}, spans) }),
  );
  expect(/<p>.*?<\/p>/.exec(html)?.[0]).toMatch(/^(?!.*94).*queueing/);
});
