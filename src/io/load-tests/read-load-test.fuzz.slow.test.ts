import { expect, test } from "vitest";
import { seededRandom } from "#src/core/util/random.ts";
import { encodeGatlingLog, loadTestOutputs } from "#tests/support/load-test-outputs.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { readLoadTest } from "./read-load-test.ts";

const texts = Object.values(loadTestOutputs);
const inserts = ['"', ",", ";", "\t", "\n", "{", "}", "-", "0", "1e308", "9".repeat(25), "null", "NaN", "constructor"];

/** JSON turns NaN and Infinity into null, so the numbers are checked as they're visited. */
function expectValid(input: string | Uint8Array): void {
  const problems: string[] = [];
  JSON.stringify(readLoadTest(input), (key, value: unknown) => {
    const max = key === "errorRate" ? 1 : Number.MAX_VALUE;
    if (typeof value === "number" && !(value >= 0 && value <= max)) problems.push(`${key}: ${value}`);
    if (key === "message" && /NaN|undefined|Infinity/.test(String(value))) problems.push(String(value));
    return value;
  });
  expect(problems).toEqual([]);
}

test("gives valid readings or an error for any damaged text", () => {
  const random = seededRandom(1);
  const pick = (items: readonly string[]) => items[random.below(items.length)] ?? "";
  for (let index = 0; index < bySize({ small: 300, full: 10_000 }); index++) {
    let text = pick(texts);
    for (let edits = 1 + random.below(6); edits > 0; edits--) {
      const at = random.below(text.length + 1);
      const insert = random.below(8) === 0 ? pick(texts).slice(random.below(200)) : pick(inserts);
      text = text.slice(0, at) + insert + text.slice(at + random.below(4) ** 3);
    }
    expectValid(text);
  }
});

test("gives valid readings or an error for any damaged binary log", () => {
  const random = seededRandom(2);
  for (let index = 0; index < bySize({ small: 100, full: 3000 }); index++) {
    const bytes = encodeGatlingLog();
    bytes[random.below(bytes.length)] = random.below(256);
    expectValid(bytes);
  }
});
