import * as v from "valibot";
import { definedFields } from "#src/core/util/collections.ts";
import { applyChange } from "../change.ts";
import { changeSchema } from "../change-schema.ts";
import { imageSchema, nodeSchema, proposalSchema } from "../design-schema.ts";
import type { Design } from "../document.ts";
import { type StoredFormat, upgradeChange, upgradeRecord } from "../file/upgrade-design.ts";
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
export function readRemovedItems(value: unknown, format: StoredFormat): RemovedItems | null {
  const read = v.safeParse(removedItemsSchema, value);
  return read.success ? upgradeRemovedItems(read.output, format) : null;
}

/**
 * Returns null if a stored value is missing or damaged.
 * @param saved the design that the value was saved with. Each `rewind` is a change to it.
 */
export function readProposalRemovals(
  value: unknown,
  saved: Design,
  format: StoredFormat,
): readonly ProposalRemovals[] | null {
  const read = v.safeParse(proposalRemovalsSchema, value);
  if (!read.success) return null;
  return read.output.map(({ proposalId, removedItems, rewind }) => ({
    proposalId,
    removedItems: upgradeRemovedItems(removedItems, format),
    stored: applyChange(saved, upgradeChange(rewind, format)),
  }));
}

function upgradeRemovedItems(removed: RemovedItems, format: StoredFormat): RemovedItems {
  return {
    ...removed,
    restoration: upgradeChange(removed.restoration, format),
    ...definedFields({
      renamed: removed.renamed?.map((node) => upgradeRecord("nodes", node, format)),
      proposals: removed.proposals?.map((proposal) => upgradeRecord("proposals", proposal, format)),
    }),
  };
}
