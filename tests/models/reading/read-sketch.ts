import * as fc from "fast-check";
import { expect } from "vitest";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { parseTextSyntax } from "#src/io/text-syntax/parse-text-syntax.ts";
import { planText } from "#src/io/text-syntax/plan-text.ts";
import { callRates } from "#tests/support/call-rates.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

/** Checks a property on seeded cases. The full size has 40 times as many. */
export async function forAll<Case>(cases: fc.Arbitrary<Case>, check: (each: Case) => void, small = 8): Promise<void> {
  await fc.assert(fc.property(cases, check), { numRuns: bySize({ small, full: 40 * small }) });
}

/** Returns the component that a user gets by typing the name. */
export function nodeNamed(design: Design, name: string): DesignNode {
  const [mention] = planText(parseTextSyntax(name), { design, isWholeDesign: true }).mentions;
  const node = mention && design.nodes.get(mention.node);
  if (node === undefined) throw new Error(`The design has no component named "${name}".`);
  return node;
}

export interface Reading {
  readonly design: Design;
  /** The lines that gave the design, for failure messages. */
  readonly text: string;
  /** Returns the calls per second from one name to another. Null matches any component. */
  rate(source: string | null, target: string | null): number;
  /** Allows 1%, which covers a product's retries. */
  expectRate(source: string | null, target: string | null, expected: number): void;
}

export function read(lines: readonly string[], design = sketchFrom(lines.join("\n"))): Reading {
  const text = `\n${lines.join("\n")}\n`;
  const rates = callRates(design);
  const rate: Reading["rate"] = (...names) => {
    const [from, to] = names.map((name) => (name === null ? null : nodeNamed(design, name).id));
    const edges = [...design.edges.values()].filter(
      ({ source, target }) => (from ?? source) === source && (to ?? target) === target,
    );
    return sumBy(edges, ({ id }) => rates[id] ?? 0);
  };
  const expectRate: Reading["expectRate"] = (source, target, expected) => {
    const actual = rate(source, target);
    const message = `${text}${source ?? "all"} -> ${target ?? "all"} gets ${actual}/s instead of ${expected}/s`;
    expect(Math.abs(actual - expected), message).toBeLessThanOrEqual(0.01 * expected);
  };
  return { design, text, rate, expectRate };
}
