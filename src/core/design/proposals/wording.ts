import type { Design, Table } from "../document.ts";
import type { StoredText } from "../text/stored-text.ts";
import type { Proposal } from "./proposal.ts";

/** The fields of a design that store what was typed in the text pane. */
export interface Wording {
  readonly text?: StoredText;
  readonly proposals?: Table<Pick<Proposal, "wording">>;
}

export function hasWording({ text, proposals }: Design): boolean {
  return text !== undefined || [...proposals.values()].some(({ wording }) => wording !== undefined);
}
