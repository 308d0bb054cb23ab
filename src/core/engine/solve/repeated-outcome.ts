import { splitCalls } from "../flow/program-flow.ts";
import { repeat } from "../latency/repeat.ts";
import type { LatencyDistribution } from "../model/latency-distribution.ts";
import {
  failureRatio,
  inSequence,
  instantSuccess,
  mixWeighted,
  type Outcome,
  oneOf,
  successAfter,
  sumDistributions,
  type WeightedDistribution,
} from "./outcome.ts";

/** Later calls are left out of the failure latency once the probability of failing at one is below this value. */
const NEGLIGIBLE = 1e-12;

/** Composes `meanCalls` sequential calls, stopping at the first failure. */
export function repeatedOutcome(meanCalls: number, single: Outcome): Outcome {
  const { whole, extra } = splitCalls(meanCalls);
  if (single.succeeded === 1 && single.distribution !== null)
    return successAfter(repeat(meanCalls, single.distribution));
  const outcomes: Outcome[] = [];
  if (whole > 0) outcomes.push(repeatExactly(whole, single));
  if (extra > 0) {
    outcomes.push(
      oneOf([
        { probability: extra, outcome: single },
        { probability: 1 - extra, outcome: instantSuccess },
      ]),
    );
  }
  return inSequence(outcomes);
}

function repeatExactly(count: number, single: Outcome): Outcome {
  if (count === 1) return single;
  const { succeeded, distribution } = single;
  const successProbability = succeeded + single.succeededLate;
  const failures: WeightedDistribution[] = [];
  let failed = 0;
  let reached = 1;
  for (let index = 0; index < count && reached * single.failed > NEGLIGIBLE; index++) {
    const elapsed: LatencyDistribution | null =
      index === 0 || distribution === null ? null : repeat(index, distribution);
    failures.push({
      weight: reached * single.failed,
      distribution: index === 0 ? single.failureDistribution : sumDistributions(elapsed, single.failureDistribution),
    });
    failed += reached * single.failed;
    reached *= succeeded;
  }
  // Expected number of calls that start. Call i starts with probability successProbabilityⁱ.
  const starts = successProbability === 1 ? count : (1 - successProbability ** count) / (1 - successProbability);
  return {
    succeeded: succeeded ** count,
    distribution: distribution === null ? null : repeat(count, distribution),
    succeededLate: Math.max(0, successProbability ** count - succeeded ** count),
    failed,
    failureDistribution: mixWeighted(failures),
    failedLate: Math.max(0, starts * failureRatio(single) - failed),
  };
}
