import { lookUpAll } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import type { ProbabilityRange } from "./availability-bounds.ts";
import { type Dependency, requiredTermsOf, termsOf } from "./dependency.ts";

/** A state is skipped if it can change the result by less than this fraction. */
const negligibleFraction = 1e-9;
/** Limits the operands that are evaluated for states with several failures. Single failures are always evaluated. */
const maxOperands = 100_000;

/** A set of shared components that are down. Those from position `next` on are undecided, and evaluated as up. */
interface State {
  readonly down: readonly number[];
  readonly next: number;
  readonly probability: number;
  readonly failed: number;
}

/**
 * Computes the fraction of requests that fail because of outages. Probabilities can be multiplied through a dependency
 * only where its operands are independent, so the states of the components that a request can need more than once are
 * enumerated, most probable first (pivotal decomposition, Barlow and Proschan 1975).
 */
export class RequestFailures {
  /** The fraction of requests that fail even if every component is up. */
  readonly baseline: number;
  private readonly terms: readonly Dependency[];
  /** The terms that every request needs. */
  private readonly required: ReadonlySet<Dependency | undefined>;
  /** Each term's operands and parents, as positions in `terms`. */
  private readonly operands: readonly (readonly number[])[];
  private readonly parents: readonly number[][];
  private readonly positionOfComponent = new Map<number, number>();
  /** Each term's probability of failing a request if every component is up. */
  private readonly allUp: Float64Array;
  private evaluatedOperands = 0;

  constructor(root: Dependency) {
    this.terms = termsOf(root);
    this.required = new Set(requiredTermsOf(root));
    const positions = new Map(this.terms.map((term, position) => [term, position]));
    this.operands = this.terms.map(({ of }) => of.map((operand) => positions.get(operand) ?? 0));
    this.parents = this.terms.map(() => []);
    for (const [term, position] of positions) {
      if (term.op === "component") this.positionOfComponent.set(term.component, position);
      for (const operand of this.operands[position] ?? []) this.parents[operand]?.push(position);
    }
    this.allUp = new Float64Array(this.terms.length);
    this.baseline = this.evaluate(this.allUp, this.terms.keys());
  }

  /** Returns the components that a request can need. */
  components(): readonly number[] {
    return [...this.positionOfComponent.keys()];
  }

  /** Returns the fraction of requests that fail while exactly these components are down. */
  whileDown(components: readonly number[]): number {
    const down = lookUpAll(this.positionOfComponent, components);
    if (down.length === 0) return this.baseline;
    return down.some((position) => this.required.has(this.terms[position])) ? 1 : this.evaluateWith(this.allUp, down);
  }

  /** Returns the long-run fraction of requests that fail. `high` assumes that every skipped state fails them all. */
  expected(unavailabilityOf: (component: number) => number): ProbabilityRange {
    const values = new Float64Array(this.terms.length);
    const { requiredDown, shared } = this.loadComponents(values, unavailabilityOf);
    let [failed, skipped] = [this.evaluate(values, this.terms.keys()), 0];
    // If a copy whose requests fail goes down too, the router stops using it, so a failure can help.
    const isMonotone = this.terms.every(({ op }) => op !== "balance");
    const limit = this.evaluatedOperands + maxOperands;
    let states: State[] = [{ down: [], next: 0, probability: 1, failed }];
    while (states.length > 0) {
      const deeper: State[] = [];
      for (const state of states) {
        let remaining = state.probability;
        for (let index = state.next; index < shared.length; index++) {
          const { position = 0, unavailability = 0, anyDown = 0 } = shared[index] ?? {};
          const atStake = remaining * anyDown * (isMonotone ? 1 - state.failed : 1);
          const isOverLimit = state.down.length > 0 && this.evaluatedOperands > limit;
          if (isOverLimit || atStake <= negligibleFraction * (failed + requiredDown)) {
            skipped += remaining * anyDown * (1 - state.failed);
            break;
          }
          const [down, probability] = [[...state.down, position], remaining * unavailability];
          const next: State = { down, next: index + 1, probability, failed: this.evaluateWith(values, down) };
          failed += probability * (next.failed - state.failed);
          remaining -= probability;
          deeper.push(next);
        }
      }
      states = deeper.sort((first, second) => second.probability - first.probability);
    }
    return { low: either(requiredDown, failed), high: either(requiredDown, Math.min(1, failed + skipped)) };
  }

  /**
   * Sets the components that need no enumeration to their unavailability, and the others to up. Components that every
   * request needs are in series with the rest, so only their combined unavailability is returned.
   */
  private loadComponents(
    values: Float64Array,
    unavailabilityOf: (component: number) => number,
  ): {
    readonly requiredDown: number;
    /** Least available first. `anyDown` is the probability that this or a later component is down. */
    readonly shared: readonly { position: number; unavailability: number; anyDown: number }[];
  } {
    const sharedBits = this.terms.reduce((bits, term) => bits | sharedComponentsOf(term), 0n);
    const shared: { position: number; unavailability: number; anyDown: number }[] = [];
    let requiredDown = 0;
    this.terms.forEach((term, position) => {
      const unavailability = term.op === "component" ? unavailabilityOf(term.component) : 0;
      if (unavailability === 0) return;
      if (this.required.has(term)) requiredDown = either(requiredDown, unavailability);
      else if (unavailability === 1 || (term.components & sharedBits) === 0n) values[position] = unavailability;
      else shared.push({ position, unavailability, anyDown: 0 });
    });
    shared.sort((first, second) => first.unavailability - second.unavailability);
    for (const [index, entry] of shared.entries())
      entry.anyDown = either(shared[index - 1]?.anyDown ?? 0, entry.unavailability);
    return { requiredDown, shared: shared.reverse() };
  }

  /** Evaluates only the terms that the failures can change, and then restores `values`. */
  private evaluateWith(values: Float64Array, down: readonly number[]): number {
    const affected = reachableFrom(down, (position) => this.parents[position]);
    const positions = [...affected].sort((first, second) => first - second);
    const before = positions.map((position) => values[position] ?? 0);
    for (const position of down) values[position] = 1;
    const failed = this.evaluate(values, positions);
    for (const [index, position] of positions.entries()) values[position] = before[index] ?? 0;
    return failed;
  }

  private evaluate(values: Float64Array, positions: Iterable<number>): number {
    for (const position of positions) {
      const term = this.terms[position];
      if (term === undefined) continue;
      values[position] = failureOf(term, position, this.operands[position] ?? [], values);
      this.evaluatedOperands += term.of.length;
    }
    return values.at(-1) ?? 0;
  }
}

/** Returns the components in which the term isn't linear. */
function sharedComponentsOf(term: Dependency): bigint {
  if (term.op === "mix") return 0n;
  if (term.op === "repeat") return term.components;
  if (term.op === "balance")
    return term.of.slice(0, term.weights.length).reduce((bits, { components }) => bits | components, 0n);
  let [seen, shared] = [0n, 0n];
  for (const { components } of term.of) {
    shared |= seen & components;
    seen |= components;
  }
  return shared;
}

/** Combines two independent failures without subtracting from 1, which would lose the precision of small values. */
const either = (first: number, second: number): number => first + second * (1 - first);

function failureOf(term: Dependency, position: number, operands: readonly number[], values: Float64Array): number {
  const at = (index: number): number => values[operands[index] ?? 0] ?? 0;
  switch (term.op) {
    case "component":
      return values[position] ?? 0;
    case "all":
      return operands.reduce((failed, operand) => either(failed, values[operand] ?? 0), 0);
    case "any":
      return operands.reduce((failed, operand) => failed * (values[operand] ?? 0), 1);
    case "repeat":
      return -Math.expm1(term.count * Math.log1p(-at(0)));
    case "mix":
    case "balance": {
      const { weights } = term;
      const offset = term.op === "mix" ? 0 : weights.length;
      let [failed, total] = [0, 0];
      weights.forEach((weight, index) => {
        if (offset > 0 && at(index) === 1) return;
        failed += weight * at(offset + index);
        total += weight;
      });
      return total > 0 ? failed / total : at(operands.length - 1);
    }
    case "at-least": {
      // Element k is the probability that at most k of the operands so far succeed.
      const atMost = new Float64Array(term.needed).fill(1);
      for (let index = 0; index < operands.length; index++)
        for (let count = term.needed - 1; count >= 0; count--)
          atMost[count] = (atMost[count] ?? 0) * at(index) + (atMost[count - 1] ?? 0) * (1 - at(index));
      return atMost[term.needed - 1] ?? 0;
    }
  }
}
