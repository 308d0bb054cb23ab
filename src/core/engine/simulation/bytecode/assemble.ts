import type { AnalysisModel, MultiKeyLookup, Program, Routine, TimeDistribution } from "../../model/analysis-model.ts";
import * as instruction from "../kernel/operations.ts";
import type { SimulationBehavior } from "../plan.ts";
import type { Branches, ChoiceTable, Code, Lookup, Route } from "./instructions.ts";
import { findEdgeRoutineCalls, firstEdge } from "./program-edges.ts";

interface AssemblyContext {
  readonly currentRoutine: Routine;
  /** The instruction to jump to on failure. */
  readonly onFail: number;
  /**
   * Whether this code already occupies a server or is inside a loop. A request's execution state tracks only one of
   * each, so nesting requires a subtask.
   */
  readonly holdsServer: boolean;
  readonly isInLoop: boolean;
}

/** Compiles all request handlers of a model into one instruction list. */
export function assemble(model: AnalysisModel, behavior: SimulationBehavior): Code {
  return new Assembler(model, behavior).assemble();
}

class Assembler {
  private readonly operation: number[] = [];
  private readonly a: number[] = [];
  private readonly b: number[] = [];
  private readonly onFail: number[] = [];
  private readonly distributions: TimeDistribution[] = [];
  private readonly distributionIndex = new Map<string, number>();
  private readonly means: number[] = [];
  private readonly options: ChoiceTable[] = [];
  private readonly routes: Route[] = [];
  private readonly branches: Branches[] = [];
  private readonly lookups: Lookup[] = [];
  /** Code that runs as a subtask of a request. It's emitted after the code that starts it. */
  private readonly pending: { readonly emitProgram: () => void }[] = [];
  private readonly model: AnalysisModel;
  private readonly behavior: SimulationBehavior;
  private readonly edgeRoutineCalls: ReadonlySet<string>;
  private readonly failAddress: number;

  constructor(model: AnalysisModel, behavior: SimulationBehavior) {
    this.model = model;
    this.behavior = behavior;
    this.edgeRoutineCalls = findEdgeRoutineCalls(model);
    this.failAddress = this.emit(instruction.failed, 0, 0, 0);
  }

  assemble(): Code {
    const { model } = this;
    const entries = model.routines.map((routine) => this.emitRoutine(routine));
    const attempts = model.calls.map((call, index) => {
      const inEdgeRoutine = this.isInEdgeRoutine(call.routine, call.edge);
      const first = this.emit(instruction.call, index, inEdgeRoutine ? 1 : 0, this.failAddress);
      this.emit(instruction.done, 0, 0, this.failAddress);
      return first;
    });
    const sends = model.calls.map((_, index) => {
      const first = this.emit(instruction.call, index, 0, this.failAddress);
      this.emit(instruction.done, 0, 0, this.failAddress);
      return first;
    });
    for (let next = this.pending.pop(); next !== undefined; next = this.pending.pop()) next.emitProgram();
    return {
      operation: Int32Array.from(this.operation),
      a: Int32Array.from(this.a),
      b: Int32Array.from(this.b),
      onFail: Int32Array.from(this.onFail),
      entries,
      attempts,
      sends,
      distributions: this.distributions,
      means: this.means,
      options: this.options,
      routes: this.routes,
      branches: this.branches,
      lookups: this.lookups,
    };
  }

  /**
   * Returns true if the call is made from the handler for an edge's connection pool or link. The edge's metrics then
   * count the call to that handler instead of this one.
   */
  private isInEdgeRoutine(routine: number, edge: number): boolean {
    const target = this.model.routines[routine];
    return target?.edge === null && this.edgeRoutineCalls.has(`${edge}|${routine}`);
  }

  private emitRoutine(routine: Routine): number {
    const context = { currentRoutine: routine, onFail: this.failAddress, holdsServer: false, isInLoop: false };
    const first = this.operation.length;
    if (routine.edge === null) {
      this.emit(instruction.enter, routine.node, 0, this.failAddress);
      const writes =
        this.behavior.nodes[routine.node]?.cache != null &&
        (routine.operation ?? this.behavior.journeys[routine.journey]?.operation) === "write";
      if (writes) this.emit(instruction.cacheWrite, routine.node, 0, this.failAddress);
    }
    this.emitProgram(routine.program, context);
    this.emit(instruction.done, 0, 0, this.failAddress);
    return first;
  }

  private emit(operation: number, a: number, b: number, onFail: number): number {
    this.operation.push(operation);
    this.a.push(a);
    this.b.push(b);
    this.onFail.push(onFail);
    return this.operation.length - 1;
  }

  private get nextAddress(): number {
    return this.operation.length;
  }

  private internDistribution(time: TimeDistribution): number {
    const key = `${time.meanMs}|${time.variability}|${JSON.stringify(time.shape)}`;
    const existing = this.distributionIndex.get(key);
    if (existing !== undefined) return existing;
    this.distributionIndex.set(key, this.distributions.length);
    return this.distributions.push(time) - 1;
  }

  /** Defers compiling code that runs as a subtask. `onEmitted` later receives the address of its first instruction. */
  private deferToChildFrame(program: Program, context: AssemblyContext, onEmitted: (first: number) => void): void {
    this.pending.push({
      emitProgram: () => {
        onEmitted(this.nextAddress);
        this.emitProgram(program, { ...context, onFail: this.failAddress, holdsServer: false, isInLoop: false });
        this.emit(instruction.done, 0, 0, this.failAddress);
      },
    });
  }

  private emitProgram(program: Program, context: AssemblyContext): void {
    const { onFail } = context;
    switch (program.op) {
      case "sequence":
        for (const step of program.steps) this.emitProgram(step, context);
        return;
      case "work":
        this.emit(instruction.work, program.station, this.internDistribution(program.demand), onFail);
        return;
      case "delay":
        this.emit(instruction.delay, this.internDistribution(program.time), program.isService ? 1 : 0, onFail);
        return;
      case "hold":
        this.emitHold(program, context);
        return;
      case "call":
        this.emit(instruction.call, program.call, context.currentRoutine.edge === null ? 0 : 1, onFail);
        return;
      case "send":
        this.emit(instruction.send, program.call, 0, onFail);
        return;
      case "parallel":
        this.emitParallel(program, context);
        return;
      case "choice":
        this.emitChoice(program, context);
        return;
      case "route":
        this.emitRoute(program, context);
        return;
      case "repeat":
        this.emitRepeat(program.meanCalls, program.step, context);
        return;
      case "lookup":
        this.emitLookup(program, context);
        return;
      case "fallback":
        this.emitFallback(program, context);
        return;
      case "reject":
        this.emit(instruction.reject, this.means.push(program.probability) - 1, 0, onFail);
        return;
      case "limit":
        this.emit(instruction.limit, program.limiter, 0, onFail);
        return;
    }
  }

  private emitHold(program: Extract<Program, { op: "hold" }>, context: AssemblyContext): void {
    if (context.holdsServer) {
      const block = this.emit(instruction.block, 0, 0, context.onFail);
      this.deferToChildFrame(program, context, (first) => {
        this.a[block] = first;
      });
      return;
    }
    this.emit(instruction.hold, program.station, 0, context.onFail);
    const skip = this.emit(instruction.jump, 0, 0, context.onFail);
    const releaseFailed = this.emit(instruction.releaseFailed, 0, 0, context.onFail);
    this.a[skip] = this.nextAddress;
    const bodyContext = { ...context, onFail: releaseFailed, holdsServer: true };
    const first = this.nextAddress;
    this.emitProgram(program.body, bodyContext);
    // If the code that holds the server starts with a delay, count that delay as service time.
    if (this.operation[first] === instruction.delay) this.b[first] = 1;
    this.emit(instruction.release, 0, 0, context.onFail);
  }

  private emitParallel(program: Extract<Program, { op: "parallel" }>, context: AssemblyContext): void {
    const targets: number[] = [];
    const means: number[] = [];
    const table = this.branches.push({ targets, means }) - 1;
    this.emit(instruction.parallel, table, program.needed ?? -1, context.onFail);
    for (const [branchIndex, branch] of program.branches.entries()) {
      if (branch.op !== "repeat") {
        means[branchIndex] = -1;
        this.deferToChildFrame(branch, context, (first) => {
          targets[branchIndex] = first;
        });
        continue;
      }
      // The repeat count is sampled before the branch starts, so the caller doesn't wait for a branch that runs zero
      // times.
      means[branchIndex] = branch.meanCalls;
      this.pending.push({
        emitProgram: () => {
          const begin = this.nextAddress;
          targets[branchIndex] = begin;
          this.emitProgram(branch.step, { ...context, onFail: this.failAddress, holdsServer: false, isInLoop: true });
          this.emit(instruction.endRepeat, begin, 0, this.failAddress);
          this.emit(instruction.done, 0, 0, this.failAddress);
        },
      });
    }
  }

  private emitChoice(program: Extract<Program, { op: "choice" }>, context: AssemblyContext): void {
    const [hit, miss] = program.options;
    if (program.cache !== undefined && hit !== undefined && miss !== undefined && program.options.length === 2) {
      this.emitReadThrough(
        program.cache,
        program.keys ?? { count: 1, hitRatio: hit.probability },
        hit.step,
        miss.step,
        context,
      );
      return;
    }
    const targets: number[] = [];
    const cumulative: number[] = [];
    let total = 0;
    for (const { probability } of program.options) {
      total += probability;
      cumulative.push(total);
    }
    const table = this.options.push({ cumulative: program.maxMisses ?? cumulative, targets }) - 1;
    const refreshed = program.refreshed ?? -1;
    // If the cache doesn't refresh entries at a set fraction of their TTL, refreshes happen at random.
    const isSampled = (this.behavior.nodes[refreshed]?.cache?.refreshAfterFraction ?? null) === null;
    const choiceOpcode = program.maxMisses === undefined ? instruction.choice : instruction.choiceByMisses;
    this.emit(isSampled ? choiceOpcode : instruction.refresh, table, refreshed, context.onFail);
    this.emitOptions(
      program.options.map(({ step }) => step),
      targets,
      context,
    );
  }

  private emitOptions(steps: readonly Program[], targets: number[], context: AssemblyContext): void {
    const jumps: number[] = [];
    for (const step of steps) {
      targets.push(this.nextAddress);
      this.emitProgram(step, context);
      jumps.push(this.emit(instruction.jump, 0, 0, context.onFail));
    }
    for (const jump of jumps) this.a[jump] = this.nextAddress;
  }

  private emitRoute(program: Extract<Program, { op: "route" }>, context: AssemblyContext): void {
    const targets: number[] = [];
    const edges = program.options.map(({ step }) => firstEdge(this.model, step));
    const shares = program.options.map(({ fraction }) => fraction);
    const readers = program.options.map(({ target }) => target ?? -1);
    const spare = program.options.findIndex(({ isSpare }) => isSpare === true);
    const { policy, isByKey = false } = program;
    const route = { policy, shares, targets, edges, readers, spare, isByKey, node: context.currentRoutine.node };
    this.emit(instruction.route, this.routes.push(route) - 1, 0, context.onFail);
    this.emitOptions(
      program.options.map(({ step }) => step),
      targets,
      context,
    );
  }

  private emitRepeat(meanCalls: number, step: Program, context: AssemblyContext): void {
    if (context.isInLoop) {
      const block = this.emit(instruction.block, 0, 0, context.onFail);
      this.deferToChildFrame({ op: "repeat", meanCalls, step }, context, (first) => {
        this.a[block] = first;
      });
      return;
    }
    const begin = this.emit(instruction.repeat, this.means.push(meanCalls) - 1, 0, context.onFail);
    this.emitProgram(step, { ...context, isInLoop: true });
    this.emit(instruction.endRepeat, begin + 1, 0, context.onFail);
    this.b[begin] = this.nextAddress;
  }

  private emitLookup(program: Extract<Program, { op: "lookup" }>, context: AssemblyContext): void {
    const call = this.model.calls[program.callOnHit];
    const cache = program.cache ?? this.behavior.edges[call?.edge ?? -1]?.target ?? -1;
    const { count: keys, hitRatio } = program.keys ?? { count: 1, hitRatio: program.hitRatio };
    const table = this.beginLookup(context);
    const counted = context.currentRoutine.edge === null ? 0 : 1;
    const hit = this.nextAddress;
    this.emit(instruction.call, program.callOnHit, counted, context.onFail);
    const hitBody = this.nextAddress;
    this.emitProgram(program.hit, context);
    const end = this.emit(instruction.jump, 0, 0, context.onFail);
    const miss = this.nextAddress;
    this.emit(instruction.call, program.callOnMiss, counted, context.onFail);
    const missWithoutLookup = this.emitFetch(cache, keys, program.miss, hitBody, context);
    this.a[end] = this.nextAddress;
    this.lookups[table] = { cache, edge: call?.edge ?? -1, keys, hitRatio, hit, miss, missWithoutLookup };
  }

  private emitReadThrough(
    cache: number,
    lookupKeys: MultiKeyLookup,
    hitStep: Program,
    missStep: Program,
    context: AssemblyContext,
  ): void {
    const table = this.beginLookup(context);
    const hit = this.nextAddress;
    this.emitProgram(hitStep, context);
    const end = this.emit(instruction.jump, 0, 0, context.onFail);
    const miss = this.nextAddress;
    this.emitFetch(cache, lookupKeys.count, missStep, hit, context);
    this.a[end] = this.nextAddress;
    this.lookups[table] = {
      cache,
      edge: -1,
      keys: lookupKeys.count,
      hitRatio: lookupKeys.hitRatio,
      hit,
      miss,
      missWithoutLookup: miss,
    };
  }

  private beginLookup(context: AssemblyContext): number {
    const table =
      this.lookups.push({ cache: -1, edge: -1, keys: 1, hitRatio: 0, hit: 0, miss: 0, missWithoutLookup: 0 }) - 1;
    this.emit(instruction.cacheLookup, table, 0, context.onFail);
    return table;
  }

  /** Emits the miss path and the cache fill. Returns the address of the first instruction. */
  private emitFetch(cache: number, keys: number, step: Program, hitBody: number, context: AssemblyContext): number {
    const cacheConfig = this.behavior.nodes[cache]?.cache ?? null;
    const first = this.nextAddress;
    if (cacheConfig === null || keys > 1) {
      this.emitProgram(step, context);
      return first;
    }
    // Loops draw new cache keys. Treat loops in a fetch as nested, so that they don't overwrite the key being fetched.
    const loopContext = { ...context, isInLoop: true };
    if (!cacheConfig.coalesces) {
      this.emitProgram(step, loopContext);
      this.emit(instruction.fill, cache, 0, context.onFail);
      return first;
    }
    this.emit(instruction.awaitFetch, cache, hitBody, context.onFail);
    const skip = this.emit(instruction.jump, 0, 0, context.onFail);
    const fetchFailed = this.emit(instruction.fetchFailed, cache, 0, context.onFail);
    this.a[skip] = this.nextAddress;
    this.emitProgram(step, { ...loopContext, onFail: fetchFailed });
    this.emit(instruction.fill, cache, 0, fetchFailed);
    return first;
  }

  private emitFallback(program: Extract<Program, { op: "fallback" }>, context: AssemblyContext): void {
    const skip = this.emit(instruction.jump, 0, 0, context.onFail);
    const caught = this.emit(instruction.caught, 0, 0, context.onFail);
    this.emitProgram(program.otherwise, context);
    const end = this.emit(instruction.jump, 0, 0, context.onFail);
    this.a[skip] = this.nextAddress;
    this.emitProgram(program.attempt, { ...context, onFail: caught });
    this.a[end] = this.nextAddress;
  }
}
