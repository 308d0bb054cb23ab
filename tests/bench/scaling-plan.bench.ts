import { bench, describe } from "vitest";
import { catalog } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { planScaling } from "#src/core/planning/scaling/plan-scaling.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { cachedSystems } from "./support/large-designs.ts";
import { assertRatios, measuredOnce, medianCpuMs, once, type RatioRow } from "./support/ratios.ts";

const shop = `users 2000/s -> cdn -> lb -> gateway
gateway -> catalog service -> catalog postgres
catalog service -> elasticsearch
gateway -> cart service -> redis
gateway -> account service -> account mysql
gateway -> review service -> review postgres
review service -> kafka -> rating worker -> mongodb
gateway -> media service -> s3
rating worker -> cassandra
media service -> memcached`;

const designs: Readonly<Record<string, Design>> = {
  "online shop": sketchFrom(shop),
  "four subsystems": cachedSystems(20, (system) => 500 * (1 + system)),
};

const limitsMs = { firstStep: 1000, wholePlan: 10_000 };

describe("scaling plan", () => {
  bench(
    "20 components to 100× load",
    measuredOnce(() => {
      const rows = Object.entries(designs).flatMap(([name, design]): RatioRow[] => {
        if (design.nodes.size !== 20) throw new Error(`${name} has ${design.nodes.size} components`);
        const run = planScaling(design, catalog);
        const firstMs = medianCpuMs(1, () => {
          for (let next = run.next(); !next.done && next.value.steps.length === 0; ) next = run.next();
        });
        const restMs = medianCpuMs(1, () => void [...run]);
        return [
          [`${name}, first step`, firstMs, limitsMs.firstStep, 1],
          [`${name}, whole plan`, firstMs + restMs, limitsMs.wholePlan, 1],
        ];
      });
      assertRatios("Scaling plan, CPU ms", "budget", rows);
    }),
    once,
  );
});
