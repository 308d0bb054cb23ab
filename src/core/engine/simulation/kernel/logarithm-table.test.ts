import { expect, it } from "vitest";
import { LOGARITHMS } from "./logarithm-table.ts";

/** Returns ln(n/128), rounded once. Sums the power series of 2·artanh((n − 128)/(n + 128)) with 110 fractional bits. */
function logarithmOf(n: number): number {
  const unit = 1n << 110n;
  const s = (unit * BigInt(n - 128)) / BigInt(n + 128);
  const square = (s * s) / unit;
  let power = s;
  let sum = 0n;
  for (let odd = 1n; power !== 0n && odd < 200n; odd += 2n) {
    sum += power / odd;
    power = (power * square) / unit;
  }
  return Number(2n * sum) * 2 ** -110;
}

it("every entry in the logarithm table is correctly rounded", () => {
  expect(LOGARITHMS).toEqual(Array.from({ length: 182 - 90 + 1 }, (_, index) => logarithmOf(90 + index)));
});
