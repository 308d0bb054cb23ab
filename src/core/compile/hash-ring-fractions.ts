/**
 * Returns each instance's fraction of a consistent hash ring with `virtualNodes` points per instance (Karger et al.
 * 1997). The node's name seeds the ring, so the result is deterministic. For n instances with v points each, a
 * fraction's standard deviation is √((n − 1)/(n·v + 1)) of its mean (beta distribution).
 *
 * With weights, the same total number of points is divided proportionally.
 */
export function hashRingFractions(
  name: string,
  instances: number,
  virtualNodes: number,
  weights: readonly number[] | null = null,
): readonly number[] {
  const total = weights?.reduce((sum, weight) => sum + weight, 0) ?? 0;
  const points: { readonly position: number; readonly instance: number }[] = [];
  for (let instance = 0; instance < instances; instance++) {
    const fraction = weights === null || total === 0 ? 1 / instances : (weights[instance] ?? 0) / total;
    const pointCount = Math.round(virtualNodes * instances * fraction);
    for (let virtual = 0; virtual < pointCount; virtual++)
      points.push({ position: ringPosition(`${name}#${instance}#${virtual}`), instance });
  }
  points.sort((first, second) => first.position - second.position);
  const fractions = new Array<number>(instances).fill(0);
  let previous = (points.at(-1)?.position ?? 0) - 1;
  for (const point of points) {
    fractions[point.instance] = (fractions[point.instance] ?? 0) + point.position - previous;
    previous = point.position;
  }
  return fractions;
}

/** Hashes text to [0, 1) with FNV-1a, then the 32-bit MurmurHash3 finalizer, which spreads similar names apart. */
function ringPosition(text: string): number {
  let hash = 0x811c9dc5;
  for (let index = 0; index < text.length; index++) hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193);
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return ((hash ^ (hash >>> 16)) >>> 0) / 2 ** 32;
}
