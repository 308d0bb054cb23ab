import type { Step } from "../document.ts";
import { limits } from "../limits.ts";

/** Completes "Expected …". */
export const stepRule = `a number from 1 to ${limits.steps}, or a substep such as "2b" or "2.1"`;

/** Parses a step, such as "2", "2b", or "2.1". A whole step is a number. */
export function parseStep(text: string): Step | undefined {
  const [step, whole, substep] = /^([1-9]\d*)((?:\.\d{1,2}){0,2}[a-z]?)$/i.exec(text) ?? [];
  if (step === undefined || Number(whole) > limits.steps) return undefined;
  return substep ? step : Number(whole);
}

/** Returns the whole step that a step belongs to: 2 for "2b". */
export function wholeStepOf(step: Step): number {
  return Number.parseInt(`${step}`, 10);
}

/** Sorts as people count: 2, 2.1, 2.2, 2.10, 2a, 2b, 10. */
export function compareSteps(first: Step, second: Step): number {
  const firstKey = sortKeyOf(first);
  const secondKey = sortKeyOf(second);
  if (firstKey === secondKey) return 0;
  return firstKey < secondKey ? -1 : 1;
}

function sortKeyOf(step: Step): string {
  return `${step}`.toLowerCase().replace(/\d+/g, (digits) => digits.padStart(6, "0"));
}
