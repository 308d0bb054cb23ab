import type { Design } from "#src/core/design/document.ts";
import { keyBy } from "#src/core/util/collections.ts";
import type { ImportedGraph } from "./imported-graph.ts";
import { maskOf } from "./mask-import-history.ts";
import { formatOrigin, linkedKeysOf, parseOrigin } from "./provenance.ts";

/** Gives the design's components their new keys, so that an update doesn't treat a rename as an addition. */
export function applyMoves(design: Design, { components, moves = [] }: ImportedGraph, mainFile: string): Design {
  if (moves.length === 0) return design;
  const byKey = keyBy(components, (each) => each.key);
  const follow = (key: string, unused = moves): string => {
    const move = unused.find(({ from }) => key.startsWith(from) && /^(?:$|[.[])/.test(key.slice(from.length)));
    if (move === undefined || byKey.has(key)) return key;
    const rest = unused.filter((each) => each !== move);
    return follow(move.to + key.slice(move.from.length), rest);
  };
  const formerKeys = moves.flatMap(({ from, to }) => [
    from,
    ...components.flatMap(({ key }) => (key.startsWith(to) ? from + key.slice(to.length) : [])),
  ]);
  const unmasked = keyBy(formerKeys, maskOf);
  const nodes = new Map(design.nodes);
  for (const [id, node] of nodes) {
    const key = parseOrigin(node)?.key ?? "";
    const moved = byKey.has(key) ? undefined : byKey.get(follow(key));
    const linked = linkedKeysOf(node).map((each) => follow(unmasked.get(String(each)) ?? String(each)));
    const origin = moved && { from: formatOrigin(moved.key, moved.at, mainFile) };
    nodes.set(id, { ...node, ...origin, ...(linked.length > 0 && { imported: { ...node.imported, linked } }) });
  }
  return { ...design, nodes };
}
