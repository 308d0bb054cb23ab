import type { Outcome } from "../types.ts";

export function outcomeJson({ okPerSecond, slowPerSecond, failedPerSecond }: Outcome): Outcome {
  return { okPerSecond, slowPerSecond, failedPerSecond };
}
