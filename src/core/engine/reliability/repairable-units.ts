import { clamp } from "#src/core/util/numbers.ts";

export interface RepairableUnits {
  /** Mean time between failures, above 0. */
  readonly mtbfHours: number;
  /** Mean time to repair, 0 or more. */
  readonly mttrHours: number;
  readonly units: number;
  /** Number of units that must be up, from 1 to `units`. */
  readonly needed: number;
}

export interface FailureMetrics {
  /** Steady-state probability of being down, in [0, 1]. */
  readonly unavailability: number;
  /** Mean failures per calendar hour. */
  readonly failuresPerHour: number;
}

/**
 * Steady state of a system that needs k of n independently repaired units, for any time distributions. The number of
 * units that are down is binomial. With unit availability A and U = 1 − A, the system failure rate is C(n, k) Aᵏ Uⁿ⁻ᵏ ·
 * k / MTBF (Trivedi and Bobbio 2017, ch. 4 and 9). All terms are positive, which preserves the precision of a small
 * unavailability.
 */
export function kOfNFailureMetrics({ mtbfHours, mttrHours, units, needed }: RepairableUnits): FailureMetrics {
  const cycleHours = mtbfHours + mttrHours;
  const up = mtbfHours / cycleHours;
  const down = mttrHours / cycleHours;
  const spare = units - needed;
  if (down === 0) return { unavailability: 0, failuresPerHour: spare === 0 ? units / mtbfHours : 0 };
  const exactlyDown = (count: number): number =>
    units <= maxDirectUnits
      ? binomialCoefficient(units, count) * down ** count * up ** (units - count)
      : Math.exp(logChoose(units, count) + count * Math.log(down) + (units - count) * Math.log(up));
  const minDown = spare + 1;
  const odds = down / up;
  let sum = 0;
  if (minDown >= units * down) {
    // The sum starts past the most likely number of failed units, so its terms only decrease.
    let term = exactlyDown(minDown);
    for (let count = minDown; count <= units && term > sum * 1e-18; count++) {
      sum += term;
      term *= ((units - count) / (count + 1)) * odds;
    }
  } else {
    let fewer = 0;
    let term = exactlyDown(spare);
    for (let count = spare; count >= 0 && term > fewer * 1e-18; count--) {
      fewer += term;
      term *= count / (units - count + 1) / odds;
    }
    sum = 1 - fewer;
  }
  return {
    unavailability: clamp(sum, 0, 1),
    failuresPerHour: (exactlyDown(spare) * needed) / mtbfHours,
  };
}

/** Binomial coefficients fit in a double up to this many units. */
const maxDirectUnits = 1000;

function binomialCoefficient(n: number, k: number): number {
  const count = Math.min(k, n - k);
  let coefficient = 1;
  for (let i = 1; i <= count; i++) coefficient *= (n - count + i) / i;
  return coefficient;
}

function logChoose(n: number, k: number): number {
  const count = Math.min(k, n - k);
  let sum = 0;
  for (let i = 1; i <= count; i++) sum += Math.log((n - count + i) / i);
  return sum;
}

/**
 * Combines two independent components in series. The unavailability is q₁ + q₂ − q₁q₂, and each component's failures
 * count only while the other is up.
 */
export function eitherDown(first: FailureMetrics, second: FailureMetrics): FailureMetrics {
  return {
    unavailability: first.unavailability + second.unavailability * (1 - first.unavailability),
    failuresPerHour:
      first.failuresPerHour * (1 - second.unavailability) + second.failuresPerHour * (1 - first.unavailability),
  };
}

/** Combines `count` independent, identical groups that must all be up. The count can be fractional. */
export function inSeries(group: FailureMetrics, count: number): FailureMetrics {
  if (count === 1) return group;
  const logUp = Math.log1p(-group.unavailability);
  return {
    unavailability: -Math.expm1(count * logUp),
    failuresPerHour: count * group.failuresPerHour * Math.exp((count - 1) * logUp),
  };
}

/**
 * Downtime from failovers. Each failure of the active units lasts until a replica is promoted or the units recover,
 * with both times exponential. Failovers are treated as independent of later failures, which is accurate to O(MTTR /
 * MTBF).
 */
export function failoverMetrics(primary: FailureMetrics, failoverHours: number): FailureMetrics {
  const never = { unavailability: 0, failuresPerHour: 0 };
  if (primary.failuresPerHour === 0 || failoverHours === 0) return never;
  const recoveryHours = primary.unavailability / primary.failuresPerHour;
  const downRatio = (primary.failuresPerHour * failoverHours * recoveryHours) / (failoverHours + recoveryHours);
  return { unavailability: downRatio / (1 + downRatio), failuresPerHour: primary.failuresPerHour / (1 + downRatio) };
}
