import type { StructureFunction } from "#src/core/engine/model/reliability.ts";
import { structurePostOrder } from "#src/core/engine/reliability/structure-post-order.ts";
import type { CompiledDesign } from "../compile-design.ts";
import { journeyStructure } from "./availability.ts";
import { type OutageComponent, replicaFailoversOf } from "./replica-failovers.ts";

export type SpofJourneys = readonly { readonly node: string; readonly journeys: readonly string[] }[];

export function structuresOfJourneys(
  { model, resolved, state }: CompiledDesign,
  components: readonly OutageComponent[] = [],
): readonly StructureFunction[] {
  const failovers = replicaFailoversOf(resolved, state.down);
  return model.journeys.map(({ routine }) => journeyStructure(resolved, model, routine, failovers, components));
}

/**
 * Returns each node where one instance failure takes a journey down (a minimal cut set of size one), with the affected
 * journeys.
 */
export function singlePointsOfFailure(
  compiled: CompiledDesign,
  structures = structuresOfJourneys(compiled),
): SpofJourneys {
  const { model, resolved } = compiled;
  const journeysByNode = new Map<string, string[]>();
  structures.forEach((structure, index) => {
    const critical = criticalComponents(structure);
    // Skip a journey that the scenario has already taken down.
    if (critical === null) return;
    for (const component of [...critical].sort((first, second) => first - second)) {
      const node = resolved.nodes[component];
      if (node === undefined || node.kind.role === "source") continue;
      const { units, unitsNeeded } = node.kind.reliability(node.rawSettings);
      if (units > unitsNeeded) continue;
      const journeys = journeysByNode.get(node.node.id) ?? [];
      journeys.push(model.journeyIds[index] ?? "");
      journeysByNode.set(node.node.id, journeys);
    }
  });
  return [...journeysByNode].map(([node, journeys]) => ({ node, journeys }));
}

/**
 * Returns the components whose failure alone takes the system down, or null if it's down with all components up. The
 * result is exact because a failure can never bring the system back up.
 */
function criticalComponents(structure: StructureFunction): ReadonlySet<number> | null {
  const live = new Set<StructureFunction>();
  /** For each redundant group that is up, the components whose failure alone takes it down. */
  const criticalByExpression = new Map<StructureFunction, ReadonlySet<number>>();
  for (const expression of structurePostOrder(structure)) {
    if (expression.op === "component") {
      live.add(expression);
      continue;
    }
    const operands = expression.of.filter((inner) => live.has(inner));
    const spare = operands.length - neededOf(expression);
    if (spare < 0) continue;
    live.add(expression);
    if (spare > 0)
      criticalByExpression.set(expression, criticalToMoreThan(spare, operands, live, criticalByExpression));
  }
  return live.has(structure) ? criticalOf(structure, live, criticalByExpression) : null;
}

function neededOf(structure: Exclude<StructureFunction, { op: "component" }>): number {
  if (structure.op === "all") return structure.of.length;
  return structure.op === "any" ? 1 : structure.needed;
}

/** Returns the components whose failure takes down more members of a redundant group than it can lose (`spare`). */
function criticalToMoreThan(
  spare: number,
  operands: readonly StructureFunction[],
  live: ReadonlySet<StructureFunction>,
  criticalByExpression: ReadonlyMap<StructureFunction, ReadonlySet<number>>,
): ReadonlySet<number> {
  const failureCounts = new Map<number, number>();
  for (const expression of operands) {
    for (const component of criticalOf(expression, live, criticalByExpression)) {
      failureCounts.set(component, (failureCounts.get(component) ?? 0) + 1);
    }
  }
  return new Set([...failureCounts].flatMap(([component, count]) => (count > spare ? [component] : [])));
}

/**
 * Returns the components whose failure alone takes down this part of the system. Without redundancy, they're the union
 * over its working subparts.
 */
function criticalOf(
  structure: StructureFunction,
  live: ReadonlySet<StructureFunction>,
  criticalByExpression: ReadonlyMap<StructureFunction, ReadonlySet<number>>,
): ReadonlySet<number> {
  const found = new Set<number>();
  const seen = new Set<StructureFunction>([structure]);
  // Set iteration also visits the expressions that are added during the loop.
  for (const expression of seen) {
    const critical = criticalByExpression.get(expression);
    if (critical !== undefined) for (const component of critical) found.add(component);
    else if (expression.op === "component") found.add(expression.component);
    else for (const inner of expression.of) if (live.has(inner)) seen.add(inner);
  }
  return found;
}
