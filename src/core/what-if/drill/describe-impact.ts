import { formatCount } from "#src/core/util/format.ts";
import { describeLoadImpact, describeUserImpact } from "../format-what-if.ts";
import { describeBlockedTransactions } from "./blocked-transactions.ts";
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
