import { useEffect, useState } from "react";
import type { Risk } from "#src/core/results/analysis-report.ts";

/** The longest time to show an outdated list. */
const maxStaleMs = 800;

/**
 * Returns the last complete list while rule checks are pending. Some findings arrive late because they require
 * analyzing a modified design, and their rows would otherwise flicker on every edit.
 */
export function useStableRisks(latest: readonly Risk[], pending: number): readonly Risk[] {
  const [complete, setComplete] = useState<readonly Risk[] | null>(null);
  const [isTimedOut, setTimedOut] = useState(false);
  const isSettled = pending === 0;
  useEffect(() => {
    if (isSettled) setComplete(latest);
  }, [latest, isSettled]);
  useEffect(() => {
    if (isSettled) return;
    const timer = setTimeout(() => setTimedOut(true), maxStaleMs);
    return () => {
      clearTimeout(timer);
      setTimedOut(false);
    };
  }, [isSettled]);
  return isSettled || isTimedOut || complete === null ? latest : complete;
}
