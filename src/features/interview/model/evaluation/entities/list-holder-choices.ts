import type { Design } from "#src/core/design/document.ts";
import { unique } from "#src/core/util/collections.ts";
import { isIn } from "../node-queries.ts";
import { type Placement, possibleHolders } from "./place-entities.ts";

/** Lists the current holders, the stores that the entity's writes reach, the other stores, and then what else could do. */
export function listHolderChoices(design: Design, { entity, holders, reached }: Placement): readonly string[] {
  const possible = possibleHolders(design, entity);
  const stores = possible.filter((id) => isIn(design, id, "store", "replica", "cache"));
  const isReached = (id: string): boolean => reached.has(id);
  return unique([...holders, ...stores.filter(isReached), ...stores, ...possible.filter(isReached), ...possible]);
}
