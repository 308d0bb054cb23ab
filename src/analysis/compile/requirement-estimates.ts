import type { Requirements } from "#src/core/design/document.ts";
import { defaultRequirements } from "#src/core/design/requirements.ts";
import {
  averageRatePerSecond,
  bandwidthBitsPerSecond,
  bytesPerDay,
  peakRatePerSecond,
  type ReadsAndWrites,
  ratePerSecond,
  retainedBytes,
  splitByOperation,
} from "#src/core/engine/sizing/traffic-rates.ts";
import type { VolumeReport } from "#src/core/results/data-report.ts";

export interface RequiredRates {
  readonly averagePerSecond: number;
  readonly peakPerSecond: number;
  /** The peak rate split into reads and writes. Null if the requirements have no read/write ratio. */
  readonly split: ReadsAndWrites | null;
}

/** Derives request rates from the requirements. Returns null if an input is missing. */
export function requiredRates(requirements: Requirements): RequiredRates | null {
  const { dailyActiveUsers, requestsPerUserPerDay, readsPerWrite } = requirements;
  if (dailyActiveUsers === undefined || requestsPerUserPerDay === undefined) return null;
  const averagePerSecond = averageRatePerSecond(dailyActiveUsers, requestsPerUserPerDay);
  const peakPerSecond = peakRatePerSecond(averagePerSecond, requirements.peakFactor ?? defaultRequirements.peakFactor);
  const split = readsPerWrite === undefined ? null : splitByOperation(peakPerSecond, readsPerWrite);
  return { averagePerSecond, peakPerSecond, split };
}

/** Derives data volumes from the requirements. Returns null if an input is missing. */
export function requiredVolume(requirements: Requirements): VolumeReport | null {
  const { recordsPerDay, recordBytes, retentionDays, replicationFactor } = requirements;
  if (recordsPerDay === undefined || recordBytes === undefined) return null;
  const perDay = bytesPerDay(recordsPerDay, recordBytes);
  const replicaCount = replicationFactor ?? defaultRequirements.replicationFactor;
  const writesPerSecond = ratePerSecond(recordsPerDay);
  return {
    bytesPerDay: perDay,
    ingestBitsPerSecond: bandwidthBitsPerSecond(writesPerSecond, recordBytes),
    copies: replicaCount,
    retentionDays: retentionDays ?? null,
    bytesKept: retentionDays === undefined ? null : retainedBytes(perDay, retentionDays, replicaCount),
    bytesAfterYear: retainedBytes(perDay, Math.min(365, retentionDays ?? 365), replicaCount),
  };
}
