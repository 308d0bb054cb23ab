import type { Change } from "../change.ts";
import type { WordingPatch } from "../text/wording-patch.ts";

/** The tables that a proposal can change. Images are shared, so that each is stored once. */
export const proposedTables = [
  "journeys",
  "nodes",
  "edges",
  "annotations",
  "scenarios",
  "decisions",
  "entities",
  "endpoints",
  "views",
] as const;
export type ProposedTable = (typeof proposedTables)[number];

/** The differences from the current design. The design's name, description, images, and proposals are shared. */
export type ProposedChange = Pick<Change, ProposedTable | "requirements" | "prices">;

/** A named set of changes to the current design. It affects no result until it's opened or accepted. */
export interface Proposal {
  readonly id: string;
  readonly name: string;
  /** The author's reasons. */
  readonly note?: string;
  readonly change: ProposedChange;
  /** A checksum of the current design that `change` was made for. If it differs, inference runs again. */
  readonly basis?: string;
  /** The lines that were typed in the text pane while the proposal was open. */
  readonly wording?: WordingPatch;
  /** Describes the changes that no longer applied when the proposal was last edited. */
  readonly skipped?: readonly string[];
  /** Replaces `skipped` in a shared design. It's a count, so that it reveals no deleted name. */
  readonly skippedCount?: number;
}

export const currentDesignName = "Current";

export function isSameProposalName(first: string, second: string): boolean {
  return first.trim().toLowerCase() === second.trim().toLowerCase();
}
