const minute = 60_000;
const hour = 60 * minute;

/** A typical range of durations, in ms. */
export interface DurationRange {
  readonly least: number;
  readonly most: number;
}

/**
 * Disaster recovery strategies for a region outage, cheapest first. Each has a typical RTO, RPO, and cost class from 1
 * (storage only) to 4 (full duplication). The order and rough times (hours, tens of minutes, minutes, real time) come
 * from the AWS whitepaper on disaster recovery in the cloud. The numeric ranges are estimates.
 */
export const recoveryStrategies = {
  "backup-and-restore": {
    downMs: { least: hour, most: 24 * hour },
    lossMs: { least: hour, most: 24 * hour },
    costClass: 1,
  },
  "pilot-light": {
    downMs: { least: 10 * minute, most: hour },
    lossMs: { least: minute, most: 10 * minute },
    costClass: 2,
  },
  "warm-standby": {
    downMs: { least: minute, most: 10 * minute },
    lossMs: { least: minute, most: 10 * minute },
    costClass: 3,
  },
  "active-active": { downMs: { least: 1000, most: minute }, lossMs: { least: 0, most: 0 }, costClass: 4 },
} as const satisfies Readonly<
  Record<string, { readonly downMs: DurationRange; readonly lossMs: DurationRange; readonly costClass: 1 | 2 | 3 | 4 }>
>;

/**
 * Returns true if the whole duration range meets the RTO or RPO target, false if none of it does, and null otherwise.
 */
export function meetsTarget(time: DurationRange, targetMs: number): boolean | null {
  if (targetMs >= time.most) return true;
  return targetMs < time.least ? false : null;
}

/**
 * Returns the cheapest strategy whose worst-case RTO and best-case RPO meet the targets. Returns null if no target is
 * set or no strategy qualifies.
 */
export function cheapestRecoveryStrategy(targets: {
  readonly downMs: number | undefined;
  readonly lossMs: number | undefined;
}): keyof typeof recoveryStrategies | null {
  const { downMs, lossMs } = targets;
  if (downMs === undefined && lossMs === undefined) return null;
  const names = Object.keys(recoveryStrategies) as (keyof typeof recoveryStrategies)[];
  const found = names.find((name) => {
    const strategy = recoveryStrategies[name];
    return (
      strategy.downMs.most <= (downMs ?? Number.POSITIVE_INFINITY) &&
      strategy.lossMs.least <= (lossMs ?? Number.POSITIVE_INFINITY)
    );
  });
  return found ?? null;
}
