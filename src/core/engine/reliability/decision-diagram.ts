import type { StructureFunction } from "../model/reliability.ts";
import { falseNode, NodeTable, ResultCache, stepsPerNode, trueNode } from "./decision-node-table.ts";
import { structurePostOrder } from "./structure-post-order.ts";

/**
 * Reduced ordered binary decision diagram of monotone functions (Bryant 1986; Rauzy 1993 for reliability), built
 * bottom-up with if-then-else (Brace, Rudell, and Bryant 1990). `order` assigns each component its level. If the
 * diagram exceeds `maxNodes` nodes or `maxNodes · stepsPerNode` steps, `isFull` is set and results are invalid.
 */
export class DecisionDiagram {
  readonly table: NodeTable;
  private readonly cache = new ResultCache();
  private readonly levelOf: ReadonlyMap<number, number>;
  /**
   * Explicit call stack for if-then-else. Each entry has three operand nodes and the result of the high branch (−1
   * until it's known).
   */
  private frames = new Int32Array(1024);
  private stepsLeft: number;

  constructor(order: readonly number[], maxNodes: number) {
    this.table = new NodeTable(maxNodes);
    this.stepsLeft = maxNodes * stepsPerNode;
    this.levelOf = new Map(order.map((component, level) => [component, level]));
  }

  get isFull(): boolean {
    return this.table.isFull || this.stepsLeft < 0;
  }

  /** Returns the root node. Shared subfunctions are built once. Throws if a component has no level. */
  build(structure: StructureFunction): number {
    const built = new Map<StructureFunction, number>();
    for (const operand of structurePostOrder(structure)) {
      if (this.isFull) return falseNode;
      built.set(operand, this.construct(operand, built));
    }
    return built.get(structure) ?? falseNode;
  }

  /** Computes (f ∧ g) ∨ (¬f ∧ h). Iterative, so long chains can't overflow the stack. */
  ifThenElse(condition: number, then: number, otherwise: number): number {
    const { table, cache } = this;
    let [f, g, h] = [condition, then, otherwise];
    let depth = 0;
    for (;;) {
      let result = -1;
      if (f === h) h = falseNode;
      if (f === g) g = trueNode;
      if (f === trueNode || g === h) result = g;
      else if (f === falseNode) result = h;
      else if (g === trueNode && h === falseNode) result = f;
      else {
        // AND and OR are commutative, so sort the operands to share cache entries.
        if (h === falseNode && g < f) [f, g] = [g, f];
        else if (g === trueNode && h < f) [f, h] = [h, f];
        result = cache.get(f, g, h) ?? -1;
      }
      if (result < 0) {
        this.stepsLeft -= 1;
        if (depth * 4 + 4 > this.frames.length) this.growFrames();
        const offset = depth * 4;
        this.frames[offset] = f;
        this.frames[offset + 1] = g;
        this.frames[offset + 2] = h;
        this.frames[offset + 3] = -1;
        depth += 1;
        const level = Math.min(table.level(f), table.level(g), table.level(h));
        if (table.level(f) === level) f = table.high(f);
        if (table.level(g) === level) g = table.high(g);
        if (table.level(h) === level) h = table.high(h);
        continue;
      }
      for (;;) {
        if (depth === 0 || this.isFull) return result;
        const offset = depth * 4 - 4;
        const [frameF, frameG, frameH] = [
          this.frames[offset] ?? 0,
          this.frames[offset + 1] ?? 0,
          this.frames[offset + 2] ?? 0,
        ];
        const high = this.frames[offset + 3] ?? -1;
        const level = Math.min(table.level(frameF), table.level(frameG), table.level(frameH));
        if (high < 0) {
          this.frames[offset + 3] = result;
          f = table.level(frameF) === level ? table.low(frameF) : frameF;
          g = table.level(frameG) === level ? table.low(frameG) : frameG;
          h = table.level(frameH) === level ? table.low(frameH) : frameH;
          break;
        }
        if (high !== result) result = table.make(level, result, high);
        cache.fit(table.size);
        cache.set(frameF, frameG, frameH, result);
        depth -= 1;
      }
    }
  }

  private growFrames(): void {
    const larger = new Int32Array(this.frames.length * 2);
    larger.set(this.frames);
    this.frames = larger;
  }

  private construct(structure: StructureFunction, built: ReadonlyMap<StructureFunction, number>): number {
    // Combine operands from the bottom of the diagram up, so that components in series take one step each.
    const operands = (terms: readonly StructureFunction[]): readonly number[] =>
      terms
        .map((operand) => built.get(operand) ?? falseNode)
        .sort((first, second) => this.table.level(second) - this.table.level(first));
    switch (structure.op) {
      case "component": {
        const level = this.levelOf.get(structure.component);
        if (level === undefined) throw new Error(`No level for component ${structure.component}`);
        return this.table.make(level, falseNode, trueNode);
      }
      case "all":
        return operands(structure.of).reduce(
          (combined, operand) => this.ifThenElse(operand, combined, falseNode),
          trueNode,
        );
      case "any":
        return operands(structure.of).reduce(
          (combined, operand) => this.ifThenElse(operand, trueNode, combined),
          falseNode,
        );
      case "at-least":
        return this.atLeast(structure.needed, operands(structure.of));
    }
  }

  /** Builds a k-of-n function by dynamic programming. The operands can have components in common. */
  private atLeast(needed: number, operands: readonly number[]): number {
    if (needed > operands.length) return falseNode;
    let atLeast: number[] = [trueNode, ...new Array<number>(Math.max(0, needed)).fill(falseNode)];
    for (const operand of operands) {
      atLeast = atLeast.map((node, count) =>
        count === 0 ? trueNode : this.ifThenElse(operand, atLeast[count - 1] ?? falseNode, node),
      );
    }
    return atLeast[Math.max(0, needed)] ?? trueNode;
  }
}
