import { withoutDisplayOnly } from "#src/analysis/sets/modeled-design.ts";
import type { Design } from "#src/core/design/document.ts";
import type { Unread } from "#src/core/results/verdict-report.ts";
import { idsOf, unique } from "#src/core/util/collections.ts";
import { journeyHasTraffic } from "../journey-rates.ts";

/** Returns the input that the results leave out, or null if there is none. No check passes unless this is null. */
export function findUnread(design: Design): Unread | null {
  const nodes = [...design.nodes.values()];
  const sources = unique(nodes.flatMap(({ unreadSources = [] }) => unreadSources));
  const rates = idsOf(nodes.filter(({ unreadRate }) => unreadRate));
  const unconnected = findUnconnectedClients(withoutDisplayOnly(design));
  if (unconnected.length > 0) return { sources, rates, unconnected };
  return sources.length + rates.length === 0 ? null : { sources, rates };
}

/** Returns the clients that have traffic and call nothing. */
function findUnconnectedClients(design: Design): readonly string[] {
  const callers = new Set(Array.from(design.edges.values(), ({ source }) => source));
  const active = [...design.journeys.values()].filter((journey) => journeyHasTraffic(design, journey));
  const senders = unique(active.map(({ source }) => source));
  const unconnected = senders.filter((id) => design.nodes.get(id)?.kind === "client" && !callers.has(id));
  // Before the first connection, the coverage already says that nothing gets traffic.
  const isJustStarted = callers.size === 0 && unconnected.length === senders.length;
  return isJustStarted ? [] : unconnected;
}

/** Returns the `unread` field of a JSON result. */
export function unreadField(design: Design): { readonly unread?: Unread } {
  const unread = findUnread(design);
  return unread === null ? {} : { unread };
}
