import { addTo, idsOf, sum } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import type { StructureFunction } from "../model/reliability.ts";

/**
 * The components that a request needs. Given which components are up, a dependency has a probability of failing the
 * request. Each use of a dependency makes its own random choices, but all uses see the same component states.
 */
export type Dependency = DependencyTerm & {
  /** Index in its `DependencyGraph`. Operands have lower IDs. */
  readonly id: number;
  /** A bit for each component that the dependency refers to. */
  readonly components: bigint;
  /** Whether some requests can fail while others succeed. */
  readonly isPartial: boolean;
};

type DependencyTerm = { readonly of: readonly Dependency[] } & (
  | { readonly op: "component"; readonly component: number }
  | { readonly op: "all" | "any" }
  | { readonly op: "at-least"; readonly needed: number }
  /** Each request needs one operand. The weights add up to 1. */
  | { readonly op: "mix"; readonly weights: readonly number[] }
  | { readonly op: "repeat"; readonly count: number }
  /** For n weights, the operands are n health checks, the needs of n healthy copies, and the needs if none is healthy. */
  | { readonly op: "balance"; readonly weights: readonly number[] }
);

interface WeightedDependency {
  readonly weight: number;
  readonly needs: Dependency;
}

/** Builds simplified dependencies. Equal dependencies are the same object. */
export class DependencyGraph {
  private readonly byKey = new Map<string, Dependency>();
  readonly always: Dependency = this.intern({ op: "all", of: [] });
  readonly never: Dependency = this.intern({ op: "any", of: [] });

  component(component: number): Dependency {
    return this.intern({ op: "component", component, of: [] }, component);
  }

  all(operands: readonly Dependency[]): Dependency {
    return operands.includes(this.never) ? this.never : this.combine("all", operands, this.always);
  }

  any(operands: readonly Dependency[]): Dependency {
    return operands.includes(this.always) ? this.always : this.combine("any", operands, this.never);
  }

  atLeast(count: number, operands: readonly Dependency[]): Dependency {
    const of = operands.filter((operand) => operand !== this.always);
    const needed = count - (operands.length - of.length);
    if (needed <= 0) return this.always;
    if (needed >= of.length) return this.all(of);
    return needed === 1 ? this.any(of) : this.intern({ op: "at-least", needed, of }, needed);
  }

  /** Each request needs one option, whether it's up or not. */
  mix(options: readonly WeightedDependency[]): Dependency {
    const merged = new Map<Dependency, number>();
    for (const { weight, needs } of options) if (weight > 0) addTo(merged, needs, weight);
    const of = [...merged.keys()];
    if (of.length < 2) return of[0] ?? this.always;
    const total = sum([...merged.values()]);
    const weights = [...merged.values()].map((weight) => weight / total);
    return this.intern({ op: "mix", weights, of }, weights.join());
  }

  /** A fraction of the requests has `needs`, and the rest have `otherwise`. */
  sometimes(fraction: number, needs: Dependency, otherwise: Dependency = this.always): Dependency {
    return this.mix([
      { weight: fraction, needs },
      { weight: 1 - fraction, needs: otherwise },
    ]);
  }

  /** The fractional part of `meanCount` is the probability of one more repetition. */
  repeat(meanCount: number, needs: Dependency): Dependency {
    const exactly = (count: number): Dependency => {
      if (count === 0) return this.always;
      return count === 1 || !needs.isPartial ? needs : this.intern({ op: "repeat", count, of: [needs] }, count);
    };
    const whole = Math.floor(meanCount);
    return this.sometimes(meanCount - whole, exactly(Math.ceil(meanCount)), exactly(whole));
  }

  /** Each request goes to one of the copies whose `check` is up, or needs `otherwise` if there is none. */
  balance(copies: readonly (WeightedDependency & { readonly check: Dependency })[], otherwise: Dependency): Dependency {
    const checks = copies.map(({ check }) => check);
    // Copies usually make the same calls, and then it doesn't matter which of them is up.
    const [common = this.always, ...others] = copies.map(({ check, needs }) =>
      needs === check ? this.always : needs.op === "all" ? this.all(needs.of.filter((term) => term !== check)) : needs,
    );
    if (others.every((needs) => needs === common) && (otherwise === this.never || common === this.always))
      return this.all([this.any([...checks, otherwise]), common]);
    const healthy = copies.map(({ check, needs }) => this.assumingUp(needs, requiredTermsOf(check)));
    if (healthy.every((needs) => needs === this.always)) return this.any([...checks, otherwise]);
    const weights = copies.map(({ weight }) => weight);
    return this.intern({ op: "balance", weights, of: [...checks, ...healthy, otherwise] }, weights.join());
  }

  /** Returns the remaining needs of a request if the given terms are up. */
  assumingUp(root: Dependency, up: readonly Dependency[]): Dependency {
    const affected = up.reduce((bits, { components }) => bits | components, 0n);
    const replaced = new Map(up.map((term) => [term, this.always]));
    for (const term of termsOf(root, (each) => !replaced.has(each) && (each.components & affected) !== 0n)) {
      const operands = term.of.map((operand) => replaced.get(operand) ?? operand);
      replaced.set(term, this.withOperands(term, operands));
    }
    return replaced.get(root) ?? root;
  }

  private withOperands(term: Dependency, of: readonly Dependency[]): Dependency {
    switch (term.op) {
      case "component":
        return term;
      case "all":
      case "any":
        return this[term.op](of);
      case "at-least":
        return this.atLeast(term.needed, of);
      case "mix":
        return this.mix(of.map((needs, index) => ({ weight: term.weights[index] ?? 0, needs })));
      case "repeat":
        return this.repeat(term.count, this.all(of));
      case "balance":
        return this.intern({ op: "balance", weights: term.weights, of }, term.weights.join());
    }
  }

  private combine(op: "all" | "any", operands: readonly Dependency[], neutral: Dependency): Dependency {
    const relevant = operands.filter((operand) => operand !== neutral);
    if (relevant.length < 2) return relevant[0] ?? neutral;
    // A repeated operand matters only if it makes random choices.
    const seen = new Set<Dependency>();
    const of = relevant.filter((operand) => operand.isPartial || (!seen.has(operand) && seen.add(operand)));
    return of.length < 2 ? (of[0] ?? neutral) : this.intern({ op, of });
  }

  private intern(term: DependencyTerm, parameters: string | number = ""): Dependency {
    const key = `${term.op} ${parameters} ${idsOf(term.of).join()}`;
    const existing = this.byKey.get(key);
    if (existing !== undefined) return existing;
    const own = term.op === "component" ? 1n << BigInt(term.component) : 0n;
    const dependency: Dependency = Object.assign(term, {
      id: this.byKey.size,
      components: term.of.reduce((bits, { components }) => bits | components, own),
      isPartial: "weights" in term || term.of.some(({ isPartial }) => isPartial),
    });
    this.byKey.set(key, dependency);
    return dependency;
  }
}

/** Lists the distinct terms of a dependency, operands first. Doesn't look inside a term that `isIncluded` rejects. */
export function termsOf(root: Dependency, isIncluded: (term: Dependency) => boolean = () => true): Dependency[] {
  const found = reachableFrom(isIncluded(root) ? [root] : [], (term) =>
    term.of.filter((operand) => isIncluded(operand)),
  );
  return [...found].sort((first, second) => first.id - second.id);
}

/** Lists the terms that are all up whenever the dependency is. */
export function requiredTermsOf(root: Dependency): readonly Dependency[] {
  return [...reachableFrom([root], (term) => (term.op === "all" ? term.of : []))];
}

/**
 * Returns the condition under which no request fails. A structure function can't improve with a failure, so a copy's
 * own dependencies count even while the copy is out of rotation. That overstates the impact only if both are down.
 */
export function noImpactStructure(root: Dependency): StructureFunction {
  const structures = new Map<Dependency, StructureFunction>();
  // A dependency without random choices contains only the operations of a structure function.
  const structureOf = (term: Dependency): StructureFunction => structures.get(term) ?? (term as StructureFunction);
  for (const term of termsOf(root, ({ isPartial }) => isPartial)) {
    const of = term.of.map(structureOf);
    if (term.op === "at-least") structures.set(term, { op: "at-least", needed: term.needed, of });
    else if (term.op === "balance") {
      const healthy = of.splice(term.weights.length, term.weights.length);
      structures.set(term, { op: "all", of: [{ op: "any", of }, ...healthy] });
    } else structures.set(term, { op: term.op === "any" ? "any" : "all", of });
  }
  return structureOf(root);
}
