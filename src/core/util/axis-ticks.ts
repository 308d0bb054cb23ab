import { roundToDigits } from "./numbers.ts";

const clockStepsSeconds = [1, 2, 5, 10, 15, 30, 60, 120, 180, 360, 720, 1440].map((minutes) => minutes * 60);

/** Like `linearTicks` for seconds, but long steps are round numbers of minutes or hours. */
export function timeTicks(min: number, max: number, maxSteps: number): readonly number[] {
  const roughStep = (max - min) / Math.max(1, maxSteps);
  if (!(roughStep > 30)) return linearTicks(min, max, maxSteps);
  const step = clockStepsSeconds.find((seconds) => seconds >= roughStep) ?? Math.ceil(roughStep / 86_400) * 86_400;
  return multiplesBetween(min, max, step);
}

/**
 * Returns round tick values for a linear axis. Uses at most `maxSteps` steps of 1, 2, 2.5, or 5 times a power of ten.
 */
export function linearTicks(min: number, max: number, maxSteps: number): readonly number[] {
  const span = max - min;
  if (!(span > 0) || !Number.isFinite(span)) return [min];
  const roughStep = span / Math.max(1, maxSteps);
  const power = 10 ** Math.floor(Math.log10(roughStep));
  const factor = [1, 2, 2.5, 5, 10].find((candidate) => candidate * power >= roughStep * (1 - 1e-9)) ?? 10;
  return multiplesBetween(min, max, factor * power);
}

function multiplesBetween(min: number, max: number, step: number): readonly number[] {
  const ticks: number[] = [];
  const first = Math.ceil(min / step - 1e-9);
  for (let count = 0; (first + count) * step <= max + step * 1e-9; count += 1) {
    ticks.push(roundToDigits((first + count) * step, 12));
  }
  return ticks;
}
