import { excluding, hasKeys, nonEmpty, type UnknownRecord, unique } from "#src/core/util/collections.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import type { Entity, EntityUse } from "./entities/entity.ts";
import { listedHolders, withHolders } from "./entities/holders.ts";
import { isPlainRecord, ownField } from "./json-value.ts";
import { type HasRoute, listedCalls, type Route, type RouteCall, type RouteEntry } from "./route.ts";

/** Object fields that are merged key by key instead of replaced, with the number of nested levels to merge. */
const mergeDepths: ReadonlyMap<string, number> = new Map([
  ["settings", 1],
  ["guessed", 1],
  ["traits", 1],
  ["ranges", 1],
  ["calibrated", 1],
  ["estimated", 1],
  ["own", 1],
  ["failureAnswers", 2],
  ["shardKeys", 2],
]);

/** A view's lists are merged entry by entry. */
const viewLists: readonly string[] = ["members", "excluded", "nodes", "edges", "annotations"];

/** An entity's holders are one list in two fields. */
const holderFields: readonly string[] = ["store", "otherStores"];

/** A position is relative to the item's parent, so these three fields are merged as a unit. */
const positionFields: readonly string[] = ["parent", "pinnedTo", "position"];

/**
 * Three-way merge: applies the fields that differ between `before` and `after` to `current`. If `onConflict` is given,
 * a field that was changed concurrently keeps its current value and triggers the callback.
 */
export function mergeChangedFields<Item extends object>(
  current: Item,
  before: Item,
  after: Item,
  onConflict?: () => void,
): Item {
  if (sameJson(current, before)) return after;
  const merged = mergeFields(
    current as UnknownRecord,
    before as UnknownRecord,
    after as UnknownRecord,
    null,
    onConflict,
  );
  const isEntity = [current, before, after].some((item) => holderFields.some((key) => Object.hasOwn(item, key)));
  return (isEntity ? mergeHolders(merged, [current, before, after]) : merged) as Item;
}

/** Adds and removes the holders that the change does, and keeps the others. */
function mergeHolders(merged: object, versions: readonly object[]): object {
  const [now = [], old = [], next = []] = versions.map((version) => listedHolders(version as Entity));
  const removed = excluding(old, next);
  const holders = sameJson(now, old) ? next : [...excluding(now, removed), ...excluding(next, old)];
  return withHolders(merged as Entity, holders);
}

/** `depth` is the number of nested levels left to merge, or null for a record's top-level fields. */
function mergeFields(
  current: UnknownRecord,
  before: UnknownRecord,
  after: UnknownRecord,
  depth: number | null,
  onConflict?: () => void,
): UnknownRecord {
  const result = new Map(Object.entries(current));
  const set = (key: string, value: unknown) => (value === undefined ? result.delete(key) : result.set(key, value));
  for (const key of new Set([...Object.keys(before), ...Object.keys(after)])) {
    if (sameJson(ownField(before, key), ownField(after, key))) continue;
    // A journey's route merges call by call. An edge also has a `route`, which holds its pinned segments.
    if (depth === null && key === "route" && !Object.hasOwn(current, "target")) {
      const entries = mergeRoutes(current, before, after, onConflict);
      set(key, entries.length === 0 ? undefined : entries);
      continue;
    }
    if (depth === null && holderFields.includes(key)) continue;
    if (depth === null && (viewLists.includes(key) || key === "uses")) {
      const index = key === "uses" ? byEntity : byId;
      const merged = mergeFields(index(current[key]), index(before[key]), index(after[key]), 0, onConflict);
      set(key, nonEmpty(Object.values(merged)));
      continue;
    }
    const nestedDepth = depth ?? mergeDepths.get(key) ?? 0;
    if (nestedDepth > 0) {
      const inner = mergeFields(
        nestedFields(current, key),
        nestedFields(before, key),
        nestedFields(after, key),
        nestedDepth - 1,
        onConflict,
      );
      // Keep `guessed` even if it's empty, because its presence enables inference for the record.
      const staysEmpty = depth === null && key === "guessed" && ownField(after, key) !== undefined;
      set(key, !hasKeys(inner) && !staysEmpty ? undefined : inner);
      continue;
    }
    const keys = depth === null && positionFields.includes(key) ? positionFields : [key];
    const matches = (other: UnknownRecord) =>
      keys.every((field) => sameJson(ownField(current, field), ownField(other, field)));
    if (onConflict === undefined || matches(before) || matches(after))
      for (const field of keys) set(field, ownField(after, field));
    else onConflict();
  }
  return Object.fromEntries(result);
}

function byId(list: unknown): UnknownRecord {
  return Object.fromEntries(Array.isArray(list) ? list.map((entry) => [`#${entry.id ?? entry}`, entry]) : []);
}

/** Identifies each use by its entity, and by the number of earlier uses of that entity. */
function byEntity(list: unknown): UnknownRecord {
  const uses: readonly EntityUse[] = Array.isArray(list) ? list : [];
  const keyOf = ({ entity }: EntityUse, index: number): string =>
    `${entity} ${uses.slice(0, index).filter((other) => other.entity === entity).length}`;
  return Object.fromEntries(uses.map((use, index) => [keyOf(use, index), use]));
}

function nestedFields(fields: UnknownRecord, key: string): UnknownRecord {
  const value = ownField(fields, key);
  return isPlainRecord(value) ? value : {};
}

function mergeRoutes(current: HasRoute, before: HasRoute, after: HasRoute, onConflict?: () => void): Route {
  const versions = [current, before, after];
  return unique(versions.flatMap(({ route = [] }) => route.map(({ caller }) => caller))).flatMap((caller) => {
    const [now, old, next] = versions.map((journey) => listedCalls(journey, caller) ?? undefined);
    const calls =
      now && old && next
        ? mergeCalls(byUse(now), byUse(old), byUse(next), onConflict)
        : mergeChangedFields({ calls: now }, { calls: old }, { calls: next }, onConflict).calls;
    if (calls === undefined) return [];
    const skips = mergeSkips(versions.map(({ route }) => route?.find((entry) => entry.caller === caller)?.skips));
    return [skips === undefined ? { caller, calls } : { caller, calls, skips }];
  });
}

/** If either side has no `skips`, the next edit derives them from the merged calls. */
function mergeSkips([current, before = [], after]: readonly RouteEntry["skips"][]): RouteEntry["skips"] {
  if (current === undefined || after === undefined) return undefined;
  const kept = excluding(current, excluding(before, after));
  return unique([...kept, ...excluding(after, before)]);
}

type CallsByUse = Readonly<Record<string, RouteCall>>;

/** Identifies each call by its connection and the number of earlier calls over it. */
function byUse(calls: readonly RouteCall[]): CallsByUse {
  const keyOf = ({ edge }: RouteCall, index: number): string =>
    `${edge} ${calls.slice(0, index).filter((other) => other.edge === edge).length}`;
  return Object.fromEntries(calls.map((call, index) => [keyOf(call, index), call]));
}

/** Keeps the current order unless the change reorders the calls. An added call follows its predecessor. */
function mergeCalls(
  current: CallsByUse,
  before: CallsByUse,
  after: CallsByUse,
  onConflict?: () => void,
): readonly RouteCall[] {
  const shared = (calls: CallsByUse): readonly string[] =>
    Object.keys(calls).filter((key) => key in before && key in after);
  const [leading, other] = sameJson(shared(before), shared(after)) ? [current, after] : [after, current];
  const order = Object.keys(leading);
  let previous = "";
  for (const key of Object.keys(other)) {
    if (!order.includes(key)) order.splice(order.indexOf(previous) + 1, 0, key);
    previous = key;
  }
  const merged = mergeChangedFields(current, before, after, onConflict);
  return order.flatMap((key) => merged[key] ?? []);
}
