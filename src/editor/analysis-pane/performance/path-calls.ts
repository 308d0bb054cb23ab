import type { Design } from "#src/core/design/document.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";

export interface PathCall {
  readonly caller: string;
  readonly callee: string;
  readonly edge: string;
}

/**
 * Returns the distinct calls of each path. A path lists its nodes in the order visited, so a node's caller is the
 * innermost unfinished node that has a connection to it, which is often not the node listed before it.
 */
export function findPathCalls(design: Design, paths: readonly (readonly string[])[]): readonly (readonly PathCall[])[] {
  const edgeIds = new Map<string, string>();
  for (const { id, source, target, drawnOnly } of design.edges.values()) {
    if (drawnOnly !== true) edgeIds.set(`${source} ${target}`, id);
  }
  const edgeBetween = (caller: string, callee: string) => edgeIds.get(`${ownerId(caller)} ${ownerId(callee)}`);
  return paths.map((nodes) => {
    const calls = new Map<string, PathCall>();
    const stack: string[] = [];
    for (const callee of nodes) {
      const depth = stack.findLastIndex((id) => edgeBetween(id, callee) !== undefined);
      const caller = stack[depth];
      const edge = caller === undefined ? undefined : edgeBetween(caller, callee);
      if (caller !== undefined && edge !== undefined) {
        calls.set(`${caller} ${callee}`, { caller, callee, edge });
        stack.length = depth + 1;
      }
      stack.push(callee);
    }
    return [...calls.values()];
  });
}

/** Separates the calls that every path makes from the calls that distinguish each path. */
export function splitSharedCalls(paths: readonly (readonly PathCall[])[]): {
  readonly shared: readonly PathCall[];
  readonly own: readonly (readonly PathCall[])[];
} {
  const includes = (calls: readonly PathCall[], { caller, callee }: PathCall): boolean =>
    calls.some((call) => call.caller === caller && call.callee === callee);
  const shared = paths.length < 2 ? [] : (paths[0] ?? []).filter((call) => paths.every((path) => includes(path, call)));
  return { shared, own: paths.map((calls) => calls.filter((call) => !includes(shared, call))) };
}

/** Joins calls into chains of node IDs, in which each node calls the next. */
export function chainCalls(calls: readonly PathCall[]): readonly (readonly string[])[] {
  const chains: string[][] = [];
  for (const { caller, callee } of calls) {
    const chain = chains.at(-1);
    if (chain?.at(-1) === caller) chain.push(callee);
    else chains.push([caller, callee]);
  }
  return chains;
}
