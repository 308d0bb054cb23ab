import { sumBy } from "#src/core/util/collections.ts";

/**
 * Returns each log partition's fraction of the messages, largest first. With skew s, the k-th partition's fraction is
 * proportional to 1/k^s (Zipf's law).
 * @param partitions an integer, 1 or more
 * @param skew 0 (uniform) or more
 */
export function partitionFractions(partitions: number, skew: number): readonly number[] {
  const weights = Array.from({ length: partitions }, (_, index) => (index + 1) ** -skew);
  const total = sumBy(weights, (weight) => weight);
  return weights.map((weight) => weight / total);
}

/**
 * Returns each consumer's fraction of the messages if partition p goes to consumer p mod n, as with Kafka's round-robin
 * assignor for one topic. Consumers beyond the partition count are idle and are omitted.
 * @param consumers an integer, 1 or more
 */
export function consumerFractions(fractions: readonly number[], consumers: number): readonly number[] {
  const activeConsumers = Math.min(consumers, fractions.length);
  const perConsumer = new Array<number>(activeConsumers).fill(0);
  for (const [index, fraction] of fractions.entries()) {
    perConsumer[index % activeConsumers] = (perConsumer[index % activeConsumers] ?? 0) + fraction;
  }
  return perConsumer;
}
