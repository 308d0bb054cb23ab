import { choice, flag, idSchema, label, listOf, longText, recordOf } from "#src/core/design/schema-builders.ts";
import { sharedRoleIds } from "./question.ts";
import { maxItems, optional, parts } from "./test-schema.ts";

const journeys = optional(listOf(idSchema, maxItems));
const storeTypes = optional(listOf(choice(sharedRoleIds), maxItems));

/** A type of record. A diagram is checked for it only if a journey writes or reads it. */
export const entitySchema = recordOf({
  id: idSchema,
  /** As in a data model: "Booking". */
  name: label,
  /** As in a sentence: "bookings". */
  plural: label,
  /** True if the names only describe the records, such as "stored records", so no store is matched by them. */
  isUnnamed: optional(flag),
  /** The model answer lists the entities that have a key. */
  key: optional(label),
  fields: optional(listOf(longText, maxItems)),
  /** The model answer's choice of store. */
  store: optional(longText),
  /** Absent if the records are derived, or come from outside the question's journeys. */
  writtenBy: journeys,
  readBy: journeys,
  /** Makes this a derived copy, such as a search index or a feed, which the entity with this ID must fill. */
  from: optional(idSchema),
  /** If the design has any of these, such as a worker or a payment provider, the records come from its result. */
  via: optional(parts),
  /** Each delivery must reach one of the components in `to`. An optional one applies only if the design has any. */
  deliveries: optional(listOf(recordOf({ to: parts, isOptional: optional(flag) }), maxItems)),
  /** The types that suit it. Defaults to any durable store. With `cache`, memory is enough. */
  stores: storeTypes,
  /** Types that also suit it, but are suggested only if the component is named for it. */
  namedStores: storeTypes,
  /** Other words for the records, and for the stores and caches that hold them. */
  hints: optional(listOf(label, maxItems)),
  /** Tests select the stores that hold it with `@` and this ID, such as `@message-store`. */
  role: optional(idSchema),
});
