import { callsOf, forEachStep } from "#src/core/engine/flow/program-walk.ts";
import type { AnalysisModel } from "#src/core/engine/model/analysis-model.ts";
import { addTo } from "#src/core/util/collections.ts";
import { ratioOrZero } from "#src/core/util/numbers.ts";
import type { FluidQueue } from "./fluid-queue.ts";

/** A call that only some of a consumer's messages make. */
export interface PartialCall {
  readonly call: number;
  readonly edge: string;
  /** The fraction of the caller's requests that make it. */
  readonly fraction: number;
}

/** @param attempts By call, the attempts that a consumer's message waits for. */
export function partialCallsOf(model: AnalysisModel, attempts: ArrayLike<number>): readonly PartialCall[] {
  const found: PartialCall[] = [];
  for (const { program } of model.routines)
    forEachStep(program, (repeat) => {
      if (repeat.op !== "repeat" || repeat.meanCalls >= 1) return;
      forEachStep(repeat.step, (step) => {
        for (const { call, isSync } of callsOf(step)) {
          const edge = model.edgeIds[model.calls[call]?.edge ?? -1];
          if (isSync && attempts[call] && edge !== undefined) found.push({ call, edge, fraction: repeat.meanCalls });
        }
      });
    });
  return found;
}

/**
 * If a call that 30% of messages make fails, all of the messages in the backlog need it, and not 30% of them. This
 * counts the calls that a backlog needs beyond the usual fraction, by edge ID.
 */
export class OwedCalls {
  readonly #owed = new Map<string, number>();
  #backlog = 0;
  /** The failed messages that the consumer has processed ahead of new ones, beyond what its spare capacity covers. */
  #ahead = 0;

  /** Returns the extra calls that each message from the backlog makes. */
  perMessage(edge: string): number {
    return ratioOrZero(this.#owed.get(edge) ?? 0, this.#backlog);
  }

  /**
   * The queue counts only the failed messages, and drains them with spare capacity. A real consumer takes them first,
   * so new messages wait in their place. The work left is the same, but it's more messages.
   * @param weight a failed message's processing time, as a multiple of the mean
   */
  displace(queue: FluidQueue, weight: number, seconds: number): { readonly count: number; readonly peaksIn: number } {
    const drained = queue.served - queue.arrivals.value;
    const perSecond = queue.arrivals.value / weight;
    this.#ahead = weight > 1 && drained > 0 ? Math.min(this.#backlog, this.#ahead + perSecond * seconds) : 0;
    const left = this.#backlog - this.#ahead;
    const peaksIn = this.#ahead > 0 && left >= 1 ? left / (perSecond + drained) : Number.POSITIVE_INFINITY;
    return { count: this.#ahead * (weight - 1), peaksIn };
  }

  /** @param added The extra calls that the step's failed messages need. */
  record(backlog: number, added: readonly (readonly [edge: string, calls: number])[]): void {
    if (backlog > this.#backlog) for (const [edge, calls] of added) addTo(this.#owed, edge, calls);
    else for (const edge of this.#owed.keys()) this.#owed.set(edge, backlog * this.perMessage(edge));
    this.#backlog = backlog;
  }
}
