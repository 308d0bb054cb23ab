import * as fc from "fast-check";
import { expect, test } from "vitest";
import { type EstimateUnit, estimateUnits } from "../round/estimates.ts";
import { parseEstimate } from "./parse-estimate.ts";

const seeded = { seed: 20_261_227, numRuns: 500 };

function calculate(text: string, unit: EstimateUnit): number {
  const parsed = parseEstimate(text, unit);
  if (!parsed.ok) throw new Error(`${text}: ${parsed.problem}`);
  return parsed.value ?? Number.NaN;
}

test.each<[string, EstimateUnit, number]>([
  ["1M/30", "per second", 1e6 / 30],
  ["35k", "per second", 35_000],
  ["34,722", "per second", 34_722],
  ["5M/day", "per second", 5e6 / 86_400],
  ["400M/day * 3", "per second", (4e8 / 86_400) * 3],
  ["4 × 10⁸/day ÷ 86,400 s × 3", "per second", (4e8 / 86_400) * 3],
  ["10M users x 40 messages per day", "per second", 4e8 / 86_400],
  ["1M / 30 s", "per second", 1e6 / 30],
  ["100M / (24 * 3600)", "per second", 1e8 / 86_400],
  ["1B / 1e5 * 10%", "per second", 1000],
  ["400M * 1 kB * 365 days * 3", "bytes", 438e12],
  ["400M/day * 1 kB * 2 years", "bytes", 4e11 * 730.5],
  ["5B * 100 kB", "bytes", 5e14],
  ["1B * 500 B", "bytes", 5e11],
  ["(100B + 400B) * 1M", "bytes", 5e8],
  ["2^10 * 1.024 GB", "bytes", 1024 * 1.024e9],
  ["3 * 20 ms + 1 s", "ms", 1060],
  ["4500 / (50/s)", "minutes", 1.5],
  ["2 * 45m", "minutes", 90],
  ["1 + 3 * 2 - 4", "count", 3],
  ["$1.5k * 12", "dollars", 18_000],
  ["90% / 2", "percent", 45],
])("parses %s in %s", (text, unit, expected) => {
  expect(calculate(text, unit) / expected).toBeCloseTo(1, 9);
});

test.each([
  ["1M /", "Finish the calculation with a number."],
  ["(1 + 2", "Add a closing parenthesis."],
  ["1 + 2)", "Add an opening parenthesis."],
  ["2 (3)", "Add an operator before “(”."],
  ["* 2", "Add a number before “*”."],
  ["1/0", "The result is too large, or it divides by zero."],
  ["1 - 2", "The result is negative."],
  ["-5", "Must be at least 0."],
  ["10 milion / 2", "Can't read “10 milion”. Use numbers such as 10M, 2 kB, or 30 s."],
  ["1 kB + 2 s", "Give both sides of “+” a unit of the same type."],
])("rejects %s and says how to fix it", (text, problem) => {
  expect(parseEstimate(text, "count")).toEqual({ ok: false, problem });
});

interface Expression {
  readonly text: string;
  readonly value: number;
  readonly isSum: boolean;
  readonly isNumber: boolean;
}

const number = fc
  .tuple(
    fc.integer({ min: 1, max: 99_999 }),
    fc.constantFrom<[string, number]>(["", 1], ["k", 1e3], ["M", 1e6], [" billion", 1e9], ["e2", 100]),
    fc.boolean(),
  )
  .map(([digits, [suffix, size], isGrouped]): Expression => {
    const text = `${isGrouped ? digits.toLocaleString("en-US") : digits}${suffix}`;
    return { text, value: digits * size, isSum: false, isNumber: true };
  });

/** Uses only the parentheses that precedence requires. */
function join([left, operator, right]: [Expression, string, Expression]): Expression {
  const wrap = ({ text }: Expression, isNeeded: boolean) => (isNeeded ? `(${text})` : text);
  const [isSum, isQuotient] = [operator.includes("+"), /[/÷]/.test(operator)];
  return {
    text: `${wrap(left, !isSum && left.isSum)}${operator}${wrap(right, isQuotient ? !right.isNumber : !isSum && right.isSum)}`,
    value: isSum ? left.value + right.value : isQuotient ? left.value / right.value : left.value * right.value,
    isSum,
    isNumber: false,
  };
}

const operator = fc.constantFrom("+", " + ", "*", " * ", " × ", " x ", "/", " / ", "÷");
const expression = (depth: number): fc.Arbitrary<Expression> =>
  depth === 0 ? number : fc.oneof(number, fc.tuple(expression(depth - 1), operator, expression(depth - 1)).map(join));

test("a random calculation has the value that arithmetic gives", async () => {
  await fc.assert(
    fc.property(expression(3), fc.constantFrom<EstimateUnit>("count", "per second"), ({ text, value }, unit) => {
      expect(calculate(text, unit) / value).toBeCloseTo(1, 9);
    }),
    seeded,
  );
});

test("any text gives a finite, nonnegative number or an error message", async () => {
  const pieces = fc.array(fc.constantFrom(..."0129.,e()+-*/^x%$ ", "M", "B", "kB", "day", "s", "⁹"), { maxLength: 30 });
  const text = fc.oneof(
    fc.string({ unit: "binary" }),
    pieces.map((all) => all.join("")),
  );
  await fc.assert(
    fc.property(text, fc.constantFrom(...estimateUnits), (typed, unit) => {
      const parsed = parseEstimate(typed, unit);
      const value = parsed.ok ? (parsed.value ?? 0) : parsed.problem.length - 1;
      expect(Number.isFinite(value) && value >= 0).toBe(true);
    }),
    seeded,
  );
});
