/**
 * Interarrival statistics of a queue that receives a fraction of the traffic by round robin.
 *
 * A fraction of 1/N gives it every N-th request, so Poisson traffic has exactly Erlang-N interarrival times. Smooth
 * weighted round robin gives gaps of ⌊m⌋ or ⌊m⌋ + 1 requests, where m = 1/loadFraction. Assuming independent gaps, the
 * squared coefficient of variation is (c²m + f(1 − f))/m², where f = m − ⌊m⌋.
 * @param loadFraction above 0 and at most 1
 * @param arrivalScv squared coefficient of variation c² of the interarrival time before the split
 */
export function roundRobinArrivals(
  loadFraction: number,
  arrivalScv: number,
): { readonly arrivalScv: number; readonly arrivalPhases: number | null } {
  const mean = 1 / loadFraction;
  const whole = Math.round(mean);
  if (Math.abs(mean - whole) < 1e-9 * mean) {
    return { arrivalScv: arrivalScv / whole, arrivalPhases: arrivalScv === 1 ? whole : null };
  }
  const fraction = mean - Math.floor(mean);
  return { arrivalScv: (arrivalScv * mean + fraction * (1 - fraction)) / (mean * mean), arrivalPhases: null };
}
