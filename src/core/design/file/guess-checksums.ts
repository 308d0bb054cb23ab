// A person or a program can change a guessed value in a file, and leave its entry in `guessed`. A checksum of each
// guess tells the reader so, and inference then never overwrites the new value.

import { checksum } from "#src/core/util/checksum.ts";
import type { JsonValue } from "../document.ts";
import { confirmGuesses, type Guessable, guessedValues } from "../guesses.ts";
import { canonicalize } from "./canonical.ts";

interface GuessChecksums {
  readonly guessChecksums?: readonly string[];
}

/** Six hexadecimal digits miss one edit in 16 million. */
const digitCount = 6;

export function withGuessChecksums<Item extends Guessable>(record: Item): Item & GuessChecksums {
  const checksums = Object.entries(guessedValues(record)).map(checksumOf);
  return checksums.length === 0 ? record : { ...record, guessChecksums: checksums.sort() };
}

/** Confirms the guesses that were edited since the file was written, and removes the checksum. */
export function confirmEditedGuesses<Item extends Guessable>(stored: Item & GuessChecksums): Item {
  if (stored.guessChecksums === undefined) return stored;
  const { guessChecksums, ...record } = stored;
  const edited = Object.entries(guessedValues(stored)).filter((guess) => !guessChecksums.includes(checksumOf(guess)));
  // A value that was deleted is guessed again.
  const keys = edited.flatMap(([key, value]) => (value === null ? [] : key));
  return confirmGuesses(record as unknown as Item, keys);
}

function checksumOf(guess: readonly [key: string, value: JsonValue]): string {
  return checksum(JSON.stringify(canonicalize(guess, undefined))).slice(-digitCount);
}
