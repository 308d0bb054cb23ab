import { describe, expect, it } from "vitest";
import { autoscalerOf } from "#tests/support/engine/simulation-mechanisms.ts";
import type { Autoscaling } from "../../model/analysis-model.ts";
import { instancesFor } from "../../sizing/autoscaling.ts";
import type { AutoscalerState } from "./autoscaler.ts";

const settings: Autoscaling = {
  minInstances: 2,
  maxInstances: 50,
  instanceServers: 4,
  targetUtilization: 0.5,
  partitionFractions: null,
};
const timing = { metricWindowMs: 15_000, startUpMs: 0 };

/** Returns the scaler's decision after each 15 s period, given the number of busy servers per period. */
function decisions(scaler: AutoscalerState, busy: readonly number[], firstMs = 0): number[] {
  return busy.map((servers, period) => {
    scaler.observe(firstMs + period * 15_000, servers);
    return scaler.decide(firstMs + (period + 1) * 15_000);
  });
}

describe("autoscaler", () => {
  it("requests enough instances to reach the utilization target", () => {
    expect(autoscalerOf(settings, timing, 10).periodMs).toBe(15_000);
    // Ten instances at 75% utilization scale to 10 · 0.75/0.5.
    expect(decisions(autoscalerOf(settings, timing, 10), [30])).toEqual([15]);
    expect(decisions(autoscalerOf(settings, timing, 10), [30.1])).toEqual([16]);
  });

  it("doesn't scale if utilization is within 10% of the target", () => {
    expect(decisions(autoscalerOf(settings, timing, 10), [21.9, 18.1, 20])).toEqual([10, 10, 10]);
    expect(decisions(autoscalerOf(settings, timing, 10), [22.1])).toEqual([12]);
  });

  it("stays within the min and max instance counts", () => {
    expect(decisions(autoscalerOf({ ...settings, maxInstances: 12 }, timing, 10), [40])).toEqual([12]);
    const idle = decisions(autoscalerOf(settings, timing, 10), new Array<number>(30).fill(0));
    expect(idle.at(-1)).toBe(2);
  });

  it("scales out by at most 100% or four instances per period, whichever is more", () => {
    const steep = { ...settings, targetUtilization: 0.1 };
    expect(decisions(autoscalerOf(steep, timing, 2), [8, 8, 8])).toEqual([6, 12, 20]);
    expect(decisions(autoscalerOf(steep, timing, 12), [20])).toEqual([24]);
  });

  it("scales in only to the highest recommendation of the last five minutes", () => {
    const scaler = autoscalerOf(settings, timing, 10);
    expect(decisions(scaler, [30])).toEqual([15]);
    // From here on, 10 instances are enough. A brief spike to 12 starts its own five-minute stabilization window.
    const busy = [...new Array<number>(10).fill(20), 24, ...new Array<number>(40).fill(20)];
    const desired = decisions(scaler, busy, 15_000);
    expect(desired.slice(0, 20)).toEqual(new Array<number>(20).fill(15));
    // The spike ends at 180 s, so its 12 instances are the highest recent recommendation from 315 s to 480 s.
    expect(desired[20]).toBe(12);
    expect(desired.slice(20, 31)).toEqual(new Array<number>(11).fill(12));
    expect(desired[31]).toBe(10);
    expect(desired.at(-1)).toBe(10);
  });

  it("averages utilization over the metric window", () => {
    const scaler = autoscalerOf(settings, { metricWindowMs: 60_000, startUpMs: 0 }, 10);
    scaler.observe(0, 20);
    for (let at = 15_000; at <= 90_000; at += 15_000) expect(scaler.decide(at)).toBe(10);
    // With 40 busy servers for 10 of the 60 s, the average is 23.3.
    scaler.observe(95_000, 40);
    expect(scaler.decide(105_000)).toBe(12);
    // The metric window starts between two autoscaler checks. It covers 23 s with 20 busy servers and 37 s with 40.
    expect(scaler.decide(132_000)).toBe(17);
    scaler.observe(140_000, 0);
    // The autoscaler made no decision in the previous five minutes, so nothing delays the scale-down.
    expect(scaler.decide(1_000_000)).toBe(2);
  });

  it("counts starting instances as idle, so one spike doesn't trigger two scale-outs", () => {
    const slow = autoscalerOf(settings, { metricWindowMs: 15_000, startUpMs: 60_000 }, 10);
    // All 40 servers stay busy until the new instances start. Then 60 busy servers require 30 instances.
    expect(decisions(slow, [40, 40, 40, 40, 40])).toEqual([20, 20, 20, 20, 20]);
    expect(decisions(slow, [60, 60], 75_000)).toEqual([30, 30]);
  });

  it("converges to the steady-state instance count within its tolerance", () => {
    for (const offered of [3, 7.3, 19, 41, 77]) {
      const scaler = autoscalerOf(settings, { metricWindowMs: 30_000, startUpMs: 20_000 }, 3);
      const changes: { at: number; instances: number }[] = [{ at: 0, instances: 3 }];
      for (let period = 0; period < 80; period++) {
        const now = period * scaler.periodMs;
        const serving = Math.min(
          ...changes
            .filter(({ at }, index) => at > now - 20_000 || index === changes.length - 1)
            .map(({ instances }) => instances),
        );
        scaler.observe(now, Math.min(offered, serving * settings.instanceServers));
        changes.push({ at: now, instances: scaler.decide(now + scaler.periodMs) });
      }
      const settled = changes.at(-1)?.instances ?? 0;
      const load = offered / (settings.instanceServers * settings.targetUtilization);
      if (settled !== instancesFor(settings, offered)) expect(Math.abs(load / settled - 1)).toBeLessThan(0.1 + 1e-9);
      expect(Math.abs(settled / instancesFor(settings, offered) - 1)).toBeLessThan(0.11);
    }
  });
});
