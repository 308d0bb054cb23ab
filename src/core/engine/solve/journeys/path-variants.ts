import { composeDistribution } from "#src/core/engine/latency/distribution-cache.ts";
import { distributionFromPieces } from "#src/core/engine/latency/distribution-pieces.ts";
import { sequence } from "#src/core/engine/latency/sequence.ts";
import type { LatencyDistribution } from "#src/core/engine/model/latency-distribution.ts";
import { appendTo, sumBy } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { once } from "#src/core/util/once.ts";
import { spend } from "#src/core/util/work-budget.ts";
import { mixWeighted } from "../outcome.ts";

/**
 * One path through a request handler: its nodes in order, its fraction of successful requests, and its lazily computed
 * latency.
 */
export interface PathVariant {
  readonly fraction: number;
  readonly nodes: readonly number[];
  readonly distribution: () => LatencyDistribution | null;
  /** True if this variant aggregates all unlisted paths. `nodes` is then their common prefix. */
  readonly isRest: boolean;
}

/** If the list must be truncated, paths below this fraction are also aggregated. */
const MIN_FRACTION = 1e-6;
/**
 * The combined latency of unlisted paths keeps at most this many distinct fixed delays, which keeps later sums cheap.
 */
const MAX_REST_SHIFTS = 8;
/** Compute cost of creating and sorting one path, charged against the solver's work budget. */
const STEPS_PER_VARIANT = 300;
/** The `sharpness` that a low-resolution distribution always resolves. */
const LOW_SHARPNESS = 8;
const noNodes: readonly number[] = [];

/**
 * Merges paths with the same nodes, normalizes their fractions, and sorts them most frequent first. Beyond `maxCount`,
 * the last entry aggregates the rest. Truncating after every step is safe, because the most frequent paths consist of
 * the most frequent subpaths.
 */
export function normalizeVariants(variants: readonly PathVariant[], maxCount: number): readonly PathVariant[] {
  const [only] = variants;
  if (only !== undefined && variants.length === 1 && only.fraction > 0)
    return only.fraction === 1 ? variants : [{ ...only, fraction: 1 }];
  const groups = new Map<string, PathVariant[]>();
  const rest: PathVariant[] = [];
  let total = 0;
  for (const variant of variants) {
    if (!(variant.fraction > 0)) continue;
    total += variant.fraction;
    if (variant.isRest) {
      rest.push(variant);
      continue;
    }
    const key = keyOf(variant.nodes);
    appendTo(groups, key, variant);
  }
  const merged = [...groups.values()].map((group) => mergeVariants(group, group[0]?.nodes ?? []));
  merged.sort((a, b) => b.fraction - a.fraction);
  const pruned = merged.length > maxCount || rest.length > 0 ? withRest(merged, rest, maxCount, total) : merged;
  return total === 1 ? pruned : pruned.map((variant) => ({ ...variant, fraction: variant.fraction / total }));
}

function withRest(
  merged: readonly PathVariant[],
  rest: readonly PathVariant[],
  maxCount: number,
  total: number,
): readonly PathVariant[] {
  const frequent = merged.slice(0, maxCount - 1).filter(({ fraction }) => fraction >= MIN_FRACTION * total);
  return [...frequent, foldRest([...merged.slice(frequent.length), ...rest])];
}

/** Returns a map key for a node list. A long list uses two hashes and its length, so collisions are negligible. */
function keyOf(nodes: readonly number[]): string {
  if (nodes.length < 8) return nodes.join(",");
  let first = 0;
  let second = 0x9e3779b9;
  for (const node of nodes) {
    first = Math.imul(first ^ (node + 1), 0x01000193);
    second = Math.imul(second ^ (node + 1), 0x85ebca6b);
    second ^= second >>> 13;
  }
  return `${first} ${second} ${nodes.length}`;
}

function foldRest(rest: readonly PathVariant[]): PathVariant {
  const [first] = rest;
  let common = first?.nodes.length ?? 0;
  for (const { nodes } of rest) {
    let same = 0;
    while (same < common && nodes[same] === first?.nodes[same]) same++;
    common = same;
  }
  const [only] = rest;
  if (only !== undefined && rest.length === 1) return { ...only, isRest: true };
  const merged = mergeVariants(rest, first?.nodes.slice(0, common) ?? []);
  const distribution = once(() => {
    const whole = merged.distribution();
    if (whole === null || whole.pieces.length <= MAX_REST_SHIFTS) return whole;
    return composeDistribution("rest", [whole], () =>
      distributionFromPieces(
        whole.pieces.map((piece) => ({ weight: 1, piece })),
        MAX_REST_SHIFTS,
      ),
    );
  });
  return { ...merged, distribution, isRest: true };
}

function mergeVariants(group: readonly PathVariant[], nodes: readonly number[]): PathVariant {
  const [only] = group;
  if (only !== undefined && group.length === 1) return { ...only, nodes };
  return {
    fraction: sumBy(group, ({ fraction }) => fraction),
    nodes,
    distribution: once(() => {
      const terms = group.map(({ fraction, distribution }) => ({ weight: fraction, distribution: distribution() }));
      return terms.some(({ distribution }) => distribution === null) ? null : mixWeighted(terms);
    }),
    isRest: false,
  };
}

/** Joins subpaths end to end. Nodes after an aggregate (`isRest`) subpath aren't listed. */
export function chainVariants(path: readonly PathVariant[]): PathVariant {
  const [only] = path;
  if (only !== undefined && path.length === 1) return only;
  const rest = path.findIndex(({ isRest }) => isRest);
  const listed = rest < 0 ? path : path.slice(0, rest + 1);
  spend(listed.reduce((steps, { nodes }) => steps + nodes.length, STEPS_PER_VARIANT));
  return {
    fraction: path.reduce((product, { fraction }) => product * fraction, 1),
    nodes: noNodes.concat(...listed.map(({ nodes }) => nodes)),
    distribution: once(() => {
      const distributions: LatencyDistribution[] = [];
      for (const { distribution } of path) {
        const value = distribution();
        if (value === null) return null;
        distributions.push(value);
      }
      return sequence(distributions);
    }),
    isRest: rest >= 0,
  };
}

/**
 * Returns the same distribution, but inverted only finely enough for the overall width of each piece, instead of for
 * the narrowest case within it. Constant delays, the mean, and the variance stay exact.
 */
export function atLowResolution(distribution: LatencyDistribution | null): LatencyDistribution | null {
  if (distribution === null || distribution.pieces.every(({ sharpness }) => sharpness <= LOW_SHARPNESS))
    return distribution;
  return composeDistribution("low", [distribution], () => ({
    meanMs: distribution.meanMs,
    varianceMs2: distribution.varianceMs2,
    pieces: distribution.pieces.map((piece) => {
      const overall = piece.smoothMeanMs / Math.sqrt(piece.smoothVarianceMs2) || 0;
      return { ...piece, sharpness: clamp(overall, LOW_SHARPNESS, piece.sharpness) };
    }),
  }));
}

export function scaleVariants(variants: readonly PathVariant[], weight: number): readonly PathVariant[] {
  return variants.map((variant) => ({ ...variant, fraction: variant.fraction * weight }));
}
