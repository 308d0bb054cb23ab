import { keyBy, sumBy, unique } from "#src/core/util/collections.ts";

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

export const isUnknown = (value: Value): boolean => typeof value === "string" && value.includes("\uE002");
export const reasonOf = (value: Value): string | undefined => /\uE002([^\uE003]*)/.exec(marksOf(value))?.[1];
export const referencesIn = (text: string): number[] => (text.match(/(?<=\uE000)\d+/g) ?? []).map(Number);

export function marksOf(value: Value): string {
  if (typeof value === "function") return marksOf(value("id"));
  const text = typeof value === "string" ? value : itemsOf(value).map(marksOf).join("");
  return unique(text.match(markPattern) ?? []).join("");
}

/** A resource or a module has known attributes, but as a whole it's unknown. */
export const asWhole = (value: Value): Value => (typeof value === "function" ? marksOf(value) : value);
export const toText = (value: Value): string =>
  typeof value === "object" || typeof value === "function" ? marksOf(value) + invalid : String(value);
export const toPlainText = (value: Value): string => toText(value).replace(markPattern, "");
/** Terraform 0.11 uses 1 for true. */
export const isTrue = (value: Value): boolean => /^(?:true|1)$/.test(toPlainText(value));

const sets = new WeakSet<Value[]>();

export function toSet(items: readonly Value[]): Value[] {
  const set = itemsOf(keyBy(items, (item) => identityOf(item).replace(/"$/, "")));
  if (set.every((item) => typeof item === "number")) set.sort((a, b) => a - b);
  sets.add(set);
  return set;
}

/** Returns a collection's keys and values in Terraform's order. A set's keys are its values. */
export function entriesOf(value: Value): [Value, Value][] {
  if (value instanceof Map) return [...value].sort(([a], [b]) => (a < b ? -1 : 1));
  return Array.isArray(value) ? value.map((item, index) => [sets.has(value) ? item : index, item]) : [];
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
  const name = toPlainText(key);
  if (typeof target === "function") return target(name);
  const member = target instanceof Map ? target.get(name) : Array.isArray(target) ? target[Number(name)] : undefined;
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
  const size =
    sizes.get(value) ?? 1 + sumBy(value instanceof Map ? [...value.keys(), ...value.values()] : value, sizeOf);
  sizes.set(value, size);
  return size;
}
