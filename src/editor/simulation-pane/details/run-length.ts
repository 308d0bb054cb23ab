import type { Scenario } from "#src/core/design/document.ts";
import { defaultReplications, secondsAfterChange } from "#src/core/metrics/simulation/run-defaults.ts";

export interface RunLength {
  /** The simulated seconds in each repetition (replication) of the run. */
  readonly seconds: number;
  readonly replications: number;
}

/**
 * Limits on the number of simulated events. The default takes a few seconds to compute. Scenario runs use the maximum.
 */
const defaultEventBudget = 10_000_000;
const maxEventBudget = 30_000_000;
/** Each request at a node causes about four simulation events: arrival, service, departure, and call overhead. */
const eventsPerArrival = 4;
const roundDurations = [1, 2, 5, 10, 20, 30, 60, 120, 300];
/**
 * The minimum number of repetitions, even for a slow scenario. It's enough for a confidence interval, although a wide
 * one.
 */
const minReplications = 3;

/**
 * Returns the default run length: the longest of `roundDurations` that stays within the limit on simulated events,
 * given the total request rate of all nodes. A scenario instead runs until its last effect is over, plus time to
 * recover, and repeats as often as that limit allows.
 */
export function computeDefaultRunLength(
  arrivalsPerSecond: number,
  scenario: Scenario | undefined,
  overrides: Partial<RunLength>,
): RunLength {
  const eventsPerSecond = Math.max(1e-9, arrivalsPerSecond * eventsPerArrival);
  if (scenario === undefined) {
    const replications = overrides.replications ?? defaultReplications;
    const affordable = defaultEventBudget / (eventsPerSecond * replications);
    return { replications, seconds: overrides.seconds ?? roundDurations.findLast((step) => step <= affordable) ?? 1 };
  }
  const seconds = overrides.seconds ?? secondsAfterChange + Math.ceil(lastChangeMs(scenario) / 1000);
  const affordable = Math.floor(maxEventBudget / (eventsPerSecond * seconds));
  return {
    seconds,
    replications: overrides.replications ?? Math.min(defaultReplications, Math.max(minReplications, affordable)),
  };
}

function lastChangeMs({ effects = [] }: Scenario): number {
  return effects.reduce((last, { atMs = 0, forMs = 0 }) => Math.max(last, atMs + forMs), 0);
}
