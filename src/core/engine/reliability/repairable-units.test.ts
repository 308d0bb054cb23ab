import { describe, expect, it } from "vitest";
import { eitherDown, failoverMetrics, kOfNFailureMetrics } from "./repairable-units.ts";

function binomialUnavailability(up: number, units: number, needed: number): number {
  let sum = 0;
  for (let count = 0; count < needed; count++) {
    let combinations = 1;
    for (let index = 1; index <= count; index++) combinations *= (units - count + index) / index;
    sum += combinations * up ** count * (1 - up) ** (units - count);
  }
  return sum;
}

const atAvailability = (up: number) => ({ mtbfHours: up * 100, mttrHours: (1 - up) * 100 });

describe("k-of-n repairable units", () => {
  it.each([
    [2, 3, 0.999702],
    [3, 5, 0.9999901494],
    [1, 2, 0.9999],
  ])("with %d of %d units at 0.99 have availability %d", (needed, units, expected) => {
    expect(1 - kOfNFailureMetrics({ ...atAvailability(0.99), units, needed }).unavailability).toBeCloseTo(expected, 10);
  });

  it("match the direct binomial sum for every number of spares", () => {
    for (const up of [0.05, 0.5, 0.9, 0.999])
      for (const units of [1, 2, 7, 40])
        for (let needed = 1; needed <= units; needed++) {
          const { unavailability } = kOfNFailureMetrics({ ...atAvailability(up), units, needed });
          expect(Math.abs(unavailability - binomialUnavailability(up, units, needed))).toBeLessThan(1e-13);
        }
  });

  it("stay accurate for tiny unavailabilities and for up to 100,000 units", () => {
    const { unavailability } = kOfNFailureMetrics({ ...atAvailability(0.999), units: 8, needed: 1 });
    expect(unavailability / 1e-24).toBeCloseTo(1, 10);
    const half = kOfNFailureMetrics({ ...atAvailability(0.5), units: 99_999, needed: 50_000 });
    expect(half.unavailability).toBeCloseTo(0.5, 8);
    expect(kOfNFailureMetrics({ ...atAvailability(0.5), units: 100_000, needed: 1 }).unavailability).toBe(0);
  });

  it("have the Markov chain's outage rate for 2 of 2 and 1 of 2 units", () => {
    const [failures, repairs] = [1 / 1000, 1 / 10];
    const unit = { mtbfHours: 1000, mttrHours: 10 };
    const both = kOfNFailureMetrics({ ...unit, units: 2, needed: 2 });
    const up = 1000 / 1010;
    expect(both.failuresPerHour).toBeCloseTo(up * up * 2 * failures, 15);
    const either = kOfNFailureMetrics({ ...unit, units: 2, needed: 1 });
    // In steady state, the pair enters the "both down" state as often as a repair of either unit ends it.
    expect(either.failuresPerHour / (2 * up * (1 - up) * failures)).toBeCloseTo(1, 12);
    expect((either.unavailability * 2 * repairs) / either.failuresPerHour).toBeCloseTo(1, 12);
  });

  it("match a primary-standby Markov chain within 1% if the failover time is added", () => {
    for (const mttrHours of [0.5, 2]) {
      const [failure, repair, failoverRate] = [1 / 4380, 1 / mttrHours, 60];
      const exact = solveFailoverChain(failure, repair, failoverRate);
      const unit = { mtbfHours: 1 / failure, mttrHours };
      const units = kOfNFailureMetrics({ ...unit, units: 2, needed: 1 });
      const primaryFailures = kOfNFailureMetrics({ ...unit, units: 1, needed: 1 });
      const metrics = eitherDown(units, failoverMetrics(primaryFailures, 1 / failoverRate));
      expect(Math.abs(metrics.unavailability / exact.down - 1)).toBeLessThan(0.01);
      expect(Math.abs(metrics.failuresPerHour / exact.outagesPerHour - 1)).toBeLessThan(0.01);
    }
  });
});

/**
 * Solves the Markov chain for a primary and a standby that are repaired independently. The states are: 0 both up, 1
 * failover in progress, 2 standby serving alone, 3 primary serving alone, and 4 both down. The system is down in states
 * 1 and 4. An outage is a transition from an up state to a down state.
 */
function solveFailoverChain(
  failure: number,
  repair: number,
  failoverRate: number,
): { readonly down: number; readonly outagesPerHour: number } {
  const rates: readonly (readonly [number, number, number])[] = [
    [0, 1, failure],
    [0, 3, failure],
    [1, 2, failoverRate],
    [1, 0, repair],
    [1, 4, failure],
    // After a failover, the standby becomes the primary.
    [2, 4, failure],
    [2, 0, repair],
    [3, 4, failure],
    [3, 0, repair],
    [4, 3, 2 * repair],
  ];
  let probabilities = [1, 0, 0, 0, 0];
  // Step the state probabilities forward in small time increments until they converge (uniformization).
  const uniformRate = 2 * (failoverRate + 2 * repair + 2 * failure);
  for (let step = 0; step < 2_000_000; step++) {
    const next = [...probabilities];
    for (const [from, to, rate] of rates) {
      const moved = ((probabilities[from] ?? 0) * rate) / uniformRate;
      next[from] = (next[from] ?? 0) - moved;
      next[to] = (next[to] ?? 0) + moved;
    }
    const change = Math.max(...next.map((value, state) => Math.abs(value - (probabilities[state] ?? 0))));
    probabilities = next;
    if (change < 1e-17) break;
  }
  const [both = 0, failingOver = 0, standbyOnly = 0, primaryOnly = 0, bothDown = 0] = probabilities;
  return { down: failingOver + bothDown, outagesPerHour: both * failure + (standbyOnly + primaryOnly) * failure };
}
