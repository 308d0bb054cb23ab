import type { ScenarioEffect } from "#src/core/design/document.ts";
import { maxOf, minOf } from "#src/core/util/collections.ts";

interface PlaybackSchedule {
  /** The effects, each with a start time. */
  readonly effects: readonly ScenarioEffect[];
  readonly seconds: number;
  /** The time series resolution. */
  readonly intervalMs: number;
  /** Simulated seconds per wall-clock second. */
  readonly speed: number | "max";
  /** The run ignores the speed until this simulated time. */
  readonly skipSeconds: number;
}

interface PlaybackOptions {
  /** The expected time from the last change until the design has recovered. */
  readonly recoveryMs?: number;
  /** Set if the design is expected to be back to normal this long after the first effect starts, while it lasts. */
  readonly settledMs?: number | undefined;
  /** The user's choice. */
  readonly speed?: number | "max" | undefined;
}

/** The requests, summed over all components, that a laptop simulates per second for a demanding design. */
const simulatedArrivalsPerSecond = 1_000_000;
/** Most designs simulate this much faster. The others play as fast as they can, below the chosen speed. */
const typicalSpeedup = 2;

/**
 * In wall-clock seconds: the time to play and to compute the lead-in, and the same for the rest of the run. The
 * lead-in is cheap, so that a much slower machine still reaches the event within 10 seconds.
 */
const wallClock = { leadIn: 5, leadInCompute: 1, run: 30, runCompute: 120 };

/** In simulated seconds. A run that can't show everything shows `opening`, which covers failovers and autoscaling. */
const lengths = { plain: 60, minEvent: 50, opening: 300, max: 1200, afterChange: 30, afterRecovery: 20 };

const speeds = [1, 2, 5, 10, 30];
const leadInsSeconds = [0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 30, 60, 120];
/** A later start would leave most of the time axis empty. */
const maxKeptStartSeconds = 60;

/**
 * Chooses the length and the speed of a live simulation, so that the first effect starts within about 5 seconds of
 * wall-clock time and its consequences fill the time axis. Effects keep their durations and their spacing, so the run
 * can end before they do.
 * @param arrivalsPerSecond the request rate summed over all components, before the effects
 */
export function schedulePlayback(
  effects: readonly ScenarioEffect[],
  arrivalsPerSecond: number,
  options: PlaybackOptions = {},
): PlaybackSchedule {
  const healthySpeed = simulatedArrivalsPerSecond / arrivalsPerSecond;
  const eventSpeed = healthySpeed / maxOf(effects, ({ type, amount = 1 }) => (type === "traffic" ? amount : 1), 1);
  const affordableLeadIn = wallClock.leadInCompute * healthySpeed;
  const intervalMs = Math.min(1000, 500 * largestUpTo(leadInsSeconds, affordableLeadIn));
  const roundUp = (seconds: number): number => (Math.ceil((100 * seconds) / intervalMs) * intervalMs) / 100;
  const affordableSeconds = wallClock.runCompute * eventSpeed;
  const minSeconds = roundUp(Math.min(lengths.plain, affordableSeconds));
  if (effects.length === 0)
    return { effects, seconds: minSeconds, intervalMs, speed: options.speed ?? 1, skipSeconds: 0 };

  const eventSeconds = secondsToShow(effects, affordableSeconds, options);
  const autoSpeed = Math.min(
    speeds.find((each) => eventSeconds / each <= wallClock.run) ?? Number.POSITIVE_INFINITY,
    largestUpTo(speeds, typicalSpeedup * eventSpeed),
  );
  const speed = options.speed ?? autoSpeed;
  const playableLeadIn = wallClock.leadIn * Math.max(1, speed === "max" ? autoSpeed : speed);
  const leadIn = largestUpTo(leadInsSeconds, Math.min(playableLeadIn, affordableLeadIn));

  const timed = effects.map((effect) => ({ ...effect, atMs: effect.atMs ?? leadIn * 1000 }));
  const ownStart = minOf(timed, ({ atMs }) => atMs) / 1000;
  const start = ownStart <= Math.min(maxKeptStartSeconds, affordableLeadIn) ? ownStart : Math.min(ownStart, leadIn);
  const shiftMs = Math.round(1000 * (ownStart - start));
  return {
    effects: timed.map((effect) => ({ ...effect, atMs: effect.atMs - shiftMs })),
    seconds: Math.max(minSeconds, roundUp(start + eventSeconds)),
    intervalMs,
    speed,
    skipSeconds: Math.max(0, start - leadIn),
  };
}

/** Returns how long the run lasts after its first effect starts. It always reaches the start of the last. */
function secondsToShow(
  effects: readonly ScenarioEffect[],
  affordableSeconds: number,
  { recoveryMs = 0, settledMs }: PlaybackOptions,
): number {
  const firstStartMs = minOf(effects, ({ atMs = 0 }) => atMs);
  const lastStart = (maxOf(effects, ({ atMs = 0 }) => atMs) - firstStartMs) / 1000;
  const end = (lastChangeMs(effects) - firstStartMs) / 1000;
  const recovered = end + Math.max(lengths.afterChange, recoveryMs / 1000 + lengths.afterRecovery);
  // The simulator can take somewhat longer to settle than the estimate.
  const settled = Math.max(lastStart, (1.25 * (settledMs ?? Number.POSITIVE_INFINITY)) / 1000) + lengths.afterRecovery;
  const playedOut = recovered <= lengths.opening ? recovered : Math.min(recovered, settled);
  const limit = Math.min(lengths.max, affordableSeconds);
  const fitting = [Math.max(lengths.minEvent, playedOut), end + lengths.opening].find((seconds) => seconds <= limit);
  return fitting ?? lastStart + Math.min(lengths.opening, limit);
}

/** Returns the largest of the ascending steps that's within the limit, or else the smallest. */
function largestUpTo(steps: readonly number[], limit: number): number {
  return steps.findLast((step) => step <= limit) ?? Math.min(...steps);
}

/** Returns when the last effect ends. One without a duration changes nothing after its start. */
export function lastChangeMs(effects: readonly ScenarioEffect[]): number {
  return maxOf(effects, ({ atMs = 0, forMs = 0 }) => atMs + forMs, 0);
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
