import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { TimedEffect } from "#src/core/engine/simulation/plan.ts";
import { Replication } from "#src/core/engine/simulation/replication.ts";
import { assertConserved } from "#src/core/engine/simulation/results/run-result.ts";
import { createScriptReplication, resourcesInUse } from "#tests/support/engine/simulation-plans.ts";
import { randomPlan } from "../models/random-plans.ts";
import { bySize } from "../support/sample-size.ts";

const runs = bySize({ small: 25, full: 400 });
const activeMs = 1500;
/** A time long after the last arrival and injected effect, when every request has finished. */
const drainedMs = 3e7;
/** Designs with more events are skipped, because they test nothing that smaller designs don't. */
const maxEvents = 60_000;

function findInvalidNumbers(value: unknown, path = "record"): string[] {
  if (typeof value === "number") return Number.isNaN(value) || value < -1e-9 ? [`${path} is ${value}`] : [];
  if (value === null || typeof value !== "object") return [];
  return Object.entries(value).flatMap(([name, inner]) =>
    // Skip fields that can have missing values. An empty interval has no mean, and a trace span can lack a parent,
    // edge, or node.
    name === "series" || name === "traces" || name === "happenings" || name === "minimum" || name === "maximum"
      ? []
      : findInvalidNumbers(inner, `${path}.${name}`),
  );
}

const stopTraffic: TimedEffect = { type: "traffic", journey: null, factor: 0, startMs: activeMs, endMs: null };

describe("the simulation of a random design with random disruptions", () => {
  it("conserves requests and work, releases all resources, and is deterministic", async () => {
    let ran = 0;
    let drained = 0;
    await fc.assert(
      fc.property(randomPlan, (plan) => {
        if (plan === null) return;
        const run = createScriptReplication({ ...plan, timeline: [...plan.timeline, stopTraffic] });
        if (!run.advance(700, maxEvents)) return;
        run.startMeasuring();
        if (!run.advance(activeMs, maxEvents)) return;
        ran++;
        const record = run.record();
        assertConserved(record);
        expect(findInvalidNumbers(record)).toEqual([]);
        const again = new Replication({ ...plan, timeline: [...plan.timeline, stopTraffic] }, 0);
        again.advance(700);
        again.startMeasuring();
        again.advance(activeMs);
        expect(again.record()).toEqual(record);
        if (!run.advance(drainedMs, 10 * maxEvents)) return;
        drained++;
        assertConserved(run.record());
        expect({ ...resourcesInUse(run), inFlight: run.inFlight }).toEqual({
          frames: 0,
          running: 0,
          records: 0,
          tokens: 0,
          busy: 0,
          waiting: 0,
          messages: 0,
          inFlight: 0,
        });
      }),
      {
        numRuns: runs,
        seed: Number(process.env.PLIMSOLL_SEED ?? 20261122),
        endOnFailure: process.env.PLIMSOLL_SHRINK === undefined,
      },
    );
    expect(ran).toBeGreaterThan(0.5 * runs);
    expect(drained).toBeGreaterThan(0.4 * runs);
  });
});
