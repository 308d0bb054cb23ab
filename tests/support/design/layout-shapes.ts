import type { Design, DesignEdge, DesignNode } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { indexById } from "#src/core/util/collections.ts";
import { type Random, seededRandom } from "#src/core/util/random.ts";
import { range } from "../sample-size.ts";

interface Shape {
  /** Returns the indexes of a component's callers. Indexes that are out of range are ignored. */
  readonly callersOf: (index: number, random: Random, size: number) => readonly number[];
  readonly names?: readonly string[];
  readonly label?: string;
  /** The number of components per group. Every two groups share a region. */
  readonly groupSize?: number;
}

const nearby: Shape["callersOf"] = (index, random) => [index - 1 - random.below(Math.min(6, Math.max(1, index)))];
const tree: Shape["callersOf"] = (index, random) => [index < 3 ? index - 1 : 2 + random.below(index - 2)];

/** Graphs that are hard to fit on a screen. */
export const layoutShapes: Readonly<Record<string, Shape>> = {
  pipeline: { callersOf: (index) => [index - 1] },
  "deep tree": { callersOf: nearby },
  "fan-out": { callersOf: (index) => [Math.min(1, index - 1)] },
  "fan-out with stores": { callersOf: (index) => [index % 2 === 0 ? Math.min(1, index - 1) : index - 1] },
  "many clients": {
    callersOf: (index, _, size) => (index === size - 5 ? range(index) : index > size - 5 ? [size - 5] : []),
  },
  cycles: { callersOf: (index, random, size) => [...nearby(index, random, size), index % 4 === 1 ? index + 4 : -1] },
  mesh: { callersOf: (index, random, size) => range(1 + (index % 2)).flatMap(() => tree(index, random, size)) },
  islands: { callersOf: (index, random) => (random.below(4) === 0 ? [] : [index - 1]) },
  labels: { callersOf: tree, label: "POST /orders" },
  "nested groups": { callersOf: nearby, groupSize: 5 },
  "long names": {
    callersOf: tree,
    names: ["Recommendation service", "Payment reconciliation worker", "Authentication"],
  },
};

/** Returns a design with `size` components and no positions. */
export function shapedDesign(
  { callersOf, names = ["Order service", "Elasticsearch"], label, groupSize }: Shape,
  seed: number,
  size: number,
): Design {
  const random = seededRandom(seed);
  const nodes: DesignNode[] = [];
  const edges: DesignEdge[] = [];
  for (const index of range(size)) {
    const id = `n${index}`;
    const callers = callersOf(index, random, size).filter((caller) => caller >= 0 && caller < size);
    const node = { id, kind: callers.length === 0 ? "client" : "service", name: names[index % names.length] ?? id };
    edges.push(
      ...callers.map((caller) => ({
        id: `n${caller}-${id}`,
        source: `n${caller}`,
        target: id,
        ...(label && { name: label }),
      })),
    );
    if (groupSize === undefined || index === 0) {
      nodes.push(node);
      continue;
    }
    const [zone, region] = [`zone-${Math.ceil(index / groupSize)}`, `region-${Math.ceil(index / groupSize / 2)}`];
    nodes.push(
      { id: region, kind: "region" },
      { id: zone, kind: "availability-zone", parent: region },
      { ...node, parent: zone },
    );
  }
  return { ...emptyDesign(), nodes: indexById(nodes), edges: indexById(edges) };
}
