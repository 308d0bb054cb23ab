import * as v from "valibot";
import { changeSchema } from "../change-schema.ts";
import { imageSchema, nodeSchema, proposalSchema } from "../design-schema.ts";
import { itemTables, type RemovedItems } from "./removed-items.ts";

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

/** Returns null if a stored value is missing or damaged. */
export function readRemovedItems(value: unknown): RemovedItems | null {
  const read = v.safeParse(removedItemsSchema, value);
  return read.success ? read.output : null;
}
