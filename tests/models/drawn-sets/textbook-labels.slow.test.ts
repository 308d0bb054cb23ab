import { describe, expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { leadFixes } from "#src/analysis/advice/lead-fixes.ts";
import { cardAppearance } from "#src/analysis/appearance/card-appearance.ts";
import { layoutCard } from "#src/analysis/appearance/card-content.ts";
import { designFactsOf } from "#src/analysis/appearance/card-facts.ts";
import { formatLead } from "#src/analysis/metrics/text/lead-sentence.ts";
import { handlersOf } from "#src/analysis/paths/handled-by.ts";
import { analyze, readDesign } from "#src/api/api.ts";
import { solveWithoutRisks } from "#src/api/solved-state.ts";
import { nodeSize } from "#src/core/design/node-sizes.ts";
import { withReplicaLoads } from "#src/core/results/loads-report.ts";
import { findById } from "#src/core/util/collections.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { present } from "../design-reports.ts";
import { replicas } from "./set-diagrams.ts";

const plain = (text: string): string => text.replace(/\s/g, " ");
const solve = (text: string) => solveWithoutRisks(sketchFrom(text), {});

/** Returns a card's rate, and the line below its name. */
function cardText(text: string, id: string): readonly string[] {
  const { design, report } = solve(text);
  const node = present(design.nodes.get(id));
  const inputs = { facts: designFactsOf(design, catalog, id), metrics: findById(withReplicaLoads(report.nodes), id) };
  const card = cardAppearance(node, present(catalog.get(node.kind)), inputs);
  return [
    present(card.throughput).value,
    plain(layoutCard(card, nodeSize, { level: "medium", isSketch: false }).caption),
  ];
}

describe("a drawn replica's rate", () => {
  const database = "users reads 100/s writes 100/s -> api -> postgres";
  const text = `${database} -> ${replicas}`;

  test("has its reads and replicated writes in the answer", () => {
    const { design, report } = solve(text);
    expect(plain(formatLead(design, report))).toContain(
      "Each gets 50 reads/s + 100 replicated writes/s, and at that mix handles",
    );
  });

  test("has the same writes on its card", () => {
    expect(cardText(text, "replica-1")).toEqual(["150", "100 writes/s"]);
  });

  test("has the same reads and writes with two instances", () => {
    expect(cardText(`${database} -> replica 1 x2`, "replica-1")).toEqual(["200", "100 writes/s"]);
  });

  test("is one amount if there are no writes", () => {
    expect(cardText(`users reads 100/s -> api -> postgres -> ${replicas}`, "replica-1")).toEqual(["50", ""]);
  });
});

test("a card is marked as auto-sized until its count is set", () => {
  expect(cardText("users 9000/s -> api", "api")[1]).toBe("auto-sized");
  expect(cardText("users 9000/s -> api x7", "api")[1]).toBe("");
});

test.each([
  [`postgres -> ${replicas}`, "the two replicas"],
  ["postgres with 2 read replicas", "PostgreSQL"],
])("a cache's outage risk names what serves the reads of %s", (stores, name) => {
  const text = `users reads 20k/s writes 100/s -> api -> memcached x3; api -> ${stores}`;
  const titles = analyze(readDesign(text)).risks.map(({ title }) => plain(title));
  expect(titles).toContain(`Losing all of Memcached sends its reads to ${name}`);
});

test("the journey table names copies as the answer does", () => {
  const { design, report } = solve("users 9000/s -> lb -> server 1 x1, server 2 x1, server 3 x1");
  expect(handlersOf(design, "users").all.map(({ label }) => label)).toEqual(["Server 1 to 3"]);
  expect(formatLead(design, report)).toContain("Server 1 to 3 are overloaded");
});

test("only one fix adds the same cache instances at the same price", () => {
  const fixes = leadFixes(solve("users reads 75k/s writes 15k/s -> api -> cache (cache.r7g.large), dynamodb"));
  const counts = fixes.flatMap(({ edit }) => edit.nodeSettings?.["cache"]?.["instances"] ?? []);
  expect(counts).toEqual([3]);
});
