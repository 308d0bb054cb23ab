import { formerLabels } from "./former-labels.ts";
import type { SynonymTables } from "./match-actions.ts";
import { standardTerms } from "./standard-terms.ts";

/** Import this module dynamically, so that the tables stay out of the first download. */
export const synonymTables: SynonymTables = {
  formerLabels: Object.fromEntries(formerLabels.map(({ id, synonyms }) => [id, synonyms])),
  terms: Object.fromEntries(standardTerms.map(({ id, synonyms }) => [id, synonyms.split(", ")])),
};
