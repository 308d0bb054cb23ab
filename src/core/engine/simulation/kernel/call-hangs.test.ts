import { describe, expect, it } from "vitest";
import { TCP_CONNECT_TIMEOUT_MS } from "#src/core/engine/model/upstream.ts";
import {
  delayOf,
  deliveryOf,
  latenciesOf,
  type PartialPlan,
  recordAfter,
  replicationOf,
  requestsAt,
  resourcesInUse,
} from "#tests/support/engine/simulation-plans.ts";
import type { Program } from "../../model/analysis-model.ts";
import type { TimedEffect } from "../plan.ts";

const cut = (startMs: number, endMs: number | null): TimedEffect => ({ type: "partition", edges: [0], startMs, endMs });

/** Builds a caller and a 10 ms callee with a 4 ms round trip between them. */
function calling(times: readonly number[], timeline: readonly TimedEffect[], call: object = {}): PartialPlan {
  return {
    nodes: [{}, {}],
    edges: [{ source: 0, target: 1 }],
    routines: [
      { node: 0, program: { op: "call", call: 0 } },
      { node: 1, program: delayOf(10) },
    ],
    calls: [{ edge: 0, routine: 1, networkMs: 4, ...call }],
    journeys: [requestsAt(...times)],
    timeline,
  };
}

describe("a call across a network partition", () => {
  it("blocks until its timeout and then retries", () => {
    const guarded = { timeoutMs: 50, retries: 1 };
    expect(latenciesOf(calling([0], [cut(0, null)], guarded), 500)).toEqual(["timeout"]);
    expect(recordAfter(calling([0], [cut(0, null)], guarded), 99).journeys[0]).toMatchObject({ failed: 0 });
    // The second attempt starts at 50 ms and succeeds, because the partition heals.
    expect(latenciesOf(calling([0], [cut(0, 51)], guarded), 500)).toEqual([64]);
  });

  it("resumes its request or response if the partition heals before the timeout", () => {
    expect(latenciesOf(calling([0], [cut(0, 30)], { timeoutMs: 50 }), 500)).toEqual([30 + 10 + 2]);
    // The callee works from 2 to 12 ms, so the partition blocks only the response.
    const answered = calling([0], [cut(5, 30)]);
    expect(latenciesOf(answered, 500)).toEqual([30 + 2]);
    expect(recordAfter(answered, 500).nodes[1]).toMatchObject({ arrivals: 1, completed: 1 });
  });

  it("fails at the TCP connect timeout if it has no timeout of its own", () => {
    const endless = calling([0], [cut(0, null)]);
    expect(recordAfter(endless, TCP_CONNECT_TIMEOUT_MS).journeys[0]).toMatchObject({ completed: 0, failed: 0 });
    expect(latenciesOf(endless, TCP_CONNECT_TIMEOUT_MS + 10)).toEqual(["unreachable"]);
  });

  it("is dropped and releases its connection if the caller times out", () => {
    const held: Program = { op: "hold", station: 0, body: { op: "call", call: 1 } };
    const { routines, calls, ...parts } = calling([0, 20, 200], [cut(0, 100)]);
    const pooled: PartialPlan = {
      ...parts,
      stations: [{ node: 0, edge: 0 }],
      routines: [...routines, { node: 0, edge: 0, program: held }],
      calls: [
        { edge: 0, routine: 2, timeoutMs: 30 },
        { edge: 0, routine: 1, networkMs: 4 },
      ],
    };
    const run = replicationOf(pooled);
    run.advance(60);
    expect(resourcesInUse(run)).toMatchObject({ frames: 0, busy: 0, waiting: 0 });
    run.advance(300);
    expect(run.record().nodes[1]).toMatchObject({ arrivals: 1 });
    expect(run.record().journeys[0]).toMatchObject({ failed: 2, completed: 1 });
  });

  it("doesn't count as a delivery attempt, so the message stays with the broker", () => {
    const sent: PartialPlan = {
      ...calling([0], [cut(0, 500)]),
      calls: [{ edge: 0, routine: 1, delivery: deliveryOf(1, 20) }],
      routines: [
        { node: 0, program: { op: "send", call: 0 } },
        { node: 1, program: delayOf(10) },
      ],
    };
    const record = recordAfter(sent, 1000);
    expect(record.nodes[1]).toMatchObject({ arrivals: 1, completed: 1, deadLettered: 0, redelivered: 0 });
  });
});
