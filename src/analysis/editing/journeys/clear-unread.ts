import { ratedEdgesOf } from "#src/analysis/paths/connection-rates.ts";
import { mapRecords, omit } from "#src/core/design/commands/command-result.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeysFrom } from "#src/core/design/queries.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";

/** Accepts the design without the input that wasn't read. */
export function clearUnread(design: Design): Design {
  const nodes = mapRecords(design.nodes, (node) =>
    node.unreadRate || node.unreadSources ? omit(omit(node, "unreadRate"), "unreadSources") : node,
  );
  return { ...design, nodes };
}

/**
 * Clears the unread rate of each component that an edit gave a new rate.
 * @param typed the reading of the edited text, whose unread rates stay
 */
export function clearReplacedRates(before: Design, after: Design, typed?: Design): Design {
  const isReplaced = (id: string): boolean => {
    if (!before.nodes.get(id)?.unreadRate || typed?.nodes.get(id)?.unreadRate) return false;
    const traffic = trafficFrom(after, id);
    return traffic > 0 && traffic !== trafficFrom(before, id);
  };
  const nodes = mapRecords(after.nodes, (node) =>
    node.unreadRate && isReplaced(node.id) ? omit(node, "unreadRate") : node,
  );
  return nodes === after.nodes ? after : { ...after, nodes };
}

/** Rounded, because inference can split the same total in another way. */
function trafficFrom(design: Design, id: string): number {
  const total = sumBy(journeysFrom(design, id), ({ ratePerSecond, users }) => ratePerSecond ?? users ?? 0);
  const rated = ratedEdgesOf(design).filter(({ edge }) => edge.source === id);
  return roundToDigits(total + sumBy(rated, ({ perSecond }) => perSecond), 9);
}
