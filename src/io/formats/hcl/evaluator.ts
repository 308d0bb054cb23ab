import { appendTo, mapValues } from "#src/core/util/collections.ts";
import type { SourceFile } from "#src/io/import/graph-reader.ts";
import { ReadError } from "#src/io/import/read-error.ts";
import { callFunction, toCondition } from "./functions.ts";
import { arithmetic } from "./numbers.ts";
import { type Block, type Expression, type Loop, parseTemplate } from "./parse-hcl.ts";
import {
  asWhole,
  entriesOf,
  type Fields,
  invalid,
  isCollection,
  isInvalid,
  isUnknown,
  itemsOf,
  type Lookup,
  mapItems,
  marksOf,
  memberOf,
  sizeOf,
  toCollection,
  toNullableText,
  toPlainText,
  toText,
  undecided,
  unknown,
  type Value,
} from "./values.ts";

/** Steps bound both time and memory, and give the same result on every machine. */
const maxSteps = 4_000_000;
const maxDepth = 300;
const metaArgument = /^(?:count|for_each|depends_on|providers?|lifecycle|provisioner|connection|timeouts)$/;

export const argsOf = (node?: Expression): readonly Expression[] => (node?.type === "call" ? node.args : []);

/** The name under which a scope has its variables' declared types. No source can spell it. */
export const variableTypes = "variable types";

/** Whether an expression is a string even if its value is null or unknown. */
function isDeclaredText(expression: Expression, scope: Lookup): boolean {
  if (expression.type !== "call") return false;
  const [root, key] = expression.args;
  if (root?.type === "name" && root.name === "var" && key?.type === "literal")
    return memberOf(scope(variableTypes), key.value) === "string";
  return /^(?:\$|tostring|format|join|lower|upper|replace|trim\w*|substr|\w+encode)$/.test(expression.name);
}

function withName(scope: Lookup, name: string, value: Value): Lookup {
  return (other) => (other === name ? value : scope(other));
}

export function withIterator(scope: Lookup, name: string, [key, value]: readonly [Value, Value]): Lookup {
  return withName(scope, name, new Map(Object.entries({ key, value, index: key })));
}

/** An unknown collection has one unknown entry, so that the references in a loop's body survive. */
export const iterate = (source: Value): [Value, Value][] =>
  isUnknown(source) ? [[source, source]] : entriesOf(source);

export class Evaluator {
  private readonly findFile: (path: string) => SourceFile | undefined;
  private readonly templates = new Map<SourceFile, Expression>();
  private steps = 0;
  private depth = 0;

  constructor(findFile: (path: string) => SourceFile | undefined) {
    this.findFile = findFile;
  }

  spend(steps: number): void {
    this.steps += steps;
    if (this.steps > maxSteps || this.depth > maxDepth)
      throw new ReadError(
        "The Terraform source expands too far, so import the output of “terraform show -json” instead.",
      );
  }

  evaluate(expression: Expression | undefined, scope: Lookup): Value {
    if (expression === undefined) return null;
    this.depth++;
    this.spend(1);
    const value = this.compute(expression, scope);
    this.depth--;
    return value;
  }

  /** Returns a block's attributes, with each type of nested block as a list. */
  fieldsOf({ attributes, blocks }: Block, scope: Lookup, isNested = false): Fields {
    this.spend(5);
    const lists = new Map<string, Value[]>();
    for (const block of blocks.filter(({ type }) => isNested || !metaArgument.test(type))) {
      const [[name = ""], [content], iterator] = [block.labels, block.blocks, block.attributes.get("iterator")];
      if (block.type !== "dynamic" || content === undefined)
        appendTo(lists, block.type, this.fieldsOf(block, scope, true));
      else
        for (const entry of iterate(this.charge(asWhole(this.evaluate(block.attributes.get("for_each"), scope))))) {
          const inner = withIterator(scope, iterator?.type === "name" ? iterator.name : name, entry);
          const fields = this.fieldsOf(content, inner, true);
          // The block might not exist, so none of its values is known.
          if (isUnknown(entry[0])) for (const [key, value] of fields) fields.set(key, marksOf([entry[0], value]));
          appendTo(lists, name, fields);
        }
    }
    const fields: Fields = new Map(lists);
    for (const [name, expression] of attributes)
      if (isNested || !metaArgument.test(name)) fields.set(name, this.charge(this.evaluate(expression, scope), 5));
    return fields;
  }

  /** Applies a variable's type constraint, including the defaults of optional attributes. */
  convert(value: Value, type: Expression | undefined): Value {
    this.spend(1);
    if (type?.type === "name" && /^(?:string|number|bool|list|map)$/.test(type.name))
      return callFunction(`to${type.name}`, [value]);
    if (type?.type !== "call") return value;
    const [inner, fallback] = type.args;
    if (type.name === "optional") return this.convert(value ?? this.evaluate(fallback, () => invalid), inner);
    if (type.name === "tuple")
      return mapItems(value, (item, index) => this.convert(item, argsOf(inner)[Number(index)]));
    if (inner?.type === "name" && inner.name === "string" && asWhole(value) instanceof Object)
      return toCollection(value, type.name === "set", toNullableText);
    if (type.name !== "object")
      return callFunction(`to${type.name}`, [mapItems(value, (item) => this.convert(item, inner))]);
    if (!(value instanceof Map)) return value;
    return new Map(
      argsOf(inner)
        .map(argsOf)
        .map(([key, itemType]) => {
          const name = toPlainText(this.evaluate(key, () => invalid));
          return [name, this.convert(value.get(name) ?? null, itemType)];
        }),
    );
  }

  /** Accounts for a value that's about to be traversed. */
  charge<Charged extends Value>(value: Charged, passes = 1): Charged {
    this.spend(passes * sizeOf(value));
    return value;
  }

  private compute(expression: Expression, scope: Lookup): Value {
    if (expression.type === "literal") return expression.value;
    if (expression.type === "name") return scope(expression.name);
    if (expression.type === "loop") return this.loop(expression, scope);
    const { name, args, spreads } = expression;
    const evaluate = (arg?: Expression): Value => this.evaluate(arg, scope);
    if (name === "try" || name === "can") {
      for (const arg of args) {
        const value = this.charge(evaluate(arg));
        if (isInvalid(value)) continue;
        // An unknown item can turn out to be an error, unless the expression only selects a value that exists.
        const mayFail = arg.type !== "name" && !("name" in arg && arg.name === ".") && isUnknown(marksOf(value));
        if (isUnknown(value)) return value;
        return mayFail ? marksOf(value) : name === "can" || value;
      }
      return name === "try" && invalid;
    }
    const values = args.map(evaluate);
    const [first = null, second = null] = values;
    const isDirect = /^(?:\.|lookup)$/.test(name) && typeof first !== "string" && !isUnknown(second);
    this.charge(isDirect ? second : values, name === "yamldecode" ? 50 : name in arithmetic ? 10 : 1);
    if (name === ".") return memberOf(first, second);
    if (name === "filebase64") return callFunction("base64encode", [this.readFile(first, null)]);
    if (/^(?:file|templatefile)$/.test(name)) return this.readFile(first, second);
    const last = values.at(-1) ?? null;
    if (spreads && !Array.isArray(last)) return undecided(values);
    const result = this.charge(callFunction(name, spreads ? [...values.slice(0, -1), ...itemsOf(last)] : values));
    const choices = name === "?" ? args.slice(1) : name === "coalesce" ? args : [];
    const becomesText = /number|boolean/.test(typeof result) && choices.some((arg) => isDeclaredText(arg, scope));
    return becomesText ? toText(result) : result;
  }

  private loop({ names, source, key, value, filter, groups }: Loop, outer: Lookup): Value {
    const collection = asWhole(this.evaluate(source, outer));
    if (collection === null || (typeof collection !== "object" && !isUnknown(collection))) return invalid;
    const gaps: Value[] = [collection].filter(isUnknown);
    const results = new Map<string, Value[]>();
    for (const entry of iterate(collection)) {
      this.spend(20);
      const scope = withName(withName(outer, names[0], entry[0]), names[1], entry[1]);
      const isIncluded = filter === undefined || toCondition(this.charge(this.evaluate(filter, scope)));
      if (isIncluded === false) continue;
      const name = key ? toText(this.charge(this.evaluate(key, scope))) : "";
      gaps.push(...[isIncluded, name].filter(isUnknown));
      appendTo(results, toPlainText(name), this.charge(this.evaluate(value, scope)));
    }
    if (gaps.length > 0) return gaps.every(isInvalid) ? invalid : undecided([gaps, results]);
    const items = [...results.values()].flat();
    if (items.some(isInvalid)) return marksOf(items);
    // A splat of a list or a set is a list.
    if (key === undefined)
      return names[1] === "*" && isCollection(collection) ? callFunction("tolist", [items]) : items;
    if (groups) return results;
    return items.length > results.size ? invalid : mapValues(results, ([item = null]) => item);
  }

  private readFile(path: Value, variables: Value): Value {
    this.spend(100);
    const file = isUnknown(path) ? undefined : this.findFile(toPlainText(path));
    const unreadable = marksOf([path, variables]) + unknown("It needs a file that's invalid or outside the import");
    if (file === undefined || variables === null) return file?.text ?? unreadable;
    const template = this.templates.getOrInsertComputed(file, (): Expression => {
      this.spend(file.text.length);
      try {
        return parseTemplate(file);
      } catch {
        return { type: "name", name: "" };
      }
    });
    return this.evaluate(template, (name) => (name === "" ? unreadable : memberOf(variables, name)));
  }
}
