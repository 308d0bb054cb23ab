import { skipProbability, splitCalls } from "#src/core/engine/flow/program-flow.ts";
import { inverseDistribution } from "#src/core/engine/latency/inverse-distribution.ts";
import type { CallSite, Program } from "#src/core/engine/model/analysis-model.ts";
import type { LatencyDistribution } from "#src/core/engine/model/latency-distribution.ts";
import { assertNever } from "#src/core/util/assert-never.ts";
import { ascending } from "#src/core/util/collections.ts";
import { type Random, seededRandom } from "#src/core/util/random.ts";
import { instantSuccess, type Outcome } from "../outcome.ts";
import type { PreparedModel } from "../prepared-model.ts";
import type { SolvedFlows } from "../solve-flows.ts";
import { targetNodeOf } from "./attribute-latency.ts";

/** A stretch of a request's critical path. It's infinite behind a growing backlog. */
interface Segment {
  readonly node: number;
  readonly ms: number;
}

export interface SampledRun {
  readonly isSuccess: boolean;
  readonly ms: number;
  /** In time order. The segments add up to `ms`. */
  readonly path: readonly Segment[];
}

/** A running request handler. `node` is charged for its time. */
interface Frame {
  readonly routine: number;
  readonly node: number;
  readonly depth: number;
}

/** A deeper call counts as a whole toward its callee, so that long chains and loops can't overflow the stack. */
const MAX_DEPTH = 100;
const SEED = 1;
const noSteps: Program = { op: "sequence", steps: [] };

/**
 * Draws one journey's requests from a solved model. Like the solver, it treats all times as independent, so the requests
 * follow the journey's latency distribution. The private methods append to `path`, and return true on success.
 */
export class RequestSampler {
  private readonly prepared: PreparedModel;
  private readonly flows: SolvedFlows;
  private readonly random: Random = seededRandom(SEED);
  private readonly outcomes = new Map<Program, Outcome>();
  private readonly nodes: (number | undefined)[] = [];
  private stepsLeft: number;

  /** After `maxSteps` program steps in total, every request fails. */
  constructor(prepared: PreparedModel, flows: SolvedFlows, maxSteps: number) {
    this.prepared = prepared;
    this.flows = flows;
    this.stepsLeft = maxSteps;
  }

  get isExhausted(): boolean {
    return this.stepsLeft < 0;
  }

  sample(routine: number): SampledRun {
    return record((path) => this.visit(routine, 0, path));
  }

  private nodeOf(routine: number): number {
    this.nodes[routine] ??= targetNodeOf(this.prepared, routine);
    return this.nodes[routine];
  }

  private visit(routine: number, depth: number, path: Segment[]): boolean {
    const node = this.nodeOf(routine);
    if (depth > MAX_DEPTH) return this.draw(this.flows.evaluation.routines[routine] ?? instantSuccess, node, path);
    return this.run(this.prepared.model.routines[routine]?.program ?? noSteps, { routine, node, depth }, path);
  }

  private run(program: Program, frame: Frame, path: Segment[]): boolean {
    if (--this.stepsLeft < 0) return false;
    switch (program.op) {
      case "sequence":
        for (const step of program.steps) if (!this.run(step, frame, path)) return false;
        return true;
      case "work":
      case "delay":
      case "reject":
      case "limit":
        return this.draw(this.ownOutcome(program, frame), frame.node, path);
      case "hold":
        return this.draw(this.ownOutcome(program, frame), frame.node, path) && this.run(program.body, frame, path);
      case "send":
        return true;
      case "call":
        return this.call(program.call, frame, path);
      case "parallel":
        return this.join(program, frame, path);
      case "choice":
      case "route":
        return this.run(this.choose(program), frame, path);
      case "lookup":
        return this.happens(program.hitRatio)
          ? this.call(program.callOnHit, frame, path) && this.run(program.hit, frame, path)
          : this.call(program.callOnMiss, frame, path) && this.run(program.miss, frame, path);
      case "repeat": {
        const { whole, extra } = splitCalls(program.meanCalls);
        const count = whole + Number(this.happens(extra));
        for (let index = 0; index < count; index++) if (!this.run(program.step, frame, path)) return false;
        return true;
      }
      case "fallback":
        return this.run(program.attempt, frame, path) || this.run(program.otherwise, frame, path);
      default:
        return assertNever(program, "request sample");
    }
  }

  private happens(probability: number): boolean {
    return probability >= 1 || (probability > 0 && this.random.next() < probability);
  }

  private choose({ options }: Program & { readonly op: "choice" | "route" }): Program {
    let left = this.random.next();
    for (const option of options) {
      left -= "fraction" in option ? option.fraction : option.probability;
      if (left < 0) return option.step;
    }
    return noSteps;
  }

  /** Returns a step's outcome without its nested steps. For `hold`, that's the wait for a server. */
  private ownOutcome(program: Program, { routine }: Frame): Outcome {
    return this.outcomes.getOrInsertComputed(program, () =>
      this.flows.evaluation.outcomeOf(program.op === "hold" ? { ...program, body: noSteps } : program, routine),
    );
  }

  private draw(
    { succeeded, distribution, failed, failureDistribution }: Outcome,
    node: number,
    path: Segment[],
  ): boolean {
    const level = succeeded === 1 ? 0 : this.random.next();
    const isSuccess = level < succeeded;
    const time = isSuccess ? distribution : level < succeeded + failed ? failureDistribution : null;
    path.push({ node, ms: this.drawMs(time) });
    return isSuccess;
  }

  private drawMs(distribution: LatencyDistribution | null): number {
    return distribution === null ? Number.POSITIVE_INFINITY : inverseDistribution(distribution)(this.random.next());
  }

  /** The critical path is the branch that decides the join: the last success that it needs, or the fatal failure. */
  private join({ branches, needed }: Program & { readonly op: "parallel" }, frame: Frame, path: Segment[]): boolean {
    const runs: SampledRun[] = [];
    for (const branch of branches) {
      const skipped = skipProbability(branch);
      if (this.happens(skipped)) continue;
      const step = skipped > 0 && branch.op === "repeat" ? branch.step : branch;
      runs.push(record((own) => this.run(step, frame, own)));
    }
    runs.sort(ascending(({ ms }) => ms));
    const quorum = Math.min(needed ?? runs.length, runs.length);
    const successes = runs.filter(({ isSuccess }) => isSuccess);
    const isMet = successes.length >= quorum;
    const deciding = isMet ? successes[quorum - 1] : runs.filter(({ isSuccess }) => !isSuccess)[runs.length - quorum];
    append(path, deciding?.path ?? []);
    return isMet;
  }

  private call(index: number, { depth }: Frame, path: Segment[]): boolean {
    const site = this.prepared.model.calls[index];
    if (site === undefined) return true;
    const isAdmitted = this.happens(this.flows.conditions.admitted[index] ?? 1);
    const timeoutMs = site.timeoutMs ?? Number.POSITIVE_INFINITY;
    const isPlain = site.timeoutMs === null && site.hedgeAfterMs === null && site.retries === 0;
    if (isPlain) return isAdmitted && this.attempt(site, depth, path);
    for (let retry = 0; ; retry++) {
      if (isAdmitted) {
        const attempt = this.hedgedAttempt(site, depth);
        append(path, attempt.path, timeoutMs);
        const isInTime = attempt.ms <= timeoutMs;
        if (isInTime && (attempt.isSuccess || site.proxy?.retryOn === "timeout")) return attempt.isSuccess;
      }
      if (retry >= site.retries) return false;
      const backoffMs = site.backoffMs * 2 ** retry * (site.jitter ? this.random.next() : 1);
      path.push({ node: this.nodeOf(site.routine), ms: backoffMs });
    }
  }

  private attempt({ routine, networkMs }: CallSite, depth: number, path: Segment[]): boolean {
    path.push({ node: this.nodeOf(routine), ms: networkMs });
    return this.visit(routine, depth + 1, path);
  }

  private hedgedAttempt(site: CallSite, depth: number): SampledRun {
    const first = record((path) => this.attempt(site, depth, path));
    const { hedgeAfterMs } = site;
    if (hedgeAfterMs === null || first.ms <= hedgeAfterMs) return first;
    const second = record((path) => {
      append(path, first.path, hedgeAfterMs);
      return this.attempt(site, depth, path);
    });
    return second.isSuccess && second.ms < first.ms ? second : first;
  }
}

function record(run: (path: Segment[]) => boolean): SampledRun {
  const path: Segment[] = [];
  const isSuccess = run(path);
  let ms = 0;
  for (const segment of path) ms += segment.ms;
  return { isSuccess, ms, path };
}

/** Appends the first `maxMs` of `segments`. */
function append(path: Segment[], segments: readonly Segment[], maxMs = Number.POSITIVE_INFINITY): void {
  let leftMs = maxMs;
  for (const segment of segments) {
    if (segment.ms >= leftMs) return void path.push({ node: segment.node, ms: leftMs });
    path.push(segment);
    leftMs -= segment.ms;
  }
}
