import type { Journey } from "#src/core/design/document.ts";
import { descending, sumBy } from "#src/core/util/collections.ts";
import type { Question } from "../questions/question.ts";
import { stemsOf } from "./match-topics.ts";

/** Scores the words that a text shares with a journey's name and, for less, with what the question says about it. */
export function journeyScore(text: string, { id, name }: Journey, { answer, paths }: Question): number {
  const described = [...(answer?.functional ?? []), ...(answer?.api ?? [])]
    .filter(({ journey }) => journey === id)
    .map((item) => ("text" in item ? item.text : item.path));
  const named = stemsOf(`${id} ${name}`);
  const related = stemsOf([described, paths?.[id]?.hints].join());
  return sumBy(stemsOf(text), (stem) => 2 * Number(named.includes(stem)) + Number(related.includes(stem)));
}

/** Returns the item with the highest positive score, unless there's a tie. */
export function clearBest<Item>(items: readonly Item[], score: (item: Item) => number): Item | undefined {
  const [best, next] = items.map((item) => ({ item, points: score(item) })).sort(descending(({ points }) => points));
  return best && best.points > (next?.points ?? 0) ? best.item : undefined;
}
