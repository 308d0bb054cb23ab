import type { StructureFunction } from "../model/reliability.ts";
import { structurePostOrder } from "./structure-post-order.ts";

/**
 * Orders components depth-first, which keeps related ones adjacent and the decision diagram small (Malik et al. 1988).
 * Series-parallel systems then need one diagram node per component.
 */
export function orderDepthFirst(structure: StructureFunction): readonly number[] {
  const order = new Set<number>();
  for (const term of structurePostOrder(structure)) if (term.op === "component") order.add(term.component);
  return [...order];
}

/**
 * Orders components depth-first, but defers each shared subexpression until its last parent. A shared dependency then
 * sorts below all its dependents, so the decision diagram doesn't have to track which of them was up.
 */
export function orderSharedLast(structure: StructureFunction): readonly number[] {
  const parentCounts = new Map<StructureFunction, number>();
  for (const term of structurePostOrder(structure)) {
    if (term.op === "component") continue;
    for (const inner of term.of)
      if (inner.op !== "component") parentCounts.set(inner, (parentCounts.get(inner) ?? 0) + 1);
  }
  const order = new Set<number>();
  const stack = [structure];
  for (let term = stack.pop(); term !== undefined; term = stack.pop()) {
    if (term.op === "component") {
      order.add(term.component);
      continue;
    }
    const ready: StructureFunction[] = [];
    for (const inner of term.of) {
      if (inner.op === "component") {
        ready.push(inner);
        continue;
      }
      const remaining = (parentCounts.get(inner) ?? 0) - 1;
      parentCounts.set(inner, remaining);
      if (remaining === 0) ready.push(inner);
    }
    for (const inner of ready.reverse()) stack.push(inner);
  }
  return [...order];
}
