import { expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { applyProposal } from "#src/analysis/proposals/apply-proposal.ts";
import { unwrapOrThrow } from "#src/api/design-error.ts";
import type { Design } from "#src/core/design/document.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { indexById, mapValues } from "#src/core/util/collections.ts";
import { printEmbeddedDesign } from "#src/io/outgoing-design.ts";
import { packLink, unpackDesign } from "#src/io/share-link/link.ts";
import { templates } from "#src/io/templates/templates.ts";
import { reportOf, templateDesign } from "#tests/support/io/sample-designs.ts";
import { generatedDesigns, realisticDesigns } from "#tests/support/realistic/realistic-designs.ts";
import { bySize, sampleOf } from "#tests/support/sample-size.ts";

const cases = [
  ...sampleOf(templates, 3).map(({ id }) => ({ id, open: () => templateDesign(id) })),
  ...sampleOf(realisticDesigns, 2),
  ...generatedDesigns(bySize({ small: 2, full: 30 })),
];

/** The results in the order of the records, without any ID. */
function resultsOf(design: Design) {
  const { nodes, edges, journeys, verdict, risks } = reportOf(design);
  return {
    passed: verdict.passed,
    nodes: nodes.map(({ demandPerSecond, instances, monthlyCost }) => [demandPerSecond, instances, monthlyCost]),
    edges: edges.map(({ demandPerSecond, condition }) => [demandPerSecond, condition.split(" ")[0]]),
    journeys: journeys.map(({ latencyMs, availability }) => [latencyMs.p99, availability]),
    risks: risks
      .map(({ title, severity, acknowledged }) => `${title} ${severity} ${acknowledged !== undefined}`)
      .sort(),
  };
}

/** Changes each name in a way that gives its record a new ID. */
function withOtherNames(design: Design): Design {
  const rename = <Item extends { readonly name?: string }>(item: Item): Item =>
    item.name === undefined ? item : { ...item, name: item.name.replaceAll("e", "ɘ") };
  return { ...design, nodes: mapValues(design.nodes, rename), entities: mapValues(design.entities, rename) };
}

function linked(design: Design, options = {}): Design {
  const read = unpackDesign(packLink(design, options), kindDirectory);
  return read.ok ? read.value : expect.unreachable(read.problem);
}

test.each(cases)("a link and an embedded design give the results of $id", async ({ open }) => {
  const opened = await open();
  for (const design of [opened, withOtherNames(opened)]) {
    const embedded = unwrapOrThrow(readDesignFile(printEmbeddedDesign(design), kindDirectory));
    expect(resultsOf(embedded)).toEqual(resultsOf(design));
    expect(resultsOf(linked(design))).toEqual(resultsOf(design));
    for (const proposal of design.proposals.values()) {
      const shared = linked(design, { proposalId: proposal.id });
      const [received = proposal] = shared.proposals.values();
      expect(resultsOf(applyProposal(shared, received).design)).toEqual(
        resultsOf(applyProposal(design, proposal).design),
      );
    }
  }
});

test.each(cases)("a link to half of $id opens with only that half", async ({ open }) => {
  const design = await open();
  const leaves = [...design.nodes.values()].filter(({ kind }) => !kindDirectory.isContainer(kind));
  const shown = leaves.filter((_, index) => index % 2 === 0);
  const views = indexById([{ id: "half", members: shown.map(({ id }) => id) }]);
  const { nodes, journeys } = linked({ ...design, views }, { viewId: "half", include: ["notes"] });
  const received = [...nodes.values()].filter(({ kind }) => !kindDirectory.isContainer(kind));
  expect(received.map(({ name }) => name)).toEqual(shown.map(({ name }) => name));
  expect(journeys.size).toBe(0);
});
