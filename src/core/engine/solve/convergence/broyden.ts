import { maxOf } from "#src/core/util/collections.ts";

/**
 * Initial slope estimates are clamped to this value or steeper, so that a step is no larger than the error that it
 * corrects.
 */
const MAX_SLOPE = -1;
/** Maximum change in each variable per iteration. */
const MAX_STEP = 1;
/** The search gives up after this many steps without halving its smallest error. */
const MAX_STALLED_STEPS = 6;

interface Iterate {
  readonly point: readonly number[];
  readonly residuals: readonly number[];
  /** The largest absolute error of any equation at this point. */
  readonly norm: number;
}

/**
 * Solves a system of equations for values ≤ 0, using Broyden's "good" update (Broyden 1965, Mathematics of Computation
 * 19). Each equation's error (residual) must decrease in its own variable with a slope of −1 or steeper. The first two
 * points estimate those slopes, and later points add the effects between variables. A step that increases the largest
 * error is halved.
 */
export class BroydenSearch {
  private jacobian: number[][] | null = null;
  private last: Iterate | null = null;
  private best: Iterate | null = null;
  private sinceBest = 0;

  /** Returns the next point to try, or null if the search has stalled. */
  next(point: readonly number[], residuals: readonly number[]): readonly number[] | null {
    const iterate = { point, residuals, norm: maxOf(residuals, Math.abs) };
    const { last, best } = this;
    this.last = iterate;
    if (last !== null) this.updateJacobian(last, iterate);
    if (best === null || iterate.norm < 0.5 * best.norm) this.sinceBest = 0;
    else if (++this.sinceBest >= MAX_STALLED_STEPS) return null;
    if (best === null || iterate.norm < best.norm) this.best = iterate;
    else return point.map((value, index) => (value + (best.point[index] ?? 0)) / 2);
    const step = this.jacobian === null ? residuals : solveNewtonStep(this.jacobian, residuals);
    if (step?.every(Number.isFinite) !== true) return null;
    return point.map((value, index) => {
      return Math.min(0, value + Math.max(-MAX_STEP, Math.min(MAX_STEP, step[index] ?? 0)));
    });
  }

  private updateJacobian(last: Iterate, { point, residuals }: Iterate): void {
    const pointDelta = point.map((value, index) => value - (last.point[index] ?? 0));
    const residualDelta = residuals.map((value, index) => value - (last.residuals[index] ?? 0));
    if (this.jacobian === null) {
      this.jacobian = point.map((_, row) =>
        point.map((_, column) => {
          if (row !== column) return 0;
          return pointDelta[row] === 0
            ? MAX_SLOPE
            : Math.min(MAX_SLOPE, (residualDelta[row] ?? 0) / (pointDelta[row] ?? 1));
        }),
      );
      return;
    }
    const length = pointDelta.reduce((sum, value) => sum + value * value, 0);
    if (length === 0) return;
    this.jacobian = this.jacobian.map((row, index) => {
      const expected = row.reduce((sum, slope, column) => sum + slope * (pointDelta[column] ?? 0), 0);
      return row.map(
        (slope, column) => slope + (((residualDelta[index] ?? 0) - expected) * (pointDelta[column] ?? 0)) / length,
      );
    });
  }
}

/**
 * Solves for the Newton step by Gaussian elimination with partial pivoting. Returns null if the Jacobian is singular.
 */
function solveNewtonStep(
  jacobian: readonly (readonly number[])[],
  residuals: readonly number[],
): readonly number[] | null {
  const rows = jacobian.map((row, index) => [...row, -(residuals[index] ?? 0)]);
  const size = rows.length;
  for (let column = 0; column < size; column++) {
    let pivot = column;
    for (let row = column; row < size; row++) {
      if (Math.abs(rows[row]?.[column] ?? 0) > Math.abs(rows[pivot]?.[column] ?? 0)) pivot = row;
    }
    const [currentRow, pivotRow] = [rows[column], rows[pivot]];
    const divisor = pivotRow?.[column] ?? 0;
    if (currentRow === undefined || pivotRow === undefined || divisor === 0) return null;
    [rows[column], rows[pivot]] = [pivotRow, currentRow];
    for (let row = 0; row < size; row++) {
      const other = rows[row];
      if (row === column || other === undefined) continue;
      const factor = (other[column] ?? 0) / divisor;
      if (factor === 0) continue;
      for (let index = column; index <= size; index++)
        other[index] = (other[index] ?? 0) - factor * (pivotRow[index] ?? 0);
    }
  }
  return rows.map((row, index) => (row[size] ?? 0) / (row[index] ?? 1));
}
