import { nodeName } from "#src/core/design/names.ts";
import { callsFrom } from "#src/core/design/queries.ts";
import { formatCount } from "#src/core/util/format.ts";
import { formatShortList } from "#src/core/util/short-list.ts";
import { describeLoadImpact, describeUserImpact } from "../format-what-if.ts";
import type { OutageFacts } from "./outage-facts.ts";

const maxJourneyLines = 4;

export function describeImpact(facts: OutageFacts): string {
  const { design, consequence } = facts;
  const users = [...describeUserImpact(design, consequence)];
  const more = users.length - maxJourneyLines;
  if (more > 1) users.splice(maxJourneyLines, more, `${formatCount(more)} more journeys are affected.`);
  const load = describeLoadImpact(design, consequence);
  return [...users, ...describeBlockedTransactions(facts), ...load].join(" ");
}

/** Describes how a two-phase commit coordinator outage blocks its participants. */
export function describeBlockedTransactions({ kind, design, node, failover }: OutageFacts): readonly string[] {
  const participants = callsFrom(design, node.id).map(({ target }) => nodeName(design, target));
  if (kind.id !== "two-phase-commit" || participants.length === 0) return [];
  return [
    `Prepared transactions keep their locks in ${formatShortList(participants)} until ${failover === null ? "the coordinator recovers" : "failover completes"}, which blocks access to those rows.`,
  ];
}
