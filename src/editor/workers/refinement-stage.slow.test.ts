import { expect, test, vi } from "vitest";
import { catalog } from "#library/catalog.ts";
import { isEstimate } from "#src/analysis/metrics/text/describe-refinement.ts";
import { refinedReport } from "#src/analysis/report/refined-report.ts";
import { likelyRanges } from "#src/analysis/uncertainty/likely-ranges.ts";
import type { AnalysisReport, JourneyReport } from "#src/core/results/analysis-report.ts";
import { currentLikelyRanges, queryFor } from "#src/editor/session/background-analyses.ts";
import { startAnalysisLoop } from "#tests/support/editor/analysis-loop.ts";
import { openSession } from "#tests/support/editor/session.ts";
import { designOf, reportOf } from "../../../tests/models/design-reports.ts";
import { boundedQueueDesign } from "../../../tests/models/refinement/designs.ts";
import { createBackgroundRunner } from "./background-runner.ts";

const design = designOf(boundedQueueDesign());

const labelOf = ({ exactness }: JourneyReport): string => (isEstimate(exactness) ? "estimate" : exactness.kind);

const describeReport = ({ load, journeys }: AnalysisReport): string => `${load} ${journeys.map(labelOf)}`;

test("refines only the load that the slider settles on, and remembers the result", async () => {
  const { analyze, changeLoad, reports, untilCount } = startAnalysisLoop();
  void analyze(design, { load: 0.9 });
  await untilCount(2);
  await changeLoad(1);
  const refined = reports().at(-1);
  for (const load of [0.01, 1]) await changeLoad(load, { tailsOf: ["j"] });
  expect(reports().map(describeReport)).toEqual([
    "0.9 approximation",
    "1 approximation",
    "1 estimate",
    "1 simulated",
    "0.01 approximation",
    "1 simulated",
  ]);

  const { analysis, report } = reportOf(boundedQueueDesign());
  const { journeys, nodes, verdict, loadLimit } = refinedReport({ analysis, catalog, report });
  expect(refined).toMatchObject({ nodes, verdict, loadLimit });
  expect(reports().at(-1)?.journeys).toMatchObject(journeys.map((journey) => ({ ...journey, paths: [] })));
  const tailMs = reports()
    .at(-1)
    ?.journeys[0]?.flow?.tail?.reduce((sum, { addedMs }) => sum + addedMs, 0);
  expect(tailMs).toBeGreaterThan(journeys[0]?.latencyMs.p99 ?? Number.NaN);
});

test("requesting the curve during a refinement keeps the estimate, and gives the same result", async () => {
  let nowMs = 0;
  const { analyze, changeLoad, reports, stages, types, untilCount } = startAnalysisLoop(() => (nowMs += 10));
  void analyze(design);
  while (!types().includes("refinement")) await untilCount(stages.length + 1);
  // Each step of the simulation reads the clock.
  const resumeAtMs = nowMs + 100;
  while (nowMs < resumeAtMs) await new Promise((resolve) => setImmediate(resolve));
  const shownCount = reports().length;
  await changeLoad(1, { withCurve: true });
  const labels = reports().slice(shownCount).map(describeReport);
  expect([...new Set(labels)]).toEqual(["1 estimate", "1 simulated"]);
  expect(types()).toContain("curve");
  const { nodes } = refinedReport({ ...reportOf(boundedQueueDesign()), catalog });
  expect(reports().at(-1)).toMatchObject({ nodes });
});

test("with refinesFirst, sends only the final report", async () => {
  const { analyze, reports, types } = startAnalysisLoop();
  for (const load of [1, 0.01]) await analyze(design, { load, refinesFirst: true });
  expect(types()).toEqual(["details", "details"]);
  expect(reports().map(describeReport)).toEqual(["1 simulated", "0.01 approximation"]);
});

test("likely ranges match the refined report, and appear beside no other", async () => {
  const { analyze, reports } = startAnalysisLoop();
  await analyze(design, { load: 1 });
  const [analytic = null, refined = null] = [reports()[0], reports().at(-1)];
  const { session, state, backgroundAnalysisEngine } = openSession(design);
  session.store.setState({ report: refined, headline: refined });
  const question = { ...queryFor("likely", state()), shown: refined, journeys: [] };
  session.startBackgroundAnalysis(question);
  const options = { catalog, runTrials: vi.fn(), nowMs: () => 0, post: backgroundAnalysisEngine.listener };
  await createBackgroundRunner(options)(structuredClone({ type: "study", designId: 1, design, question }));

  const solved = { ...reportOf(boundedQueueDesign()), design, catalog, whatIfEffects: [] };
  expect(currentLikelyRanges(state())).toMatchObject(
    likelyRanges(solved, { shown: refinedReport(solved), isForText: true }),
  );
  const changes = [
    { headline: analytic },
    { headline: refined && { ...refined, load: 2 } },
    { modelRevision: 9 },
    { whatIfEffects: [] },
  ];
  for (const change of changes) expect(currentLikelyRanges({ ...state(), ...change })).toBeNull();

  session.startBackgroundAnalysis(question);
  session.setLoad(2);
  expect(backgroundAnalysisEngine.stopped).toBe(1);
  session.setRedaction([]);
  expect(currentLikelyRanges(state())).toBeNull();
});
