import { required } from "#src/core/util/required.ts";
import { type GridGraph, type GridItem, groupsOf, isCard, type Twins } from "./grid-graph.ts";

/** Pairs each group with the previous sibling that has the same types of members. */
export function findTwins(graph: GridGraph): readonly Twins[] {
  const sets = Map.groupBy(groupsOf(graph).toReversed(), (group) => group.node.parent + signatureOf(group));
  return [...sets.values()].flatMap((groups) => pairUp(groups.slice(0, -1), groups.slice(1)));
}

function pairUp(firsts: readonly GridItem[], seconds: readonly GridItem[]): readonly Twins[] {
  return firsts.map((first, index) => {
    const second = required(seconds[index], "a twin");
    const children = pairUp(sortedChildren(first), sortedChildren(second));
    return { first, second, members: children.flatMap((child) => [child, ...child.members]) };
  });
}

function sortedChildren({ children }: GridItem): readonly GridItem[] {
  return children.toSorted((one, other) => signatureOf(one).localeCompare(signatureOf(other), "en"));
}

function signatureOf(item: GridItem): string {
  const { kind, size } = item.node;
  if (!isCard(item)) return `${kind}(${item.children.map(signatureOf).sort()})`;
  // Cards of one type differ only in how they call each other.
  const peers = item.callees.filter(({ node, parent }) => node.kind === kind && parent === item.parent);
  return JSON.stringify([kind, size, peers.length]);
}
