import * as fc from "fast-check";
import { expect, it } from "vitest";
import { solvedStateOf } from "#src/api/solved-state.ts";
import { bySize, isFullSize } from "../support/sample-size.ts";
import { designWithSlos, findAdviceViolations, helpsToScale, type Tally } from "./advice-invariants.ts";
import { client, designOf, serves } from "./design-reports.ts";
import { withAdvancedSettings } from "./random-advanced-settings.ts";
import { randomDesign } from "./random-designs.ts";
import { randomTiers } from "./random-tiers.ts";

async function checkInvariants(
  designs: Parameters<typeof designWithSlos>[0],
  seed: number,
  [small, full]: readonly [number, number],
  withFixes: boolean,
): Promise<Tally> {
  const tally = { failing: 0, unsteady: 0, fixes: 0, withheldFixes: 0, bottlenecks: 0 };
  await fc.assert(
    fc.property(designWithSlos(designs), (testCase) => {
      expect(findAdviceViolations(testCase, tally, withFixes)).toEqual([]);
    }),
    { seed, numRuns: bySize({ small, full }), endOnFailure: true },
  );
  return tally;
}

it("advice on random designs reports no false SLO pass, harmful fix, or wrong bottleneck", async () => {
  const { failing, fixes, bottlenecks, withheldFixes } = await checkInvariants(randomDesign, 1, [20, 180], true);
  expect(Math.min(failing, fixes, bottlenecks)).toBeGreaterThan(bySize({ small: 3, full: 50 }));
  if (isFullSize) expect(withheldFixes).toBeGreaterThan(0);
});

it("advice on blocking tiers reports no false SLO pass or wrong bottleneck", async () => {
  const { unsteady, bottlenecks } = await checkInvariants(randomTiers, 2, [8, 150], false);
  expect(Math.min(unsteady, bottlenecks)).toBeGreaterThan(bySize({ small: 1, full: 50 }));
});

it("advice on blocking tiers offers no harmful fix", async () => {
  expect((await checkInvariants(randomTiers, 2, [1, 20], true)).fixes).toBeGreaterThan(bySize({ small: 0, full: 40 }));
});

it("advice invariants hold with optional calls, per-journey work, round trips, limited or shared CPU, and full queues", async () => {
  const { failing, fixes, bottlenecks } = await checkInvariants(withAdvancedSettings(randomDesign), 3, [4, 50], true);
  expect(Math.min(failing, fixes, bottlenecks)).toBeGreaterThan(bySize({ small: 0, full: 15 }));
});

it("helpsToScale is false for a component that's saturated only because it blocks on a callee", () => {
  const design = designOf({
    nodes: [
      client,
      ["web", "service", serves(1, 200, { holdsWorkerWhileWaiting: true })],
      ["disk", "service", serves(20)],
    ],
    edges: [
      ["client", "web"],
      ["web", "disk"],
    ],
  });
  const state = solvedStateOf(design, {});
  expect(["web", "disk"].map((id) => helpsToScale(state, id))).toEqual([false, true]);
});
