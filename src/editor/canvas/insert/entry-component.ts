import type { Design } from "#src/core/design/document.ts";
import { appendTo, idsOf, maxBy } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { isCallable } from "#src/editor/shared/components/node-creation.ts";

/**
 * Returns the component that a new client should call: among those that nothing calls, the one that reaches the most
 * others. Returns null if the design has nothing to call.
 */
export function findEntryComponent({ nodes, edges }: Design): string | null {
  const callees = new Map<string, string[]>();
  const called = new Set<string>();
  for (const { source, target, drawnOnly } of edges.values()) {
    if (drawnOnly === true) continue;
    appendTo(callees, source, target);
    called.add(target);
  }
  const callable = idsOf([...nodes.values()].filter(({ kind }) => isCallable(kind)));
  // In a call cycle, every component has a caller.
  const candidates = callable.some((id) => !called.has(id)) ? callable.filter((id) => !called.has(id)) : callable;
  return maxBy(candidates, (id) => reachableFrom([id], (caller) => callees.get(caller)).size) ?? null;
}
