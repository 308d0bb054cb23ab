import type { DistributionPiece, LatencyDistribution } from "../model/latency-distribution.ts";
import { constantDistribution } from "./basic-distributions.ts";
import { composeDistribution } from "./distribution-cache.ts";
import {
  affectsSharpness,
  atomPiece,
  distributionFromPieces,
  massOf,
  shiftPiece,
  type WeightedPiece,
} from "./distribution-pieces.ts";
import { uncachedProduct } from "./laplace-transform.ts";

/**
 * Adding two latency distributions combines every pair of their pieces. Above this many pairs, some pieces are merged
 * first.
 */
const MAX_PAIRS = 256;

/** Returns the sum of independent latencies, or 0 for an empty list. Constant delays remain exact. */
export function sequence(distributions: readonly LatencyDistribution[]): LatencyDistribution {
  const first = distributions[0];
  if (first === undefined) return constantDistribution(0);
  if (distributions.length === 1) return first;
  return composeDistribution("+", distributions, convolveAll);
}

function convolveAll(distributions: readonly LatencyDistribution[]): LatencyDistribution {
  const single: DistributionPiece[] = [];
  const branching: LatencyDistribution[] = [];
  for (const distribution of distributions) {
    const piece = distribution.pieces[0];
    if (distribution.pieces.length === 1 && piece !== undefined) single.push(piece);
    else branching.push(distribution);
  }
  let sum: LatencyDistribution = distributionFromPieces([{ weight: 1, piece: convolvePieces(single) }]);
  for (const distribution of branching) sum = convolvePair(sum, distribution);
  return sum;
}

function convolvePair(a: LatencyDistribution, b: LatencyDistribution): LatencyDistribution {
  const few = a.pieces.length <= b.pieces.length ? a : b;
  const many = few === a ? b : a;
  const maxPerOperand = Math.floor(Math.sqrt(MAX_PAIRS));
  const fewer = compact(few, maxPerOperand);
  const more = compact(many, Math.floor(MAX_PAIRS / fewer.pieces.length));
  const pairs: WeightedPiece[] = [];
  for (const x of fewer.pieces) for (const y of more.pieces) pairs.push({ weight: 1, piece: convolvePieces([x, y]) });
  return distributionFromPieces(pairs);
}

function compact(distribution: LatencyDistribution, maxPieces: number): LatencyDistribution {
  if (distribution.pieces.length <= maxPieces) return distribution;
  return distributionFromPieces(
    distribution.pieces.map((piece) => ({ weight: 1, piece })),
    maxPieces,
  );
}

/**
 * Returns the sum of independent latency pieces. Their probabilities multiply, as do their probabilities of adding no
 * random delay (`atom`).
 */
function convolvePieces(pieces: readonly DistributionPiece[]): DistributionPiece {
  const continuous = pieces.filter((piece) => piece.smooth !== null);
  const shiftMs = pieces.reduce((sum, piece) => sum + piece.shiftMs, 0);
  const scale = pieces.reduce((product, piece) => (piece.smooth === null ? product * piece.atom : product), 1);
  const only = continuous[0];
  if (only === undefined) return atomPiece(shiftMs, scale);
  if (continuous.length === 1 && scale === 1) return shiftPiece(only, shiftMs, only.smooth);

  let atom = scale;
  let smoothMass = 0;
  let meanMs = 0;
  let varianceMs2 = 0;
  let sharpness = 0;
  for (const piece of continuous) {
    const mass = smoothMass * massOf(piece) + atom * piece.smoothMass;
    // The sum is random (not constant) if both latencies are, only the first is, or only the second is.
    const both = mass === 0 ? 0 : (smoothMass * piece.smoothMass) / mass;
    const firstOnly = mass === 0 ? 0 : (smoothMass * piece.atom) / mass;
    const secondOnly = mass === 0 ? 0 : (atom * piece.smoothMass) / mass;
    const mean = both * (meanMs + piece.smoothMeanMs) + firstOnly * meanMs + secondOnly * piece.smoothMeanMs;
    varianceMs2 =
      both * (varianceMs2 + piece.smoothVarianceMs2 + (meanMs + piece.smoothMeanMs - mean) ** 2) +
      firstOnly * (varianceMs2 + (meanMs - mean) ** 2) +
      secondOnly * (piece.smoothVarianceMs2 + (piece.smoothMeanMs - mean) ** 2);
    meanMs = mean;
    smoothMass = mass;
    atom *= piece.atom;
    if (affectsSharpness(piece)) sharpness = Math.hypot(sharpness, piece.sharpness);
  }
  const tail = continuous.length === 1 ? only.smoothTail : undefined;
  const endMs = continuous.reduce((end, piece) => end + (piece.smoothEndMs ?? Number.POSITIVE_INFINITY), 0);
  return {
    shiftMs,
    atom,
    smoothMass,
    smooth: uncachedProduct(pieces),
    smoothMeanMs: meanMs,
    smoothVarianceMs2: varianceMs2,
    sharpness,
    smoothEndMs: endMs < Number.POSITIVE_INFINITY ? endMs : undefined,
    smoothTail: tail === undefined ? undefined : (ms) => scale * tail(ms),
  };
}
