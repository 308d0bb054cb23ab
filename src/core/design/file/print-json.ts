import { isObject } from "#src/core/util/collections.ts";
import type { JsonValue } from "../document.ts";

const maxLineLength = 100;

/**
 * Formats JSON with two-space indentation and preserves key order. An object or array stays on one line if it fits: `{
 * "x": 0, "y": 80 }`. The outermost `expandedLevels` levels always wrap, so each record starts on a new line.
 */
export function printJson(value: JsonValue, expandedLevels: number): string {
  return `${printAt(value, 0, expandedLevels, 0)}\n`;
}

function printAt(value: JsonValue, level: number, expandedLevels: number, prefixLength: number): string {
  if (!isObject(value)) return JSON.stringify(value);
  const entries = entriesOf(value);
  const [open, close] = Array.isArray(value) ? ["[", "]"] : ["{", "}"];
  if (entries.length === 0) return `${open}${close}`;
  const indent = "  ".repeat(level);
  if (level >= expandedLevels) {
    const line = printOnLine(value);
    if (indent.length + prefixLength + line.length + 1 <= maxLineLength) return line;
  }
  if (Array.isArray(value) && value.every((item) => typeof item === "number")) {
    return `${open}\n${packNumbers(value, `${indent}  `)}\n${indent}${close}`;
  }
  const lines = entries.map(([key, item]) => {
    if (key === null && level + 1 === expandedLevels) return `${indent}  ${printRecord(item, expandedLevels)}`;
    const prefix = key === null ? "" : `${JSON.stringify(key)}: `;
    return `${indent}  ${prefix}${printAt(item, level + 1, expandedLevels, prefix.length)}`;
  });
  return `${open}\n${lines.join(",\n")}\n${indent}${close}`;
}

const recordTextCache = new WeakMap<object, { readonly level: number; readonly text: string }>();

function printRecord(value: JsonValue, level: number): string {
  if (!isObject(value)) return printAt(value, level, level, 0);
  const cached = recordTextCache.get(value);
  if (cached?.level === level) return cached.text;
  const text = printAt(value, level, level, 0);
  recordTextCache.set(value, { level, text });
  return text;
}

/** Packs as many numbers as fit on each line. One number per line would make an arrival trace several times larger. */
function packNumbers(numbers: readonly number[], indent: string): string {
  const lines: string[] = [];
  let line = "";
  for (const [index, number] of numbers.entries()) {
    const text = `${JSON.stringify(number)}${index === numbers.length - 1 ? "" : ","}`;
    if (line !== "" && indent.length + line.length + text.length >= maxLineLength) {
      lines.push(indent + line);
      line = "";
    }
    line += line === "" ? text : ` ${text}`;
  }
  return [...lines, indent + line].join("\n");
}

export function printOnLine(value: JsonValue): string {
  if (!isObject(value)) return JSON.stringify(value);
  const items = entriesOf(value).map(
    ([key, item]) => `${key === null ? "" : `${JSON.stringify(key)}: `}${printOnLine(item)}`,
  );
  if (Array.isArray(value)) return `[${items.join(", ")}]`;
  return items.length === 0 ? "{}" : `{ ${items.join(", ")} }`;
}

function entriesOf(value: object): [string | null, JsonValue][] {
  return Array.isArray(value)
    ? value.map((item: JsonValue): [null, JsonValue] => [null, item])
    : Object.entries<JsonValue>({ ...value });
}
