import type { Design } from "../document.ts";
import { overlaps } from "../geometry/box.ts";
import { sceneOf } from "../geometry/scene.ts";
import type { KindDirectory } from "../kind-directory.ts";

/** Maps each of the given cards that overlaps other cards to their IDs. */
export function findOverlappedCards(
  design: Design,
  ids: readonly string[],
  kinds: KindDirectory,
): ReadonlyMap<string, readonly string[]> {
  const overlapped = new Map<string, readonly string[]>();
  if (ids.length === 0) return overlapped;
  const { nodeBoxes } = sceneOf(design, kinds.isContainer);
  const cards = [...nodeBoxes];
  for (const id of ids) {
    const box = nodeBoxes.get(id);
    if (box === undefined) continue;
    const others = cards.filter(([other, otherBox]) => other !== id && overlaps(box, otherBox)).map(([other]) => other);
    if (others.length > 0) overlapped.set(id, others);
  }
  return overlapped;
}
