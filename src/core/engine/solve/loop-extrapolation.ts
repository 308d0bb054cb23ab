import { sum } from "#src/core/util/collections.ts";
import { constantDistribution } from "../latency/basic-distributions.ts";
import { AitkenExtrapolation } from "./convergence/aitken-extrapolation.ts";
import { momentPlaceholder } from "./loop-distribution.ts";
import { instantSuccess, neverCompletesRatio, type Outcome } from "./outcome.ts";

/** Outcome fields that are extrapolated together. They converge at the same rate once earlier groups have converged. */
interface Group {
  readonly read: (outcome: Outcome) => readonly number[];
  readonly write: (outcome: Outcome, values: readonly number[]) => Outcome;
}

const groups: readonly Group[] = [
  {
    read: ({ succeeded, succeededLate, failed, failedLate }) => [succeeded, succeededLate, failed, failedLate],
    write: (outcome, values) => {
      const total = sum(values);
      // Renormalize. Extrapolation amplifies rounding errors, and a sum below 1 would mean that some requests never
      // end.
      const scale = total > 1 || neverCompletesRatio(outcome) === 0 ? 1 / total : 1;
      const [answered = 0, answeredLate = 0, failed = 0, failedLate = 0] = values.map((value) => value * scale);
      return { ...outcome, succeeded: answered, succeededLate: answeredLate, failed, failedLate };
    },
  },
  {
    read: ({ distribution }) => [distribution?.meanMs ?? 0],
    write: (outcome, [meanMs = 0]) => ({
      ...outcome,
      distribution: outcome.distribution && momentPlaceholder(meanMs, outcome.distribution.varianceMs2),
    }),
  },
  {
    read: ({ distribution }) => [distribution?.varianceMs2 ?? 0],
    write: (outcome, [varianceMs2 = 0]) => ({
      ...outcome,
      distribution: outcome.distribution && momentPlaceholder(outcome.distribution.meanMs, varianceMs2),
    }),
  },
  {
    read: ({ failureDistribution }) => [failureDistribution?.meanMs ?? 0],
    write: (outcome, [meanMs = 0]) => ({
      ...outcome,
      failureDistribution: outcome.failureDistribution && constantDistribution(meanMs),
    }),
  },
];

interface Stage {
  readonly group: Group;
  /** Number of values per request handler. */
  readonly width: number;
  /** Stored as complex numbers, as `AitkenExtrapolation` requires. The imaginary parts stay 0. */
  readonly values: Float64Array;
  readonly aitken: AitkenExtrapolation;
}

/** Speeds up convergence for a call loop in which each pass causes almost one more pass. */
export class LoopExtrapolation {
  private readonly members: readonly number[];
  private readonly stages: readonly Stage[];

  constructor(members: readonly number[]) {
    this.members = members;
    this.stages = groups.map((group) => {
      const width = group.read(instantSuccess).length;
      const size = members.length * width;
      return { group, width, values: new Float64Array(2 * size), aitken: new AitkenExtrapolation(size) };
    });
  }

  /** Call this after each iteration. It replaces the loop's results with their final values if it can predict them. */
  improve(routines: (Outcome | undefined)[]): void {
    for (const { group, width, values, aitken } of this.stages) {
      let offset = 0;
      for (const member of this.members)
        for (const value of group.read(routines[member] ?? instantSuccess)) values[2 * offset++] = value;
      if (!aitken.improve(values)) continue;
      for (const [index, member] of this.members.entries()) {
        const limit: number[] = [];
        for (let column = 0; column < width; column++)
          limit.push(Math.max(0, values[2 * (index * width + column)] ?? 0));
        routines[member] = group.write(routines[member] ?? instantSuccess, limit);
      }
      for (const stage of this.stages) stage.aitken.reset();
      return;
    }
  }
}
