import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { reportAt } from "#src/analysis/compile/analyze.ts";
import { finishEdit } from "#src/analysis/editing/journeys/finish-edit.ts";
import { swapChoices } from "#src/analysis/planning/swap/swap-choices.ts";
import { swapProduct } from "#src/analysis/planning/swap/swap-product.ts";
import { applyProposal } from "#src/analysis/proposals/apply-proposal.ts";
import { saveProposal } from "#src/analysis/proposals/proposal-commands.ts";
import { analysisWithEffects } from "#src/analysis/what-if/scenario-analysis.ts";
import { editDesign } from "#src/api/edit-design.ts";
import { reorderEdge } from "#src/core/design/commands/edge-commands.ts";
import { removeHolding, setEntityUse, setHolding, setShardKey } from "#src/core/design/commands/holding-commands.ts";
import type { Design } from "#src/core/design/document.ts";
import { idsOf } from "#src/core/util/collections.ts";
import { type Random, seededRandom } from "#src/core/util/random.ts";
import { editText, showText } from "#src/io/live-text/live-text.ts";
import { writeDesignText } from "#src/io/live-text/proposals/write-proposals.ts";
import { writeName } from "#src/io/live-text/write-lines.ts";
import { openText } from "#src/io/text-syntax/open-text.ts";
import { addProposalBlocks } from "#src/io/text-syntax/proposals/apply-block.ts";
import { findProposalBlocks } from "#src/io/text-syntax/proposals/find-blocks.ts";
import { applyCommand } from "#tests/support/design/apply-command.ts";
import { pickWith, randomCanvasEdit } from "#tests/support/editor/random-edits.ts";
import { realisticDesigns } from "#tests/support/realistic/realistic-designs.ts";
import { bySize, range, sampleOf } from "#tests/support/sample-size.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

const cases = sampleOf(realisticDesigns, 6);
const seeds = range(bySize({ small: 2, full: 8 }));

/** Text can give a new item another ID, so the results have only names and numbers. */
function resultsOf(design: Design): unknown {
  const analysis = analysisWithEffects(design, catalog, []);
  if (!analysis.ok) return "no result";
  const { journeys, nodes, cost, verdict } = reportAt(analysis.value, 1, { pathsOf: [] });
  const numbersOf = (result: object): string =>
    JSON.stringify(result)
      .match(/(?<=":)-?\d[\d.e+-]*/g)
      ?.map((text) => Number(text).toPrecision(6))
      .join() ?? "";
  const byName = (table: "nodes" | "journeys", results: readonly { readonly id: string }[]): string[] =>
    results.map((result) => `${design[table].get(result.id)?.name}: ${numbersOf(result)}`).sort();
  return [byName("journeys", journeys), byName("nodes", nodes), cost.monthlyTotal?.toPrecision(6), verdict.passed];
}

function proposedIn(stored: Design): Design {
  const [proposal] = stored.proposals.values();
  if (proposal === undefined) throw new Error("The design has no proposal.");
  return applyProposal(stored, proposal).design;
}

const storesOf = ({ nodes }: Design): readonly string[] =>
  idsOf([...nodes.values()].filter(({ kind }) => catalog.get(kind)?.role === "store"));

function editAtRandom(design: Design, random: Random): Design {
  const pick = pickWith(random);
  const target = pick(design.nodes.keys());
  const holding = { entity: { name: pick(["Order", "Line item"]) }, store: pick(storesOf(design)) ?? target };
  const otherEdits = [
    () => swapProduct(design, { target, to: pick(swapChoices(design, catalog, target))?.to ?? "" }),
    () => reorderEdge(design, { id: pick(design.edges.keys()) ?? "", index: 0 }),
    () => pick([setHolding, removeHolding])(design, holding),
    () => setShardKey(design, { ...holding, key: pick([{}, { field: "user_id" }]) }),
    () =>
      setEntityUse(design, { entity: holding.entity, journey: pick(design.journeys.keys()) ?? "", operation: "read" }),
  ];
  const result = random.below(3) === 0 ? pick(otherEdits)() : randomCanvasEdit(design, random).command(design, null);
  return result.ok ? finishEdit(design, result.value) : design;
}

function withRandomProposal(sketch: Design, random: Random): Design {
  const design = storesOf(sketch)
    .slice(0, 2)
    .reduce((held, store) => applyCommand(held, setHolding, { entity: { name: "Order" }, store }), sketch);
  const proposed = range(1 + random.below(5)).reduce((edited) => editAtRandom(edited, random), design);
  return applyCommand(design, saveProposal, { id: "p", name: 'Plan "B" {2}', note: "Why\n# not }", proposed });
}

describe.each(cases)("$id", ({ open, text: { length } }) => {
  it.each(seeds)("keeps the results of random edits through a text export, with seed %i", (seed) => {
    const stored = withRandomProposal(open(), seededRandom(length + seed));
    const text = writeDesignText(stored);
    const block = findProposalBlocks(text)[0]?.source;
    const read = sketchFrom(text);
    expect([...read.proposals.values()]).toMatchObject([{ name: 'Plan "B" {2}', note: "Why\n# not }" }]);
    expect(resultsOf(proposedIn(read)), block).toEqual(resultsOf(proposedIn(stored)));
    expect(resultsOf(read)).toEqual(resultsOf(stored));
  });

  it("gives a block the results of the same lines as an edit", () => {
    const design = open();
    const pick = pickWith(seededRandom(length));
    const services = [...design.nodes.values()].filter(({ kind }) => kind === "service");
    const service = pick(services)?.id ?? "";
    const removed = pick([...design.nodes.keys()].filter((id) => id !== service));
    const name = writeName(design, service);
    const text = `${name} x7 -> spare redis\n${name} ~> audit queue -> audit worker`;
    const blocks = findProposalBlocks(`proposal "A" {\nremove ${writeName(design, removed)}\n${text}\n}`);
    const added = addProposalBlocks(design, blocks);
    const edited = editDesign(design, { remove: [removed], text }).design;
    expect(added.ok ? resultsOf(proposedIn(added.value.design)) : added).toEqual(resultsOf(edited));
  });
});

it("never throws on a damaged block, and reports a range in the text", () => {
  const current = "users 1k/s -> api x4 -> redis, orders postgres\norders postgres holds Order\n";
  const block = `proposal "A" {
  note "Why" # A comment
  remove api -> redis, entity Order; rename api to Shop
  change orders postgres to DynamoDB
  reset shop (instances)
  journey Buy: writes 9/s { users -> shop ~> kafka }
  exactly {
    Mailer (worker, x2) [no guesses]
    Kafka -> Mailer [guess rule: on write]
  }
}`;
  const base = editText(sketchFrom(current), current + block).design;
  expect(base.proposals.size).toBe(1);
  const random = seededRandom(1);
  const pieces = [...'{}"\\\n;,#()@', "", "", " to ", " -> ", "remove ", 'proposal "B" {', "exactly {", "journey "];
  for (const _ of range(bySize({ small: 40, full: 1500 }))) {
    const damaged = range(1 + random.below(3)).reduce((text) => {
      const from = random.below(text.length);
      return text.slice(0, from) + pickWith(random)(pieces) + text.slice(from + random.below(8));
    }, block);
    const text = current + damaged;
    openText("a", text);
    const { design, view } = editText(base, text);
    for (const { at } of view.problems) expect(at.from >= 0 && at.to <= view.text.length, damaged).toBe(true);
    expect(findProposalBlocks(showText(design).text), damaged).toHaveLength(design.proposals.size);
  }
});
