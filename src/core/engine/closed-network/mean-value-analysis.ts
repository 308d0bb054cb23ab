export interface UserClass {
  /** A nonnegative integer. */
  readonly users: number;
  /** Mean time per cycle outside all stations. At least 0. */
  readonly thinkTimeMs: number;
  /** Service demand per station (visits × service time). At least 0. */
  readonly demandMs: readonly number[];
}

export interface MeanValues {
  /** Throughput per class. */
  readonly cyclesPerMs: readonly number[];
  /** Residence time per cycle (queueing plus service), indexed by class and station. */
  readonly residenceMs: readonly (readonly number[])[];
  /** Mean number of users, indexed by class and station. */
  readonly queue: readonly (readonly number[])[];
}

/** Returns the number of combinations of per-class user counts that `exactMeanValues` evaluates. */
export function countPopulations(classes: readonly UserClass[]): number {
  return classes.reduce((product, { users }) => product * (users + 1), 1);
}

/**
 * Exact mean value analysis of a multiclass closed network (Reiser and Lavenberg 1980, J. ACM 27(2)). Supports delay
 * stations and product-form single servers (processor sharing, or FCFS with the same exponential service for all
 * classes). It recurses over all smaller populations: an arrival sees the network with one user of its class removed.
 *
 * `openUtilization` is the utilization of each station by open classes and must be below 1. It inflates every demand by
 * 1/(1 − ρ) (mixed networks: Reiser and Kobayashi 1975; Bolch et al. 2006, section 8.3). Use `openResidence` for the
 * residence time of open classes.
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
  // Mean queue length over all classes, indexed by population and station.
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
 * Residence time of an open request at a product-form single server in a mixed network: D(1 + Q)/(1 − ρ), where Q is
 * the mean number of closed users at the station and ρ is the utilization by all open classes.
 */
export function openResidence(demandMs: number, closedQueue: number, openUtilization: number): number {
  return (demandMs * (1 + closedQueue)) / (1 - openUtilization);
}
