import { normalizeNumberText } from "#src/core/util/amounts/normalize-number-text.ts";
import { parseAmount } from "#src/core/util/amounts/parse-amount.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { fail, type Result, succeed } from "#src/core/util/result.ts";
import { type EstimateUnit, estimateUnitFormats } from "../round/estimates.ts";

const maxLength = 200;

/** Parses an amount such as `35k`, or a calculation such as `400M/day * 3`. Returns null if the text is empty. */
export function parseEstimate(text: string, unit: EstimateUnit): Result<number | null, string> {
  if (text.trim() === "") return succeed(null);
  if (text.length > maxLength) return fail(`Use at most ${maxLength} characters.`);
  const { suffix, format } = estimateUnitFormats[unit];
  // A comma before three digits separates thousands, as in the facts that the candidate copies from.
  const normalized = normalizeNumberText(text).replace(/(?<=[1-9]\d{0,2}|,\d{3}),(?=\d{3}(?!\d))/g, "");
  const amount = parseAmount(normalized, { unit: suffix, min: 0 });
  if (amount.kind === "value") return succeed(amount.value);
  if (amount.kind === "choice")
    return fail(`Did you mean ${amount.values.map((value) => format(value)).join(" or ")}?`);
  const tokens = tokenize(normalized);
  if (!tokens.some(isOperator) || /^-[^-+*/]*$/.test(normalized)) return fail(amount.message);
  const result = calculate(tokens, unit);
  if (!result.ok) return result;
  if (!Number.isFinite(result.value)) return fail("The result is too large, or it divides by zero.");
  return result.value < 0 ? fail("The result is negative.") : succeed(roundToDigits(result.value, 14));
}

const isOperator = (token: string): boolean => /^[-+*/^()]$/.test(token);

function tokenize(text: string): readonly string[] {
  return text
    .replace(/[~≈$=]/g, "")
    .replace(/\*\*/g, "^")
    .replace(/÷|\bper\b/gi, "/")
    .replace(/[×x](?=\s*[\d(.])/gi, "*")
    .split(/([*/^()]|(?<!\de)[-+])/i)
    .map((token) => token.trim())
    .filter((token) => token !== "");
}

interface Quantity {
  /** The value with times converted to seconds. */
  readonly value: number;
  /** The value if time units are only labels, as in "400M * 1 kB * 365 days". */
  readonly labeled: number;
  /** The exponents of the two dimensions. A rate has a time exponent of −1. */
  readonly time: number;
  readonly bytes: number;
}

/** Each unit's time exponent, and its size in seconds. */
const timeDimensions: Readonly<Partial<Record<EstimateUnit, readonly [exponent: number, seconds: number]>>> = {
  "per second": [-1, 1],
  ms: [1, 0.001],
  minutes: [1, 60],
};

const maxAmbiguousTokens = 6;

/** "B" means billion or bytes, so a size is calculated with the first reading that results in bytes. */
function calculate(tokens: readonly string[], unit: EstimateUnit): Result<number, string> {
  const ambiguous =
    unit === "bytes"
      ? tokens.flatMap((token, index) => (/\d ?b$/i.test(token) ? [index] : [])).slice(0, maxAmbiguousTokens)
      : [];
  const readings = Array.from({ length: 2 ** ambiguous.length }, (_, mask) =>
    evaluate(
      tokens.map((token, index) =>
        ambiguous.includes(index) && (mask >> ambiguous.indexOf(index)) & 1 ? `${token}ytes` : token,
      ),
      unit,
    ),
  );
  const result = readings.find((reading) => reading.ok && reading.value.bytes === 1) ?? evaluate(tokens, unit);
  if (!result.ok) return result;
  const [exponent, seconds] = timeDimensions[unit] ?? [0, 1];
  return succeed(result.value.time === exponent ? result.value.value / seconds : result.value.labeled);
}

const precedence: readonly (readonly string[])[] = [["+", "-"], ["*", "/"], ["^"]];

function evaluate(tokens: readonly string[], unit: EstimateUnit): Result<Quantity, string> {
  let position = 0;

  function parseLevel(level: number): Result<Quantity, string> {
    const operators = precedence[level];
    if (operators === undefined) return parseOperand();
    let left = parseLevel(level + 1);
    while (left.ok && operators.includes(tokens[position] ?? "")) {
      const operator = tokens[position++] ?? "";
      // Powers group from the right.
      const right = parseLevel(operator === "^" ? level : level + 1);
      left = right.ok ? combine(left.value, operator, right.value) : right;
    }
    return left;
  }

  function parseOperand(): Result<Quantity, string> {
    const token = tokens[position++];
    if (token === undefined) return fail("Finish the calculation with a number.");
    if (token !== "(") return isOperator(token) ? fail(`Add a number before “${token}”.`) : readQuantity(token, unit);
    const inner = parseLevel(0);
    return !inner.ok || tokens[position++] === ")" ? inner : fail("Add a closing parenthesis.");
  }

  const result = parseLevel(0);
  const rest = tokens[position];
  if (!result.ok || rest === undefined) return result;
  return fail(rest === ")" ? "Add an opening parenthesis." : `Add an operator before “${rest}”.`);
}

function combine(left: Quantity, operator: string, right: Quantity): Result<Quantity, string> {
  if (operator === "^") {
    const power = right.labeled;
    return succeed({
      value: left.value ** power,
      labeled: left.labeled ** power,
      time: left.time * power,
      bytes: left.bytes * power,
    });
  }
  const sign = operator === "+" || operator === "*" ? 1 : -1;
  if (operator === "+" || operator === "-")
    return left.time === right.time && left.bytes === right.bytes
      ? succeed({ ...left, value: left.value + sign * right.value, labeled: left.labeled + sign * right.labeled })
      : fail(`Give both sides of “${operator}” a unit of the same type.`);
  const apply = (one: number, other: number) => (sign === 1 ? one * other : one / other);
  return succeed({
    value: apply(left.value, right.value),
    labeled: apply(left.labeled, right.labeled),
    time: left.time + sign * right.time,
    bytes: left.bytes + sign * right.bytes,
  });
}

/** Reads a number with an optional multiplier or unit. A unit without a number, as in "/day", means one of it. */
function readQuantity(token: string, unit: EstimateUnit): Result<Quantity, string> {
  const [, digits = "1", word = ""] =
    /^((?:\d+(?:[ _]\d{3})*(?:\.\d*)?|\.\d+)(?:e[-+]?\d+)?)? ?(.*)$/i.exec(token) ?? [];
  const number = Number(digits.replace(/[ _]/g, ""));
  const sizeIn = (fieldUnit: string): number | undefined => {
    const parsed = /\d/.test(word) ? null : parseAmount(`1 ${word}`, { unit: fieldUnit });
    return parsed?.kind === "value" ? parsed.value : parsed?.kind === "choice" ? parsed.values[0] : undefined;
  };
  const scalar = (value: number, bytes = 0) => succeed({ value, labeled: value, time: 0, bytes });
  if (word === "%") return scalar(unit === "percent" ? number : number / 100);
  const isMinutes = word === "m" && timeDimensions[unit]?.[0] === 1;
  const multiplier = isMinutes ? undefined : (sizeIn("") ?? sizeIn("×"));
  if (multiplier !== undefined) return scalar(number * multiplier);
  const bytes = isMinutes ? undefined : sizeIn("B");
  if (bytes !== undefined) return scalar(number * bytes, 1);
  for (const [fieldUnit, time] of [
    ["s", 1],
    ["/s", -1],
  ] as const) {
    const size = sizeIn(fieldUnit);
    if (size !== undefined) return succeed({ value: number * size, labeled: number, time, bytes: 0 });
  }
  return fail(`Can't read “${token}”. Use numbers such as 10M, 2 kB, or 30 s.`);
}
