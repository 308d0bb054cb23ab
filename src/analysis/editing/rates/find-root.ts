import { sumBy } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";

type Vector = readonly number[];

interface RootProblem {
  readonly start: Vector;
  readonly startErrors: Vector;
  readonly upperBounds: Vector;
  readonly tolerance: number;
  /** Returns null for an invalid point. */
  errorsAt(point: Vector): Vector | null;
}

const maxSteps = 24;
/** A step is limited to this many times the error, because a nearly flat slope would send it far past the root. */
const maxStepPerError = 200;
const lowerBound = -40;

const dot = (first: Vector, second: Vector): number =>
  sumBy([...first.entries()], ([index, value]) => value * (second[index] ?? 0));
const minus = (first: Vector, second: Vector): Vector => first.map((value, index) => value - (second[index] ?? 0));
const lengthOf = (vector: Vector): number => Math.sqrt(dot(vector, vector));

/**
 * Finds the point at which all errors are 0, by Broyden's method (1965). Each error should grow with its own coordinate,
 * with a slope near 1. If there is no root, returns the best point that it tried.
 */
export function findRoot({ start, startErrors, upperBounds, tolerance, errorsAt }: RootProblem): Vector {
  let [point, errors] = [start, startErrors];
  let best = { point, error: lengthOf(errors) };
  let inverse: readonly Vector[] = start.map((_, row) => start.map((_, column) => Number(row === column)));
  let damping = 1;
  for (let count = 0; count < maxSteps && best.error > tolerance; count += 1) {
    const direction = inverse.map((row) => dot(row, errors));
    const factor = damping * Math.min(1, (maxStepPerError * lengthOf(errors)) / lengthOf(direction));
    const next = point.map((value, index) =>
      clamp(value - factor * (direction[index] ?? 0), lowerBound, upperBounds[index] ?? 0),
    );
    const nextErrors = next.every(Number.isFinite) ? errorsAt(next) : null;
    if (nextErrors === null || !nextErrors.every(Number.isFinite)) {
      damping /= 2;
      continue;
    }
    const change = minus(nextErrors, errors);
    if (lengthOf(change) < tolerance / 100) break;
    inverse = updateInverse(inverse, minus(next, point), change);
    [point, errors, damping] = [next, nextErrors, 1];
    if (lengthOf(errors) < best.error) best = { point, error: lengthOf(errors) };
  }
  return best.point;
}

/** Corrects the estimate of the inverse Jacobian, so that it maps the change of the errors to the step. */
function updateInverse(inverse: readonly Vector[], step: Vector, change: Vector): readonly Vector[] {
  const size = dot(change, change);
  return inverse.map((row, index) => {
    const miss = (step[index] ?? 0) - dot(row, change);
    return row.map((value, column) => value + (miss * (change[column] ?? 0)) / size);
  });
}
