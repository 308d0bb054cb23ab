import { client, type DesignText, serves } from "../design-reports.ts";
import { measureDesign } from "./measure-design.ts";

/**
 * A single-server service that takes 1 ms on average, called with a 10 ms timeout. It keeps processing timed-out
 * requests.
 */
export interface RetryCase {
  /** Request rate as a fraction of the service's capacity. */
  readonly rate: number;
  readonly retries: number;
  /** If true, the service runs 10× slower for 60 ms, which has about the same effect as stopping for that long. */
  readonly stalls: boolean;
  /** `recovers` means that requests succeed at the end of the run. `collapses` means that none do. */
  readonly end: "recovers" | "collapses";
  /**
   * Minimum fraction of runs that end as `end` specifies. Spontaneous collapses, and outcomes near the threshold, are
   * random.
   */
  readonly minFraction: number;
}

const STALL_AT_MS = 20_000;
const STALL_MS = 60;
const END_MS = 50_000;

/**
 * Even if every attempt is retried, load stays below capacity up to 25% utilization with four attempts, or 50% with
 * two.
 */
export const retryCases: readonly RetryCase[] = [
  { rate: 0.2, retries: 3, stalls: true, end: "recovers", minFraction: 1 },
  { rate: 0.24, retries: 3, stalls: true, end: "recovers", minFraction: 1 },
  { rate: 0.26, retries: 3, stalls: true, end: "recovers", minFraction: 0.25 },
  { rate: 0.3, retries: 3, stalls: true, end: "collapses", minFraction: 1 },
  { rate: 0.4, retries: 3, stalls: false, end: "collapses", minFraction: 0.5 },
  { rate: 0.5, retries: 3, stalls: false, end: "collapses", minFraction: 1 },
  { rate: 0.45, retries: 1, stalls: true, end: "recovers", minFraction: 1 },
  { rate: 0.48, retries: 1, stalls: true, end: "recovers", minFraction: 0.5 },
  { rate: 0.52, retries: 1, stalls: true, end: "collapses", minFraction: 1 },
  { rate: 0.6, retries: 1, stalls: true, end: "collapses", minFraction: 1 },
];

/** Returns the fraction of runs with the expected outcome, based on the success rate in the last 10% of each run. */
export function expectedOutcomeFraction(
  { rate, retries, stalls, end }: RetryCase,
  replications: number,
  seed: number,
): number {
  const text: DesignText = {
    nodes: [client, ["s", "service", serves(1e-6, 64)], ["a", "service", serves(1)]],
    edges: [
      ["client", "s"],
      ["s", "a", { timeoutMs: 10, retries, backoffMs: 0 }],
    ],
    ratePerSecond: 1000 * rate,
    scenarios: [
      { id: "stall", effects: [{ type: "slow", target: "a", amount: 10, atMs: STALL_AT_MS, forMs: STALL_MS }] },
    ],
  };
  const { records } = measureDesign(text, {
    durationMs: END_MS,
    warmUpMs: 0,
    replications,
    seed,
    ...(stalls && { scenario: "stall" }),
  });
  const successRates = records.map(({ series }) => {
    const [journey] = series.journeys;
    const last = (counts: Float64Array | undefined): number =>
      [...(counts ?? [])].slice(-5).reduce((sum, count) => sum + count, 0);
    return last(journey?.completed) / last(journey?.offered);
  });
  const asExpected = successRates.filter((successRate) =>
    end === "recovers" ? successRate > 0.8 : successRate < 0.05,
  );
  return asExpected.length / replications;
}
