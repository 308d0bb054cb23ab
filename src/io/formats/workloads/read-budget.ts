import type { SourceLocation } from "#src/io/import/imported-graph.ts";
import { ReadError } from "#src/io/import/read-error.ts";

/** Parse time and memory grow with the number of tokens. A line of a typical manifest has about seven. */
const maxTokens = 400_000;
const maxValues = 1_000_000;
const maxChars = 30_000_000;

/**
 * Bounds the work of one import. A small file can expand through aliases, variables, merges, and files that many
 * workloads share, so each of those steps counts what it produces.
 */
export class ReadBudget {
  #tokens = 0;
  values = 0;
  chars = 0;

  /** Returns false if the files have too many tokens. */
  takeToken(): boolean {
    this.#tokens += 1;
    return this.#tokens <= maxTokens;
  }

  spend(values: number, chars: number, at: SourceLocation): void {
    this.values += values;
    this.chars += chars;
    if (this.values > maxValues || this.chars > maxChars)
      throw new ReadError("The content is too large after its aliases, variables, and references are expanded.", at);
  }
}
