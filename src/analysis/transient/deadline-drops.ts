import type { OutcomeProbabilities } from "#src/core/engine/flow/outcome-probabilities.ts";
import { ProgramFlow } from "#src/core/engine/flow/program-flow.ts";
import { queuesWithoutBound } from "#src/core/engine/flow/request-times.ts";
import type { Program } from "#src/core/engine/model/analysis-model.ts";
import { clamp, ratioOrZero } from "#src/core/util/numbers.ts";
import type { ServerPool } from "./stage-resources.ts";

/** A smaller difference between two failure probabilities is rounding error. */
const minDropped = 1e-9;

/**
 * Separates the requests that unbounded queues drop at their deadline from other failures. The steady-state solver
 * leaves those requests waiting, and parallel branches must lose the same ones in both models.
 */
export class DeadlineDrops {
  /** Shares its arrays with the network's own probabilities. */
  outcomes: OutcomeProbabilities;
  readonly #all: OutcomeProbabilities;
  readonly #others: OutcomeProbabilities;
  readonly #unbounded: readonly ServerPool[];

  constructor(outcomes: OutcomeProbabilities, pools: readonly ServerPool[]) {
    this.outcomes = this.#all = outcomes;
    this.#others = { ...outcomes, rejected: outcomes.rejected.slice(), failed: outcomes.failed.slice() };
    this.#unbounded = pools.filter(({ station }) => queuesWithoutBound(station));
  }

  /** Call this after the queues change, and before the calls do. */
  update(): void {
    const dropping = this.#unbounded.filter(({ queue }) => queue.rejected > 0);
    this.outcomes = dropping.length === 0 ? this.#all : { ...this.#all, withoutDeadlines: this.#others };
    if (dropping.length === 0) return;
    const { rejected, failed } = this.#others;
    rejected.set(this.#all.rejected);
    failed.set(this.#all.failed);
    for (const { index, station } of dropping) {
      const { ranks = 0, firstLane = 0 } = station.priorities ?? {};
      rejected.fill(0, firstLane, firstLane + ranks)[index] = 0;
    }
  }

  /** Returns the fraction of a step's requests that are dropped, given the fraction that fails for any reason. */
  droppedIn(program: Program, failed: number): number {
    if (failed === 0 || this.outcomes === this.#all) return 0;
    const flow = new ProgramFlow(this.#others);
    flow.run(program, 1);
    return failed - flow.failed > minDropped ? failed - flow.failed : 0;
  }

  /** Splits a call's failures like those of one attempt, which is dropped or fails with these probabilities. */
  splitCall(call: number, dropped: number, failure: number): void {
    this.#others.failed[call] = (this.#all.failed[call] ?? 0) * (1 - ratioOrZero(dropped, failure));
  }

  /** Null if no queue drops the group's requests. */
  successOfGroup(group: Program): number | null {
    if (this.outcomes === this.#all) return null;
    const flow = new ProgramFlow(this.outcomes);
    flow.run(group, 1);
    return this.droppedIn(group, flow.failed) > 0 ? clamp(1 - flow.failed, 0, 1) : null;
  }
}
