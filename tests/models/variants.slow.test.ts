import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { afterEach, expect, onTestFinished, test, vi } from "vitest";
import { catalog } from "#library/catalog.ts";
import { evaluateVariant } from "#src/analysis/what-if/variant.ts";
import { withP99Slo } from "#src/core/design/slo-targets.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { bundleForNode } from "../../scripts/lib/bundle.mjs";
import { generatedDesigns, realisticDesigns } from "../support/realistic/realistic-designs.ts";

afterEach(() => {
  vi.restoreAllMocks();
});

test("a variant's quick verdict equals its report's", () => {
  const verdicts = new Set<boolean | undefined>();
  for (const { id, open } of [...realisticDesigns, ...generatedDesigns(bySize({ small: 3, full: 10 }))]) {
    const design = open();
    const journeys = new Map([...design.journeys].map(([key, journey]) => [key, withP99Slo(journey, 400)]));
    for (const change of [{}, { design: { ...design, journeys } }]) {
      const variant = evaluateVariant({ design, catalog }, change);
      for (const atLoad of [variant, variant?.at(0.05)]) {
        verdicts.add(atLoad?.passes());
        expect(atLoad?.passes(), `${id} at ${atLoad?.load}`).toBe(atLoad?.report().verdict.passed);
      }
    }
  }
  expect(verdicts).toEqual(new Set([true, false]));
});

/** Imports a new copy of a bundle. `vi.resetModules` would make every later test file load the source again. */
async function importWithEmptyCaches(): Promise<typeof import("#src/api/results.ts")> {
  const bundle = await bundleForNode("src/api/results.ts");
  const folder = mkdtempSync(`${dirname(bundle)}-`);
  onTestFinished(() => rmSync(folder, { recursive: true }));
  cpSync(dirname(bundle), folder, { recursive: true });
  return import(join(folder, basename(bundle)));
}

test.each(["food", "first-sketch"])(
  "the report on %s depends neither on the clock nor on cached results",
  async (id) => {
    const design = realisticDesigns.find((each) => each.id === id)?.open();
    if (design === undefined) throw new Error(`No design ${id}`);
    const { reportContextOf } = await importWithEmptyCaches();
    const run = (): string => {
      let designsTried = 0;
      const context = reportContextOf(design, { date: "2026-01-01", full: id !== "food" }, (_, work) => {
        for (;;) {
          const step = work.next();
          if (step.done) return step.value;
          designsTried = step.value.done;
        }
      });
      return JSON.stringify({ ...context, logos: null, answers: [...(context.answers ?? [])], designsTried }, null, 1);
    };
    const cold = run();
    let nowMs = 0;
    const slowClock = (): number => (nowMs += 60_000);
    vi.spyOn(Date, "now").mockImplementation(slowClock);
    vi.spyOn(performance, "now").mockImplementation(slowClock);
    expect(run()).toBe(cold);
  },
);
