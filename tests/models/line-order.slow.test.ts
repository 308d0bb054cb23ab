import * as fc from "fast-check";
import { expect, test } from "vitest";
import { edgeRatesOf } from "#tests/support/io/edge-rates.ts";
import { contentOf } from "#tests/support/io/text-syntax.ts";
import { generatedDesigns, realisticDesigns } from "#tests/support/realistic/realistic-designs.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

/** Splits a sketch into lines, and keeps each block in one piece. */
function statementsOf(text: string): string[] {
  const statements: string[] = [];
  let depth = 0;
  for (const line of text.split("\n")) {
    statements.push(depth > 0 ? `${statements.pop()}\n${line}` : line);
    depth += line.split("{").length - line.split("}").length;
  }
  return statements;
}

function meaningOf(text: string) {
  const design = sketchFrom(text);
  const settings = Object.fromEntries([...design.nodes.values()].map((node) => [node.id, node.settings]));
  return { content: contentOf(design), settings, rates: edgeRatesOf(design) };
}

const sketches = [
  ...realisticDesigns.filter(({ fileName }) => fileName.endsWith(".txt")),
  ...generatedDesigns(bySize({ small: 3, full: 10 }), 20),
];

test.each(sketches)("keeps the types, settings, and rates of $id if its lines are shuffled", async ({ text }) => {
  const lines = statementsOf(text);
  const expected = meaningOf(text);
  const shuffles = await fc.sample(fc.shuffledSubarray(lines, { minLength: lines.length }), { seed: 1, numRuns: 3 });
  for (const order of [lines.toReversed(), ...shuffles]) expect(meaningOf(order.join("\n"))).toEqual(expected);
});
