import type { DistributionPiece, LatencyDistribution } from "../model/latency-distribution.ts";
import { atomPiece, distributionFromPieces } from "./distribution-pieces.ts";
import { appendPanels, integralsOfTail, type Panel, tailOnPanels } from "./tail-grid.ts";
import { panelsTransform } from "./tail-grid-transform.ts";
import type { LimitSide } from "./tail-sampler.ts";

/** Parts of the distribution with less probability than this are treated as rounding error. */
const MIN_PROBABILITY = 1e-13;
/** Jumps or bends in the distribution count as one if their times are within this relative tolerance. */
const BREAKPOINT_TOLERANCE = 1e-12;
/**
 * Minimum `sharpness`, which sets how many terms numerical inversion uses. The result's density has sharp bends, so it
 * needs more terms than its inputs.
 */
const MIN_SHARPNESS = 4;

interface TailDescription {
  /** Times at which P(latency > t) can jump or bend sharply, in any order. */
  readonly breaksMs: readonly number[];
  /** Time after which P(latency > t) is 0 or negligible. */
  readonly endMs: number;
  /** Whether `endMs` is a hard upper bound. */
  readonly isBounded?: boolean;
  /** Expected mean / standard deviation of the latency's random part (see `DistributionPiece.sharpness`). */
  readonly sharpness: number;
  /** Returns P(latency > ms), or P(latency ≥ ms) if `side` is "before". */
  readonly sample: (ms: number, side: LimitSide) => number;
}

/**
 * Builds a distribution from its tail function, P(latency > t). Each jump becomes a constant latency. The rest is
 * interpolated on an adaptive grid, which gives formulas for the tail and its exact Laplace transform.
 *
 * A sharp bend, such as from a branch that starts later, is exact in this distribution. In a sum with other latencies,
 * it's blurred by about 1e-3 of the jump in density.
 */
export function distributionFromTail(description: TailDescription): LatencyDistribution {
  const { endMs, sample } = description;
  const breakpoints = mergeBreakpoints(description.breaksMs.filter((ms) => ms <= endMs));
  const jumps = breakpoints.map(({ firstMs, lastMs }) => sample(firstMs, "before") - sample(lastMs, "after"));
  const pieces: DistributionPiece[] = [];
  for (const [i, breakpoint] of breakpoints.entries()) {
    const jump = jumps[i] ?? 0;
    if (jump > MIN_PROBABILITY) pieces.push(atomPiece(breakpoint.lastMs, jump));
  }
  const smooth = smoothPiece(description, breakpoints, jumps);
  if (smooth !== null) pieces.push(smooth);
  const total = pieces.reduce((sum, { atom, smoothMass }) => sum + atom + smoothMass, 0);
  if (!(Math.abs(total - 1) < 1e-6)) throw new Error(`distributionFromTail: total probability is ${total}, not 1`);
  return distributionFromPieces(pieces.map((piece) => ({ weight: 1, piece })));
}

interface Breakpoint {
  readonly firstMs: number;
  readonly lastMs: number;
}

function mergeBreakpoints(timesMs: readonly number[]): readonly Breakpoint[] {
  const breakpoints: Breakpoint[] = [];
  for (const ms of [...timesMs].sort((a, b) => a - b)) {
    const last = breakpoints.at(-1);
    if (last !== undefined && ms - last.firstMs <= BREAKPOINT_TOLERANCE * ms)
      breakpoints[breakpoints.length - 1] = { ...last, lastMs: ms };
    else breakpoints.push({ firstMs: ms, lastMs: ms });
  }
  return breakpoints;
}

function smoothPiece(
  { endMs, isBounded = false, sample, sharpness }: TailDescription,
  breakpoints: readonly Breakpoint[],
  jumps: readonly number[],
): DistributionPiece | null {
  let atomsLater = jumps.reduce((sum, jump) => sum + Math.max(0, jump), 0);
  let shiftMs = 0;
  let smoothMass = 0;
  const panels: Panel[] = [];
  for (const [i, { lastMs: fromMs }] of breakpoints.entries()) {
    atomsLater -= Math.max(0, jumps[i] ?? 0);
    const toMs = breakpoints[i + 1]?.firstMs ?? endMs;
    if (toMs <= fromMs) continue;
    const atStart = sample(fromMs, "after");
    const atEnd = sample(toMs, "before");
    const remaining = atStart - atomsLater;
    const decays = atStart - atEnd > MIN_PROBABILITY;
    if (panels.length === 0) {
      if (!decays) continue;
      shiftMs = fromMs;
      smoothMass = remaining;
    } else if (remaining <= MIN_PROBABILITY) {
      break;
    }
    const atoms = atomsLater;
    appendPanels(panels, shiftMs, fromMs, toMs, (ms) => {
      return (ms === fromMs ? atStart : ms === toMs ? atEnd : sample(ms, "after")) - atoms;
    });
  }
  if (panels.length === 0 || smoothMass <= MIN_PROBABILITY) return null;
  const { integral, firstMoment } = integralsOfTail(panels);
  const smoothMeanMs = integral / smoothMass;
  const smoothVarianceMs2 = Math.max(0, (2 * firstMoment) / smoothMass - smoothMeanMs * smoothMeanMs);
  const smoothTail = (ms: number): number => tailOnPanels(panels, ms);
  return {
    shiftMs,
    atom: 0,
    smoothMass,
    smooth: panelsTransform(panels, smoothMass),
    smoothTail,
    smoothMeanMs,
    ...(isBounded && { smoothEndMs: endMs - shiftMs }),
    smoothVarianceMs2,
    sharpness: Math.max(MIN_SHARPNESS, sharpness),
  };
}
