import type { ScenarioEffect } from "#src/core/design/document.ts";
import type { TimedImpact } from "#src/core/results/what-if-answer.ts";
import { maxBy, maxOf } from "#src/core/util/collections.ts";
import { formatDurationMs } from "#src/core/util/format.ts";
import { estimateDigits as digits } from "#src/core/util/precision.ts";

/** The facts of a what-if answer that decide its simulation's length and charts. */
export interface ExpectedRun extends Pick<TimedImpact, "recoveryMs"> {
  readonly journey: string | null;
  readonly backlogNode: string | null;
  readonly isRelieved: boolean;
  /** Set if the design, the load, or an effect has changed since the answer. */
  readonly isOutdated?: boolean;
}

export function expectedRun(effects: readonly ScenarioEffect[], impact: TimedImpact): ExpectedRun {
  const harmed = impact.journeys.filter(
    (each) => each.failedRequests > 1 || each.after.slowPerSecond > 1.01 * each.before.slowPerSecond,
  );
  const worst = maxBy(harmed, (each) => (each.failedRequests + each.slowRequests) / each.requests);
  return {
    journey: effects.find(({ journey }) => journey !== undefined)?.journey ?? worst?.id ?? null,
    backlogNode: impact.backlogs[0]?.node ?? null,
    // In a simulation, an effect without a duration never ends.
    recoveryMs: effects.every(({ forMs }) => forMs !== undefined) ? impact.recoveryMs : 0,
    isRelieved: impact.isRelieved === true,
  };
}

/** Returns a sentence for each way in which a scheduled run differs from the answer. */
export function describeDifferences(
  { recoveryMs, isRelieved }: ExpectedRun,
  { effects, seconds }: { readonly effects: readonly ScenarioEffect[]; readonly seconds: number },
): readonly string[] {
  const shownMs = 1000 * seconds - maxOf(effects, ({ atMs = 0, forMs = 0 }) => atMs + forMs, 0);
  const format = (ms: number): string => formatDurationMs(ms, { digits });
  return [
    isRelieved && "This run includes today's overload. The answer assumes that it's fixed.",
    effects.some(({ type, forMs }) => type !== "cold" && forMs === undefined) &&
      "The question has no duration, so this run ends before the recovery.",
    recoveryMs === null && "The backlog never drains, so this run shows no recovery.",
    recoveryMs !== null &&
      recoveryMs > shownMs &&
      `Recovery takes ${format(recoveryMs)}. This run stops after the first ${format(shownMs)} of it.`,
  ].filter((sentence) => sentence !== false);
}
