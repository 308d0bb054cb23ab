const secondsPerDay = 86_400;

/** New bytes per day before replication: records × size. */
export function bytesPerDay(recordsPerDay: number, recordBytes: number): number {
  return recordsPerDay * recordBytes;
}

/** Steady-state storage: bytes per day × retention days × replicas. */
export function retainedBytes(perDay: number, retentionDays: number, replicas: number): number {
  return perDay * retentionDays * replicas;
}

export function ratePerSecond(perDay: number): number {
  return perDay / secondsPerDay;
}

export function bandwidthBitsPerSecond(messagesPerSecond: number, bytes: number): number {
  return messagesPerSecond * bytes * 8;
}
