export interface ConsumerRates {
  readonly arrivalsPerSecond: number;
  /** Arrival rate at which the busiest consumer queue saturates. */
  readonly capacityPerSecond: number;
}

export function backlogAfterOutage({ arrivalsPerSecond }: ConsumerRates, outageMs: number): number {
  return (arrivalsPerSecond * outageMs) / 1000;
}

/**
 * Time to drain a backlog while messages keep arriving: backlog / (capacity − arrival rate), the fluid limit (Newell
 * 1982, ch. 2). Returns null if the backlog never drains.
 */
export function drainMs({ arrivalsPerSecond, capacityPerSecond }: ConsumerRates, backlog: number): number | null {
  const surplus = capacityPerSecond - arrivalsPerSecond;
  return backlog === 0 ? 0 : surplus > 0 ? (backlog / surplus) * 1000 : null;
}

/** Returns null if the backlog isn't growing. */
export function timeToOverflowMs(growthPerSecond: number, queueLimit: number): number | null {
  return growthPerSecond > 0 ? (queueLimit / growthPerSecond) * 1000 : null;
}

/**
 * Time until the oldest message of a growing backlog exceeds the retention R. With arrival rate λ and capacity μ, its
 * age at time t is (1 − μ/λ)t, so the result is R / (1 − μ/λ). Returns null if the backlog isn't growing.
 */
export function timeToExpiryMs(arrivalsPerSecond: number, growthPerSecond: number, retentionMs: number): number | null {
  return growthPerSecond > 0 ? (retentionMs * arrivalsPerSecond) / growthPerSecond : null;
}
