import { formerLabels } from "./former-labels.ts";
import type { SynonymTables } from "./match-actions.ts";
import { standardTerms } from "./standard-terms.ts";

/** Import this module dynamically to keep the tables out of the initial bundle. */
export const synonymTables: SynonymTables = {
  formerLabels: Object.fromEntries(formerLabels.map(({ id, synonyms }) => [id, synonyms])),
  terms: Object.fromEntries(standardTerms.map(({ id, synonyms }) => [id, synonyms.split(", ")])),
};
