import { measureBlockingWorkerAccuracy } from "./blocking-workers.ts";
import { measureBurstAccuracy } from "./bursts.ts";
import { measureCacheAccuracy } from "./caches.ts";
import { measureCallAccuracy } from "./calls.ts";
import { measureMessagingAccuracy } from "./messaging.ts";
import { measureNetworkAccuracy } from "./networks.ts";
import type { AccuracySection } from "./published/model-accuracy-row.ts";
import { measureStationAccuracy } from "./stations.ts";

/** Runs every comparison in the model accuracy table. */
export function measureAccuracy(): readonly AccuracySection[] {
  return [
    { subject: "Stations", rows: measureStationAccuracy() },
    { subject: "Networks", rows: [...measureNetworkAccuracy(), ...measureBlockingWorkerAccuracy()] },
    { subject: "Calls, rate limits, and retries", rows: measureCallAccuracy() },
    { subject: "Bursts", rows: measureBurstAccuracy() },
    { subject: "Caches and keys", rows: measureCacheAccuracy() },
    { subject: "Messaging, replication, and scaling", rows: measureMessagingAccuracy() },
  ];
}

/** Rounds errors to two significant digits for publication. Floating-point noise becomes 0. */
export function roundErrors(sections: readonly AccuracySection[]): readonly AccuracySection[] {
  const round = (percent: number): number => (percent < 1e-10 ? 0 : Number(percent.toPrecision(2)));
  return sections.map(({ subject, rows }) => ({
    subject,
    rows: rows.map((row) => ({
      ...row,
      meanErrorPercent: round(row.meanErrorPercent),
      worstErrorPercent: round(row.worstErrorPercent),
    })),
  }));
}
