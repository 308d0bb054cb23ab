/**
 * Fraction of keys that move if a node is added under `hash mod N`: N/(N + 1). Exact for uniform hashes, because only N
 * of every N(N + 1) consecutive integers have the same remainder modulo N and N + 1.
 * @param nodes N, the node count before the change, an integer of 1 or more
 */
export function movedByModulo(nodes: number): number {
  return nodes / (nodes + 1);
}

/** Mean fraction of keys that move if a node joins a consistent hash ring of N: 1/(N + 1) (Karger et al. 1997). */
export function movedOnRing(nodes: number): number {
  return 1 / (nodes + 1);
}

/**
 * Load imbalance on a hash ring, as the coefficient of variation of a node's fraction: √((N − 1)/(Nv + 1)), or about
 * 1/√v for large N. With uniformly placed virtual nodes, the fraction has the distribution Beta(v, v(N − 1)).
 * @param nodes N, an integer of 1 or more
 * @param virtualNodes v per node, an integer of 1 or more
 */
export function ringLoadVariation(nodes: number, virtualNodes: number): number {
  return Math.sqrt((nodes - 1) / (nodes * virtualNodes + 1));
}
