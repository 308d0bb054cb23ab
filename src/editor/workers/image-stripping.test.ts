import { expect, test } from "vitest";
import { designWithImages, testPng } from "#tests/support/design/sample-images.ts";
import { createFakeWorkers } from "#tests/support/editor/fake-worker.ts";
import { createAnalysisEngine } from "./analysis-engine.ts";
import { createBackgroundAnalysisEngine } from "./background-analysis-engine.ts";
import { createSimulationEngine } from "./simulation-engine.ts";

test("images are never sent to the analysis or simulation workers", () => {
  const { workers, startWorker } = createFakeWorkers();
  const clock = { nowMs: () => 0 };
  const design = designWithImages(testPng());
  const analysis = createAnalysisEngine(startWorker, clock);
  analysis.analyze({ revision: 1, design, load: 1, withCurve: true });
  const backgroundEngine = createBackgroundAnalysisEngine(startWorker);
  backgroundEngine.start({ design, question: { type: "whatIf", load: 1, whatIfEffects: [] } }, () => {});
  const simulator = createSimulationEngine({ startWorker, maxWorkers: 1, clock });
  const options = { load: 1, seed: 1, seconds: 1, warmUpSeconds: 0, replications: 1, scenario: null };
  const run = simulator.start({ design, options, mode: { type: "measure" } }, () => {});
  const messages = workers.flatMap((worker) => worker.messages);
  expect(messages).toHaveLength(3);
  for (const message of messages) {
    expect(message).toMatchObject({ design: { annotations: design.annotations, images: new Map() } });
  }
  run.stop();
  analysis.dispose();
  backgroundEngine.dispose();
  simulator.dispose();
});
