import type { JsonValue, Settings } from "#src/core/design/document.ts";
import { type PhraseWording, type Suffix, suffix } from "../read-suffixes.ts";

export interface TextPhrase<Value = Settings> extends PhraseWording {
  /** Every spelling that the parser accepts. */
  readonly suffixes: readonly Suffix<Value>[];
}

/**
 * Defines a phrase that always states the same value.
 * @param pattern all accepted spellings, in which a space stands for any whitespace
 */
export function fixedPhrase(text: string, key: string, value: JsonValue, meaning: string, pattern = text): TextPhrase {
  const suffixes = [suffix(pattern.replaceAll(" ", "\\s"), () => ({ [key]: value }))];
  return { text, key, value, meaning, suffixes };
}

/** Gives the writer, completion, and the manual a wording for the suffixes of a component's phrase. */
export function worded<Value>(wording: PhraseWording, ...suffixes: readonly Suffix<Value>[]): readonly Suffix<Value>[] {
  return suffixes.map((each) => ({ ...each, wording }));
}

export function exampleOf({ text, sample = "" }: PhraseWording): string {
  return text.replace("#", () => sample);
}

/** Returns the first phrase that states a value, or undefined if none does. */
export function writePhrase(
  phrases: readonly PhraseWording[],
  key: string,
  value: JsonValue,
  valueText = String(value),
): string | undefined {
  const phrase = phrases.find((each) => each.key === key && (each.value ?? value) === value);
  if (phrase === undefined) return undefined;
  const text = exampleOf({ ...phrase, sample: valueText });
  // The noun after "1" is singular.
  return text.replace(/^(1 \w+)ies$/, "$1y").replace(/^(1 \w+)s$/, "$1");
}
