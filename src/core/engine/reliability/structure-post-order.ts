import type { StructureFunction } from "../model/reliability.ts";

/**
 * Lists the distinct subexpressions of a system's up/down condition, children first. Iterative, so long chains can't
 * overflow the stack.
 */
export function structurePostOrder(structure: StructureFunction): readonly StructureFunction[] {
  const ordered: StructureFunction[] = [];
  const seen = new Set<StructureFunction>([structure]);
  const path = [{ whole: structure, next: 0 }];
  for (let frame = path.at(-1); frame !== undefined; frame = path.at(-1)) {
    const child = frame.whole.op === "component" ? undefined : frame.whole.of[frame.next];
    if (child === undefined) {
      ordered.push(frame.whole);
      path.pop();
      continue;
    }
    frame.next += 1;
    if (seen.has(child)) continue;
    seen.add(child);
    path.push({ whole: child, next: 0 });
  }
  return ordered;
}
