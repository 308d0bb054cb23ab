import { falseNode, type NodeTable, trueNode } from "./decision-node-table.ts";

/**
 * Reorders the components' probabilities to match the decision diagram's variable order. Throws if one is missing or
 * outside [0, 1].
 */
export function probabilitiesByLevel(
  order: readonly number[],
  probabilityOf: (component: number) => number | undefined,
): Float64Array {
  return Float64Array.from(order, (component) => {
    const probability = probabilityOf(component);
    if (probability === undefined || !(probability >= 0 && probability <= 1))
      throw new Error(`No probability for component ${component}`);
    return probability;
  });
}

/**
 * Probability that each decision diagram node under `root` is true: q · P(high) + (1 − q) · P(low), where q is its
 * variable's probability (Rauzy 1993). All terms are positive, so the relative error is about 10⁻¹⁶ times the number of
 * variables.
 */
export function nodeProbabilities(
  table: NodeTable,
  root: number,
  levelProbabilities: Float64Array,
  reached: Int32Array = table.reachableFrom(root),
): Float64Array {
  const probabilities = new Float64Array(Math.max(root, trueNode) + 1);
  probabilities[trueNode] = 1;
  for (const node of reached) {
    const probability = levelProbabilities[table.level(node)] ?? 0;
    const high = probabilities[table.high(node)] ?? 0;
    const low = probabilities[table.low(node)] ?? 0;
    probabilities[node] = probability * high + (1 - probability) * low;
  }
  return probabilities;
}

/**
 * Computes in one pass how much each component matters: P(root | its variable true) − P(root | false) (Birnbaum
 * importance). It's the sum over the variable's nodes of P(reaching the node) · (P(high) − P(low)).
 */
export function birnbaumImportances(
  table: NodeTable,
  root: number,
  levelProbabilities: Float64Array,
  probabilities: Float64Array,
  reached: Int32Array = table.reachableFrom(root),
): Float64Array {
  const importance = new Float64Array(levelProbabilities.length);
  if (root <= trueNode) return importance;
  const reachProbability = new Float64Array(root + 1);
  reachProbability[root] = 1;
  for (let index = reached.length - 1; index >= 0; index--) {
    const node = reached[index] ?? falseNode;
    const level = table.level(node);
    const [low, high] = [table.low(node), table.high(node)];
    const mass = reachProbability[node] ?? 0;
    const probability = levelProbabilities[level] ?? 0;
    importance[level] = (importance[level] ?? 0) + mass * ((probabilities[high] ?? 0) - (probabilities[low] ?? 0));
    reachProbability[high] = (reachProbability[high] ?? 0) + mass * probability;
    reachProbability[low] = (reachProbability[low] ?? 0) + mass * (1 - probability);
  }
  return importance;
}
