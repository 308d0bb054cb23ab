import type { SynonymTables } from "./match-actions.ts";
import standardTerms from "./standard-terms.json" with { type: "json" };

/** Import this module dynamically to keep the tables out of the initial bundle. */
export const synonymTables: SynonymTables = {
  // A query that equals a term ranks its action first, even above a component type that has the same keyword, so each
  // term belongs to one action. Put weaker hints in the action's `keywords`. Inflections, British spellings, and word
  // order don't need their own entries.
  terms: Object.fromEntries(standardTerms.map(({ id, synonyms }) => [id, synonyms.split(", ")])),
};
