import { describe, expect, test } from "vitest";
import type { SimulatedSpan, SimulatedTrace } from "#src/core/results/simulation-report.ts";
import { animationLengthMs, buildAnimationLegs } from "./trace-animation.ts";

type Step = Partial<SimulatedSpan> & Pick<SimulatedSpan, "type" | "startMs" | "endMs" | "parent">;

function traceOf(spans: readonly Step[], endedMs: number): SimulatedTrace {
  return {
    journey: "j",
    arrivedMs: 1000,
    endedMs,
    outcome: "completed",
    spans: spans.map((span) => ({ node: "a", edge: null, failed: false, ...span })),
  };
}

const edgeIdBetween = (source: string, target: string) => `${source}-${target}`;

const oneCall = traceOf(
  [
    { parent: -1, type: "visit", startMs: 1000, endMs: 1030 },
    { parent: 0, type: "call", edge: "e", startMs: 1000, endMs: 1030 },
    { parent: 1, type: "attempt", edge: "e", startMs: 1000, endMs: 1030 },
    { parent: 2, type: "visit", node: "b", startMs: 1005, endMs: 1025 },
    { parent: 3, type: "wait", node: "b", startMs: 1005, endMs: 1015 },
    { parent: 3, type: "service", node: "b", startMs: 1015, endMs: 1025 },
  ],
  1030,
);

describe("buildAnimationLegs", () => {
  test("uses the simulated request, queueing, service, and response times if playback is slow enough", () => {
    // At 0.01× speed, 5 ms of simulated time takes 0.5 s to play.
    const legs = buildAnimationLegs(oneCall, 0.01, edgeIdBetween);
    expect(legs.map(({ at, from, until }) => [at.type, at.id, from, until])).toEqual([
      ["edge", "e", 0, 5],
      ["node", "b", 5, 15],
      ["node", "b", 15, 25],
      ["edge", "e", 25, 30],
    ]);
    expect(legs.map(({ at }) => (at.type === "edge" ? at.isReturn : at.isWaiting))).toEqual([false, true, false, true]);
  });

  test("stretches legs that are too short to see, in order and without gaps", () => {
    const legs = buildAnimationLegs(oneCall, 1, edgeIdBetween);
    expect(legs.map(({ from, until }) => until - from)).toEqual([260, 90, 90, 260]);
    for (const [index, leg] of legs.entries()) expect(leg.from).toBe(index === 0 ? 0 : legs[index - 1]?.until);
    expect(animationLengthMs(legs)).toBe(700);
  });

  test("gives zero-duration spans a visible length", () => {
    const instant = traceOf(
      [
        { parent: -1, type: "attempt", edge: "e", startMs: 1000, endMs: 1000 },
        { parent: 0, type: "visit", node: "b", startMs: 1000, endMs: 1000 },
        { parent: 1, type: "service", node: "b", startMs: 1000, endMs: 1000 },
      ],
      1000,
    );
    expect(buildAnimationLegs(instant, 2, edgeIdBetween).map(({ from, until }) => [from, until])).toEqual([
      [0, 520],
      [520, 700],
      [700, 1220],
    ]);
  });

  test("starts parallel calls at the same time", () => {
    const parallel = traceOf(
      [
        { parent: -1, type: "visit", startMs: 1000, endMs: 1010 },
        { parent: 0, type: "attempt", edge: "e", startMs: 1000, endMs: 1008 },
        { parent: 1, type: "visit", node: "b", startMs: 1001, endMs: 1007 },
        { parent: 0, type: "attempt", edge: "f", startMs: 1000, endMs: 1010 },
        { parent: 3, type: "visit", node: "c", startMs: 1001, endMs: 1009 },
      ],
      1010,
    );
    const starts = buildAnimationLegs(parallel, 1, edgeIdBetween).filter(
      ({ at }) => at.type === "edge" && !at.isReturn,
    );
    expect(starts.map(({ from }) => from)).toEqual([0, 0]);
  });

  test("omits the response if the caller timed out", () => {
    const late = traceOf(
      [
        { parent: -1, type: "attempt", edge: "e", startMs: 1000, endMs: 1020, failed: true },
        { parent: 0, type: "visit", node: "b", startMs: 1005, endMs: 1050 },
      ],
      1020,
    );
    expect(buildAnimationLegs(late, 1, edgeIdBetween).map(({ at, failed }) => [at.type, failed])).toEqual([
      ["edge", true],
    ]);
  });

  test("infers the edges of plain calls and splits the network time between request and response", () => {
    const plain = traceOf(
      [
        { parent: -1, type: "visit", startMs: 1000, endMs: 1016 },
        { parent: 0, type: "visit", node: "b", startMs: 1002, endMs: 1006 },
        { parent: 1, type: "service", node: "b", startMs: 1002, endMs: 1006 },
        { parent: 0, type: "visit", node: "c", startMs: 1011, endMs: 1013 },
        { parent: 3, type: "service", node: "c", startMs: 1011, endMs: 1013 },
      ],
      1016,
    );
    const legs = buildAnimationLegs(plain, 0.001, edgeIdBetween);
    expect(legs.map(({ at, from, until }) => [at.id, from, until])).toEqual([
      ["a-b", 0, 2],
      ["b", 2, 6],
      ["a-b", 6, 8],
      ["a-c", 8, 11],
      ["c", 11, 13],
      ["a-c", 13, 16],
    ]);
    const quick = buildAnimationLegs(plain, 1, edgeIdBetween);
    for (const [index, leg] of quick.entries()) expect(leg.from).toBe(index === 0 ? 0 : quick[index - 1]?.until);
  });

  test("doesn't delay the sender of a message", () => {
    const sent = traceOf(
      [
        { parent: -1, type: "visit", startMs: 1000, endMs: 1002 },
        { parent: 0, type: "message", edge: "e", startMs: 1000, endMs: 1900 },
        { parent: 1, type: "visit", node: "worker", startMs: 1800, endMs: 1900 },
        { parent: 0, type: "service", startMs: 1000, endMs: 1002 },
      ],
      1002,
    );
    const service = buildAnimationLegs(sent, 1, edgeIdBetween).find(({ at }) => at.type === "node" && at.id === "a");
    expect(service?.from).toBeLessThan(300);
  });
});
