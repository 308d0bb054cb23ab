import * as v from "valibot";
import { isObject, nonEmpty } from "#src/core/util/collections.ts";
import { withField } from "./commands/command-result.ts";
import type { DesignEdge, DesignNode, Journey, Ranges, SettingRange } from "./document.ts";
import { edgeSettingFields, edgeSettingsSchema } from "./edge-settings.ts";
import type { KindDirectory } from "./kind-directory.ts";

/** These can't have an uncertainty range. Call order isn't a measured quantity, and a rate isn't compiled. */
const structural: ReadonlySet<string> = new Set(["order", "ratePerSecond"]);

export const edgeNumberSettings: readonly string[] = edgeSettingFields
  .filter(({ input, name }) => (input === "number" || input === "integer") && !structural.has(name))
  .map(({ name }) => name);

/**
 * Returns an edge setting's explicit or default value. Returns null if the value isn't known until the design is
 * compiled, or undefined if the setting isn't numeric.
 */
export function edgeNumberOf(settings: unknown, name: string): number | null | undefined {
  if (!edgeNumberSettings.includes(name)) return undefined;
  const explicit = isObject(settings) ? Reflect.get(settings, name) : undefined;
  const value = explicit ?? edgeSettingFields.find((field) => field.name === name)?.defaultValue;
  return typeof value === "number" ? value : null;
}

export function isValidEdgeSetting(name: string, value: number): boolean {
  return v.safeParse(edgeSettingsSchema, { [name]: value }).success;
}

function widenToInclude(value: number, [low, high]: SettingRange): SettingRange {
  return [Math.min(low, value), Math.max(high, value)];
}

/**
 * Updates uncertainty ranges after their settings change. Widens each range to include the new value, and drops it if
 * the value is missing or a bound is invalid.
 */
function adjustRanges<Item extends DesignNode | DesignEdge>(
  item: Item,
  numberOf: (name: string) => number | null | undefined,
  accepts: (name: string, value: number) => boolean,
): Item {
  if (item.ranges === undefined) return item;
  const adjusted: Ranges = Object.fromEntries(
    Object.entries(item.ranges).flatMap(([name, range]) => {
      const value = numberOf(name);
      if (value === null || value === undefined) return [];
      // A range of zero width marks one value as exact, and says nothing about another.
      if (range[0] === range[1] && range[0] !== value) return [];
      return range.every((bound) => accepts(name, bound)) ? [[name, widenToInclude(value, range)] as const] : [];
    }),
  );
  return withField(item, "ranges", nonEmpty(adjusted));
}

/** Updates a node's uncertainty ranges after its settings or kind change. */
export function adjustNodeRanges(node: DesignNode, kinds: KindDirectory): DesignNode {
  return adjustRanges(
    node,
    (name) => kinds.numberOf(node.kind, node.settings ?? {}, name),
    (name, value) => checkRangeBound(node, name, value, kinds).length === 0,
  );
}

/** Updates an edge's uncertainty ranges after its settings change. */
export function adjustEdgeRanges(edge: DesignEdge): DesignEdge {
  return adjustRanges(edge, (name) => edgeNumberOf(edge.settings, name), isValidEdgeSetting);
}

/** Updates a journey's uncertainty range after its rate changes. */
export function adjustJourneyRanges(journey: Journey): Journey {
  const { ranges, ...rest } = journey;
  const range = ranges?.ratePerSecond;
  if (range === undefined || journey.ratePerSecond === undefined) return ranges === undefined ? journey : rest;
  return { ...rest, ranges: { ratePerSecond: widenToInclude(journey.ratePerSecond, range) } };
}

/**
 * Checks that a bound of an uncertainty range is a valid value for its setting. Ignores errors in other settings,
 * because the uncertainty analysis varies those too.
 */
export function checkRangeBound(
  { kind, settings }: { readonly kind: string; readonly settings?: unknown },
  name: string,
  bound: number,
  kinds: KindDirectory,
) {
  const explicit = isObject(settings) ? settings : {};
  return kinds.checkSettings(kind, { ...explicit, [name]: bound }).filter((error) => error.path[0] === name);
}
