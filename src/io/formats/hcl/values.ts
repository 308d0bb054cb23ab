import { keyBy, mapValues, sumBy, unique } from "#src/core/util/collections.ts";

/**
 * A string can contain marks, delimited by private-use characters: a reference to a resource, and a gap with the reason
 * that part of the value is unknown. An unknown value of any type is a string with a gap. Marks therefore pass through
 * templates and `jsonencode`, which keeps connections that have no address yet.
 */
export type Value = string | number | boolean | null | Value[] | Fields | Lookup;
export type Fields = Map<string, Value>;
/** An object that computes attributes on demand, such as a resource. Two modules can use each other's outputs. */
export type Lookup = (name: string) => Value;

const markPattern = /\uE000\d+\uE001|\uE002[^\uE002\uE003]*\uE003/g;

export const referenceTo = (id: number): string => `\uE000${id}\uE001`;
export const unknown = (reason: string): string => `\uE002${reason}\uE003`;
/** The result of an expression that Terraform rejects, which `try` and `can` look for. */
export const invalid = unknown("Its expression has no valid result");

/** Marks an attribute that's never empty or a list, such as an ID. Unlike other marks, no computed value inherits it. */
export const presenceOf = (attribute: string): string =>
  /(?:^|_)(?:id|arn|name|address|endpoint|ur[il]|fqdn|link|email|bucket|region|partition|ssm_parameter_value)$/.test(
    attribute,
  )
    ? "\uE004"
    : "";
/** Whether nothing is known about a value, so it can also be null, empty, or a list. */
export const isOpaque = (value: Value): boolean => isUnknown(value) && String(value).replace(markPattern, "") === "";
export const isInvalid = (value: Value): boolean => typeof value === "string" && value.includes(invalid);
export const isUnknown = (value: Value): boolean => typeof value === "string" && value.includes("\uE002");
export const reasonOf = (value: Value): string | undefined => /\uE002([^\uE003]*)/.exec(marksOf(value))?.[1];
export const referencesIn = (text: string): number[] => (text.match(/(?<=\uE000)\d+/g) ?? []).map(Number);

export function marksOf(value: Value): string {
  if (typeof value === "function") return marksOf(value("id")) || unknown("It uses a whole module");
  const text = typeof value === "string" ? value : itemsOf(value).map(marksOf).join("");
  return unique(text.match(markPattern) ?? []).join("");
}

/** Returns an unknown value. An error in code that might not run is no error yet. */
export const undecided = (value: Value): string =>
  marksOf(value).replace(invalid, "") + unknown("Plimsoll can't evaluate it exactly");

/** A resource or a module has known attributes, but as a whole it's unknown. */
export const asWhole = (value: Value): Value => (typeof value === "function" ? marksOf(value) : value);

export function toText(value: Value): string {
  if (typeof value === "object" || typeof value === "function") return marksOf(value) + invalid;
  // OpenTofu never writes an exponent.
  return typeof value === "number" && (/[eI]/.test(String(value)) || Object.is(value, -0))
    ? value + undecided(null)
    : String(value);
}

export const toPlainText = (value: Value): string => toText(value).replace(markPattern, "").replaceAll("\uE004", "");
export const isTrue = (value: Value): boolean => /^(?:true|1)$/.test(toPlainText(value));

/** Lists, sets, and maps have items of one type. Any other array is a tuple, and any other `Map` is an object. */
const collectionTypes = new WeakMap<object, string>();

const textCollections = new WeakSet<object>();

/** Returns values that show a collection's item type. Even an empty list of text converts its peers to text. */
export const samplesOf = (value: Value): Value[] => (textCollections.has(value as object) ? [""] : itemsOf(value));
export const toNullableText = (value: Value): Value => (value === null ? null : toText(value));

export function typeOf(value: Value): string {
  if (value === null) return "null";
  if (typeof value !== "object") return (typeof value).replace("boolean", "bool");
  return collectionTypes.get(value) ?? (Array.isArray(value) ? "tuple" : "object");
}

export const isCollection = (value: Value): boolean => /list|set|map/.test(typeOf(value));

export function mapItems(value: Value, convert: (item: Value, key: Value) => Value): Value {
  if (value instanceof Map) return new Map([...value].map(([key, item]) => [key, convert(item, key)]));
  return Array.isArray(value) ? value.map(convert) : value;
}

/** Converts a tuple or an object to a list, set, or map. Throws if its items have no common type. */
export function toCollection(value: Value, isSet = false, convert = converterFor(samplesOf(value))): Value {
  let result = mapItems(value, convert);
  if (isSet) result = distinct(itemsOf(result).sort(compare));
  if (!(result instanceof Object)) return result;
  if (convert === toNullableText) textCollections.add(result);
  collectionTypes.set(result, isSet ? "set" : result instanceof Map ? "map" : "list");
  return result;
}

export function distinct(items: Value[]): Value {
  const kept = [...keyBy(items, identityOf).values()];
  // Unknown items can look alike and differ.
  return items.some(isOpaque) || (kept.length < items.length && isUnknown(marksOf(items))) ? marksOf(items) : kept;
}

/** Returns a function that converts any of the values to their common type. Throws if they might have none. */
export function converterFor(values: Value[]): (value: Value) => Value {
  const known = values.filter((value) => value !== null && !isUnknown(asWhole(value)));
  const types = unique(known.map(typeOf)).sort().join(" ");
  if (/^(?:bool|number|)$/.test(types)) return (value) => value;
  if (/^(?:bool ?|number ?|string)+$/.test(types) && values.some((value) => typeof value === "string"))
    return toNullableText;
  if (!/^(?:list ?|set ?|tuple)+$|^(?:map ?|object)+$/.test(types)) throw new TypeError(types);
  const columns = Map.groupBy(known.flatMap(entriesOf), ([key]) => key);
  if (known.every((value) => !isCollection(value) && itemsOf(value).length === columns.size)) {
    const converters = mapValues(columns, (entries) => converterFor(entries.map(([, item]) => item)));
    return (value) => mapItems(value, (item, key) => converters.get(key)?.(item) ?? null);
  }
  const convert = converterFor(known.flatMap(samplesOf));
  // A tuple takes the type of a set, even if its own items are more general.
  if (types === "set tuple" && unique(known.flatMap(samplesOf).map(typeOf)).length > 1) throw new TypeError(types);
  return (value) => toCollection(value, types.startsWith("set") && Array.isArray(value), convert);
}

/** Text sorts by code point. In a set, null is last, and a collection sorts by its items with ";" after each. */
const sortKey = (value: Value): string | number =>
  typeof value === "number"
    ? value
    : typeof value === "string"
      ? value.replace(/[\uD800-\uDBFF]/g, "\uFFFF$&")
      : identityOf(value).replace(/[,\]}]/g, ";$&");

export const compare = (a: Value, b: Value): number => (b === null || (a !== null && sortKey(a) < sortKey(b)) ? -1 : 1);

/** Returns a collection's keys and values in Terraform's order. A set's keys are its values. */
export function entriesOf(value: Value): [Value, Value][] {
  if (value instanceof Map) return [...value].sort(([a], [b]) => compare(a, b));
  return Array.isArray(value) ? value.map((item, index) => [typeOf(value) === "set" ? item : index, item]) : [];
}

export const itemsOf = (value: Value): Value[] =>
  Array.isArray(value) ? value : entriesOf(value).map(([, item]) => item);

/** Returns the same text for equal values. Only their references tell unknown values apart. */
export function identityOf(value: Value): string {
  const json = JSON.stringify(toJson(value));
  return isUnknown(json) ? json : toPlainText(json);
}

export function memberOf(target: Value, key: Value): Value {
  if (isUnknown(target) || isUnknown(key)) return marksOf([key, target]);
  if (typeof key === "object" || typeOf(target) === "set") return invalid;
  const name = toPlainText(key);
  if (typeof target === "function") return target(name);
  const member =
    target instanceof Map ? target.get(name) : Array.isArray(target) ? target[Number(name || -1)] : undefined;
  return member === undefined ? invalid : member;
}

export function toJson(value: Value): unknown {
  if (value instanceof Map) return Object.fromEntries(entriesOf(value).map(([key, item]) => [key, toJson(item)]));
  return Array.isArray(value) ? value.map(toJson) : typeof value === "function" ? marksOf(value) : value;
}

export function fromJson(json: unknown): Value {
  if (typeof json !== "object" || json === null) return json as Value;
  return Array.isArray(json)
    ? json.map(fromJson)
    : new Map(Object.entries(json).map(([key, item]) => [key, fromJson(item)]));
}

const sizes = new WeakMap<object, number>();

/** Estimates the steps to traverse a value. Shared items count each time that they appear. */
export function sizeOf(value: Value): number {
  if (typeof value !== "object" || value === null) return typeof value === "string" ? 1 + value.length / 16 : 1;
  return sizes.getOrInsertComputed(
    value,
    () => 1 + sumBy(value instanceof Map ? [...value.keys(), ...value.values()] : value, sizeOf),
  );
}
