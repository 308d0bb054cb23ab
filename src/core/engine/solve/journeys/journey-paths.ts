import { calleesFirst } from "#src/core/engine/flow/callees-first.ts";
import { ProgramFlow, skipProbability } from "#src/core/engine/flow/program-flow.ts";
import { constantDistribution } from "#src/core/engine/latency/basic-distributions.ts";
import { completedWithin } from "#src/core/engine/latency/completed-within.ts";
import { beginDistributionRound } from "#src/core/engine/latency/distribution-cache.ts";
import { tailProbability } from "#src/core/engine/latency/tail-sampler.ts";
import type { Program } from "#src/core/engine/model/analysis-model.ts";
import type { LatencyDistribution } from "#src/core/engine/model/latency-distribution.ts";
import type { JourneyPath } from "#src/core/engine/model/solution.ts";
import { assertNever } from "#src/core/util/assert-never.ts";
import { sumBy, unique } from "#src/core/util/collections.ts";
import { once } from "#src/core/util/once.ts";
import { MIN_TIMEOUT_PROBABILITY } from "../call-outcome.ts";
import { forkJoinOutcome } from "../fork-join-outcome.ts";
import { inSequence, instantSuccess, type Outcome, successAfter, sumDistributions } from "../outcome.ts";
import type { PreparedModel } from "../prepared-model.ts";
import { steadyStateDistribution } from "../solution-results.ts";
import type { SolvedFlows } from "../solve-flows.ts";
import { visitOutcome } from "../station-state.ts";
import { atLowResolution, chainVariants, normalizeVariants, type PathVariant, scaleVariants } from "./path-variants.ts";

/** Maximum paths listed per journey. The last entry aggregates the rest. */
const MAX_PATHS = 16;
/**
 * Each combination of parallel branches needs a separate join, so a fork with more combinations is listed as one path.
 */
const MAX_COMBINATIONS = 32;
const MAX_LAZY_DEPTH = 32;
/**
 * A rarer path gets its percentiles at a lower resolution. It's typically a fallback after many timeouts and retries,
 * which can cost ten times as much as the whole journey.
 */
const RARE_FRACTION = 0.01;
/** So does a path whose pieces are this sharp in total, because the time to invert it is proportional to that sum. */
const MAX_SHARPNESS = 1000;
/** A rarer path isn't listed, because its fraction is far below the accuracy of timeout probabilities. */
const MIN_LISTED_FRACTION = 1e-12;
/** Shared callees can make a path exponentially long. A path with more visits than this lists each node once. */
const MAX_LISTED_VISITS = 1024;

/**
 * Enumerates a journey's synchronous paths. Choices, cache lookups, routers, and conditional calls each split a path,
 * and each path has a conditional latency distribution that is computed lazily. Repeated calls and call loops list
 * their nodes once.
 */
export class JourneyPaths {
  private readonly prepared: PreparedModel;
  private readonly flows: SolvedFlows;
  private readonly successFlow: ProgramFlow;
  private readonly variantsByRoutine = new Map<number, readonly PathVariant[]>();
  /** For each request handler with several paths, how deeply its unevaluated lazy distributions are nested. */
  private readonly nesting = new Map<number, number>();

  constructor(prepared: PreparedModel, flows: SolvedFlows) {
    this.prepared = prepared;
    this.flows = flows;
    this.successFlow = new ProgramFlow(flows.conditions);
  }

  forJourney(journey: number): readonly JourneyPath[] {
    const entry = this.prepared.model.journeys[journey];
    if (entry === undefined) return [];
    // Release the cached distributions of earlier journeys, which have already been read.
    beginDistributionRound();
    // Process callees first to avoid stack overflow on long call chains.
    for (const routine of calleesFirst(this.prepared.model, entry.routine))
      this.variantsByRoutine.set(routine, this.expandRoutine(routine));
    const variants = this.variantsByRoutine.get(entry.routine) ?? [];
    const listed = variants.filter(({ fraction }) => fraction >= MIN_LISTED_FRACTION);
    return listed.map(({ fraction, nodes, distribution, isRest }) => ({
      nodes,
      fraction,
      isRest,
      get distribution() {
        const exact = distribution();
        const isCostly = listed.length > 1 && sumBy(exact?.pieces ?? [], (piece) => piece.sharpness) > MAX_SHARPNESS;
        return fraction < RARE_FRACTION || isCostly ? atLowResolution(exact) : exact;
      },
    }));
  }

  private expandRoutine(index: number): readonly PathVariant[] {
    const cached = this.variantsByRoutine.get(index);
    const routine = this.prepared.model.routines[index];
    if (cached !== undefined || routine === undefined) return cached ?? [];
    const inner = this.expand(routine.program, index);
    const own = routine.edge === null ? [routine.node] : [];
    const [only] = inner;
    if (inner.length === 1 && only !== undefined) {
      const distribution = once(() => steadyStateDistribution(this.flows.evaluation.routines[index] ?? instantSuccess));
      return [{ fraction: 1, nodes: this.joinNodes(own, only.nodes), distribution, isRest: only.isRest }];
    }
    const variants = inner.map((variant) => ({ ...variant, nodes: this.joinNodes(own, variant.nodes) }));
    this.limitNesting(index, variants);
    return variants;
  }

  private joinNodes(own: readonly number[], inner: readonly number[]): readonly number[] {
    const nodes = own.concat(inner);
    return nodes.length > Math.max(MAX_LISTED_VISITS, this.prepared.model.nodeIds.length) ? unique(nodes) : nodes;
  }

  /** Evaluates lazy distributions before their nesting can overflow the stack. */
  private limitNesting(index: number, variants: readonly PathVariant[]): void {
    let depth = 1;
    for (const target of this.prepared.graph.syncCallees[index] ?? []) {
      depth = Math.max(depth, 1 + (this.nesting.get(target) ?? 0));
    }
    if (depth > MAX_LAZY_DEPTH) {
      for (const { distribution } of variants) distribution();
      depth = 0;
    }
    this.nesting.set(index, depth);
  }

  private expand(program: Program, routine: number): readonly PathVariant[] {
    switch (program.op) {
      case "sequence":
        return this.expandSequence(
          program.steps.map((step) => this.expand(step, routine)),
          () => this.distributionOf(program, routine),
        );
      case "work":
      case "delay":
      case "send":
      case "reject":
      case "limit":
        return [this.single([], program, routine)];
      case "hold": {
        const queueing: PathVariant = {
          fraction: 1,
          nodes: [],
          distribution: once(() => {
            const state = this.flows.evaluation.stationFor(program.station, routine);
            return state === undefined ? null : steadyStateDistribution(visitOutcome(state, 1, zeroTime));
          }),
          isRest: false,
        };
        return this.expandSequence([[queueing], this.expand(program.body, routine)]);
      }
      case "call":
        return this.expandCall(program.call);
      case "parallel":
        return this.expandParallel(program, routine);
      case "choice":
        return this.expandOptions(
          program.options.map(({ probability, step }) => ({ probability, step })),
          routine,
        );
      case "route":
        return this.expandOptions(
          program.options.map(({ fraction, step }) => ({ probability: fraction, step })),
          routine,
        );
      case "repeat":
        return this.expandRepeat(program, routine);
      case "lookup":
        return this.expandLookup(program, routine);
      case "fallback":
        return this.expandFallback(program, routine);
      default:
        return assertNever(program, "paths");
    }
  }

  private single(nodes: readonly number[], program: Program, routine: number): PathVariant {
    return { fraction: 1, nodes, distribution: once(() => this.distributionOf(program, routine)), isRest: false };
  }

  private distributionOf(program: Program, routine: number): LatencyDistribution | null {
    return steadyStateDistribution(this.flows.evaluation.outcomeOf(program, routine));
  }

  /**
   * Concatenates each step's alternative paths and keeps the most frequent combinations. `whole` returns the latency of
   * the entire sequence.
   */
  private expandSequence(
    steps: readonly (readonly PathVariant[])[],
    whole?: () => LatencyDistribution | null,
  ): readonly PathVariant[] {
    let paths: readonly PathVariant[] | null = null;
    let fixedSteps: PathVariant[] = [];
    let nested = 0;
    for (const options of steps) {
      const [only] = options;
      if (options.length === 1 && only !== undefined && only.fraction === 1 && !only.isRest) {
        fixedSteps.push(only);
        continue;
      }
      const before = appendSteps(paths, fixedSteps);
      fixedSteps = [];
      paths =
        before === null ? options : before.flatMap((path) => options.map((option) => chainVariants([path, option])));
      if (paths.length <= MAX_PATHS) continue;
      paths = normalizeVariants(paths, MAX_PATHS);
      const [rest] = paths;
      if (whole !== undefined && paths.length === 1 && rest?.isRest === true)
        return [{ ...rest, distribution: once(whole) }];
      nested += 1;
      if (nested % MAX_LAZY_DEPTH === 0) for (const { distribution } of paths) distribution();
    }
    return normalizeVariants(appendSteps(paths, fixedSteps) ?? [emptyVariant], MAX_PATHS);
  }

  private expandOptions(options: readonly { readonly probability: number; readonly step: Program }[], routine: number) {
    return normalizeVariants(
      options.flatMap(({ probability, step }) => {
        const weight = probability * this.successFlow.run(step, 1);
        return weight > 0 ? scaleVariants(this.expand(step, routine), weight) : [];
      }),
      MAX_PATHS,
    );
  }

  private expandLookup(program: Program & { readonly op: "lookup" }, routine: number): readonly PathVariant[] {
    const option = (probability: number, call: number, then: Program): readonly PathVariant[] => {
      const succeeded = this.flows.conditions.succeeded[call] ?? 1;
      const weight = probability * succeeded * this.successFlow.run(then, 1);
      return weight > 0
        ? scaleVariants(this.expandSequence([this.expandCall(call), this.expand(then, routine)]), weight)
        : [];
    };
    return normalizeVariants(
      [
        ...option(program.hitRatio, program.callOnHit, program.hit),
        ...option(1 - program.hitRatio, program.callOnMiss, program.miss),
      ],
      MAX_PATHS,
    );
  }

  private expandFallback(program: Program & { readonly op: "fallback" }, routine: number): readonly PathVariant[] {
    const direct = this.successFlow.run(program.attempt, 1);
    const second = this.successFlow.failed * this.successFlow.run(program.otherwise, 1);
    const attempts = this.expand(program.attempt, routine);
    const variants = direct > 0 ? [...scaleVariants(attempts, direct)] : [];
    if (second > 0) {
      const failure = once(() => this.flows.evaluation.outcomeOf(program.attempt, routine).failureDistribution);
      const failed: PathVariant = {
        fraction: 1,
        nodes: attempts[0]?.nodes ?? [],
        distribution: failure,
        isRest: false,
      };
      variants.push(...scaleVariants(this.expandSequence([[failed], this.expand(program.otherwise, routine)]), second));
    }
    return normalizeVariants(variants, MAX_PATHS);
  }

  private expandRepeat(program: Program & { readonly op: "repeat" }, routine: number): readonly PathVariant[] {
    const inner = this.expand(program.step, routine);
    if (program.meanCalls === 1) return inner;
    if (program.meanCalls < 1) {
      const callProbability = program.meanCalls * this.successFlow.run(program.step, 1);
      const none: PathVariant = {
        fraction: 1 - program.meanCalls,
        nodes: [],
        distribution: () => zeroTime,
        isRest: false,
      };
      return normalizeVariants([...scaleVariants(inner, callProbability), none], MAX_PATHS);
    }
    const nodes = unique(inner.flatMap((variant) => variant.nodes));
    return [this.single(nodes, program, routine)];
  }

  private expandParallel(program: Program & { readonly op: "parallel" }, routine: number): readonly PathVariant[] {
    const branches = program.branches.map((branch) => this.expand(branch, routine));
    if (branches.every((variants) => variants.length === 1)) {
      return [
        this.single(
          branches.flatMap((variants) => variants[0]?.nodes ?? []),
          program,
          routine,
        ),
      ];
    }
    const combinations = branches.reduce((product, variants) => product * variants.length, 1);
    if (combinations > MAX_COMBINATIONS || branches.some((variants) => variants.some(({ isRest }) => isRest))) {
      const nodes = unique(branches.flatMap((variants) => variants.flatMap((variant) => variant.nodes)));
      return [this.single(nodes, program, routine)];
    }
    let paths: readonly (readonly PathVariant[])[] = [[]];
    for (const options of branches) paths = paths.flatMap((path) => options.map((option) => [...path, option]));
    return normalizeVariants(
      paths.map((path) => ({
        fraction: path.reduce((product, { fraction }) => product * fraction, 1),
        nodes: path.flatMap(({ nodes }) => nodes),
        distribution: once(() => joinDistribution(path, program)),
        isRest: false,
      })),
      MAX_PATHS,
    );
  }

  private expandCall(index: number): readonly PathVariant[] {
    const site = this.prepared.model.calls[index];
    if (site === undefined) return [];
    const result = this.flows.evaluation.calls[index];
    const outcome: Outcome = result?.outcome ?? instantSuccess;
    const targets = this.variantsByRoutine.get(site.routine);
    if (targets === undefined) {
      // Callees are expanded first, so a missing callee means that this call closes a loop.
      const node = this.prepared.model.routines[site.routine]?.node ?? -1;
      return [{ fraction: 1, nodes: [node], distribution: () => steadyStateDistribution(outcome), isRest: false }];
    }
    const [only] = targets;
    if (targets.length === 1 && only !== undefined)
      return [{ ...only, fraction: 1, distribution: () => steadyStateDistribution(outcome) }];
    const network = constantDistribution(site.networkMs);
    const before = result?.retryDelayDistribution ?? zeroTime;
    return normalizeVariants(
      targets.map((target) => {
        const withNetwork = once(() => sumDistributions(network, target.distribution()));
        const alwaysInTime =
          outcome.failed < MIN_TIMEOUT_PROBABILITY && (result?.attempts ?? 1) < 1 + MIN_TIMEOUT_PROBABILITY;
        if (site.timeoutMs === null || alwaysInTime)
          return { ...target, distribution: once(() => sumDistributions(before, withNetwork())) };
        const timeoutMs = site.timeoutMs;
        const timeoutProbability = once(() => {
          const distribution = withNetwork();
          return distribution === null ? 1 : tailProbability(distribution, timeoutMs);
        });
        const inTime = (distribution: LatencyDistribution): LatencyDistribution =>
          timeoutProbability() < MIN_TIMEOUT_PROBABILITY
            ? distribution
            : completedWithin(distribution, timeoutMs).distribution;
        return {
          ...target,
          fraction: target.fraction * (1 - timeoutProbability()),
          distribution: once(() => {
            const distribution = withNetwork();
            return distribution === null ? null : sumDistributions(before, inTime(distribution));
          }),
        };
      }),
      MAX_PATHS,
    );
  }
}

const zeroTime: LatencyDistribution = constantDistribution(0);

/** Appends `steps` to each path. Null means that there are no paths yet. */
function appendSteps(
  paths: readonly PathVariant[] | null,
  steps: readonly PathVariant[],
): readonly PathVariant[] | null {
  if (steps.length === 0) return paths;
  return paths === null ? [chainVariants(steps)] : paths.map((path) => chainVariants([path, ...steps]));
}

const emptyVariant: PathVariant = { fraction: 1, nodes: [], distribution: () => zeroTime, isRest: false };

function joinDistribution(
  path: readonly PathVariant[],
  program: Program & { readonly op: "parallel" },
): LatencyDistribution | null {
  const branches: { absent: number; outcome: Outcome }[] = [];
  for (const [index, { distribution, nodes }] of path.entries()) {
    const value = distribution();
    if (value === null) return null;
    const branch = program.branches[index];
    // Don't wait for a parallel branch that this path skips.
    if (branch !== undefined && skipProbability(branch) > 0 && nodes.length === 0) continue;
    branches.push({ absent: 0, outcome: successAfter(value) });
  }
  const [only] = branches;
  if (only === undefined) return zeroTime;
  return branches.length === 1
    ? inSequence([only.outcome]).distribution
    : forkJoinOutcome(branches, program.needed).distribution;
}
