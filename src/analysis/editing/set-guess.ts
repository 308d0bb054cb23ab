import { catalog, kindDirectory as kinds } from "#library/catalog.ts";
import { setExactValue } from "#src/analysis/assumptions/user-value.ts";
import type { CapacityGuess } from "#src/analysis/metrics/capacity-guess.ts";
import type { Command } from "#src/core/design/document.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { succeed } from "#src/core/util/result.ts";

interface SetGuessArgs {
  readonly members: readonly string[];
  readonly guess: CapacityGuess;
  /** The capacity that the user entered, divided by the one that the answer showed. */
  readonly ratio: number;
}

/** Replaces the guess behind a capacity, for every member of a set. */
export const setGuess: Command<SetGuessArgs> = (design, { members, guess, ratio }) => {
  const value = roundToDigits(ratio * guess.value, 6);
  let edited = design;
  for (const id of members) {
    const result = setExactValue(edited, { ...guess, id, value, kinds, catalog });
    if (!result.ok) return result;
    edited = result.value;
  }
  return succeed(edited);
};
