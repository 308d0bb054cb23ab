import type { ScenarioEffect } from "#src/core/design/document.ts";
import { maxOf } from "#src/core/util/collections.ts";

interface PlaybackSchedule {
  /** The effects, each with a start time. */
  readonly effects: readonly ScenarioEffect[];
  readonly seconds: number;
  /** The time series resolution. */
  readonly intervalMs: number;
}

/** The requests per second, summed over all components, that the simulator can play in real time on a laptop. */
const realTimeArrivalsPerSecond = 500_000;
const maxRecoveryMs = 300_000;
const healthyPeriodsSeconds = [10, 5, 2, 1];

/**
 * Schedules a live simulation: 10 healthy seconds, then the effects that have no start time, for 60 seconds in total.
 * If the traffic is too high to play in real time, every period shrinks, so that the failure still starts soon.
 * @param arrivalsPerSecond the request rate summed over all components
 * @param recoveryMs the expected time to recover. A run that isn't shortened is extended to show the recovery.
 */
export function schedulePlayback(
  effects: readonly ScenarioEffect[],
  arrivalsPerSecond: number,
  recoveryMs = 0,
): PlaybackSchedule {
  const affordableSeconds = (10 * realTimeArrivalsPerSecond) / arrivalsPerSecond;
  const healthySeconds = healthyPeriodsSeconds.find((seconds) => seconds <= affordableSeconds) ?? 1;
  const timed = effects.map((effect) => ({ ...effect, atMs: effect.atMs ?? healthySeconds * 1000 }));
  const lastChangeMs = maxOf(timed, ({ atMs, forMs = 0 }) => atMs + forMs, 0);
  const shownRecoveryMs = healthySeconds === 10 && recoveryMs <= Math.max(maxRecoveryMs, lastChangeMs) ? recoveryMs : 0;
  const periods = Math.max(
    6,
    Math.ceil(lastChangeMs / 1000 / healthySeconds) + 3,
    Math.ceil((lastChangeMs + shownRecoveryMs) / 1000 / healthySeconds) + 2,
  );
  return { effects: timed, seconds: periods * healthySeconds, intervalMs: healthySeconds * 100 };
}

/** Returns true if the effect has started and not ended. A cache flush has no duration. */
export function isActiveAt(
  { type, atMs = 0, forMs = Number.POSITIVE_INFINITY }: ScenarioEffect,
  nowMs: number,
): boolean {
  return type !== "cold" && atMs <= nowMs && nowMs < atMs + forMs;
}

/** Ends the active effects on a target at `nowMs`, or all active effects if the target is null. */
export function endEffectsAt(
  effects: readonly ScenarioEffect[],
  target: string | null,
  nowMs: number,
): readonly ScenarioEffect[] {
  return effects.map((effect) =>
    isActiveAt(effect, nowMs) && (target === null || effect.target === target)
      ? { ...effect, forMs: Math.max(1, nowMs - (effect.atMs ?? 0)) }
      : effect,
  );
}
