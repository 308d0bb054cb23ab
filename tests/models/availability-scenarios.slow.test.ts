import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { baselineState } from "#src/analysis/compile/baseline-state.ts";
import { compileDesign } from "#src/analysis/compile/compile-design.ts";
import { journeyDependencies } from "#src/analysis/compile/results/availability/journey-dependencies.ts";
import { outageSourcesOf } from "#src/analysis/compile/results/availability/outage-sources.ts";
import { prepareModel } from "#src/core/engine/solve/prepare-model.ts";
import { solveModel } from "#src/core/engine/solve/solve-model.ts";
import { bySize } from "../support/sample-size.ts";
import { designOf, type EdgeText, type NodeText } from "./design-reports.ts";
import { seededRandom } from "./seeded-random.ts";

/**
 * Builds services that call up to three downstream services: sequentially, in parallel, by quorum, through a load
 * balancer, on a cache miss, or with a fallback.
 */
function randomDesign(seed: number): { readonly nodes: readonly NodeText[]; readonly edges: readonly EdgeText[] } {
  const random = seededRandom(seed);
  const below = (limit: number): number => Math.floor(random() * limit);
  const nodes: NodeText[] = [["client", "client"]];
  const edges: EdgeText[] = [];
  const count = 5 + below(4);
  const service = (index: number): string => `s${index}`;
  edges.push(["client", service(0)]);
  for (let index = 0; index < count; index++) {
    nodes.push([service(index), "service"]);
    const remaining = count - index - 1;
    if (remaining === 0) continue;
    const targets = new Set<string>();
    const targetCount = Math.min(remaining, 1 + below(3));
    while (targets.size < targetCount) targets.add(service(index + 1 + below(remaining)));
    const [first = "", ...others] = targets;
    const style = below(6);
    if (style === 1 || style === 2) {
      for (const target of targets)
        edges.push([
          service(index),
          target,
          { order: 1, ...(style === 2 && targets.size > 1 && { quorum: targets.size - 1 }) },
        ]);
    } else if (style === 3) {
      nodes.push([`lb${index}`, "load-balancer"]);
      edges.push([service(index), `lb${index}`]);
      // Use dedicated targets: a load balancer skips a failed target, but not one whose dependency has failed.
      for (const side of ["a", "b"]) {
        nodes.push([`w${index}${side}`, "service"]);
        edges.push([`lb${index}`, `w${index}${side}`]);
      }
    } else if (style === 4) {
      nodes.push([`c${index}`, "cache"]);
      edges.push([service(index), `c${index}`], [service(index), first, { condition: "miss", of: `c${index}` }]);
    } else {
      edges.push([service(index), first, { order: 1 }]);
      for (const target of others)
        edges.push([service(index), target, style === 5 ? { condition: "fallback", order: 1 } : {}]);
    }
  }
  return { nodes, edges };
}

const designs = bySize({ small: 10, full: 60 });

describe("a journey's dependencies", () => {
  it("fail as many requests as the matching outage scenario, for every pair of failures in random designs", () => {
    let upCount = 0;
    let downCount = 0;
    for (let seed = 1; seed <= designs; seed++) {
      const design = designOf({ ...randomDesign(seed), ratePerSecond: 0.001 });
      const baseline = compileDesign(design, catalog);
      if (!baseline.ok) throw new Error(JSON.stringify(baseline.problem));
      const { resolved } = baseline.value;
      const [journey] = journeyDependencies(baseline.value, outageSourcesOf(baseline.value));
      const ids = resolved.nodes.map(({ node }) => node.id).filter((id) => id !== "client");
      for (const [index, first] of ids.entries()) {
        for (const second of ids.slice(index)) {
          const down = new Set([first, second]);
          const failed = journey?.failures.whileDown([...down].map((id) => resolved.nodeById.get(id)?.index ?? -1));
          const degraded = compileDesign(design, catalog, { ...baselineState(design), down });
          if (!degraded.ok) throw new Error("Failed to solve the design");
          const prepared = prepareModel(degraded.value.model);
          if (!prepared.ok) throw new Error("Unbounded call loop");
          const errorRate = solveModel(prepared.value, 1).journeys[0]?.errorRate ?? Number.NaN;
          expect(failed, `seed ${seed}, down: ${[...down].join(", ")}`).toBeCloseTo(errorRate, 6);
          if (failed === 0) upCount += 1;
          else downCount += 1;
        }
      }
    }
    expect(Math.min(upCount, downCount)).toBeGreaterThan(50);
  });
});
