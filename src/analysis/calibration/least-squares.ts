import { maxOf, sumBy } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";

export interface Parameter {
  readonly start: number;
  readonly min: number;
  readonly max: number;
}

interface LeastSquaresFit {
  readonly values: readonly number[];
  /** The root mean square of the residuals. */
  readonly error: number;
}

/** Returns null if the values give no result. The number of residuals must not vary. */
type Residuals = (values: readonly number[]) => readonly number[] | null;

const maxIterations = 25;
const derivativeStep = 1e-3;
const maxStep = 2;
/** No measurement is this precise, so a smaller error or gain isn't worth another iteration. */
const negligibleError = 5e-4;
const negligibleGain = 0.005;

const dot = (a: readonly number[], b: readonly number[]) => sumBy(a, (x, index) => x * (b[index] ?? 0));
const errorOf = (residuals: readonly number[]) => Math.sqrt(dot(residuals, residuals) / Math.max(1, residuals.length));

/**
 * Minimizes the squared residuals within bounds (Levenberg 1944; Marquardt 1963). Parameters should have a scale of
 * about 1, as logarithms do. Returns null if the starting values give no result.
 */
export function fitLeastSquares(parameters: readonly Parameter[], residualsAt: Residuals): LeastSquaresFit | null {
  const limit = (values: readonly number[]) =>
    parameters.map(({ min, max }, index) => clamp(values[index] ?? 0, min, max));
  let values = limit(parameters.map(({ start }) => start));
  let residuals = residualsAt(values);
  if (residuals === null) return null;
  let damping = 1e-3;
  for (let iteration = 0; iteration < maxIterations && errorOf(residuals) > negligibleError; iteration++) {
    const [current, base]: readonly (readonly number[])[] = [values, residuals];
    if (current === undefined || base === undefined) break;
    const columns = parameters.map((parameter, index) => derivative(residualsAt, current, base, index, parameter));
    for (let attempt = 0; attempt < 7 && residuals === base; attempt++) {
      const normal = columns.map((row, i) => columns.map((column, j) => dot(row, column) + (i === j ? damping : 0)));
      const step = solveLinear(
        normal,
        columns.map((column) => -dot(column, base)),
      );
      const scale = Math.min(1, maxStep / maxOf(step, Math.abs));
      const next = limit(current.map((value, index) => value + scale * (step[index] ?? 0)));
      const found = residualsAt(next);
      const isBetter = found !== null && errorOf(found) < errorOf(base);
      if (isBetter) [values, residuals] = [next, found];
      damping *= isBetter ? 0.2 : 10;
    }
    if (errorOf(residuals) > errorOf(base) * (1 - negligibleGain)) break;
  }
  return { values, error: errorOf(residuals) };
}

/** Returns zeros for a parameter that a bound holds back, so that the step is planned without it. */
function derivative(
  residualsAt: Residuals,
  values: readonly number[],
  base: readonly number[],
  index: number,
  { min, max }: Parameter,
): readonly number[] {
  const value = values[index] ?? 0;
  for (const step of [derivativeStep, -derivativeStep]) {
    const moved = value + step > max || value + step < min ? null : residualsAt(values.with(index, value + step));
    if (moved === null) continue;
    const column = moved.map((residual, row) => (residual - (base[row] ?? 0)) / step);
    const slope = dot(column, base);
    if (!((value <= min && slope > 0) || (value >= max && slope < 0))) return column;
    break;
  }
  return base.map(() => 0);
}

/** Gauss-Jordan elimination. The matrix is positive definite, so it needs no pivoting. */
function solveLinear(matrix: readonly (readonly number[])[], right: readonly number[]): readonly number[] {
  let rows = matrix.map((row, index) => [...row, right[index] ?? 0]);
  for (const pivot of rows.keys()) {
    const unit = (rows[pivot] ?? []).map((value, _, row) => value / (row[pivot] ?? 1));
    rows = rows.map((row, index) =>
      index === pivot ? unit : row.map((value, column) => value - (row[pivot] ?? 0) * (unit[column] ?? 0)),
    );
  }
  return rows.map((row) => row.at(-1) ?? 0);
}
