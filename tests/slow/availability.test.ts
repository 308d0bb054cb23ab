import { existsSync, readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { dualOf, SystemFailures } from "#src/core/engine/reliability/system-failures.ts";
import { findRandomSystemMismatches } from "../models/random-systems.ts";
import tables from "../models/tables/availability.json" with { type: "json" };
import { bySize, sampleOf } from "../support/sample-size.ts";
import { readFaultTree } from "./read-fault-tree.ts";

const checkout = fileURLToPath(new URL("../..", import.meta.url));

/**
 * The fault trees aren't in this repository. Uses the folder in PLIMSOLL_FAULT_TREES, or else `reference/fault-trees`
 * in any sibling folder of the checkout.
 */
function findTreeFolder(): string | null {
  const configured = process.env["PLIMSOLL_FAULT_TREES"];
  if (configured !== undefined) return configured;
  const parentFolder = `${checkout}..`;
  const candidates = readdirSync(parentFolder).map((folder) => `${parentFolder}/${folder}/reference/fault-trees`);
  return candidates.find((candidate) => existsSync(candidate)) ?? null;
}

const folder = findTreeFolder();
if (folder === null)
  console.warn("Skipped the fault tree tests. Set PLIMSOLL_FAULT_TREES to the folder that contains the Aralia files.");
else checkFaultTrees(folder);

function checkFaultTrees(treeFolder: string): void {
  describe("fault trees of the Aralia benchmark", () => {
    it.each(sampleOf(tables.faultTrees, 4))("$tree: P(top) = $top, $minimalCutSets minimal cut sets", (row) => {
      const tree = readFaultTree(readFileSync(`${treeFolder}/${row.tree}.xml`, "utf8"));
      expect([tree.gates, tree.eventNames.length]).toEqual([row.gates, row.events]);
      const componentRates = tree.probability.map((unavailability) => ({ unavailability, failuresPerHour: 0 }));
      // The system is up unless the fault tree's root failure (top event) has occurred.
      const result = SystemFailures.of(dualOf(tree.top), componentRates, { maxNodes: 2 ** 20 });
      if (!result.ok) throw new Error("The decision diagram is too large");
      const system = result.value;
      expect(Number(system.unavailability.toPrecision(6))).toBe(row.top);
      expect(system.cutSetCount()).toBe(row.minimalCutSets);
      const first = [];
      for (const cutSet of system.mostProbableCutSets()) {
        first.push(cutSet.probability);
        if (first.length === 100) break;
      }
      expect(first).toEqual([...first].sort((a, b) => b - a));
      expect(first[0]).toBeLessThanOrEqual(system.unavailability);
    });
  });
}

describe("availability matches the sum over all states", () => {
  const mediumSystems = bySize({ small: 15, full: 300 });
  it.each([13, 14, 15, 16])(`${mediumSystems} random systems of up to %d components`, (maxComponents) => {
    for (let seed = 0; seed < mediumSystems; seed++)
      expect(findRandomSystemMismatches(1000 * maxComponents + seed, 2 + (seed % (maxComponents - 1)))).toEqual([]);
  });

  const { sizes, systems } = bySize({
    small: { sizes: [17], systems: 2 },
    full: { sizes: [17, 18, 19, 20], systems: 20 },
  });
  it.each(sizes)(`${systems} random systems of %d components`, (count) => {
    for (let seed = 0; seed < systems; seed++)
      expect(findRandomSystemMismatches(100_000 * count + seed, count)).toEqual([]);
  });
});
