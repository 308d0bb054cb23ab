import type { LatencyDistribution } from "../model/latency-distribution.ts";
import { constantDistribution } from "./basic-distributions.ts";
import { composeDistribution } from "./distribution-cache.ts";
import { distributionFromPieces } from "./distribution-pieces.ts";
import { powerTransform } from "./laplace-transform.ts";
import { mixture } from "./mixture.ts";
import { sequence } from "./sequence.ts";

/** Tolerance for treating a mean call count as an integer. */
const INTEGER_TOLERANCE = 1e-9;

/**
 * Total latency of independent sequential calls.
 * @param meanCalls 0 or more. The fractional digits give the probability of one extra call.
 */
export function repeat(meanCalls: number, distribution: LatencyDistribution): LatencyDistribution {
  if (!(meanCalls >= 0 && meanCalls <= Number.MAX_SAFE_INTEGER))
    throw new RangeError(`repeat: invalid call count ${meanCalls}`);
  return meanCalls === 1
    ? distribution
    : composeDistribution("*", [distribution], () => repeatedDistribution(meanCalls, distribution), [meanCalls]);
}

function repeatedDistribution(meanCalls: number, distribution: LatencyDistribution): LatencyDistribution {
  const nearest = Math.round(meanCalls);
  if (Math.abs(meanCalls - nearest) <= INTEGER_TOLERANCE) return convolutionPower(nearest, distribution);
  const whole = Math.floor(meanCalls);
  const oneMore = mixture([
    { probability: meanCalls - whole, distribution },
    { probability: 1 - (meanCalls - whole), distribution: constantDistribution(0) },
  ]);
  return whole === 0 ? oneMore : sequence([convolutionPower(whole, distribution), oneMore]);
}

function convolutionPower(count: number, distribution: LatencyDistribution): LatencyDistribution {
  if (count === 0) return constantDistribution(0);
  if (count === 1) return distribution;
  const [piece] = distribution.pieces;
  if (distribution.pieces.length > 1 || piece === undefined) {
    const half = convolutionPower(Math.floor(count / 2), distribution);
    return sequence(count % 2 === 1 ? [half, half, distribution] : [half, half]);
  }
  const shiftMs = count * piece.shiftMs;
  if (piece.smooth === null) return constantDistribution(shiftMs);
  // Cap the probability at 1, because rounding error can push it higher.
  const smoothMass = -Math.expm1(count * Math.log1p(-Math.min(1, piece.smoothMass)));
  const meanOfOne = piece.smoothMass * piece.smoothMeanMs;
  const varianceOfOne =
    piece.smoothMass * (piece.smoothVarianceMs2 + (1 - piece.smoothMass) * piece.smoothMeanMs * piece.smoothMeanMs);
  const smoothMeanMs = (count * meanOfOne) / smoothMass;
  const secondMoment = count * varianceOfOne + (count * meanOfOne) ** 2;
  return distributionFromPieces([
    {
      weight: 1,
      piece: {
        shiftMs,
        atom: piece.atom === 0 ? 0 : 1 - smoothMass,
        smoothMass: piece.atom === 0 ? 1 : smoothMass,
        smooth: powerTransform(piece, count),
        smoothMeanMs,
        ...(piece.smoothEndMs !== undefined && { smoothEndMs: count * piece.smoothEndMs }),
        smoothVarianceMs2:
          piece.atom === 0 ? count * varianceOfOne : secondMoment / smoothMass - smoothMeanMs * smoothMeanMs,
        sharpness: Math.sqrt(count) * piece.sharpness,
      },
    },
  ]);
}
