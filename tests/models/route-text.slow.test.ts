import * as fc from "fast-check";
import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { compileDesign } from "#src/analysis/compile/compile-design.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import type { Design } from "#src/core/design/document.ts";
import { openText } from "#src/io/text-syntax/open-text.ts";
import { writeTextSyntax } from "#src/io/text-syntax/write-text-syntax.ts";
import { idleReport } from "#tests/support/call-rates.ts";
import { edgeRatesOf } from "#tests/support/io/edge-rates.ts";
import { routesOf } from "#tests/support/io/text-syntax.ts";
import { withListedCallers, withRandomRoutes } from "#tests/support/realistic/random-routes.ts";
import { generatedDesigns, realisticDesigns } from "#tests/support/realistic/realistic-designs.ts";
import { bySize, sampleOf } from "#tests/support/sample-size.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

const reopen = (design: Design): Design => sketchFrom(writeTextSyntax(design));
const latenciesOf = (design: Design) =>
  idleReport(design).journeys.map(({ latencyMs }) => Object.values(latencyMs).map((ms) => Number(ms).toPrecision(4)));

const sketches = [...realisticDesigns.filter(({ fileName }) => fileName.endsWith(".txt")), ...generatedDesigns(10, 20)];

test.each(sampleOf(sketches, 3))("text export keeps the random routes and the results of $id", ({ open }) => {
  for (const seed of [1, 2]) {
    const design = inferTraffic(withRandomRoutes(open(), seed));
    const again = reopen(design);
    // The export omits callers that a journey doesn't reach. The rates show that it omits no others.
    expect(routesOf(design)).toMatchObject(routesOf(again));
    expect([edgeRatesOf(again), latenciesOf(again)]).toEqual([edgeRatesOf(design), latenciesOf(design)]);
  }
});

const name = fc.constantFrom(
  ..."app,lb,gateway,cdn,api,cart,auth service,redis,pgbouncer,mysql,replica,kafka".split(","),
);
const option = fc.constantFrom("", "", "", ": 10%", ": x2", ": save it", ": in parallel", ": timeout 1s", ": as read");
const step = fc
  .tuple(fc.constantFrom(" -> ", " -> ", " -> ", " ~> ", ", "), name, option)
  .map((parts) => parts.join(""));
const line = fc
  .tuple(name, fc.array(step, { maxLength: 3 }))
  .map(([first, steps]) => `app -> ${first}${steps.join("")}`);
const lines = fc.array(line, { maxLength: 3 }).map((all) => all.join("\n"));

test("random blocks give one positioned error, or routes that survive an export", async () => {
  const property = fc.property(lines, lines, lines, (outside, reads, writes) => {
    const read = openText("a", `${outside}\njourney A: reads 9/s {\n${reads}\n}\njourney B: writes 1/s { ${writes}`);
    if (!read.ok) expect(read.problem).toMatchObject([{ line: expect.any(Number), column: expect.any(Number) }]);
    else if (compileDesign(read.value, catalog).ok) expect(routesOf(reopen(read.value))).toEqual(routesOf(read.value));
  });
  await fc.assert(property, { seed: 1, numRuns: bySize({ small: 100, full: 1000 }) });
});

test.each(["api: x0.3", "api 1: weight 3 x0.5, api 2"])("text export keeps a listed router's counts: %s", (targets) => {
  const design = sketchFrom(`app reads 100/s -> lb -> ${targets}`);
  expect(edgeRatesOf(reopen(withListedCallers(design)))).toEqual(edgeRatesOf(design));
});
