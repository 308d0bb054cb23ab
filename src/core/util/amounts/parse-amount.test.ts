import { describe, expect, test } from "vitest";
import { type AmountField, parseAmount } from "./parse-amount.ts";

const fields: Readonly<Record<string, AmountField>> = {
  ms: { unit: "ms", min: 0 },
  min: { unit: "min", min: 0 },
  "/s": { unit: "/s", min: 0 },
  B: { unit: "B", min: 0, integer: true },
  "%": { unit: "%", min: 0, max: 100 },
  count: { integer: true, min: 1 },
  $: { unit: "$", min: 0 },
  plain: {},
};

/**
 * Each row gives an input and its value in the unit of each field type. "or" marks ambiguous input, and "–" marks
 * invalid input. "least", "most", and "whole" mark input that violates the field's minimum, maximum, or integer
 * constraint.
 */
const inputTable = String.raw`
typed                    | ms                | min                    | /s                | B                       | %             | count         | $               | plain
0                        | 0                 | 0                      | 0                 | 0                       | 0             | least         | 0               | 0
250                      | 250               | 250                    | 250               | 250                     | most          | 250           | 250             | 250
0.5                      | 0.5               | 0.5                    | 0.5               | whole                   | 0.5 or 50     | whole         | 0.5             | 0.5
0,5                      | 0.5               | 0.5                    | 0.5               | whole                   | 0.5 or 50     | whole         | 0.5             | 0.5
.25                      | 0.25              | 0.25                   | 0.25              | whole                   | 0.25 or 25    | whole         | 0.25            | 0.25
5.                       | 5                 | 5                      | 5                 | 5                       | 5             | 5             | 5               | 5
0,125                    | 0.125             | 0.125                  | 0.125             | whole                   | 0.125 or 12.5 | whole         | 0.125           | 0.125
0.025                    | 0.025             | 0.025                  | 0.025             | whole                   | 0.025 or 2.5  | whole         | 0.025           | 0.025
1.5                      | 1.5               | 1.5                    | 1.5               | whole                   | 1.5           | whole         | 1.5             | 1.5
1,5                      | 1.5               | 1.5                    | 1.5               | whole                   | 1.5           | whole         | 1.5             | 1.5
99,995                   | 99995 or 99.995   | 99995 or 99.995        | 99995 or 99.995   | 99995                   | 99.995        | 99995         | 99995 or 99.995 | 99995 or 99.995
99.995                   | 99995 or 99.995   | 99995 or 99.995        | 99995 or 99.995   | 99995                   | 99.995        | 99995         | 99995 or 99.995 | 99995 or 99.995
1,000                    | 1000              | 1000                   | 1000              | 1000                    | 1             | 1000          | 1000            | 1000
1.000                    | 1000 or 1         | 1000 or 1              | 1000 or 1         | 1000                    | 1             | 1000          | 1000 or 1       | 1000 or 1
1 000                    | 1000              | 1000                   | 1000              | 1000                    | most          | 1000          | 1000            | 1000
1'000                    | 1000              | 1000                   | 1000              | 1000                    | most          | 1000          | 1000            | 1000
1\u2019000               | 1000              | 1000                   | 1000              | 1000                    | most          | 1000          | 1000            | 1000
1_000                    | 1000              | 1000                   | 1000              | 1000                    | most          | 1000          | 1000            | 1000
1,234                    | 1234 or 1.234     | 1234 or 1.234          | 1234 or 1.234     | 1234                    | 1.234         | 1234          | 1234 or 1.234   | 1234 or 1.234
1.234                    | 1234 or 1.234     | 1234 or 1.234          | 1234 or 1.234     | 1234                    | 1.234         | 1234          | 1234 or 1.234   | 1234 or 1.234
2,500                    | 2500              | 2500                   | 2500              | 2500                    | 2.5           | 2500          | 2500            | 2500
1,234,567                | 1234567           | 1234567                | 1234567           | 1234567                 | most          | 1234567       | 1234567         | 1234567
1.234.567                | 1234567           | 1234567                | 1234567           | 1234567                 | most          | 1234567       | 1234567         | 1234567
1 234 567                | 1234567           | 1234567                | 1234567           | 1234567                 | most          | 1234567       | 1234567         | 1234567
12,34,567                | 1234567           | 1234567                | 1234567           | 1234567                 | most          | 1234567       | 1234567         | 1234567
1,00,000                 | 100000            | 100000                 | 100000            | 100000                  | most          | 100000        | 100000          | 100000
1,234.5                  | 1234.5            | 1234.5                 | 1234.5            | whole                   | most          | whole         | 1234.5          | 1234.5
1.234,5                  | 1234.5            | 1234.5                 | 1234.5            | whole                   | most          | whole         | 1234.5          | 1234.5
1 234,567                | 1234.567          | 1234.567               | 1234.567          | whole                   | most          | whole         | 1234.567        | 1234.567
1,2,3                    | –                 | –                      | –                 | –                       | –             | –             | –               | –
1.2.3                    | –                 | –                      | –                 | –                       | –             | –             | –               | –
1 2                      | –                 | –                      | –                 | –                       | –             | –             | –               | –
10k                      | 10000             | 10000                  | 10000             | 10000                   | most          | 10000         | 10000           | 10000
10 K                     | 10000             | 10000                  | 10000             | 10000                   | most          | 10000         | 10000           | 10000
1.5M                     | 90000 or 1500000  | 1.5 or 1500000         | 1500000           | 1500000                 | most          | 1500000       | 1500000         | 1500000
1,5 Mio                  | 1500000           | 1500000                | 1500000           | 1500000                 | most          | 1500000       | 1500000         | 1500000
3 million                | 3000000           | 3000000                | 3000000           | 3000000                 | most          | 3000000       | 3000000         | 3000000
2G                       | 2000000000        | 2000000000             | 2000000000        | 2000000000              | most          | 2000000000    | 2000000000      | 2000000000
3b                       | 3000000000        | 3000000000             | 3000000000        | 3                       | most          | 3000000000    | 3000000000      | 3000000000
2 T                      | 2000000000000     | 2000000000000          | 2000000000000     | 2000000000000           | most          | 2000000000000 | 2000000000000   | 2000000000000
5 Mrd.                   | 5000000000        | 5000000000             | 5000000000        | 5000000000              | most          | 5000000000    | 5000000000      | 5000000000
2 lakh                   | 200000            | 200000                 | 200000            | 200000                  | most          | 200000        | 200000          | 200000
3 crore                  | 30000000          | 30000000               | 30000000          | 30000000                | most          | 30000000      | 30000000        | 30000000
5万                       | 50000             | 50000                  | 50000             | 50000                   | most          | 50000         | 50000           | 50000
1e3                      | 1000              | 1000                   | 1000              | 1000                    | most          | 1000          | 1000            | 1000
1.2E+06                  | 1200000           | 1200000                | 1200000           | 1200000                 | most          | 1200000       | 1200000         | 1200000
2e-3                     | 0.002             | 0.002                  | 0.002             | whole                   | 0.002 or 0.2  | whole         | 0.002           | 0.002
1.2×10^6                 | 1200000           | 1200000                | 1200000           | 1200000                 | most          | 1200000       | 1200000         | 1200000
10⁶                      | 1000000           | 1000000                | 1000000           | 1000000                 | most          | 1000000       | 1000000         | 1000000
10^21                    | 1e+21             | 1e+21                  | 1e+21             | 1e+21                   | most          | 1e+21         | 1e+21           | 1e+21
5m                       | 300000            | 5                      | 5000000           | 5000000                 | most          | 5000000       | 5000000         | 5000000
5M                       | 300000 or 5000000 | 5 or 5000000           | 5000000           | 5000000                 | most          | 5000000       | 5000000         | 5000000
90 minutes               | 5400000           | 90                     | –                 | –                       | –             | –             | –               | –
2h                       | 7200000           | 120                    | –                 | –                       | –             | –             | –               | –
1h 30m                   | 5400000           | 90                     | –                 | –                       | –             | –             | –               | –
1h30                     | 5400000           | 90                     | –                 | –                       | –             | –             | –               | –
1 hour, 5 min            | 3900000           | 65                     | –                 | –                       | –             | –             | –               | –
500µs                    | 0.5               | 0.00000833333333333333 | –                 | –                       | –             | –             | –               | –
500 us                   | 0.5               | 0.00000833333333333333 | –                 | –                       | –             | –             | –               | –
1 day                    | 86400000          | 1440                   | –                 | –                       | –             | –             | –               | –
36 hours                 | 129600000         | 2160                   | –                 | –                       | –             | –             | –               | –
2 weeks                  | 1209600000        | 20160                  | –                 | –                       | –             | –             | –               | –
250 ms                   | 250               | 0.00416666666666667    | –                 | –                       | –             | –             | –               | –
1.5 s                    | 1500              | 0.025                  | –                 | –                       | –             | –             | –               | –
2 GB                     | –                 | –                      | –                 | 2000000000              | –             | –             | –               | –
2GiB                     | –                 | –                      | –                 | 2147483648              | –             | –             | –               | –
2048 MB                  | –                 | –                      | –                 | 2048000000              | –             | –             | –               | –
2Gi                      | –                 | –                      | –                 | 2147483648              | –             | –             | –               | –
2gb                      | –                 | –                      | –                 | 2000000000              | –             | –             | –               | –
2Gb                      | –                 | –                      | –                 | 2000000000 or 250000000 | –             | –             | –               | –
16 gigabytes             | –                 | –                      | –                 | 16000000000             | –             | –             | –               | –
512 B                    | 512000000000      | 512000000000           | 512000000000      | 512                     | most          | 512000000000  | 512000000000    | 512000000000
100 Mbit                 | –                 | –                      | –                 | 12500000                | –             | –             | –               | –
95 %                     | –                 | –                      | –                 | –                       | 95            | –             | –               | –
95%                      | –                 | –                      | –                 | –                       | 95            | –             | –               | –
0.95                     | 0.95              | 0.95                   | 0.95              | whole                   | 0.95 or 95    | whole         | 0.95            | 0.95
99,9%                    | –                 | –                      | –                 | –                       | 99.9          | –             | –               | –
99.99 percent            | –                 | –                      | –                 | –                       | 99.99         | –             | –               | –
1%                       | –                 | –                      | –                 | –                       | 1             | –             | –               | –
150 %                    | –                 | –                      | –                 | –                       | most          | –             | –               | –
5k/s                     | –                 | –                      | 5000              | –                       | –             | –             | –               | –
10M/day                  | –                 | –                      | 115.740740740741  | –                       | –             | –             | –               | –
600 rpm                  | –                 | –                      | 10                | –                       | –             | –             | –               | –
50 rps                   | –                 | –                      | 50                | –                       | –             | –             | –               | –
50 qps                   | –                 | –                      | 50                | –                       | –             | –             | –               | –
3,000 req/s              | –                 | –                      | 3000              | –                       | –             | –             | –               | –
20 requests per minute   | –                 | –                      | 0.333333333333333 | –                       | –             | –             | –               | –
1 million requests a day | –                 | –                      | 11.5740740740741  | –                       | –             | –             | –               | –
36/h                     | –                 | –                      | 0.01              | –                       | –             | –             | –               | –
3×                       | –                 | –                      | –                 | –                       | –             | –             | –               | –
x3                       | –                 | –                      | –                 | –                       | –             | –             | –               | –
$1,200                   | –                 | –                      | –                 | –                       | –             | –             | 1200            | –
$1.5k                    | –                 | –                      | –                 | –                       | –             | –             | 1500            | –
1.5k$                    | –                 | –                      | –                 | –                       | –             | –             | 1500            | –
250 USD                  | –                 | –                      | –                 | –                       | –             | –             | 250             | –
5 €                      | –                 | –                      | –                 | –                       | –             | –             | –               | –
€5                       | –                 | –                      | –                 | –                       | –             | –             | –               | –
１２３                      | 123               | 123                    | 123               | 123                     | most          | 123           | 123             | 123
１，５                      | 1.5               | 1.5                    | 1.5               | whole                   | 1.5           | whole         | 1.5             | 1.5
١٢٣                      | 123               | 123                    | 123               | 123                     | most          | 123           | 123             | 123
٣٫٥                      | 3.5               | 3.5                    | 3.5               | whole                   | 3.5           | whole         | 3.5             | 3.5
۱۲۳                      | 123               | 123                    | 123               | 123                     | most          | 123           | 123             | 123
१२३                      | 123               | 123                    | 123               | 123                     | most          | 123           | 123             | 123
\u200f42\u200e           | 42                | 42                     | 42                | 42                      | 42            | 42            | 42              | 42
\ufeff42                 | 42                | 42                     | 42                | 42                      | 42            | 42            | 42              | 42
4\u200b2                 | 42                | 42                     | 42                | 42                      | 42            | 42            | 42              | 42
1\u00a0000               | 1000              | 1000                   | 1000              | 1000                    | most          | 1000          | 1000            | 1000
1\u2009000               | 1000              | 1000                   | 1000              | 1000                    | most          | 1000          | 1000            | 1000
1\u202f000 ms            | 1000              | 0.0166666666666667     | –                 | –                       | –             | –             | –               | –
−3                       | least             | least                  | least             | least                   | least         | least         | least           | -3
\u20133                  | least             | least                  | least             | least                   | least         | least         | least           | -3
-3                       | least             | least                  | least             | least                   | least         | least         | least           | -3
+3                       | 3                 | 3                      | 3                 | 3                       | 3             | 3             | 3               | 3
~500                     | 500               | 500                    | 500               | 500                     | most          | 500           | 500             | 500
abc                      | –                 | –                      | –                 | –                       | –             | –             | –               | –
k                        | –                 | –                      | –                 | –                       | –             | –             | –               | –
NaN                      | –                 | –                      | –                 | –                       | –             | –             | –               | –
Infinity                 | –                 | –                      | –                 | –                       | –             | –             | –               | –
0x10                     | –                 | –                      | –                 | –                       | –             | –             | –               | –
10kk                     | –                 | –                      | –                 | –                       | –             | –             | –               | –
--1                      | –                 | –                      | –                 | –                       | –             | –             | –               | –
5-10                     | –                 | –                      | –                 | –                       | –             | –             | –               | –
1/2                      | –                 | –                      | –                 | –                       | –             | –             | –               | –
12 parsecs               | –                 | –                      | –                 | –                       | –             | –             | –               | –
100 users                | –                 | –                      | 100               | –                       | –             | 100           | –               | 100
8 cores                  | –                 | –                      | –                 | –                       | –             | 8             | –               | 8
1e999                    | –                 | –                      | –                 | –                       | –             | –             | –               | –
`;

/** Parses the text and returns the result in the table's notation. */
function parseToCell(text: string, field: AmountField): string {
  const result = parseAmount(text, field);
  if (result.kind === "value") return String(result.value);
  if (result.kind === "choice") return result.values.join(" or ");
  return /^(?:Must be at (least|most)|Enter a (whole) number)/.exec(result.message)?.slice(1).join("") || "–";
}

const [headers = [], ...rows] = inputTable
  .trim()
  .split("\n")
  .map((line) => line.split("|").map((cell) => cell.trim()));
const fieldNames = headers.slice(1);

function decodeEscapes(text: string): string {
  return text.replace(/\\u(.{4})/g, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16)));
}

describe("parseAmount for each field type", () => {
  test("the table covers every field type and has more than 100 inputs", () => {
    expect(fieldNames).toEqual(Object.keys(fields));
    expect(rows.length).toBeGreaterThan(100);
  });

  test.each(rows)("%s", (input = "", ...expectedCells) => {
    const text = decodeEscapes(input);
    expect(fieldNames.map((name) => parseToCell(text, fields[name] ?? {}))).toEqual(expectedCells);
  });
});

test.each<readonly [text: string, field: AmountField, meaning: string]>([
  ["3×", { unit: "×" }, "3"],
  ["x3", { unit: "×" }, "3"],
  ["1.5 times", { unit: "×" }, "1.5"],
  ["150 %", { unit: "×" }, "1.5"],
  ["p99", { measure: "percentile" }, "99"],
  ["0.99", { measure: "percentile" }, "99"],
  ["99.9 %", { measure: "percentile" }, "99.9"],
  ["95th", { measure: "percentile" }, "95"],
  ["2 days", { unit: "h" }, "48"],
  ["1 year", { unit: "days" }, "365.25"],
  ["90 s", { unit: "s" }, "90"],
  ["2 lost", { unit: "lost" }, "2"],
  ["2048 MB", { unit: "GB" }, "2.048"],
  // The field's bounds determine whether a comma is a decimal or a thousands separator.
  ["2,500", { unit: "ms", max: 100 }, "2.5"],
  ["1,234", { unit: "ms", min: 10 }, "1234"],
  ["1,000", { integer: true, max: 100 }, "most"],
  ["0.5", { unit: "%", min: 1 }, "50"],
])("parses %s in the field %o as %s", (text, field, expected) => {
  expect(parseToCell(text, field)).toBe(expected);
});

test("returns the exact current value if the field's text is unchanged", () => {
  for (const value of [1.234, 0.5, 12.125, 1 / 3, 1234567.891]) {
    const text = value.toPrecision(12).replace(/\.?0+$/, "");
    expect(parseAmount(text, { unit: "%", value })).toEqual({ kind: "value", value, isConverted: false });
  }
});

test("flags input as converted if the field will display it differently", () => {
  const isConverted = (text: string) => {
    const result = parseAmount(text, { unit: "min" });
    return result.kind === "value" && result.isConverted;
  };
  expect(["2h", "1,200", "5k"].map(isConverted)).toEqual([true, true, true]);
  expect(["5", "5 min", "1 200", "1,5"].map(isConverted)).toEqual([false, false, false, false]);
});

test("an error says what to enter, and formats the bound in the field's unit", () => {
  const message = (text: string, field: AmountField) => {
    const result = parseAmount(text, field);
    return result.kind === "problem" ? result.message : null;
  };
  expect(message("2 GB", { unit: "min" })).toBe("Enter a duration, such as 5 ms, 90 minutes, or 1h 30m.");
  expect(message("soon", {})).toBe("Enter a number, such as 250, 10k, or 1.5M.");
  expect(message("€5", { unit: "$" })).toBe("Enter an amount in US dollars, such as 250 or $1.5k.");
  expect(message("20k", { max: 16_000 })).toBe("Must be at most 16,000.");
  expect(message("9".repeat(201), {})).toBe("The input is too long. Enter a shorter number.");
});
