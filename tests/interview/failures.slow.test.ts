import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { prepareAnalysis } from "#src/analysis/compile/analyze.ts";
import { hasZones } from "#src/analysis/what-if/format-what-if.ts";
import { whatIf } from "#src/analysis/what-if/what-if.ts";
import { unwrapOrThrow } from "#src/api/design-error.ts";
import type { ScenarioEffect } from "#src/core/design/document.ts";
import { sharesOf } from "#src/core/engine/model/journey-outcome.ts";
import { indexById } from "#src/core/util/collections.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { mainEventCount, type PreparedCurveball } from "#src/features/interview/model/curveballs/throw-curveball.ts";
import { analyzeRequest } from "#src/features/interview/model/evaluation/analyze-request.ts";
import type { AnalyzedDesign } from "#src/features/interview/model/evaluation/analyzed-design.ts";
import { nodesOn, pathsOf, targetsOf } from "#src/features/interview/model/evaluation/failures/find-targets.ts";
import { isWaitedFor } from "#src/features/interview/model/evaluation/is-waited-for.ts";
import { isIn } from "#src/features/interview/model/evaluation/node-queries.ts";
import { scaleStateless } from "#src/features/interview/model/evaluation/sketch/size-components.ts";
import { type Impact, impacts } from "#src/features/interview/model/questions/curveball-schema.ts";
import { questionEntries } from "#src/features/interview/model/questions/question-catalog.ts";
import { loadReferenceDesign, loadSpec } from "#src/features/interview/model/questions/question-designs.ts";
import { eventsFor, outcomesOf, recoveryOf, weaken, withUselessStores } from "#tests/support/interview/failures.ts";
import { questionOf } from "#tests/support/interview/questions.ts";
import { sampleOf } from "#tests/support/sample-size.ts";

const questions = await Promise.all(questionEntries.map(({ id }) => questionOf(id)));
const authored = questions.flatMap(({ curveBalls }) => curveBalls.slice(0, mainEventCount));

test("every question has three events, each with a journey, an outcome, and a repair", () => {
  expect(authored.filter((one) => one.journey && one.outcome && one.repair)).toHaveLength(3 * questions.length);
});

test.each(impacts)("always predicting %s scores at most 35 percent", (impact) => {
  // "Too slow" also counts for an overload or a timeout. This upper bound leaves out only complete outages.
  const right = authored.filter(
    ({ outcome, effects = [] }) =>
      outcome === impact || (impact === "slow" && outcome === "fails" && effects[0]?.type !== "errors"),
  );
  expect(right.length / authored.length).toBeLessThanOrEqual(0.35);
});

/** Asks `whatIf` for the outage table, with an event as a saved scenario, and reads its outcome. */
function outcomeInWhatIf(analyzed: AnalyzedDesign, { curveball, prediction }: PreparedCurveball): Impact {
  const effects = prediction?.supposed ?? [];
  // A managed service has no instance to fail.
  if (effects.length === 0) return "nothing";
  const scenarios = [{ id: curveball.id, effects }];
  const design = analyzed.sketch === null ? analyzed.design : scaleStateless(analyzed.design, effects);
  const prepared = unwrapOrThrow(prepareAnalysis({ ...design, scenarios: indexById(scenarios) }, catalog));
  // Zones and scenarios come first.
  const first = scenarios.length + (hasZones(analyzed.design) ? 6 : 0);
  const { consequences } = whatIf(prepared, catalog, { load: 1, first });
  const row = consequences.find(({ loss }) => sameJson(loss.effects, effects)) ?? expect.unreachable();
  const path = pathsOf(analyzed).find(({ journey }) => journey === prediction?.about.at(-1)) ?? expect.unreachable();
  const isOwn = ({ id }: { id: string }): boolean => id === path.journey;
  const isOnPath = ({ node }: { node: string }): boolean => nodesOn(path).includes(node);
  const lasting = row.journeys.find(isOwn);
  const isWrite = analyzed.design.journeys.get(path.journey)?.operation === "write";
  if (lasting && sharesOf(lasting.after).failed > sharesOf(lasting.before).failed + 0.001) return "fails";
  if (row.dropped.some(isOnPath) || (isWrite && row.dataLosses.some(isOnPath))) return "loses-data";
  if (lasting) return "slow";
  if (row.backlogs.some(isOnPath) || row.saturated.some(({ node }) => path.laterNodes.includes(node))) return "stalls";
  const isHit = targetsOf(row.loss.effects).some((node) => isOnPath({ node }));
  if (isHit && row.fallbacks.some(({ node }) => isIn(analyzed.design, node, "broker"))) return "stalls";
  const brief = row.transition ?? row.interruption;
  return brief && (brief.phases ?? [brief]).some(({ journeys }) => journeys.some(isOwn)) ? "failover" : "nothing";
}

const isSlowWorker = (analyzed: AnalyzedDesign, { type, target = "" }: ScenarioEffect): boolean =>
  type === "slow" && isIn(analyzed.design, target, "server") && !isWaitedFor(analyzed, target);

test.each(sampleOf(questions, 30))(
  "$id: each event has the what-if outcome, and a useless addition is no repair",
  async (question) => {
    const request = { question, design: await loadReferenceDesign(question), spec: await loadSpec(question) };
    const all = eventsFor(request).filter(
      ({ curveball, prediction }) => prediction && !curveball.id.startsWith("any-"),
    );
    const analyzed = analyzeRequest(request) ?? expect.unreachable();
    expect(all.map((event) => [event.curveball.id, outcomesOf(event)[0]])).toEqual(
      all.map((event) => [event.curveball.id, outcomeInWhatIf(analyzed, event)]),
    );
    const events = all.slice(0, mainEventCount);
    const expected = question.curveBalls.slice(0, mainEventCount).map(({ id, outcome }) => [id, outcome]);
    expect(events.map((event) => [event.curveball.id, outcomesOf(event)[0]])).toEqual(expected);
    for (const event of events) {
      const { id, outcome } = event.curveball;
      // Workers scale by themselves, so no diagram fails if they slow down.
      if (outcome === "nothing" && event.effects.every((effect) => isSlowWorker(analyzed, effect))) continue;
      const weak = event.isHandled ? weaken(request, event) : request.design;
      if (weak === null) continue;
      const { holds, found, supposed = [] } = recoveryOf(request, event, withUselessStores(weak, event));
      // The journey must fail because of the event, not because the component is gone.
      expect([holds, targetsOf(supposed)], `${id}: ${found}`).toEqual([false, targetsOf(event.effects)]);
    }
  },
);
