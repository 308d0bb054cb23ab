import { describe, expect, it } from "vitest";
import type { StructureFunction } from "#src/core/engine/model/reliability.ts";
import { SystemFailures } from "#src/core/engine/reliability/system-failures.ts";
import { findRandomSystemMismatches } from "./random-systems.ts";
import tables from "./tables/availability.json" with { type: "json" };
import { networks, reachesByFrontier, reachesByRounds } from "./two-terminal-reliability.ts";

const unit = (component: number): StructureFunction => ({ op: "component", component });
const all = (...of: readonly StructureFunction[]): StructureFunction => ({ op: "all", of });
const any = (...of: readonly StructureFunction[]): StructureFunction => ({ op: "any", of });

function failuresOf(structure: StructureFunction, down: readonly number[]): SystemFailures {
  const result = SystemFailures.of(
    structure,
    down.map((unavailability) => ({ unavailability, failuresPerHour: 0 })),
    { order: [...down.keys()], maxNodes: 2 ** 18 },
  );
  if (!result.ok) throw new Error("The decision diagram is too large");
  return result.value;
}

/** Max links in a graph for `reachesByRounds`. With more, its binary decision diagram is too large. */
const linksForRounds = 24;

describe("system availability, compared with tables and enumeration", () => {
  it("matches the metrics, importance, and cut sets from state enumeration for random systems of 3 to 12 components", () => {
    for (let seed = 1; seed <= 60; seed++) expect(findRandomSystemMismatches(seed, 3 + (seed % 10))).toEqual([]);
  });

  it.each(tables.twoTerminal)(
    "disconnects the terminals of a $network with probability $notReached if link availability is $up",
    (row) => {
      const network = networks[row.network];
      if (network === undefined) throw new Error(`No network ${row.network}`);
      const { links, to } = network;
      const down = links.map(() => 1 - row.up);
      const builders = [reachesByFrontier, ...(links.length <= linksForRounds ? [reachesByRounds] : [])];
      for (const reaches of builders) {
        const { unavailability } = failuresOf(reaches(links, to), down);
        expect(Math.abs(unavailability / row.notReached - 1)).toBeLessThan(1e-12);
      }
    },
  );

  it("matches the table for three zones with DNS, load balancers, 2 of 4 app servers, and two databases", () => {
    const names = [
      "dns",
      ...[1, 2, 3].map((zone) => `zone ${zone}`),
      ...[1, 2].map((index) => `balancer ${index}`),
      ...[1, 2, 3, 4].map((index) => `application ${index}`),
      ...[1, 2].map((index) => `database ${index}`),
    ];
    const down = [1e-5, 1e-3, 1e-3, 1e-3, 1e-3, 1e-3, 1e-2, 1e-2, 1e-2, 1e-2, 5e-3, 5e-3];
    const system = failuresOf(
      all(
        unit(0),
        any(all(unit(4), unit(1)), all(unit(5), unit(2))),
        {
          op: "at-least",
          needed: 2,
          of: [all(unit(6), unit(1)), all(unit(7), unit(1)), all(unit(8), unit(2)), all(unit(9), unit(3))],
        },
        any(all(unit(10), unit(1)), all(unit(11), unit(2))),
      ),
      down,
    );
    const expected = tables.threeZones;
    expect(Math.abs(system.unavailability / expected.unavailability - 1)).toBeLessThan(1e-12);
    for (const [name, importance] of Object.entries(expected.birnbaum))
      expect(system.birnbaum(names.indexOf(name)) / importance, name).toBeCloseTo(1, 6);
    const cutSets = [...system.mostProbableCutSets()];
    const bySize = [0, 1, 2, 3].map((size) => cutSets.filter(({ components }) => components.length === size).length);
    expect(bySize).toEqual(expected.cutSetsBySize);
    expect(cutSets).toHaveLength(23);
    expect(cutSets.reduce((sum, { probability }) => sum + probability, 0)).toBeCloseTo(expected.rareEvent, 9);
    expect(
      cutSets
        .flatMap(({ components }) => (components.length === 1 ? components : []))
        .map((component) => names[component]),
    ).toEqual(["dns"]);
  });
});
