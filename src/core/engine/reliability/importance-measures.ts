/**
 * The four standard measures of a component's importance to system failure (Rausand and Høyland 2004, ch. 5). Q and q
 * are the system's and the component's unavailability. Q(down) and Q(up) assume that the component is down or up.
 */
export interface ImportanceMeasures {
  /** Probability that the component determines whether the system is up: Q(down) − Q(up) (Birnbaum 1969). */
  readonly birnbaum: number;
  /**
   * Probability that the component is down and decisive, given a system outage: `birnbaum` times its unavailability
   * over the system's.
   */
  readonly criticality: number;
  /** Factor by which system unavailability grows if the component is always down. 1 or more. */
  readonly riskAchievementWorth: number;
  /** Factor by which system unavailability shrinks if the component never fails. Null if it would be 0. */
  readonly riskReductionWorth: number | null;
}

/**
 * Computes a component's importance measures. `whenUp` returns the system unavailability with the component up. It's
 * called only if deriving that value from `birnbaum` would lose precision.
 */
export function importanceMeasures(
  systemUnavailability: number,
  unavailability: number,
  birnbaum: number,
  whenUp: () => number,
): ImportanceMeasures {
  if (systemUnavailability === 0) return { birnbaum, criticality: 0, riskAchievementWorth: 1, riskReductionWorth: 1 };
  const contribution = unavailability * birnbaum;
  const remaining = systemUnavailability - contribution;
  const without = remaining > 1e-3 * systemUnavailability ? remaining : whenUp();
  return {
    birnbaum,
    criticality: Math.min(1, contribution / systemUnavailability),
    riskAchievementWorth: 1 + ((1 - unavailability) * birnbaum) / systemUnavailability,
    riskReductionWorth: without === 0 ? null : Math.max(1, systemUnavailability / without),
  };
}

/**
 * Computes the importance of a common cause that affects several components. Takes the system unavailability overall,
 * while the cause is active, and while it isn't. For one component, this matches `importanceMeasures`.
 */
export function importanceOfCause(systemUnavailability: number, whenDown: number, whenUp: number): ImportanceMeasures {
  const birnbaum = Math.max(0, whenDown - whenUp);
  if (systemUnavailability === 0) return { birnbaum, criticality: 0, riskAchievementWorth: 1, riskReductionWorth: 1 };
  return {
    birnbaum,
    criticality: Math.max(0, 1 - whenUp / systemUnavailability),
    riskAchievementWorth: Math.max(1, whenDown / systemUnavailability),
    riskReductionWorth: whenUp === 0 ? null : Math.max(1, systemUnavailability / whenUp),
  };
}
