import { parse as parseYaml } from "yaml";
import { keyBy, sumBy } from "#src/core/util/collections.ts";
import {
  asWhole,
  entriesOf,
  fromJson,
  identityOf,
  invalid,
  isTrue,
  isUnknown,
  itemsOf,
  marksOf,
  memberOf,
  referencesIn,
  sizeOf,
  toJson,
  toPlainText,
  toSet,
  toText,
  unknown,
  type Value,
} from "./values.ts";

type Table<Argument> = Readonly<Record<string, (...args: Argument[]) => Value>>;

const tooLarge = unknown("Its value is too large");
const bounded = (size: number, compute: () => Value): Value => (size > 100_000 ? tooLarge : compute());
const ifKnown = (values: Value[], compute: () => Value): Value =>
  values.some(isUnknown) ? marksOf(values) : compute();
/** An unknown item can be empty or a list, unless it's a resource's attribute. */
const ifCountable = (items: Value[]): Value =>
  items.some((item) => isUnknown(item) && referencesIn(toText(item)).length === 0) ? marksOf(items) : items;
const isEmpty = (value: Value): boolean => value === null || value === "";
const flatten = (value: Value): Value[] => (Array.isArray(value) ? value.flatMap(flatten) : [value]);
const indexOf = (list: Value, item: Value): number => itemsOf(list).map(identityOf).indexOf(identityOf(item));
const toFields = (pairs: Value[][]): Value =>
  pairs.some(([key = null]) => isUnknown(key))
    ? marksOf(pairs)
    : new Map(pairs.map(([key = null, value = null]) => [toPlainText(key), value]));

function equals(a: Value, b: Value): Value {
  const marks = marksOf([a, b]);
  // A collection or a resource's ID isn't empty text, even if its content is unknown.
  const isPresent = referencesIn(marks).length > 0 || ![a, b].some(isUnknown);
  return isUnknown(marks) && !(isPresent && [a, b].some(isEmpty)) ? marks : identityOf(a) === identityOf(b);
}

function format(pattern: Value, ...args: Value[]): Value {
  let next = 0;
  return bounded(toText(pattern).split("%").length * sizeOf(args), () =>
    toText(pattern).replace(
      /%%|%(\d{0,2})(?:\[(\d+)\])?(.)/g,
      (_, width?: string, position?: string, verb?: string) => {
        if (verb === undefined) return "%";
        next = position === undefined ? next + 1 : Number(position);
        const text = toText(args[next - 1] ?? null).padStart(Number(width), width?.startsWith("0") ? "0" : " ");
        return verb === "q" ? JSON.stringify(text) : /[sdv]/.test(verb) ? text : unsupported("this format", args);
      },
    ),
  );
}

const unsupported = (what: string, args: Value[]): string =>
  marksOf(args) + unknown(`Plimsoll doesn't evaluate ${what}`);

/** These accept unknown arguments. */
const partial: Table<Value> = {
  $: (...segments) => segments.map(toText).join(""),
  "[]": (...items) => items,
  "{}": (...pairs) => toFields(pairs.map(itemsOf)),
  "[*]": (value) => (Array.isArray(value) || isUnknown(value) ? value : value === null ? [] : [value]),
  "==": equals,
  "!=": (a, b) => callFunction("!", [equals(a, b)]),
  "&&": (...args) => args.every((arg) => isUnknown(arg) || isTrue(arg)) && ifKnown(args, () => true),
  "||": (...args) => args.some((arg) => !isUnknown(arg) && isTrue(arg)) || ifKnown(args, () => false),
  list: (...items) => items,
  format,
  jsonencode: (value) => JSON.stringify(toJson(value)),
  yamlencode: (value) => JSON.stringify(toJson(value)),
  // Startup scripts are searched as text, so they stay decoded.
  base64encode: (text) => text,
  nonsensitive: (value) => value,
  sensitive: (value) => unknown("Its value is sensitive") + marksOf(value),
  tostring: (value) => (value === null ? null : toText(value)),
  coalesce: (...args) => args.find((arg) => !isEmpty(arg)) ?? invalid,
  coalescelist: (...args) => args.find((arg) => isUnknown(arg) || itemsOf(arg).length > 0) ?? invalid,
  lookup: (map, key, fallback = invalid) => (memberOf(map, key) === invalid ? fallback : memberOf(map, key)),
};

/** These need known arguments, whose items can be unknown. */
const collections: Table<Value> = {
  "!": (value) => !isTrue(value),
  alltrue: (list) => callFunction("&&", itemsOf(list)),
  anytrue: (list) => callFunction("||", itemsOf(list)),
  compact: (list) => ifCountable(itemsOf(list).filter((item) => !isEmpty(item))),
  concat: (...lists) => lists.flatMap(itemsOf),
  contains: (list, item) => indexOf(list, item) >= 0 || ifKnown(itemsOf(list), () => false),
  distinct: (list) => [...keyBy(itemsOf(list), identityOf).values()],
  element: (list, index) => itemsOf(list).at(Number(index) % itemsOf(list).length) ?? invalid,
  flatten: (list) => ifCountable(flatten(list)),
  index: (list, item) => (indexOf(list, item) < 0 ? invalid : indexOf(list, item)),
  join: (separator, list) =>
    bounded(sizeOf(separator) * itemsOf(list).length, () => itemsOf(list).map(toText).join(toText(separator))),
  keys: (map) => entriesOf(map).map(([key]) => key),
  length: (value) => (typeof value === "string" ? [...toPlainText(value)] : itemsOf(value)).length,
  merge: (...maps) => toFields(maps.flatMap(entriesOf)),
  one: (list) => (itemsOf(list).length > 1 ? invalid : (itemsOf(list)[0] ?? null)),
  reverse: (list) => itemsOf(list).toReversed(),
  setproduct: (...lists) =>
    bounded(
      lists.reduce<number>((size, list) => size * sizeOf(list), lists.length),
      () =>
        lists.reduce<Value[][]>(
          (rows, list) => rows.flatMap((row) => itemsOf(list).map((item) => [...row, item])),
          [[]],
        ),
    ),
  setunion: (...lists) => toSet(lists.flatMap(itemsOf)),
  slice: (list, start, end) =>
    Number(end) > itemsOf(list).length ? invalid : itemsOf(list).slice(Number(start), Number(end)),
  sort: (list) => itemsOf(list).map(toText).sort(),
  sum: (list) => callFunction("+", itemsOf(list)),
  tobool: (value) => (/^(?:true|false|[01])$/.test(toPlainText(value)) ? isTrue(value) : invalid),
  tolist: (list) => [...itemsOf(list)],
  tomap: (map) => map,
  tonumber: (value) => callFunction("+", [value]),
  toset: (list) => toSet(itemsOf(list)),
  values: itemsOf,
  zipmap: (keys, values) => toFields(itemsOf(keys).map((key, index) => [key, memberOf(values, index)])),
};

const numbers: Table<number> = {
  "+": (...terms) => sumBy(terms, (term) => term),
  "-": (a, b) => a - b,
  "*": (a, b) => a * b,
  "/": (a, b) => a / b,
  "%": (a, b) => a % b,
  "<": (a, b) => a < b,
  ">": (a, b) => a > b,
  "<=": (a, b) => a <= b,
  ">=": (a, b) => a >= b,
  ...Object.fromEntries((["abs", "ceil", "floor", "max", "min", "pow"] as const).map((name) => [name, Math[name]])),
  range: (...args) => {
    const [start = 0, end = 0, step = end < start ? -1 : 1] = args.length === 1 ? [0, ...args] : args;
    const length = Math.ceil((end - start) / step);
    return length > 1024 ? invalid : Array.from({ length }, (_, index) => start + index * step);
  },
};

const strings: Table<string> = {
  chomp: (text) => text.replace(/(?<!\n)\n+$/, ""),
  endswith: (text, end) => text.endsWith(end),
  jsondecode: (text) => fromJson(JSON.parse(text)),
  lower: (text) => text.toLowerCase(),
  // A pattern that takes linear time in Terraform can take exponential time in JavaScript.
  replace: (text, old, next) =>
    /^\/.+\/$/.test(old) ? unsupported("regular expressions", []) : callFunction("join", [next, text.split(old)]),
  split: (separator, text) => text.split(separator),
  startswith: (text, start) => text.startsWith(start),
  strcontains: (text, search) => text.includes(search),
  substr: (text, start, length) => text.slice(Number(start)).slice(0, length === "-1" ? undefined : Number(length)),
  title: (text) => text.replace(/\b[a-z]/g, (char) => char.toUpperCase()),
  trimprefix: (text, start) => (text.startsWith(start) ? text.slice(start.length) : text),
  trimspace: (text) => text.trim(),
  trimsuffix: (text, end) => (text.endsWith(end) ? text.slice(0, text.length - end.length) : text),
  upper: (text) => text.toUpperCase(),
  yamldecode: (text) =>
    bounded(text.length, () => fromJson(parseYaml(text, { logLevel: "error", version: "1.1", uniqueKeys: false }))),
};

/** Calls an operator or a pure function. Any other function has an unknown result with its arguments' references. */
export function callFunction(name: string, args: Value[]): Value {
  const apply = <Argument>(table: Table<Argument>, values: Argument[]): Value =>
    values.length < (table[name]?.length ?? 0) ? invalid : (table[name]?.(...values) ?? null);
  if (Object.hasOwn(partial, name)) return apply(partial, args);
  if (args.map(asWhole).some(isUnknown)) return marksOf(args);
  if (Object.hasOwn(collections, name)) {
    // `try` depends on these errors, as in `try(tolist(var.a), [var.a])`.
    if (args.includes(null) && name !== "merge") return name.startsWith("to") ? null : invalid;
    const needsCollection = !/^(?:!|length|tobool|tonumber)$/.test(name) && args.length > 0;
    return needsCollection && typeof args[name === "join" ? 1 : 0] !== "object" ? invalid : apply(collections, args);
  }
  if (Object.hasOwn(numbers, name)) {
    const operands = args.map((arg) => Number(toPlainText(arg) || Number.NaN));
    const result = operands.every(Number.isFinite) ? apply(numbers, operands) : invalid;
    // Terraform has 512-bit numbers, so `ceil(50 * 1.1)` is 55. A quotient keeps its digits for a later product.
    const isInexact = typeof result === "number" && /^[-+*]$/.test(name) && operands.filter(Boolean).length > 1;
    return isInexact ? Number(result.toPrecision(15)) : result;
  }
  if (!Object.hasOwn(strings, name)) return unsupported(`${name.slice(0, 60)}()`, args);
  try {
    const result = args.includes(null) ? invalid : apply(strings, args.map(toPlainText));
    return typeof result === "string" ? result + marksOf(args) : result;
  } catch {
    return invalid;
  }
}
