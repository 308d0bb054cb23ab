import * as v from "valibot";
import { definedFields } from "#src/core/util/collections.ts";
import type { Result } from "#src/core/util/result.ts";
import { fail, succeed } from "#src/core/util/result.ts";
import type { SettingRange, Step } from "./document.ts";
import { idRule, isValidId } from "./ids.ts";
import { cloneJsonRecord, isPlainRecord, type JsonValueError } from "./json-value.ts";
import { limits } from "./limits.ts";
import { linkRule, parseLink } from "./text/parse-link.ts";
import { parseStep, stepRule } from "./text/parse-step.ts";

/**
 * Building blocks for the design schemas. Each message is a phrase that completes "Expected …". The caller describes
 * the actual value.
 */

/**
 * An object schema that outputs only known keys, in the order of `entries`. A missing key uses the message from its own
 * schema. `checkShape` reports unknown keys.
 */
const anyObject = v.custom<Record<string, unknown>>(isPlainRecord, "an object");

export function recordOf<Entries extends v.ObjectEntries>(entries: Entries) {
  return v.pipe(
    anyObject,
    v.object(entries, (issue) => {
      const missing = entries[issue.expected.slice(1, -1)];
      const firstIssue = missing === undefined ? undefined : v.safeParse(missing, undefined).issues?.[0];
      return firstIssue === undefined ? "a value" : firstIssue.message;
    }),
  );
}

export function listOf<Item extends v.GenericSchema>(item: Item, maxLength: number) {
  return v.pipe(v.array(item, "an array"), v.maxLength(maxLength, `at most ${maxLength} entries`));
}

/** A schema's output, read-only at every depth. */
export type Parsed<Schema extends v.GenericSchema> = DeepReadonly<v.InferOutput<Schema>>;

type DeepReadonly<Value> = Value extends (infer Item)[]
  ? readonly DeepReadonly<Item>[]
  : Value extends readonly unknown[]
    ? Value
    : { readonly [Key in keyof Value]: DeepReadonly<Value[Key]> };

export interface Range {
  readonly least?: number;
  readonly most?: number;
  /** `above` and `below` are exclusive bounds. */
  readonly above?: number;
  readonly below?: number;
}

function isWithin(value: number, range: Range): boolean {
  return (
    Number.isFinite(value) &&
    (range.least === undefined || value >= range.least) &&
    (range.most === undefined || value <= range.most) &&
    (range.above === undefined || value > range.above) &&
    (range.below === undefined || value < range.below)
  );
}

/** Describes a range, such as "a number from 0 to 1" or "an integer of at least 1". */
function describeRange(noun: string, { least, most, above, below }: Range): string {
  const text = (bound: number) => String(bound).replace("-", "−");
  if (least !== undefined) {
    return most === undefined ? `${noun} of at least ${text(least)}` : `${noun} from ${text(least)} to ${most}`;
  }
  const upper = most === undefined ? "" : ` and at most ${most}`;
  return `${noun} greater than ${above}${below === undefined ? upper : ` and less than ${below}`}`;
}

/**
 * A schema for a finite number in a range. Normalizes −0 to 0, because both serialize the same. Forms read the
 * metadata, and the JSON Schema generator reads `range`.
 */
function boundedNumber(range: Range, input: "number" | "integer") {
  const isNumber = input === "integer" ? Number.isSafeInteger : Number.isFinite;
  const [minimum, maximum] = [range.least ?? range.above, range.most ?? range.below];
  return v.pipe(
    v.custom<number>(
      (value) => isNumber(value) && isWithin(Number(value), range),
      describeRange(input === "integer" ? "an integer" : "a number", range),
    ),
    Object.assign(
      v.transform((value: number) => value + 0),
      { range },
    ),
    v.metadata({
      input,
      ...definedFields({ minimum, maximum }),
    }),
  );
}

export const numberIn = (range: Range) => boundedNumber(range, "number");
export const integerIn = (range: Range) => boundedNumber(range, "integer");

export const nonNegative = numberIn({ least: 0 });
export const positive = numberIn({ above: 0 });
export const ratio = numberIn({ least: 0, most: 1 });
export const coordinate = numberIn({ least: -limits.coordinate, most: limits.coordinate });
export const flag = v.pipe(v.boolean("true or false"), v.metadata({ input: "switch" }));

export function choice<const Options extends readonly string[]>(options: Options) {
  return v.picklist(options, `one of ${options.map((option) => `"${option}"`).join(", ")}`);
}

export const idSchema = v.custom<string>((value) => typeof value === "string" && isValidId(value), idRule);

/** A list of IDs, limited to the maximum number of items on the canvas. */
export const canvasIds = listOf(idSchema, limits.nodes + limits.edges + limits.annotations);

function textUpTo(maxLength: number) {
  return v.pipe(v.string("a string"), v.maxLength(maxLength, `at most ${maxLength} characters`));
}

export const label = textUpTo(limits.labelLength);
export const longText = textUpTo(limits.textFieldLength);

export const linkSchema = v.custom<string>(
  (value) => typeof value === "string" && parseLink(value) === value,
  linkRule,
);

export const stepSchema = v.custom<Step>(
  (value) => (typeof value === "number" || typeof value === "string") && parseStep(`${value}`) === value,
  stepRule,
);

/**
 * A schema that deep-clones arbitrary JSON settings. Check the depth with `scanValue` first. Each kind validates its
 * own values.
 */
export const freeSettings = v.pipe(
  anyObject,
  v.rawTransform(({ dataset, addIssue, NEVER }) => {
    const errors: JsonValueError[] = [];
    const settings = cloneJsonRecord(dataset.value, [], errors);
    for (const error of errors) {
      const [first, ...rest] = pathItems(dataset.value, error.path);
      addIssue(first === undefined ? { message: error.expected } : { message: error.expected, path: [first, ...rest] });
    }
    return errors.length === 0 ? settings : NEVER;
  }),
);

/** A schema for a map from IDs to nonnegative numbers. It rebuilds the object to prevent prototype pollution. */
export const numbersById = objectOf(
  (value): Result<number, string> =>
    typeof value === "number" && isWithin(value, { least: 0 }) ? succeed(value + 0) : fail("a number of at least 0"),
  // The analysis also lists rows, whose IDs join two IDs with a slash. A file with such a key fails the reference check.
  (key) => key.split("/").every(isValidId),
);

const maxGuesses = 200;

/** A schema for a map from setting names to rule IDs. Keys must be valid IDs, which prevents prototype pollution. */
export const rulesByName = v.pipe(
  objectOf(
    (rule): Result<string, string> =>
      typeof rule === "string" && isValidId(rule) ? succeed(rule) : fail('a rule ID, such as "side-effect"'),
    isValidId,
  ),
  v.maxEntries(maxGuesses, `at most ${maxGuesses} keys`),
);

export const guessChecksums = listOf(idSchema, maxGuesses);

const rangeRule = "two numbers [low, high] with low ≤ high";

function isRange(value: unknown): value is SettingRange {
  return (
    Array.isArray(value) && value.length === 2 && value.every((bound) => Number.isFinite(bound)) && value[0] <= value[1]
  );
}

/** A schema for an uncertainty range. `checkReferences` verifies that the range includes the setting's value. */
export const settingRange = v.pipe(
  v.custom<SettingRange>(isRange, rangeRule),
  v.transform(([low, high]): SettingRange => [low + 0, high + 0]),
);

/** A schema for ranges by setting name. It rebuilds the object to prevent prototype pollution. */
export const rangesByName = objectOf(
  (value): Result<SettingRange, string> => (isRange(value) ? succeed([value[0] + 0, value[1] + 0]) : fail(rangeRule)),
);

/**
 * An object with any keys. Each error points at its own key or value.
 * @param parse returns a valid value, or the phrase that completes "Expected"
 * @param isId checks the keys, if they're IDs
 */
function objectOf<Value>(parse: (value: unknown) => Result<Value, string>, isId?: (key: string) => boolean) {
  return v.pipe(
    anyObject,
    v.rawTransform(({ dataset: { value: input }, addIssue, NEVER }) => {
      const entries = Object.entries(input).flatMap(([key, value]) => {
        const origin = isId?.(key) === false ? "key" : "value";
        const parsed = origin === "key" ? fail(idRule) : parse(value);
        if (parsed.ok) return [[key, parsed.value] as const];
        addIssue({ message: parsed.problem, path: [{ type: "unknown", origin, input, key, value }] });
        return [];
      });
      return entries.length === Object.keys(input).length ? Object.fromEntries(entries) : NEVER;
    }),
  );
}

/** Converts a path to Valibot path items, each of which includes its parent object. */
function pathItems(root: unknown, path: readonly (string | number)[]): v.IssuePathItem[] {
  let input: unknown = root;
  return path.map((key) => {
    const value =
      isPlainRecord(input) && Object.hasOwn(input, key)
        ? input[key]
        : Array.isArray(input)
          ? input[Number(key)]
          : undefined;
    const item: v.IssuePathItem = { type: "unknown", origin: "value", input, key, value };
    input = value;
    return item;
  });
}

/**
 * A union that selects one schema by the value, so that errors come from that schema only. `shapes` lists the options
 * for the JSON Schema generator.
 */
export function oneOf<Shape extends v.GenericSchema>(
  shapes: readonly v.GenericSchema[],
  choose: (value: unknown) => Shape,
) {
  return Object.assign(v.lazy(choose), { shapes });
}
