import { catalog, kindDirectory as kinds } from "#library/catalog.ts";
import { setExactValue } from "#src/analysis/assumptions/user-value.ts";
import type { DecidingGuess } from "#src/analysis/metrics/deciding-guess.ts";
import type { Command } from "#src/core/design/document.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { setCellRate } from "./rates/set-cell-rate.ts";

/** Replaces the guess in an answer with the user's value. */
export const setGuess: Command<DecidingGuess> = (design, { target, value, unit }) => {
  if (target.type === "cell") return setCellRate(design, { ...target, ratePerSecond: value });
  const stored = unit === "%" ? roundToDigits(value / 100, 12) : value;
  return setExactValue(design, { ...target, value: stored, kinds, catalog });
};
