/** How much of one resource a component uses: on its busiest instance, or in total for a quota. */
export interface ResourceReport {
  /** `capacity` stands for a configured or calibrated capacity, whose resource is unknown. */
  readonly resource: "cpu" | "gpu" | "workers" | "capacity" | "memory" | "disk-iops" | "disk" | "network" | "quota";
  /** "CPU", or the name of a quota, such as "Write units". */
  readonly title: string;
  readonly used: number;
  readonly available: number;
  /** The unit of `used` and `available`, such as "vCPUs". */
  readonly unit: string;
  readonly utilization: number;
  /** You can raise a `provisioned` quota, the vendor can raise an `adjustable` one, and a `hard` one is fixed. */
  readonly quotaType?: "provisioned" | "adjustable" | "hard";
}

/** The work of a component's requests, as multiples of the plain read that its `capacityPerSecond` setting describes. */
export interface RequestWork {
  /** Divide the setting by this to get the capacity in use. It includes `slowdown`, payloads, and the cost of writes. */
  readonly mean: number;
  /** Above 1 if the disk or the network runs out before the CPU. */
  readonly slowdown: number;
  /** A slowdown lowers it. */
  readonly concurrency: number;
  /** The time that disk reads and its payload add to a read. */
  readonly delayMs: number;
  readonly readPayload: number;
  readonly writePayload: number;
}
