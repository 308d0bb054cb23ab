import type { FailureCause } from "#src/core/engine/simulation/replication-record.ts";
import { formatDurationMs, formatNumber } from "#src/core/util/format.ts";

export const failureCauseLabels: Readonly<Record<FailureCause, string>> = {
  "queue-full": "queue full",
  limited: "rate limited",
  down: "component down",
  error: "error",
  timeout: "timed out",
  "breaker-open": "circuit open",
  unreachable: "unreachable",
  impatient: "abandoned",
  shed: "load shed",
  "connection-lost": "connection lost",
};

/** Formats simulated time in seconds below 10 minutes, to match the charts and scenarios. */
export function formatSimulatedTime(seconds: number): string {
  return seconds < 600 ? `${formatNumber(seconds)}\u00a0s` : formatDurationMs(seconds * 1000);
}
