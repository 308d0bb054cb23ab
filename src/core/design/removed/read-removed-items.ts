import * as v from "valibot";
import { applyChange } from "../change.ts";
import { changeSchema } from "../change-schema.ts";
import { imageSchema, nodeSchema, proposalSchema } from "../design-schema.ts";
import type { Design } from "../document.ts";
import { itemTables, type ProposalRemovals, type RemovedItems } from "./removed-items.ts";

const itemRefSchema = v.object({
  table: v.picklist(itemTables),
  id: v.string(),
  overlapped: v.exactOptional(v.array(v.string())),
});

const removedItemsSchema = v.object({
  items: v.array(itemRefSchema),
  restoration: changeSchema,
  renamed: v.exactOptional(v.array(nodeSchema)),
  proposals: v.exactOptional(v.array(proposalSchema)),
  images: v.exactOptional(v.array(imageSchema)),
});

const proposalRemovalsSchema = v.array(
  v.object({ proposalId: v.string(), removedItems: removedItemsSchema, rewind: changeSchema }),
);

/** Returns null if a stored value is missing or damaged. */
export function readRemovedItems(value: unknown): RemovedItems | null {
  const read = v.safeParse(removedItemsSchema, value);
  return read.success ? read.output : null;
}

/**
 * Returns null if a stored value is missing or damaged.
 * @param saved the design that the value was saved with. Each `rewind` is a change to it.
 */
export function readProposalRemovals(value: unknown, saved: Design): readonly ProposalRemovals[] | null {
  const read = v.safeParse(proposalRemovalsSchema, value);
  if (!read.success) return null;
  return read.output.map(({ rewind, ...entry }) => ({ ...entry, stored: applyChange(saved, rewind) }));
}
