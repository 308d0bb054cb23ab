// The sizing policy: within the utilization target with every instance up, and below 100% with one instance or zone down.
// Load is measured in busy instances: the request rate divided by the capacity of one instance.

/** Above this utilization, queueing delay grows faster than load. */
export const utilizationTarget = 0.7;

/** Keeps rounding error from changing an exact count or a comparison with a limit. */
export const rounding = 1e-9;

/** With uneven load, the search gives up at this multiple of the count for even load. */
export const maxSkew = 4;

interface SizingOptions {
  readonly target?: number;
  /** Utilization from work that every instance repeats, such as a replica's writes. It must be below the target. */
  readonly repeated?: number;
  /** False for units that don't fail one at a time, such as a managed service's capacity. */
  readonly needsSpare?: boolean;
  /** The number of zones that the instances are spread over. No count survives the outage of an only zone. */
  readonly zones?: number;
  /** Idle machines that each replace one failed instance. They take the zones in turn, after the instances. */
  readonly standbys?: number;
  /** The number of equal components that pool their instances, and so share a spare. The load and count are for one. */
  readonly copies?: number;
}

/** Returns the instances that remain after the failure that the policy covers. For copies, it's their mean. */
export function survivorsOf(instances: number, { zones = 1, standbys = 0, copies = 1 }: SizingOptions): number {
  const machines = instances * copies + standbys;
  return Math.min(instances, (machines - (zones > 1 ? Math.ceil(machines / zones) : 1)) / copies);
}

/** Returns the fewest units that stay within the target. This alone sizes threads, connections, and partitions. */
export function countAtTarget(busy: number, target = utilizationTarget): number {
  return Math.max(1, Math.ceil(busy / target - rounding));
}

/** Raises the count of a replicated cluster, such as a broker, to the fewest nodes that keep a majority if one fails. */
export function clusterSize(nodes: number): number {
  return Math.max(3, nodes);
}

export function exceedsTarget(utilization: number, target = utilizationTarget): boolean {
  return utilization > target * (1 + rounding);
}

export function saturates(utilization: number): boolean {
  return utilization >= 1 - rounding;
}

/** Returns the fewest instances that meet the policy if they share the load evenly. */
export function recommendInstances(busy: number, options: SizingOptions = {}): number {
  const { target = utilizationTarget, repeated = 0, needsSpare = true, zones = 1, standbys = 0, copies = 1 } = options;
  const survivors = Math.floor((busy * copies) / (1 - repeated) + rounding) + 1;
  const spares = Math.max(0, (zones > 1 ? Math.ceil(survivors / (zones - 1)) : 1) - standbys);
  return Math.max(countAtTarget(busy, target - repeated), needsSpare ? Math.ceil((survivors + spares) / copies) : 1);
}

/**
 * Returns the fewest instances whose busiest meets the policy, or null if a hot key or partition defeats every count.
 * @param skewAt The busiest instance's load divided by the mean, for an instance count.
 * @param options.isBuffered Whether a backlog absorbs uneven load during a failure, so that only total capacity counts.
 */
export function recommendSkewedInstances(
  busy: number,
  skewAt: (instances: number) => number,
  options: Omit<SizingOptions, "repeated"> & { readonly isBuffered?: boolean } = {},
): number | null {
  const busiestOf = (instances: number): number => (busy * skewAt(Math.ceil(instances))) / instances;
  const isEnough = (instances: number): boolean =>
    !exceedsTarget(busiestOf(instances), options.target) &&
    (options.needsSpare === false ||
      options.isBuffered === true ||
      !saturates(busiestOf(survivorsOf(instances, options))));
  let count = recommendInstances(busy, options);
  if (isEnough(count)) return count;
  const last = maxSkew * count;
  if (!isEnough(last)) return null;
  // From 200 instances, the count grows by 1% per step, because each step can build a hash ring.
  while (count < last && !isEnough(count)) count += Math.max(1, Math.floor(count / 100));
  return Math.min(count, last);
}
