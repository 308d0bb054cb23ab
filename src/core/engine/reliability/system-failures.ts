import { addTo, sumBy } from "#src/core/util/collections.ts";
import { once } from "#src/core/util/once.ts";
import { fail, type Result, succeed } from "#src/core/util/result.ts";
import type { StructureFunction } from "../model/reliability.ts";
import { type ProbabilityRange, probabilityBounds } from "./availability-bounds.ts";
import { DecisionDiagram } from "./decision-diagram.ts";
import { falseNode } from "./decision-node-table.ts";
import { birnbaumImportances, nodeProbabilities, probabilitiesByLevel } from "./failure-probability.ts";
import { type CutSets, countSets, minimalCutSets } from "./minimal-cut-sets.ts";
import { mostProbableFirst } from "./most-probable-cut-sets.ts";
import type { FailureMetrics } from "./repairable-units.ts";
import { structurePostOrder } from "./structure-post-order.ts";

/**
 * Returns the dual of a structure function, which converts between a success tree and a fault tree. AND and OR swap,
 * and k-of-n becomes (n − k + 1)-of-n (Barlow and Proschan 1975, ch. 1). Shared subfunctions stay shared. Components
 * that can't fail become constant false.
 */
export function dualOf(
  structure: StructureFunction,
  canFail: (component: number) => boolean = () => true,
): StructureFunction {
  const duals = new Map<StructureFunction, StructureFunction>();
  const lookupDual = (term: StructureFunction): StructureFunction => {
    const dual = duals.get(term);
    if (dual === undefined) throw new Error("A subfunction must be visited before its parent");
    return dual;
  };
  for (const term of structurePostOrder(structure)) {
    if (term.op === "component") duals.set(term, canFail(term.component) ? term : neverDown);
    else if (term.op === "all") duals.set(term, { op: "any", of: term.of.map(lookupDual) });
    else if (term.op === "any") duals.set(term, { op: "all", of: term.of.map(lookupDual) });
    else duals.set(term, { op: "at-least", needed: term.of.length - term.needed + 1, of: term.of.map(lookupDual) });
  }
  return lookupDual(structure);
}

const neverDown: StructureFunction = { op: "any", of: [] };

/**
 * Maximum nodes in each decision diagram (system failure and cut sets). Larger systems get only bounds on their
 * unavailability.
 */
const defaultMaxNodes = 2 ** 16;
/** The initial size limit for the decision diagram. It grows by a fixed factor if no component order fits. */
const initialNodeLimit = 2 ** 13;
const limitGrowth = 8;

interface SystemOptions {
  /** Maximum decision diagram nodes. Defaults to 2¹⁶. */
  readonly maxNodes?: number;
  /** Order of the components in the decision diagram, from the top. Defaults to the better of two heuristic orders. */
  readonly order?: readonly number[];
}

/** The system is too large to analyze exactly, so its unavailability has only bounds. */
export interface DiagramTooLarge {
  readonly unavailability: ProbabilityRange;
}

interface CutSet {
  /** The components whose combined failure causes an outage, in decision diagram order. */
  readonly components: readonly number[];
  /** Probability that all the components are down. */
  readonly probability: number;
}

/**
 * Computes the exact long-run unavailability and outage rate of a system of independent repairable components. Its
 * binary decision diagram represents failure, not success, which preserves the precision of a small unavailability.
 * Components that never fail aren't in any failure combination (cut set).
 */
export class SystemFailures {
  readonly unavailability: number;
  /**
   * System outages per hour: the sum of each component's failure rate times its effect on unavailability (Birnbaum
   * importance; Ushakov; Schneeweiss 1981).
   */
  readonly failuresPerHour: number;
  private readonly diagram: DecisionDiagram;
  private readonly root: number;
  private readonly reached: Int32Array;
  private readonly order: readonly number[];
  private readonly levelProbabilities: Float64Array;
  private readonly birnbaumAt: Float64Array;
  private readonly levelOf: ReadonlyMap<number, number>;
  private readonly maxNodes: number;
  private cutSets: { readonly sets: CutSets | null } | null = null;

  private constructor(
    diagram: DecisionDiagram,
    root: number,
    order: readonly number[],
    metrics: readonly FailureMetrics[],
    maxNodes: number,
  ) {
    this.diagram = diagram;
    this.root = root;
    this.order = order;
    this.maxNodes = maxNodes;
    this.levelOf = new Map(order.map((component, level) => [component, level]));
    this.levelProbabilities = probabilitiesByLevel(order, (component) => metrics[component]?.unavailability);
    this.reached = diagram.table.reachableFrom(root);
    const probabilities = nodeProbabilities(diagram.table, root, this.levelProbabilities, this.reached);
    this.unavailability = probabilities[root] ?? 0;
    this.birnbaumAt = birnbaumImportances(diagram.table, root, this.levelProbabilities, probabilities, this.reached);
    this.failuresPerHour = sumBy(
      order,
      (component, level) => (this.birnbaumAt[level] ?? 0) * (metrics[component]?.failuresPerHour ?? 0),
    );
  }

  /** Analyzes the system that's up when `structure` is true. Throws if `metrics` has no entry for a component. */
  static of(
    structure: StructureFunction,
    metrics: readonly FailureMetrics[],
    { maxNodes = defaultMaxNodes, order: customOrder }: SystemOptions = {},
  ): Result<SystemFailures, DiagramTooLarge> {
    const faults = dualOf(structure, (component) => metrics[component]?.unavailability !== 0);
    const orders =
      customOrder === undefined
        ? [once(() => orderSharedLast(faults)), once(() => orderDepthFirst(faults))]
        : [() => customOrder];
    // A good component order keeps the decision diagram small, so try every order before raising the size limit.
    for (let limit = initialNodeLimit; limit < maxNodes * limitGrowth; limit *= limitGrowth) {
      for (const orderOf of orders) {
        const order = orderOf();
        const diagram = new DecisionDiagram(order, Math.min(limit, maxNodes));
        const root = diagram.build(faults);
        if (!diagram.isFull) return succeed(new SystemFailures(diagram, root, order, metrics, maxNodes));
      }
    }
    const down = metrics.map(({ unavailability }) => unavailability);
    return fail({ unavailability: probabilityBounds(faults, down) });
  }

  /** Mean outage duration: unavailability divided by failure rate. Null if the system never fails or is never up. */
  get meanOutageHours(): number | null {
    return this.failuresPerHour > 0 ? this.unavailability / this.failuresPerHour : null;
  }

  get size(): number {
    return this.reached.length;
  }

  /**
   * Returns how much the component's failure raises system unavailability (Birnbaum importance), or 0 if it never fails
   * or has no effect.
   */
  birnbaum(component: number): number {
    const level = this.levelOf.get(component);
    return level === undefined ? 0 : (this.birnbaumAt[level] ?? 0);
  }

  /**
   * Counts the minimal combinations of failures that cause an outage (cut sets), exactly up to 2⁵³. Returns null if
   * their decision diagram is too large.
   */
  cutSetCount(): number | null {
    const sets = this.minimal();
    return sets === null ? null : countSets(sets);
  }

  /**
   * Yields the minimal combinations of failures that cause an outage, most probable first. Yields nothing if their
   * decision diagram is too large.
   */
  *mostProbableCutSets(): Generator<CutSet, void> {
    const sets = this.minimal();
    if (sets === null || sets.root === falseNode) return;
    for (const { levels, probability } of mostProbableFirst(sets, this.levelProbabilities))
      yield { components: levels.map((level) => this.order[level] ?? -1), probability };
  }

  private minimal(): CutSets | null {
    this.cutSets ??= { sets: minimalCutSets(this.diagram.table, this.root, this.maxNodes) };
    return this.cutSets.sets;
  }
}

/**
 * Orders components depth-first, which keeps related ones adjacent and the decision diagram small (Malik et al. 1988).
 * Series-parallel systems then need one diagram node per component.
 */
function orderDepthFirst(structure: StructureFunction): readonly number[] {
  const order = new Set<number>();
  for (const term of structurePostOrder(structure)) if (term.op === "component") order.add(term.component);
  return [...order];
}

/**
 * Orders components depth-first, but defers each shared subexpression until its last parent. A shared dependency then
 * sorts below all its dependents, so the decision diagram doesn't have to track which of them was up.
 */
function orderSharedLast(structure: StructureFunction): readonly number[] {
  const parentCounts = new Map<StructureFunction, number>();
  for (const term of structurePostOrder(structure)) {
    if (term.op === "component") continue;
    for (const inner of term.of) if (inner.op !== "component") addTo(parentCounts, inner, 1);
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
