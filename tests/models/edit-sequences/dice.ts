import { seededRandom } from "../seeded-random.ts";

export interface Dice {
  pick<T>(items: readonly T[]): T;
  shuffle<T>(items: readonly T[]): T[];
  chance(probability: number): boolean;
}

export function dice(seed: number): Dice {
  const next = seededRandom(seed);
  return {
    pick: <T>(items: readonly T[]) => items[Math.floor(next() * items.length)] as T,
    shuffle: (items) =>
      items
        .map((item) => ({ item, key: next() }))
        .sort((a, b) => a.key - b.key)
        .map(({ item }) => item),
    chance: (probability) => next() < probability,
  };
}
