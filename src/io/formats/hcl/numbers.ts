import { invalid, isUnknown, marksOf, toPlainText, undecided, unknown, type Value } from "./values.ts";

/**
 * OpenTofu rounds each result to 512 bits, which decides whether `ceil(50 * 1.1)` is 55 or 56. To round in the same way,
 * operands are integer multiples of 1 / `unit`.
 */
const unit = 1n << 1024n;
const decimalUnit = 10n ** 300n;
/** Follows the digits of a number that a double can't store, such as 1 / 3. Only arithmetic can use that number. */
const inexact = unknown("Its value has too many digits");

/** Rounds half to even. */
function round(number: bigint): bigint {
  const excess = BigInt(number.toString(2).replace("-", "").length - 512);
  return number && ((number + (1n << (excess - 1n)) - 1n + ((number >> excess) & 1n)) >> excess) << excess;
}

function parse(value: Value): bigint | undefined {
  const [, whole, fraction = "", exponent = 0] =
    /^(?=.?.?\d)([+-]?\d{0,999})(?:\.(\d{0,999}))?(?:e([+-]?\d{1,3}))?$/i.exec(toPlainText(value)) ?? [];
  if (whole === undefined) return undefined;
  const scale = 10n ** BigInt(300 + Number(exponent) - fraction.length);
  return round((BigInt(whole + fraction) * unit * scale) / decimalUnit);
}

export const arithmetic: Readonly<Record<string, (...operands: bigint[]) => bigint | boolean>> = {
  "+": (...terms) => terms.reduce((a, b) => round(a + b)),
  "-": (a, b) => a - b,
  "*": (a, b) => (a * b) / unit,
  "/": (a, b) => (a * unit) / b,
  "%": (a, b) => a - round(b * (round((a * unit) / b) / unit)),
  "<": (a, b) => a < b,
  ">": (a, b) => a > b,
  "<=": (a, b) => a <= b,
  ">=": (a, b) => a >= b,
  abs: (a) => (a < 0 ? -a : a),
  ceil: (a) => -(-a & -unit),
  floor: (a) => a & -unit,
  max: (...all) => all.reduce((a, b) => (a > b ? a : b)),
  min: (...all) => all.reduce((a, b) => (a < b ? a : b)),
};

/** Throws if the result is infinite or out of range. */
export function calculate(name: string, args: Value[]): Value {
  const marks = marksOf(args.filter((arg) => !String(arg).endsWith(`e-300${inexact}`)));
  if (isUnknown(marks)) return marks;
  const operands = args.flatMap((arg) => parse(arg) ?? []);
  if (operands.length < args.length) return invalid;
  const result = arithmetic[name]?.(...operands) ?? invalid;
  if (typeof result !== "bigint") return result;
  // OpenTofu's zero keeps a sign, which an integer can't.
  const isSigned =
    args.some((arg) => Object.is(Number(arg), -0)) || (/[*/]/.test(name) && operands.some((each) => each < 0));
  if (result === 0n && isSigned) return undecided(null);
  const digits = `${(round(result) * decimalUnit) / unit}e-300`;
  return parse(Number(digits)) === round(result) ? Number(digits) : digits + inexact;
}
