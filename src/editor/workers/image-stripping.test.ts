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
  const simulator = createSimulationEngine(startWorker);
  const options = { load: 1, seconds: 60, intervalMs: 1000, effects: [], speed: 1 };
  const run = simulator.start({ ...options, design, whatIf: [] }, () => {});
  const messages = workers.flatMap((worker) => worker.messages);
  expect(messages).toHaveLength(3);
  for (const message of messages) {
    expect(message).toMatchObject({ design: { annotations: design.annotations, images: new Map() } });
  }
  run.stop();
  analysis.dispose();
  backgroundEngine.dispose();
});
