import { ratioOrZero } from "#src/core/util/numbers.ts";
import { once } from "#src/core/util/once.ts";
import { memoizeTransform } from "../latency/laplace-transform.ts";
import { serviceTimeDistribution } from "../latency/service-time-distribution.ts";
import type { ComplexVector, LatencyDistribution } from "../model/latency-distribution.ts";
import { LoopEquations } from "./convergence/loop-equations.ts";
import type { Outcome } from "./outcome.ts";

/** Returns a placeholder distribution with the given mean and variance, for a request handler that isn't solved yet. */
export function momentPlaceholder(meanMs: number, varianceMs2: number): LatencyDistribution {
  return serviceTimeDistribution(meanMs, ratioOrZero(Math.sqrt(Math.max(0, varianceMs2)), meanMs));
}

/**
 * Returns a distinct placeholder for each request handler in a call loop, with its current latency mean and variance.
 */
export function momentPlaceholders(
  members: readonly number[],
  routines: readonly (Outcome | undefined)[],
): ReadonlyMap<number, LatencyDistribution> {
  return new Map(members.map((member) => [member, placeholderFor(routines[member])]));
}

/**
 * Returns temporary latency distributions for a call loop. Unlike `momentPlaceholders`, it reads the latest results, so
 * a change travels around the loop in one iteration.
 */
export function livePlaceholders(
  members: readonly number[],
  routines: readonly (Outcome | undefined)[],
): Pick<ReadonlyMap<number, LatencyDistribution>, "get"> {
  const memberSet = new Set(members);
  return { get: (routine) => (memberSet.has(routine) ? placeholderFor(routines[routine]) : undefined) };
}

function placeholderFor(outcome: Outcome | undefined): LatencyDistribution {
  const { meanMs = 0, varianceMs2 = 0 } = outcome?.distribution ?? {};
  return { meanMs, varianceMs2, pieces: momentPlaceholder(meanMs, varianceMs2).pieces };
}

/**
 * Computes exact latency distributions for request handlers that call each other in a loop.
 * @param placeholders a distinct object per handler that represents its latency in its callers' outcomes
 * @param outcomes each handler's outcome in terms of the placeholders, callees first
 */
export function closeLoop(
  placeholders: ReadonlyMap<number, LatencyDistribution>,
  outcomes: ReadonlyMap<number, Outcome>,
): ReadonlyMap<number, Outcome> {
  const bodies = [...outcomes].flatMap(([member, { distribution, ...rest }]) =>
    distribution === null ? [] : [{ member, law: distribution, rest }],
  );
  const equations = once(() => new LoopEquations(bodies.map(({ member, law }) => [placeholders.get(member), law])));
  let solved: { readonly points: ComplexVector; readonly values: readonly ComplexVector[] } | null = null;
  return new Map(
    bodies.map(({ member, law: { meanMs, varianceMs2 }, rest }, index) => {
      const smooth = memoizeTransform((points, result) => {
        if (solved?.points !== points) solved = { points, values: equations().solve(points) };
        result.re.set(solved.values[index]?.re ?? []);
        result.im.set(solved.values[index]?.im ?? []);
      });
      const sharpness = varianceMs2 > 0 ? meanMs / Math.sqrt(varianceMs2) : 1;
      const moments = { smoothMeanMs: meanMs, smoothVarianceMs2: varianceMs2 };
      const piece = { shiftMs: 0, atom: 0, smoothMass: 1, smooth, ...moments, sharpness };
      return [member, { ...rest, distribution: { meanMs, varianceMs2, pieces: [piece] } }];
    }),
  );
}
