import { formatUnits } from "#src/core/component-api/captions.ts";

/** A visible property of another tool that a design can't store. */
export interface Loss<Item> {
  /** What's counted, in the singular. */
  readonly noun: string;
  /** Completes "… is" and "… are". */
  readonly outcome: string;
  readonly applies: (item: Item) => boolean;
}

/** Returns one sentence for each loss that occurs, such as "3 rotated shapes are drawn upright." */
export function describeLosses<Item>(losses: readonly Loss<Item>[], items: readonly Item[]): string[] {
  return losses.flatMap(({ noun, outcome, applies }) => {
    const count = items.filter(applies).length;
    return count === 0 ? [] : `${formatUnits(count, noun)} ${count === 1 ? "is" : "are"} ${outcome}.`;
  });
}
