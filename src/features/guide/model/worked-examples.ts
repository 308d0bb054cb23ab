import { bloomFilterBits, bloomFilterHashes } from "#src/core/engine/sizing/bloom-filter.ts";
import { snowflake, snowflakeCapacity } from "#src/core/engine/sizing/id-space.ts";
import { movedByModulo, movedOnRing } from "#src/core/engine/sizing/key-rebalancing.ts";
import { maxFixedWindowBurst, slidingWindowCount } from "#src/core/engine/sizing/traffic-rates.ts";
import {
  formatBytes,
  formatCount,
  formatDurationMs,
  formatNumber,
  formatPercent,
  formatRateOf,
} from "#src/core/util/format.ts";

interface Input {
  readonly label: string;
  readonly defaultValue: number;
  readonly min: number;
  readonly max: number;
  readonly integer: boolean;
}

/** A calculation with inputs that the reader can edit. */
export interface WorkedExample {
  readonly inputs: readonly Input[];
  /** Computes the result text from the inputs' values, passed in order. */
  readonly describeResult: (...values: number[]) => string;
}

const decimalInput = (label: string, defaultValue: number, min: number, max: number): Input => ({
  label,
  defaultValue,
  min,
  max,
  integer: false,
});
const integerInput = (label: string, defaultValue: number, min = 1, max = 1e12): Input => ({
  label,
  defaultValue,
  min,
  max,
  integer: true,
});
const formatExactCount = (value: number) => formatCount(value, { digits: 6 });

export const workedExamples = {
  ring: {
    inputs: [integerInput("Servers", 4, 1, 1e6)],
    describeResult: (servers) =>
      `Adding a server moves ${formatPercent(movedOnRing(servers))} of keys with consistent hashing and ${formatPercent(movedByModulo(servers))} with modulo hashing.`,
  },
  bloom: {
    inputs: [integerInput("Keys (n)", 1e6), decimalInput("False positive rate (p, %)", 1, 1e-6, 50)],
    describeResult: (keys, percent) => {
      const bits = bloomFilterBits(keys, percent / 100);
      return `Memory: m = −n ln p / ln² 2 = ${formatBytes(bits / 8)}. Hashes: m / n × ln 2 = ${bloomFilterHashes(bits, keys)}.`;
    },
  },
  ids: {
    inputs: [
      integerInput("Timestamp bits", snowflake.time, 30, 50),
      integerInput("Machine bits", snowflake.machine, 1, 24),
      integerInput("Sequence bits", snowflake.sequence, 1, 24),
    ],
    describeResult: (time, machine, sequence) => {
      const { years, machines, idsPerSecondPerMachine } = snowflakeCapacity({ time, machine, sequence });
      return `${time + machine + sequence}-bit IDs last ${formatNumber(years)} years and support ${formatExactCount(machines)} machines at ${formatRateOf(idsPerSecondPerMachine, "IDs")} each.`;
    },
  },
  fanOut: {
    inputs: [
      integerInput("Posts/s", 500),
      integerInput("Timeline views/s", 30_000),
      integerInput("Mean followers", 200),
    ],
    describeResult: (posts, views, followers) =>
      `Push: ${formatRateOf(posts * followers, "writes")}, ${formatRateOf(views, "reads")}. Pull: ${formatRateOf(posts, "writes")}, ${formatRateOf(views * followers, "reads")}.`,
  },
  windows: {
    inputs: [
      integerInput("Limit per window", 100),
      decimalInput("Window elapsed (%)", 50, 0, 100),
      integerInput("Current count", 45, 0),
      integerInput("Previous count", 80, 0),
    ],
    describeResult: (limit, elapsedPercent, current, previous) => {
      const overlap = 1 - elapsedPercent / 100;
      const estimate = slidingWindowCount(current, previous, overlap);
      return `The sliding counter is ${formatExactCount(current)} + ${formatExactCount(previous)} × ${formatPercent(overlap)} = ${formatExactCount(estimate)}, so the next request is ${estimate < limit ? "allowed" : "rejected"}. A fixed window allows ${formatExactCount(maxFixedWindowBurst(limit))} requests around a boundary.`;
    },
  },
  chain: {
    inputs: [integerInput("Services in series", 5, 1, 1000), decimalInput("Availability of each (%)", 99.9, 1, 100)],
    describeResult: (services, percent) =>
      `With independent failures, combined availability is ${formatPercent((percent / 100) ** services)}.`,
  },
  polling: {
    inputs: [integerInput("Clients", 1e6), decimalInput("Polling interval (s)", 2, 0.01, 86_400)],
    describeResult: (clients, seconds) =>
      `Polling generates ${formatRateOf(clients / seconds)} with a mean delay of ${formatDurationMs(seconds * 500)}. Push requires ${formatCount(clients)} open connections.`,
  },
} satisfies Record<string, WorkedExample>;

export type WorkedExampleId = keyof typeof workedExamples;
