import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { descending } from "#src/core/util/collections.ts";
import { formatBytes, formatDurationMs } from "#src/core/util/format.ts";
import { type Guarantee, guarantees, productFacts } from "./product-facts.ts";
import type { StoreNeed } from "./store-needs.ts";

export interface GuaranteeChange {
  readonly title: string;
  readonly isGained: boolean;
  /** Describes the new product. */
  readonly reason: string;
  /** The reason that the store's entities need the guarantee, as a clause. */
  readonly neededBecause?: string | undefined;
}

const limits = [
  ["retentionHours", "Longer retention", (hours: number) => formatDurationMs(hours * 3_600_000)],
  ["maxMessageBytes", "Larger messages", formatBytes],
] as const;

/**
 * Lists the guarantees that only one of two products gives, starting with those in `needs`. Returns null if either
 * product's are unknown.
 */
export function compareGuarantees(
  catalog: Catalog,
  before: DesignNode,
  after: DesignNode,
  needs: readonly StoreNeed[] = [],
): readonly GuaranteeChange[] | null {
  const [old, next] = [before, after].map((node) => {
    const kind = catalog.get(node.kind);
    const facts = kind && productFacts(kind, node);
    return facts && { facts, settings: node.settings };
  });
  if (!old || !next) return null;
  const changes: readonly GuaranteeChange[] = [
    ...(Object.keys(guarantees) as Guarantee[]).flatMap((key) => {
      const [from, to] = [old.facts[key], next.facts[key]];
      if (!from || !to || from[0] === to[0]) return [];
      const neededBecause = needs.find(({ guarantee }) => guarantee === key)?.reason;
      return { title: guarantees[key][0], isGained: to[0], reason: to[1], neededBecause };
    }),
    ...limits.flatMap(([key, title, format]) => {
      const [from, to] = [old.settings?.[key], next.settings?.[key]];
      if (typeof from !== "number" || typeof to !== "number" || from === to) return [];
      return { title, isGained: to > from, reason: `It's set to ${format(to)} instead of ${format(from)}.` };
    }),
  ];
  return changes.toSorted(descending(({ neededBecause }) => Number(neededBecause !== undefined)));
}
