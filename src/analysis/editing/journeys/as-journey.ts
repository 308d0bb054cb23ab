import type { Design } from "#src/core/design/document.ts";
import { journeyIdAfter, rowToJourney } from "../rates/row-to-journey.ts";

export interface EditedJourney {
  readonly design: Design;
  readonly journeyId: string;
}

const converted = new WeakMap<Design, Map<string, EditedJourney>>();

/** Returns the design and journey that a route edit of a row works on. A journey comes back as it is. */
export function asJourney(design: Design, id: string): EditedJourney {
  const byRow = converted.getOrInsertComputed(design, () => new Map<string, EditedJourney>());
  return byRow.getOrInsertComputed(id, () => {
    const changed = rowToJourney(design, { id });
    return changed.ok ? { design: changed.value, journeyId: journeyIdAfter(design, id) } : { design, journeyId: id };
  });
}
