import { expect, test } from "vitest";
import { routeLabel } from "#src/analysis/metrics/text/call-label.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { type JourneySequence, sequenceCalls } from "#src/core/results/journey-sequence.ts";
import { importChart } from "#tests/support/io/charts.ts";
import { awkwardNames, designNamed, sequenceOf, sequenceTestDesigns } from "#tests/support/sequences.ts";
import { writeMermaidSequence } from "./write-mermaid-sequence.ts";

const callsOf = ({ items }: JourneySequence) => sequenceCalls(items).filter(({ visits }) => visits > 0);

function listCalls(design: Design, sequence: JourneySequence): readonly string[] {
  return callsOf(sequence).map(({ caller, target, mode, operation, condition }) =>
    [nodeName(design, caller), ">", nodeName(design, target), mode, operation, condition].join(" "),
  );
}

function expectRoundTrip(design: Design): void {
  for (const id of design.journeys.keys()) {
    const sequence = sequenceOf(design, id);
    if (callsOf(sequence).length === 0) continue;
    const text = writeMermaidSequence(design, sequence);
    const copy = importChart(text).design;
    const imported = sequenceOf(copy);
    expect.soft(listCalls(copy, imported), text).toEqual(listCalls(design, sequence));
    const labels = callsOf(imported).map((call) => routeLabel(copy, imported.journey, call));
    expect
      .soft(labels)
      .toEqual(expect.arrayContaining(callsOf(sequence).flatMap((call) => routeLabel(design, id, call) ?? [])));
  }
}

test("importing an exported sequence gives the same calls in the same order", async () => {
  for (const design of await sequenceTestDesigns()) expectRoundTrip(design);
});

test.each(awkwardNames)("keeps the name and label %s", (name) => expectRoundTrip(designNamed(name)));
