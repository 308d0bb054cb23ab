import { falseNode, trueNode } from "./decision-node-table.ts";
import type { CutSets } from "./minimal-cut-sets.ts";

/**
 * The search alternates between equally probable paths, so that tied failure combinations come out in component order.
 * That takes 2ⁿ steps for n tied choices, so after this many paths, it switches to depth-first.
 */
const MAX_TIED_PATHS = 10_000;

interface ProbableCutSet {
  readonly levels: readonly number[];
  readonly probability: number;
}

/** A partly built combination of component failures in the search for likely outages. */
interface SearchPath {
  readonly node: number;
  readonly chosen: ChosenLevel | null;
  /** Probability that all components chosen so far are down. */
  readonly probability: number;
  /** Probability of the most likely outage-causing combination of failures that extends this search path. */
  readonly best: number;
  readonly sequenceNumber: number;
}

interface ChosenLevel {
  readonly level: number;
  readonly previous: ChosenLevel | null;
}

/**
 * Yields the failure combinations that cause an outage (cut sets), most probable first, with ties in component order.
 * Uses best-first search with exact bounds, so no step is wasted.
 */
export function* mostProbableFirst(
  { table, root }: CutSets,
  levelProbabilities: Float64Array,
): Generator<ProbableCutSet, void> {
  const largest = new Float64Array(Math.max(root, trueNode) + 1);
  largest[trueNode] = 1;
  for (const node of table.reachableFrom(root)) {
    const withLevel = (levelProbabilities[table.level(node)] ?? 0) * (largest[table.high(node)] ?? 0);
    largest[node] = Math.max(withLevel, largest[table.low(node)] ?? 0);
  }
  const frontier = new PathHeap();
  let sequenceNumber = 0;
  const enqueue = (node: number, chosen: ChosenLevel | null, probability: number): void => {
    if (node !== falseNode)
      frontier.push({
        node,
        chosen,
        probability,
        best: probability * (largest[node] ?? 0),
        sequenceNumber: sequenceNumber++,
      });
  };
  enqueue(root, null, 1);
  for (let next = frontier.pop(); next !== undefined; next = frontier.pop()) {
    let { node, chosen, probability } = next;
    // Follow the branch that leads to the more probable outage, and enqueue the other.
    while (node > trueNode) {
      const level = table.level(node);
      const levelProbability = levelProbabilities[level] ?? 0;
      const high = table.high(node);
      if (levelProbability * (largest[high] ?? 0) >= (largest[node] ?? 0)) {
        enqueue(table.low(node), chosen, probability);
        chosen = { level, previous: chosen };
        probability *= levelProbability;
        const shouldDefer = sequenceNumber < MAX_TIED_PATHS;
        if (shouldDefer) enqueue(high, chosen, probability);
        node = shouldDefer ? falseNode : high;
      } else {
        enqueue(high, { level, previous: chosen }, probability * levelProbability);
        node = table.low(node);
      }
    }
    if (node === trueNode) yield { levels: levelsOf(chosen), probability };
  }
}

function levelsOf(chosen: ChosenLevel | null): readonly number[] {
  const levels: number[] = [];
  for (let link = chosen; link !== null; link = link.previous) levels.push(link.level);
  return levels.reverse();
}

/** A heap of search paths with the most probable outage first. Ties go by creation order. */
class PathHeap {
  private readonly paths: SearchPath[] = [];

  push(path: SearchPath): void {
    let index = this.paths.push(path) - 1;
    while (index > 0) {
      const parentIndex = (index - 1) >> 1;
      const parent = this.paths[parentIndex];
      if (parent === undefined || !isBefore(path, parent)) break;
      this.paths[index] = parent;
      index = parentIndex;
    }
    this.paths[index] = path;
  }

  pop(): SearchPath | undefined {
    const first = this.paths[0];
    const last = this.paths.pop();
    if (first === undefined || last === undefined || first === last) return first;
    let index = 0;
    for (;;) {
      let childIndex = index * 2 + 1;
      let child = this.paths[childIndex];
      if (child === undefined) break;
      const other = this.paths[childIndex + 1];
      if (other !== undefined && isBefore(other, child)) {
        childIndex += 1;
        child = other;
      }
      if (!isBefore(child, last)) break;
      this.paths[index] = child;
      index = childIndex;
    }
    this.paths[index] = last;
    return first;
  }
}

function isBefore(first: SearchPath, second: SearchPath): boolean {
  return first.best !== second.best ? first.best > second.best : first.sequenceNumber < second.sequenceNumber;
}
