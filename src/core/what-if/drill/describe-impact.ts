import { nodeName } from "#src/core/design/names.ts";
import { callsFrom } from "#src/core/design/queries.ts";
import { formatCount } from "#src/core/util/format.ts";
import { describeLoadImpact, describeUserImpact, formatShortList } from "../format-what-if.ts";
import type { OutageFacts } from "./outage-facts.ts";

const maxJourneyLines = 4;

export function describeImpact(facts: OutageFacts): string {
  const { design, consequence } = facts;
  const locked = describeBlockedTransactions(facts);
  const { fullestNext, moreLoaded } = consequence;
  // Mention the next bottleneck only if the outage increases its load.
  const isBusier = moreLoaded.some(({ node }) => node === fullestNext?.node);
  const users = describeUserImpact(design, consequence);
  const more = users.length - maxJourneyLines;
  const shown =
    more > 1 ? [...users.slice(0, maxJourneyLines), `${formatCount(more)} more journeys are affected.`] : users;
  return [
    ...shown,
    ...(locked === null ? [] : [locked]),
    ...describeLoadImpact(design, { ...consequence, fullestNext: isBusier ? fullestNext : null }),
  ].join(" ");
}

/** Describes how a two-phase commit coordinator outage blocks its participants. Returns null for other outages. */
export function describeBlockedTransactions({ kind, design, node, failover }: OutageFacts): string | null {
  if (kind.id !== "two-phase-commit") return null;
  const participants = callsFrom(design, node.id).map(({ target }) => nodeName(design, target));
  if (participants.length === 0) return null;
  return `Prepared transactions keep their locks in ${formatShortList(participants)} until ${failover === null ? "the coordinator recovers" : "failover completes"}, which blocks access to those rows.`;
}
