import { filterKeys } from "#src/core/util/collections.ts";
import { formatBytes } from "#src/core/util/format.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import type { Design, DesignEdge, Guesses, JsonValue, Settings } from "./document.ts";

/** A node, edge, or journey whose unset values the editor can infer. */
export interface Guessable {
  readonly settings?: Settings;
  readonly guessed?: Guesses;
}

/**
 * Inferred keys that name a top-level field instead of a setting. `operation` is a field on a journey, but a setting on
 * an edge.
 */
const fields: ReadonlySet<string> = new Set(["kind", "drawnOnly", "operation", "ratePerSecond"]);

/** Marks a journey whose rate the user entered without specifying reads or writes. */
export const singleRateRule = "single-rate";
/** Marks the write journey that inference splits from a total rate. */
export const writeShareRule = "write-share";

/** Marks a call that inference put behind a cache. Writes still make the call. */
export const cacheMissRule = "cache-miss";

/** Marks a call that only reads because it checks a token or a session, even in a route that lists it. */
export const checkRule = "check";

/** Marks a router's weight that stands for an equal part of what the user's percentages leave of each journey. */
export const unmarkedRule = "unmarked";

/** Marks a hit ratio that follows from the rate that the user set for the cache's origin. */
export const originRateRule = "origin-rate";

/** Marks a count or a machine that the analysis chose. It's never saved with the design. */
export const autoSizeRule = "auto-size";

/** Marks a setting that an interview question states. It's never saved with the design. */
export const factRule = "fact";

/** Marks a rate that was read from an interview prompt. It's never saved with the design. */
export const promptRule = "prompt";

/** Names the size that the analysis chose for a node of a sized design: "t3.micro" or "0.5 vCPU with 4 GB". */
export function assumedMachineOf({ guessed, settings = {} }: Guessable): string | null {
  if (guessed?.["machine"] === autoSizeRule) return String(settings["machine"]);
  if (guessed?.["cpusPerInstance"] !== autoSizeRule) return null;
  return `${settings["cpusPerInstance"]} vCPU with ${formatBytes(Number(settings["ramBytes"]))}`;
}

export function isGuessed({ guessed }: Guessable, key: string): boolean {
  return guessed !== undefined && Object.hasOwn(guessed, key);
}

/** Returns the settings that the user set or confirmed. */
export function userSettings(record: Guessable): Settings {
  const { settings = {}, guessed } = record;
  if (guessed === undefined) return settings;
  return filterKeys(settings, (key) => !Object.hasOwn(guessed, key));
}

/** The settings that say how many calls a connection gets. A rate overrides the other two. */
export const rateKeys = ["ratePerSecond", "calls", "weight"] as const;

/** Whether the user set how much traffic a connection gets. */
export function hasUserTraffic(edge: DesignEdge): boolean {
  const entered = userSettings(edge);
  return [...rateKeys, "condition", "batch"].some((key) => key in entered);
}

/** Returns the values that inference set, including fields such as `kind`. */
export function guessedValues(record: Guessable): Settings {
  return Object.fromEntries(Object.keys(record.guessed ?? {}).map((key) => [key, valueAt(record, key) ?? null]));
}

/** Marks the values of these keys as confirmed, so that inference no longer changes them. */
export function confirmGuesses<Item extends Guessable>(record: Item, keys: readonly string[]): Item {
  if (!keys.some((key) => isGuessed(record, key))) return record;
  return { ...record, guessed: filterKeys(record.guessed ?? {}, (key) => !keys.includes(key)) };
}

/** Marks each inferred value that an edit changed as confirmed. */
export function confirmEdits<Item extends Guessable>(before: Item, after: Item): Item {
  const edited = Object.keys(after.guessed ?? {}).filter((key) => !sameJson(valueAt(before, key), valueAt(after, key)));
  return confirmGuesses(after, edited);
}

function valueAt(record: Guessable, key: string): JsonValue | undefined {
  if (record.settings !== undefined && Object.hasOwn(record.settings, key)) return record.settings[key];
  return fields.has(key) ? (record as Readonly<Record<string, JsonValue>>)[key] : undefined;
}

/** Returns true if inference is enabled for any record in the design. */
export function allowsGuesses({ nodes, edges, journeys }: Design): boolean {
  return [nodes, edges, journeys].some((table) => [...table.values()].some(({ guessed }) => guessed !== undefined));
}

/** Marks, in `guessed`, a setting that a scenario derived from a default. It's never saved with the design. */
export const scenarioRule = "scenario";

export function isExplicitlyDisplayOnly(edge: DesignEdge): boolean {
  return edge.drawnOnly === true && !isGuessed(edge, "drawnOnly");
}
