import { catalog } from "#library/catalog.ts";
import { titleSubjectOf } from "#src/analysis/remedies/peers.ts";
import { peersOf } from "#src/analysis/sets/equal-members.ts";
import { formatUnits } from "#src/core/component-api/captions.ts";
import type { Design } from "#src/core/design/document.ts";
import { unique } from "#src/core/util/collections.ts";
import { capitalize, formatBytes, formatNumber, formatRateOf } from "#src/core/util/format.ts";
import type { SizeRange, SizeType } from "./scaling-plan.ts";

export const formatRange = (from: string, to: string): string => (from === to ? to : `${from} to ${to}`);

const formatExactly = (count: number): string => formatNumber(count, { digits: 7 });

const formatCounts = (from: number, to: number, noun: string, plural = `${noun}s`): string =>
  from === to ? formatUnits(to, noun, plural) : `${formatExactly(from)} to ${formatExactly(to)} ${plural}`;

export const sizeFormatters: Readonly<
  Record<SizeType, (from: number, to: number, nouns: SizeRange["nouns"]) => string>
> = {
  units: (from, to, nouns = ["unit"]) => formatCounts(from, to, ...nouns),
  instances: (from, to) => formatCounts(from, to, "instance"),
  "max-instances": (from, to) => `autoscaling limit of ${formatCounts(from, to, "instance")}`,
  concurrency: (from, to) => `concurrency limit of ${formatRange(formatExactly(from), formatExactly(to))}`,
  capacity: (from, to) => `capacity of ${formatRange(formatRateOf(from), formatRateOf(to))}`,
  vcpus: (from, to) => formatCounts(from, to, "vCPU"),
  replicas: (from, to) => formatCounts(from, to, "read replica"),
  shards: (from, to) => formatCounts(from, to, "shard"),
  partitions: (from, to) => formatCounts(from, to, "partition"),
  "pool-size": (from, to) => `pool of ${formatCounts(from, to, "connection")}`,
  "rate-limit": (from, to) => `rate limit of ${formatRange(formatRateOf(from), formatRateOf(to))}`,
  bandwidth: (from, to) => `bandwidth of ${formatRange(`${formatBytes(from)}/s`, `${formatBytes(to)}/s`)}`,
};

/** Returns a line for each component. Members of a set that have the same sizes share one. */
export function formatSizes(design: Design, sizes: readonly SizeRange[]): readonly string[] {
  const rangesOf = (id: string): string =>
    sizes
      .filter(({ node }) => node === id)
      .map(({ type, nouns, before, from, to, machines }) =>
        machines ? formatRange(machines.from, machines.to) : sizeFormatters[type](before || from, to, nouns),
      )
      .join(", ");
  const ids = unique(sizes.map(({ node }) => node));
  const lines = Map.groupBy(ids, (id) => `${peersOf(design, catalog, id)[0]} ${rangesOf(id)}`);
  return [...lines.values()].map((members) => {
    const { each } = titleSubjectOf(design, members);
    return `${members.length > 1 ? capitalize(each) : each}: ${rangesOf(members[0] ?? "")}`;
  });
}
