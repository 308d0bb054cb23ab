import { expect, test } from "vitest";
import { outcomesOf } from "#src/analysis/transient/network-results.ts";
import { listOutages } from "#src/analysis/what-if/outage.ts";
import type { ScenarioEffect } from "#src/core/design/document.ts";
import { sharesOf } from "#src/core/engine/model/journey-outcome.ts";
import { hourMs } from "#src/core/util/time-units.ts";
import { realisticDesigns, reviewedDesigns } from "../../support/realistic/realistic-designs.ts";
import { bySize } from "../../support/sample-size.ts";
import { present } from "../design-reports.ts";
import { timed } from "../timeline/timeline-designs.ts";
import { variantOf } from "./subject.ts";

/** Long enough to fill every queue. */
const forMs = 6 * hourMs;
const tolerance = 0.02;

/** One has a hot instance. In the other, blocked workers share a database with requests. */
const small = ["cells", "first-sketch"];
const designs = bySize({
  small: realisticDesigns.filter(({ id }) => small.includes(id)),
  full: [...realisticDesigns, ...reviewedDesigns],
});

test.each(designs)("a long spike or outage of $id ends with the steady outcomes", ({ open }) => {
  const design = open();
  const { analysis } = variantOf(design, 1);
  const hasFallback = analysis.compiled.resolved.edges.some(({ condition }) => condition === "fallback");
  const spike: ScenarioEffect = { type: "traffic", amount: 2 * (analysis.maxLoad() ?? 1) };
  const outages = listOutages(analysis).filter(({ scope }) => scope !== "scenario" && scope !== "connection");
  for (const effects of [[spike], ...outages.map((outage) => outage.effects)]) {
    const lasting = effects.map((effect) => ({ ...effect, forMs }));
    const { network, settled } = timed(design, lasting);
    // The timeline drops a request after a minute in a queue, and a fallback then serves it. In a steady state, it waits.
    const isRescued = hasFallback && network.queues.some(({ expiring }) => expiring > 0);
    // The timeline's rates have a tolerance of 0.2%, so it can't tell whether such a queue reaches a timeout.
    const isAtCapacity = settled.loads().some(({ demandUtilization }) => Math.abs(demandUtilization - 1) < 0.002);
    for (const [index, outcome] of outcomesOf(network).entries()) {
      const timeline = sharesOf(outcome);
      const steady = sharesOf(present(settled.solution().journeys[index]?.outcome));
      const label = JSON.stringify({ journey: settled.compiled.model.journeyIds[index], effects, timeline, steady });
      expect.soft(Math.abs(timeline.ok - steady.ok), label).toBeLessThan(tolerance);
      expect.soft(timeline.failed - steady.failed, label).toBeLessThan(tolerance);
      if (!isRescued && !isAtCapacity) expect.soft(steady.failed - timeline.failed, label).toBeLessThan(tolerance);
    }
  }
});
