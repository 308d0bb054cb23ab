import type { Settings } from "#src/core/design/document.ts";
import { journeyIdOf } from "#src/core/design/ids.ts";
import type { Fix } from "#src/core/results/finding.ts";
import { capitalize, formatDurationMs } from "#src/core/util/format.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import type { Reference } from "./failure-rule.ts";
import type { DesignFacts, JourneyFacts, NodeFacts } from "./rule-facts.ts";

/** A placeholder for designs that set no record size. A finding that uses it says so. */
export const assumedRecordBytes = 1000;

/** Returns a sentence if the calls that a node rejects only delay messages, and otherwise null. */
export function describeRedelivery({ journeys, nodes }: DesignFacts, id: string): string | null {
  const consumers = nodes.filter(({ metrics }) => metrics.blockedBy === id && metrics.backlog?.growthPerSecond);
  if (consumers.length === 0 || journeys.some(({ syncNodes }) => syncNodes.includes(id))) return null;
  return `The excess waits in the backlog of ${formatNameList(consumers.map(({ name }) => name))} and is retried.`;
}

/** Converts a peak rate to a daily total, as the growth forecast does. */
export function dailyTotal({ peakFactor }: DesignFacts, peakPerSecond: number): number {
  return (peakPerSecond * 86_400) / peakFactor;
}

/** Returns a numeric setting, or null if it's empty or the component type doesn't have it. */
export function numericSetting({ settings }: Pick<NodeFacts, "settings">, name: string): number | null {
  const value = settings[name];
  return typeof value === "number" ? value : null;
}

/** Formats a list of names and truncates a long one: "A, B, C, and 3 others." */
export function formatNameList(names: readonly string[], shown = 3): string {
  const rest = names.length - shown;
  if (rest > 1) return `${names.slice(0, shown).join(", ")}, and ${rest} others`;
  return joinWithAnd(names);
}

export const listNames = (items: readonly { readonly name: string }[]): string =>
  formatNameList(items.map(({ name }) => name));

/** Starts a sentence with a journey and the verb that agrees with it: "Writes miss" or "“Checkout” misses". */
export function withVerb(journey: Pick<JourneyFacts, "name" | "isPlural">, singular: string, plural: string): string {
  return `${capitalize(journey.name)} ${journey.isPlural ? plural : singular}`;
}

export const formatDowntime = (minutes: number): string => formatDurationMs(minutes * 60_000, { digits: 2 });

export const idOf = (reference: Reference): string => (typeof reference === "string" ? reference : reference.id);

/** Counts the stored journeys that these rows belong to. */
export function countJourneys(rowIds: readonly string[]): number {
  return new Set(rowIds.map(journeyIdOf)).size;
}

/** Marks every request of these journeys as affected. */
export function allRequestsOf(journeys: readonly Reference[]): ReadonlyMap<string, number> {
  return new Map(journeys.map((journey) => [idOf(journey), 1]));
}

export function nodeFix(title: string, node: Reference, settings: Settings): Fix {
  return { title, edit: { nodeSettings: { [idOf(node)]: settings } } };
}

export function edgeFix(title: string, edges: readonly Reference[], settings: Settings): Fix {
  return { title, edit: { edgeSettings: Object.fromEntries(edges.map((edge) => [idOf(edge), settings])) } };
}

/** Titles a fix that suits several components, so that lists can name them all after one action. */
export function actionTitle(action: string, subject: string): Pick<Fix, "title" | "action"> {
  return { title: `${action} ${subject}`, action };
}

/** Returns the subject that `actionTitle` got, or an empty string for a fix without an action. */
export function actionSubject({ title, action = title }: Fix): string {
  return title.slice(action.length + 1);
}
