import type {
  ComplexVector,
  DistributionPiece,
  LatencyDistribution,
  Transform,
} from "../model/latency-distribution.ts";
import { composeDistribution } from "./distribution-cache.ts";

/** Multiplies a latency by `factor` (0 or more). */
export function scaleDistribution(distribution: LatencyDistribution, factor: number): LatencyDistribution {
  if (factor === 1) return distribution;
  const scaled = () => ({
    meanMs: distribution.meanMs * factor,
    varianceMs2: distribution.varianceMs2 * factor * factor,
    pieces: distribution.pieces.map((piece) => scaledPiece(piece, factor)),
  });
  return composeDistribution("s", [distribution], scaled, [factor]);
}

function scaledPiece(piece: DistributionPiece, factor: number): DistributionPiece {
  const { smooth, smoothTail, smoothEndMs } = piece;
  return {
    ...piece,
    shiftMs: piece.shiftMs * factor,
    smoothMeanMs: piece.smoothMeanMs * factor,
    smoothVarianceMs2: piece.smoothVarianceMs2 * factor * factor,
    smooth: smooth === null ? null : scaledTransform(smooth, factor),
    ...(smoothTail !== undefined && { smoothTail: (ms: number) => smoothTail(ms / factor) }),
    ...(smoothEndMs !== undefined && { smoothEndMs: smoothEndMs * factor }),
  };
}

/**
 * Returns the Laplace transform of a latency multiplied by `factor`: s → smooth(factor·s). Caches the latest result.
 */
function scaledTransform(smooth: Transform, factor: number): Transform {
  let lastPoints: ComplexVector | null = null;
  let values: ComplexVector | null = null;
  return (points) => {
    if (values === null || points !== lastPoints) {
      const { re, im } = smooth({ re: points.re.map((x) => x * factor), im: points.im.map((y) => y * factor) });
      // Copy the result, because the underlying transform can reuse its arrays.
      values = { re: re.slice(), im: im.slice() };
      lastPoints = points;
    }
    return values;
  };
}
