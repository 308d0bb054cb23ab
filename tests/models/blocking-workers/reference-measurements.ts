import { type EdgeText, serves } from "../design-reports.ts";

/** A value and the half-width of its 95% confidence interval. */
export type Measured = readonly [value: number, halfWidth: number];

interface MeasuredDesign {
  readonly name: string;
  readonly load: object;
  readonly nodes: readonly { id: string; settings: object; utilization: Measured; wait?: Measured }[];
  readonly edges: readonly EdgeText[];
  readonly latency: Readonly<Record<"mean" | "p50" | "p95" | "p99", Measured>>;
  /** Max throughput divided by the peak load or, for a fixed number of users, by their rate without queueing. */
  readonly maxLoad: Measured;
  /** The component that raises throughput the most if it's doubled. */
  readonly bottleneck: string;
}

const blocking = { holdsWorkerWhileWaiting: true };

/** Results from an independently written simulator: 32 runs of 300,000 to 1,000,000 requests each. */
export const referenceMeasurements: readonly MeasuredDesign[] = [
  {
    name: "a thread pool between a non-blocking service and a data store",
    load: { ratePerSecond: 150 },
    nodes: [
      { id: "n1", settings: serves(3, 2), utilization: [0.225, 0.00014], wait: [0.1601, 0.00056] },
      { id: "n2", settings: serves(4, 7, blocking), utilization: [0.6954, 0.00043], wait: [6.911, 0.047] },
      { id: "n3", settings: serves(25, 5), utilization: [0.7501, 0.00038], wait: [2.946, 0.0066] },
    ],
    edges: [
      ["client", "n1", { order: 1 }],
      ["n1", "n2", { order: 1 }],
      ["n2", "n3", { order: 1, networkMs: 0.5 }],
    ],
    latency: { mean: [42.52, 0.056], p50: [34.67, 0.042], p95: [103.4, 0.2], p99: [147.0, 0.38] },
    maxLoad: [1.314, 0.0033],
    bottleneck: "n3",
  },
  {
    name: "two thread pools that call one data store",
    load: { ratePerSecond: 108 },
    nodes: [
      { id: "n1", settings: serves(3, 8, blocking), utilization: [0.6537, 0.00054], wait: [6.182, 0.054] },
      { id: "n2", settings: serves(8, 5, blocking), utilization: [0.5509, 0.00045], wait: [0.7297, 0.0023] },
      { id: "n3", settings: serves(14, 4), utilization: [0.756, 0.00043], wait: [3.344, 0.0081] },
    ],
    edges: [
      ["client", "n1", { order: 1 }],
      ["n1", "n2", { order: 1, networkMs: 1 }],
      ["n2", "n3", { order: 1 }],
      ["n1", "n3", { order: 2, networkMs: 1 }],
    ],
    latency: { mean: [54.59, 0.076], p50: [48.73, 0.053], p95: [111.8, 0.23], p99: [149.5, 0.5] },
    maxLoad: [1.303, 0.0027],
    bottleneck: "n3",
  },
  {
    name: "three nested thread pools in front of a data store",
    load: { ratePerSecond: 250 },
    nodes: [
      { id: "n1", settings: serves(2, 11, blocking), utilization: [0.5826, 0.00042], wait: [2.01, 0.021] },
      { id: "n2", settings: serves(4, 9, blocking), utilization: [0.6295, 0.0004], wait: [0.9739, 0.0035] },
      {
        id: "n3",
        settings: serves(5, 6, { ...blocking, variability: 0.5 }),
        utilization: [0.6952, 0.00037],
        wait: [1.978, 0.0044],
      },
      { id: "n4", settings: serves(9, 3), utilization: [0.7499, 0.00031], wait: [2.688, 0.0037] },
    ],
    edges: [
      ["client", "n1", { order: 1 }],
      ["n1", "n2", { order: 1 }],
      ["n2", "n3", { order: 1 }],
      ["n3", "n4", { order: 1 }],
    ],
    latency: { mean: [27.65, 0.032], p50: [24.09, 0.018], p95: [58.13, 0.12], p99: [79.72, 0.26] },
    maxLoad: [1.288, 0.0033],
    bottleneck: "n4",
  },
  {
    name: "two sequential calls",
    load: { ratePerSecond: 185 },
    nodes: [
      { id: "n1", settings: serves(3, 11, blocking), utilization: [0.5732, 0.00071], wait: [3.012, 0.041] },
      { id: "n2", settings: serves(12, 3), utilization: [0.7398, 0.00042], wait: [6.522, 0.02] },
      { id: "n3", settings: serves(7, 2), utilization: [0.6476, 0.0004], wait: [4.564, 0.013] },
    ],
    edges: [
      ["client", "n1", { order: 1 }],
      ["n1", "n2", { order: 1, networkMs: 0.5 }],
      ["n1", "n3", { order: 2, networkMs: 0.5 }],
    ],
    latency: { mean: [37.1, 0.068], p50: [32.53, 0.045], p95: [79.73, 0.22], p99: [108.6, 0.45] },
    maxLoad: [1.272, 0.0026],
    bottleneck: "n2",
  },
  {
    name: "two parallel calls",
    load: { ratePerSecond: 145 },
    nodes: [
      { id: "n1", settings: serves(2, 4, blocking), utilization: [0.7173, 0.00059], wait: [6.271, 0.041] },
      { id: "n2", settings: serves(15, 6), utilization: [0.3626, 0.00036] },
      { id: "n3", settings: serves(8, 4), utilization: [0.2898, 0.00022] },
    ],
    edges: [
      ["client", "n1", { order: 1 }],
      ["n1", "n2", { order: 1 }],
      ["n1", "n3", { order: 1 }],
    ],
    latency: { mean: [26.06, 0.047], p50: [21.52, 0.035], p95: [62.14, 0.15], p99: [88.36, 0.31] },
    maxLoad: [1.393, 0.0031],
    bottleneck: "n1",
  },
  {
    name: "two instances in front of one data store",
    load: { ratePerSecond: 195 },
    nodes: [
      {
        id: "n1",
        settings: serves(3, 4, { ...blocking, instances: 2, dispatch: "least-connections" }),
        utilization: [0.5756, 0.00061],
        wait: [1.969, 0.022],
      },
      { id: "n2", settings: serves(16, 4, { variability: 0.5 }), utilization: [0.7802, 0.0004], wait: [4.607, 0.014] },
    ],
    edges: [
      ["client", "n1", { order: 1 }],
      ["n1", "n2", { order: 1 }],
    ],
    latency: { mean: [25.58, 0.037], p50: [22.98, 0.023], p95: [51.05, 0.12], p99: [69.26, 0.27] },
    maxLoad: [1.282, 0.002],
    bottleneck: "n2",
  },
  {
    name: "52 users in front of a thread pool",
    load: { users: 52, thinkTimeMs: 400 },
    nodes: [
      { id: "n1", settings: serves(5, 8, blocking), utilization: [0.6874, 0.00076], wait: [8.043, 0.052] },
      { id: "n2", settings: serves(30, 4), utilization: [0.8545, 0.00051], wait: [13.26, 0.035] },
    ],
    edges: [
      ["client", "n1", { order: 1 }],
      ["n1", "n2", { order: 1 }],
    ],
    latency: { mean: [56.31, 0.096], p50: [47.11, 0.091], p95: [135.7, 0.24], p99: [187.4, 0.35] },
    maxLoad: [1.115, 0.0051],
    bottleneck: "n2",
  },
];
