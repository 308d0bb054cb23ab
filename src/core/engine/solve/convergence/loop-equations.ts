import { type Composition, compositionOf } from "#src/core/engine/latency/distribution-cache.ts";
import type { ComplexVector, LatencyDistribution } from "#src/core/engine/model/latency-distribution.ts";
import { spend } from "#src/core/util/work-budget.ts";
import { AitkenExtrapolation } from "./aitken-extrapolation.ts";

/** The iteration stops when no value changes by more than this amount. */
const TOLERANCE = 1e-12;
const MAX_ROUNDS = 20_000;
const STEPS_PER_OPERAND = 3;

/**
 * One operation on complex numbers in a flat array. Each offset points to a real part, and the imaginary part follows
 * it.
 */
interface Instruction {
  readonly operator: "+" | "|" | "*";
  readonly target: number;
  readonly operands: readonly number[];
  readonly amounts: readonly number[];
}

/**
 * Computes the latency distributions in a call loop, as Laplace transforms φ. They satisfy φ = G(φ), where G consists
 * of the loop's sums, weighted choices, and repetitions. G is compiled to one instruction per operation and iterated
 * from φ = 0. Evaluating the distributions directly would cost up to 256 products per sum in every round.
 */
export class LoopEquations {
  private readonly instructions: Instruction[] = [];
  /** Latency distributions that don't depend on the call loop, with their offsets in the value array. */
  private readonly constants = new Map<LatencyDistribution, number>();
  /** Latency distributions that depend on the call loop, starting with those of its request handlers. */
  private readonly variables = new Map<LatencyDistribution | undefined, number>();
  private readonly visited = new Set<LatencyDistribution>();
  private readonly memberCount: number;
  private size: number;

  constructor(members: readonly (readonly [standIn: LatencyDistribution | undefined, body: LatencyDistribution])[]) {
    this.memberCount = members.length;
    this.size = 2 * members.length;
    for (const [index, [placeholder]] of members.entries()) this.variables.set(placeholder, 2 * index);
    for (const [index, [, body]] of members.entries()) {
      this.compile(body);
      this.instructions.push({ operator: "+", target: 2 * index, operands: [this.offsetOf(body)], amounts: [] });
    }
  }

  /** Returns each request handler's latency distribution, as Laplace transform values at `points`. */
  solve(points: ComplexVector): readonly ComplexVector[] {
    const { length } = points.re;
    const constants = [...this.constants].map(([distribution, offset]) => ({
      offset,
      ...wholeTransform(distribution, points),
    }));
    const results = Array.from({ length: this.memberCount }, () => complexVector(length));
    const values = new Float64Array(this.size);
    for (let k = 0; k < length; k++) {
      for (const { offset, re, im } of constants) {
        values[offset] = re[k] ?? 0;
        values[offset + 1] = im[k] ?? 0;
      }
      this.iterate(values);
      for (const [index, { re, im }] of results.entries()) {
        re[k] = values[2 * index] ?? 0;
        im[k] = values[2 * index + 1] ?? 0;
      }
    }
    return results;
  }

  private iterate(values: Float64Array): void {
    const members = values.subarray(0, 2 * this.memberCount).fill(0);
    const previous = new Float64Array(members.length);
    const extrapolation = new AitkenExtrapolation(this.memberCount);
    for (let round = 0; round < MAX_ROUNDS; round++) {
      spend(2 * STEPS_PER_OPERAND * this.instructions.length);
      previous.set(members);
      for (const instruction of this.instructions) execute(instruction, values);
      if (members.every((value, index) => Math.abs(value - (previous[index] ?? 0)) < TOLERANCE)) return;
      extrapolation.improve(members);
    }
  }

  /**
   * Compiles operands before the operations that use them. It uses no recursion, because they can nest thousands deep.
   */
  private compile(body: LatencyDistribution): void {
    const stack = [{ distribution: body, isExpanded: false }];
    for (let top = stack.pop(); top !== undefined; top = stack.pop()) {
      const { distribution, isExpanded } = top;
      const composition = compositionOf(distribution);
      if (composition === null || (!isExpanded && this.visited.has(distribution))) continue;
      if (isExpanded) {
        this.emit(distribution, composition);
        continue;
      }
      this.visited.add(distribution);
      stack.push({ distribution, isExpanded: true });
      for (const operand of composition.operands) stack.push({ distribution: operand, isExpanded: false });
    }
  }

  /**
   * Compiles a sum, weighted choice, or repetition of latencies to an instruction. Other operations stay constant,
   * computed from placeholder latencies.
   */
  private emit(
    distribution: LatencyDistribution,
    { operator, operands: operandDistributions, parameters }: Composition,
  ): void {
    if (
      (operator !== "+" && operator !== "|" && operator !== "*") ||
      !operandDistributions.some((operand) => this.variables.has(operand))
    )
      return;
    const operands = operandDistributions.map((operand) => this.offsetOf(operand));
    this.instructions.push({
      operator,
      target: this.allocate(this.variables, distribution),
      operands,
      amounts: parameters,
    });
  }

  private offsetOf(distribution: LatencyDistribution): number {
    return (
      this.variables.get(distribution) ??
      this.constants.get(distribution) ??
      this.allocate(this.constants, distribution)
    );
  }

  private allocate(offsets: Map<LatencyDistribution | undefined, number>, distribution: LatencyDistribution): number {
    offsets.set(distribution, this.size);
    this.size += 2;
    return this.size - 2;
  }
}

function execute({ operator, target, operands, amounts }: Instruction, values: Float64Array): void {
  let re = operator === "+" ? 1 : 0;
  let im = 0;
  for (let index = 0; index < operands.length; index++) {
    const offset = operands[index] ?? 0;
    const x = values[offset] ?? 0;
    const y = values[offset + 1] ?? 0;
    const amount = amounts[index] ?? 0;
    if (operator === "+") {
      const product = re * x - im * y;
      im = re * y + im * x;
      re = product;
    } else if (operator === "|") {
      re += amount * x;
      im += amount * y;
    } else {
      // Repeat ⌊amount⌋ times, plus once more with a probability equal to the fractional part.
      const whole = Math.floor(amount);
      const size = whole === 0 ? 1 : Math.hypot(x, y) ** whole;
      const angle = whole === 0 ? 0 : whole * Math.atan2(y, x);
      const fraction = amount - whole;
      const u = 1 - fraction + fraction * x;
      const v = fraction * y;
      re = size * (u * Math.cos(angle) - v * Math.sin(angle));
      im = size * (u * Math.sin(angle) + v * Math.cos(angle));
    }
  }
  values[target] = re;
  values[target + 1] = im;
}

function complexVector(length: number): ComplexVector {
  return { re: new Float64Array(length), im: new Float64Array(length) };
}

/**
 * Returns the Laplace transform E[e^(−sT)] of the latency T at each point s, including its constant parts. Allocates
 * new arrays.
 */
function wholeTransform(distribution: LatencyDistribution, points: ComplexVector): ComplexVector {
  const { length } = points.re;
  const { re, im } = complexVector(length);
  for (const { shiftMs, atom, smooth } of distribution.pieces) {
    const value = smooth?.(points);
    for (let k = 0; k < length; k++) {
      const size = Math.exp(-shiftMs * (points.re[k] ?? 0));
      const angle = -shiftMs * (points.im[k] ?? 0);
      const x = atom + (value?.re[k] ?? 0);
      const y = value?.im[k] ?? 0;
      re[k] = (re[k] ?? 0) + size * (x * Math.cos(angle) - y * Math.sin(angle));
      im[k] = (im[k] ?? 0) + size * (x * Math.sin(angle) + y * Math.cos(angle));
    }
  }
  return { re, im };
}
