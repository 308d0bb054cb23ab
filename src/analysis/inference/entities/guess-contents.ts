import type { Design, DesignNode } from "#src/core/design/document.ts";
import { guessNodesForRole, hasHint, statesOtherPurpose } from "../names/role-hints.ts";

/** The words that tell an entity's stores from the others. */
export interface EntityKeywords {
  /** The entity's name and its synonyms. */
  readonly own: readonly string[];
  /** Words that don't rule the entity out, such as the names of its journeys. Null if no name rules it out. */
  readonly related: readonly string[] | null;
  /** The keywords of the system's other entities. */
  readonly others: readonly string[];
  /** The system's name. A store that's named for the whole system can hold any entity. */
  readonly system: string;
}

/**
 * - `named`: its name, or else the label of a connection to it, mentions the entity.
 * - `open`: nothing says what it holds.
 * - `unrelated`: it's named for something that isn't a known entity.
 * - `taken`: it's named for another entity.
 */
export type Contents = "named" | "open" | "unrelated" | "taken";

/** Guesses whether a component holds an entity. */
export function guessContents(design: Design, node: DesignNode, words: EntityKeywords): Contents {
  const isFor = (hints: readonly string[]): boolean => guessNodesForRole(design, [node], { hints }).length > 0;
  if (isFor(words.own)) return "named";
  if (words.related === null || !statesOtherPurpose(node, words.system)) return "open";
  if (isFor(words.others)) return "taken";
  return statesOtherPurpose(node, words.related.join(" ")) ? "unrelated" : "open";
}

export function mentions({ name = "" }: DesignNode, hints: readonly string[]): boolean {
  return hasHint(name, { hints });
}
