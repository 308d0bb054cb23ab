import { expect } from "vitest";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { isGuessed, userSettings } from "#src/core/design/guesses.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { editText, showText } from "#src/io/live-text/live-text.ts";
import { edgeRatesOf } from "./edge-rates.ts";

export const typeDesign = (text: string): Design => editText(emptyDesign(), text).design;

function countExplicitFacts({ nodes, edges, journeys }: Design): number {
  return (
    sumBy([...nodes.values(), ...edges.values()], (record) => Object.keys(userSettings(record)).length) +
    sumBy([...nodes.values()], (node) => Number(!isGuessed(node, "kind"))) +
    sumBy([...journeys.values()], (journey) => Number(!isGuessed(journey, "operation")))
  );
}

/** Accepts each hint on its own, and checks that it only makes a guess explicit. */
export function expectNeutralHints(before: Design): void {
  const { text, hints, problems } = showText(before);
  const rates = edgeRatesOf(before);
  for (const hint of hints) {
    const head = text.slice(0, hint.offset) + hint.text;
    const line = head.split("\n").at(-1);
    const { design, view } = editText(before, head + text.slice(hint.offset));
    const remaining = view.hints.filter(({ offset }) => offset >= hint.offset && offset <= head.length);
    expect(view.problems, line).toHaveLength(problems.length);
    expect(
      remaining.map(({ reason }) => reason),
      line,
    ).not.toContain(hint.reason);
    expect(countExplicitFacts(design), line).toBeGreaterThan(countExplicitFacts(before));
    expect(edgeRatesOf(design), line).toEqual(rates);
  }
}
