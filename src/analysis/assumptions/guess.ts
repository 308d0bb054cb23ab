import type { Settings } from "#src/core/design/document.ts";
import type { TraitTable } from "#src/core/design/traits.ts";

export const traitGuessTypes = { nodes: "traits", edges: "connection-traits", journeys: "journey-traits" } as const;

/** Identifies a guess. `record` is an ID in the table that `guessTableOf` returns. */
export interface GuessKey {
  readonly type:
    | "connection"
    | "rate"
    | "type"
    | "product"
    | "tokens"
    | "worker"
    | "replica"
    | "failover"
    | "targets"
    | "set"
    | (typeof traitGuessTypes)[keyof typeof traitGuessTypes];
  readonly record: string;
}

export interface Alternative {
  readonly label: string;
  /**
   * The settings to store if the user picks this alternative. Special keys: `drawnOnly` and `kind` set fields of the
   * edge or node, and `mix` splits a rate into reads and writes. For "targets" and "set", the keys are edge IDs,
   * and the values are target groups, or null for none. For traits, the keys are trait IDs.
   */
  readonly values: Settings;
}

/** One row of the Assumptions list. */
export interface Guess extends GuessKey, Alternative {
  readonly subject: string;
  readonly question: string;
  readonly rules: readonly string[];
  readonly reason: string;
  /** The reason as a standalone clause, for a list whose heading says that its rows are guesses. */
  readonly cause?: string;
  readonly effect: string;
  readonly alternatives: readonly Alternative[];
}

export function guessTableOf(type: GuessKey["type"]): TraitTable {
  if (type === "connection" || type === "connection-traits") return "edges";
  return type === "rate" || type === "journey-traits" ? "journeys" : "nodes";
}

/** Traits affect risks and plans, but no metric, so their alternatives need no analysis. */
export function isTraitGuess(type: GuessKey["type"]): boolean {
  return type === traitGuessTypes[guessTableOf(type)];
}

export function guessId({ type, record }: GuessKey): string {
  return `${type}:${record}`;
}

/**
 * Whether a guess is about a component's settings or about traits. Lists group these guesses, because they're numerous
 * and rarely wrong.
 */
export function isMinor({ type }: GuessKey): boolean {
  return ["product", "worker", "replica", "failover"].includes(type) || isTraitGuess(type);
}

export const verdictNote = "Can change the verdict";
