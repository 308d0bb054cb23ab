interface UserClass {
  /** A nonnegative integer. */
  readonly users: number;
  /** Mean time per user request that's spent outside all resources. At least 0. */
  readonly thinkTimeMs: number;
  /** Total service time that one user request needs at each resource (visits × service time). At least 0. */
  readonly demandMs: readonly number[];
}

interface MeanValues {
  /** Throughput per user class. */
  readonly cyclesPerMs: readonly number[];
  /** Queueing plus service time per user request, indexed by user class and resource. */
  readonly residenceMs: readonly (readonly number[])[];
  /** Mean number of users present, indexed by user class and resource. */
  readonly queue: readonly (readonly number[])[];
}

/** Returns the number of combinations of per-class user counts that `exactMeanValues` evaluates. */
export function countPopulations(classes: readonly UserClass[]): number {
  return classes.reduce((product, { users }) => product * (users + 1), 1);
}

/**
 * Computes exact throughput, latency, and queue lengths for several classes of users, each of fixed size (mean value
 * analysis, Reiser and Lavenberg 1980, J. ACM 27(2)). Supports pure delays and single servers that either time-share or
 * serve in FIFO order with the same exponential service time for all classes. It recurses over all smaller user counts:
 * an arrival sees the network with one user of its class removed.
 *
 * `openUtilization` (ρ) is each resource's utilization by fixed-rate traffic and must be below 1. It inflates every
 * service time by 1/(1 − ρ) (mixed networks: Reiser and Kobayashi 1975; Bolch et al. 2006, section 8.3). Use
 * `openResidence` for that traffic's latency.
 */
export function exactMeanValues(classes: readonly UserClass[], openUtilization: readonly number[] = []): MeanValues {
  const stations = classes[0]?.demandMs.length ?? 0;
  const demands = classes.map(({ demandMs }) =>
    demandMs.map((demand, index) => demand / (1 - (openUtilization[index] ?? 0))),
  );
  const strides: number[] = [];
  let count = 1;
  for (const { users } of classes) {
    strides.push(count);
    count *= users + 1;
  }
  // Mean queue length at each resource, for each combination of per-class user counts.
  const queueLengths = new Float64Array(count * stations);
  const cyclesPerMs = classes.map(() => 0);
  const residenceMs = classes.map(() => new Array<number>(stations).fill(0));
  for (let populationIndex = 1; populationIndex < count; populationIndex++) {
    classes.forEach(({ users, thinkTimeMs }, classIndex) => {
      const stride = strides[classIndex] ?? 1;
      const present = Math.floor(populationIndex / stride) % (users + 1);
      cyclesPerMs[classIndex] = 0;
      if (present === 0) return;
      let cycleMs = thinkTimeMs;
      for (let index = 0; index < stations; index++) {
        const residence =
          (demands[classIndex]?.[index] ?? 0) *
          (1 + (queueLengths[(populationIndex - stride) * stations + index] ?? 0));
        const row = residenceMs[classIndex];
        if (row !== undefined) row[index] = residence;
        cycleMs += residence;
      }
      cyclesPerMs[classIndex] = present / cycleMs;
    });
    for (let index = 0; index < stations; index++) {
      let sum = 0;
      for (const [classIndex, cycles] of cyclesPerMs.entries()) sum += cycles * (residenceMs[classIndex]?.[index] ?? 0);
      queueLengths[populationIndex * stations + index] = sum;
    }
  }
  const isEmptyClass = (classIndex: number): boolean => (classes[classIndex]?.users ?? 0) === 0;
  return {
    cyclesPerMs,
    residenceMs: residenceMs.map((row, classIndex) => (isEmptyClass(classIndex) ? row.map(() => 0) : row)),
    queue: residenceMs.map((row, classIndex) => row.map((residence) => (cyclesPerMs[classIndex] ?? 0) * residence)),
  };
}

/**
 * Queueing plus service time of a fixed-rate request at a server that's shared with a fixed number of users (a mixed
 * product-form network): D(1 + Q)/(1 − ρ). D is the service time, Q the mean number of users there, and ρ the
 * utilization by all fixed-rate traffic.
 */
export function openResidence(demandMs: number, closedQueue: number, openUtilization: number): number {
  return (demandMs * (1 + closedQueue)) / (1 - openUtilization);
}
