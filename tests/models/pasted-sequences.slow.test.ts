import { expect, test } from "vitest";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import type { Design } from "#src/core/design/document.ts";
import { sequenceCalls } from "#src/core/results/journey-sequence.ts";
import { addTo } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { writeMermaidSequence } from "#src/io/formats/mermaid/write-mermaid-sequence.ts";
import { pasteMermaid } from "../support/io/charts.ts";
import { sequenceOf, sequenceTestDesigns } from "../support/sequences.ts";

/** Returns a journey's rate, and its reads and writes per request on each connection. */
function ratesOf(design: Design, id: string, digits: number): unknown {
  const totals = new Map<string, number>();
  for (const { edge, operation, visits } of sequenceCalls(sequenceOf(design, id).items))
    if (visits > 0) addTo(totals, `${edge} ${operation}`, visits);
  const visits = Object.fromEntries([...totals].map(([key, total]) => [key, roundToDigits(total, digits)]));
  return { id, ratePerSecond: design.journeys.get(id)?.ratePerSecond, visits };
}

test.each([
  ["its own name", "$&"],
  ["a new name", "title Pasted"],
])("pasting a journey's export under %s changes no journey's rates and adds no connection", async (_name, title) => {
  for (const design of (await sequenceTestDesigns()).map((each) => inferTraffic(each)))
    for (const id of design.journeys.keys()) {
      const text = writeMermaidSequence(design, sequenceOf(design, id)).replace(/title .*/, title);
      const { design: pasted, plan } = pasteMermaid(text, design);
      const where = `${design.name}: ${id}`;
      expect
        .soft(
          [...pasted.edges.keys()].filter((edge) => !design.edges.has(edge)),
          where,
        )
        .toEqual([]);
      for (const other of design.journeys.keys()) {
        // An export rounds its own journey's counts.
        const digits = other === id && title === "$&" ? 3 : 9;
        expect.soft(ratesOf(pasted, other, digits), where).toEqual(ratesOf(design, other, digits));
      }
      expect
        .soft(
          plan.warnings.filter(({ text }) => text.includes("setting")),
          where,
        )
        .toEqual([]);
    }
});
