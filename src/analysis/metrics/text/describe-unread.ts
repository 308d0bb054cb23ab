import { findUnread } from "#src/analysis/compile/results/find-unread.ts";
import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeNames } from "#src/core/design/names.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";

interface UnreadText {
  readonly title: string;
  readonly detail: string;
}

/** Says what wasn't read and how to supply it. Returns null if everything was read. */
export function describeUnread(design: Design): UnreadText | null {
  const unread = findUnread(design);
  if (unread === null) return null;
  const paths = formatNameList(unread.sources, 2);
  const names = formatNameList(nodeNames(design, unread.rates), 2);
  const hasSources = unread.sources.length > 0;
  const hasRates = unread.rates.length > 0;
  const clients = formatNameList(nodeNames(design, unread.unconnected ?? []), 2);
  const hasClients = unread.unconnected !== undefined;
  const titles = [
    hasSources && `Couldn't read ${paths}.`,
    hasRates && `Couldn't read a rate on a line with ${names}.`,
    hasClients && `Traffic from ${clients} goes nowhere.`,
  ];
  const sentences = [
    "The results are incomplete.",
    hasSources && "Import again with the missing files.",
    hasRates &&
      "Write traffic after a client's name, as in “users 500/s -> api”. On a connection, remove the rate or put it in quotes.",
    hasClients && `Connect ${clients} to a component, or remove that traffic.`,
  ];
  return { title: joinNonEmpty(titles, " "), detail: joinNonEmpty(sentences, " ") };
}

/** Returns the line that precedes other results, or no lines if everything was read. */
export function formatUnread(design: Design): readonly string[] {
  const unread = describeUnread(design);
  return unread === null ? [] : [`${unread.title} ${unread.detail}`];
}
