import * as fc from "fast-check";
import { expect, test } from "vitest";
import { bySize } from "#tests/support/sample-size.ts";
import {
  formatBytes,
  formatCount,
  formatDurationMs,
  formatMoney,
  formatMultiple,
  formatNumber,
  formatPercent,
  formatRate,
} from "../format.ts";
import { type AmountField, formatFieldAmount, parseAmount } from "./parse-amount.ts";

const seeded = { seed: 20_261_222, numRuns: bySize({ small: 125, full: 500 }) };
const amount = fc.double({ min: 1e-3, max: 1e14, noNaN: true });

/** Each row has a formatter, the field that parses its output, and the factor that converts to the field's unit. */
const formatters: readonly (readonly [
  name: string,
  write: (value: number) => string,
  AmountField,
  perValue: number,
])[] = [
  ["a number", (value) => formatNumber(value), {}, 1],
  ["a count", (value) => formatCount(value), {}, 1],
  ["a rate", (value) => formatRate(value), { unit: "/s" }, 1],
  ["a duration", (value) => formatDurationMs(value), { unit: "ms" }, 1],
  ["a duration in a minutes field", (value) => formatDurationMs(value), { unit: "min" }, 1 / 60_000],
  ["a data size", (value) => formatBytes(value), { unit: "B" }, 1],
  ["a percentage", (value) => formatPercent(value), { unit: "%" }, 100],
  ["a multiple", (value) => formatMultiple(value), { unit: "×" }, 1],
  ["money", (value) => formatMoney(value), { unit: "$" }, 1],
];

test.each(formatters)("parses %s from its formatted text", async (_name, format, field, scale) => {
  await fc.assert(
    fc.property(amount, (raw) => {
      const value = Number(raw.toPrecision(3));
      const read = parseAmount(format(value), field);
      expect(read).toMatchObject({ kind: "value" });
      if (read.kind !== "value") return;
      // Formatting rounds to three significant digits, so the relative error is at most 0.5%.
      expect(Math.abs(read.value / (value * scale) - 1)).toBeLessThanOrEqual(0.005 + 1e-9);
    }),
    seeded,
  );
});

test("parses a field's displayed text to its exact value in any unit", async () => {
  const units = fc.constantFrom(undefined, "ms", "min", "/s", "B", "%", "×", "$", "days");
  await fc.assert(
    fc.property(fc.double({ noNaN: true, noDefaultInfinity: true, min: -1e20, max: 1e20 }), units, (value, unit) => {
      const read = parseAmount(formatFieldAmount(value), { unit, value });
      expect(read).toEqual({ kind: "value", value, isConverted: false });
    }),
    seeded,
  );
});

test("parses the editable text of any finite number back to the same number", async () => {
  const units = fc.constantFrom(undefined, "ms", "min", "/s", "B", "%", "×", "$", "days");
  await fc.assert(
    fc.property(fc.double({ noNaN: true, noDefaultInfinity: true }), units, (value, unit) => {
      expect(parseAmount(formatFieldAmount(value), { unit, value })).toMatchObject({ kind: "value", value });
    }),
    { numRuns: bySize({ small: 2000, full: 200_000 }) },
  );
});

test("never throws or returns a value outside the field's constraints", async () => {
  const chars = fc.constantFrom(..."0123456789.,' _-+kMGTh%$€x×/^esmindBi\u202f\u0661\uff15\u00b2");
  const text = fc.oneof(fc.string({ unit: "binary" }), fc.string({ unit: chars, maxLength: 12 }));
  const field = fc.record({
    unit: fc.constantFrom(undefined, "ms", "min", "/s", "B", "%", "×", "$"),
    min: fc.constantFrom(undefined, 0, 1),
    max: fc.constantFrom(undefined, 100, 1e6),
    integer: fc.boolean(),
  });
  const numRuns = bySize({ small: 1250, full: 5000 });
  let values = 0;
  await fc.assert(
    fc.property(text, field, (input, constraints) => {
      const read = parseAmount(input, constraints);
      if (read.kind === "problem") expect(read.message).toMatch(/^[A-Z].*\.$/);
      const parsedValues = read.kind === "problem" ? [] : read.kind === "value" ? [read.value] : read.values;
      for (const value of parsedValues) {
        values += 1;
        expect(value).toBeGreaterThanOrEqual(constraints.min ?? Number.NEGATIVE_INFINITY);
        expect(value).toBeLessThanOrEqual(constraints.max ?? Number.POSITIVE_INFINITY);
        expect(Number.isFinite(value) && (!constraints.integer || Number.isInteger(value))).toBe(true);
      }
    }),
    { ...seeded, numRuns },
  );
  expect(values).toBeGreaterThan(numRuns / 50);
});
