import { postOrder } from "#src/core/util/graph.ts";
import type { StructureFunction } from "../model/reliability.ts";

/**
 * Lists the distinct subexpressions of a system's up/down condition, children first. Iterative, so long chains can't
 * overflow the stack.
 */
export function structurePostOrder(structure: StructureFunction): readonly StructureFunction[] {
  return postOrder([structure], (term) => (term.op === "component" ? [] : term.of));
}
