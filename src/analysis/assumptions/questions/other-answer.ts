import { parseAmount } from "#src/core/util/amounts/parse-amount.ts";
import { sum } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { fail, type Result, succeed } from "#src/core/util/result.ts";
import type { OtherAnswer, Statement } from "./question.ts";

export function otherPercentage(statement: Statement): OtherAnswer {
  return { label: "Another percentage", field: { unit: "%", min: 0, max: 100 }, statement, amount: 100 };
}

/** Returns the statement for a typed value, or an error message. Several senders take one percentage each. */
export function readOtherAnswer({ field, statement, amount }: OtherAnswer, text: string): Result<Statement, string> {
  const parts = statement.type === "totals" ? statement.rates : [];
  const isSplit = parts.length > 1;
  const factors: number[] = [];
  for (const item of isSplit ? text.trim().split(/[\s,/]+/) : [text]) {
    const parsed = parseAmount(item, field);
    if (parsed.kind === "problem") return fail(parsed.message);
    if (parsed.kind === "choice") return fail("That number is ambiguous. Enter it without separators.");
    factors.push(parsed.value / amount);
  }
  if (isSplit && (factors.length !== parts.length || Math.abs(sum(factors) - 1) > 1e-3))
    return fail(`Enter ${parts.length} percentages that add up to 100%.`);
  const scale = (value: unknown, index = 0): number => roundToDigits(Number(value) * Number(factors[index]), 8);
  if (statement.type === "totals") {
    const rates = statement.rates.map(([node, total], index) => [node, scale(total, index)] as const);
    return succeed({ ...statement, rates });
  }
  if (statement.type === "settings") {
    const [key = ""] = Object.keys(statement.values);
    return succeed({ ...statement, values: { ...statement.values, [key]: scale(statement.values[key]) } });
  }
  if (statement.type === "key-spread") return succeed({ ...statement, key: { spread: "few", values: scale(1) } });
  if (statement.type === "rates") return fail("Select one of the answers.");
  const calls = statement.calls.map((call) => ({ ...call, [call.batch ? "batch" : "share"]: scale(1) }));
  return succeed({ ...statement, calls });
}
