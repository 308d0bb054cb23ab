import { formatDurationMs, formatNumber } from "#src/core/util/format.ts";

/** Formats simulated time in seconds below 10 minutes, to match the charts and scenarios. */
export function formatSimulatedTime(seconds: number): string {
  return seconds < 600 ? `${formatNumber(seconds)}\u00a0s` : formatDurationMs(seconds * 1000);
}
