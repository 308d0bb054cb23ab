import { bench, describe } from "vitest";
import type { Command, Design } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { succeed } from "#src/core/util/result.ts";
import {
  analyzeAgainstSpec,
  conditionsOf,
  evaluateCondition,
} from "#src/features/interview/model/evaluation/conditions.ts";
import { candidate, specOf } from "#src/features/interview/model/recording/recording.ts";
import { createReplay, lastDesign } from "#src/features/interview/model/recording/replay.ts";
import { minuteMs } from "#src/features/interview/model/round/phases.ts";
import { recordChanges } from "#src/features/interview/state/change-recorder.ts";
import { openInterviewLog } from "#src/features/interview/state/interview-log.ts";
import { openSession } from "#tests/support/editor/session.ts";
import { referenceDesignFor, withSettings } from "#tests/support/interview/interview.ts";
import { appendSteps, startRecording } from "#tests/support/interview/recording.ts";
import { assertRatios, measuredOnce, medianCpuMs, once, printRows } from "./support/ratios.ts";

const recording = await startRecording();
const goodDesign = await referenceDesignFor(recording);
const spec = specOf(recording);
const sized = (design: Design, count: number) => withSettings(design, "redirect-api", { instances: 4 + count });

const resize: Command<number> = (design, count) => succeed(sized(design, count));

/** Measures one edit, including its undo step and the serialization for storage. */
function editMs(isRecorded: boolean): number {
  const { session } = openSession(goodDesign);
  const log = openInterviewLog({
    stored: { recording: { ...recording, start: goodDesign }, me: candidate, boardId: "board", elapsedMs: 0 },
    isStored: true,
    by: candidate,
    clock: { nowMs: () => 0 },
    room: { send() {}, listen() {}, close() {} },
    storage: { save: async () => succeed(null) },
  });
  const recorder = isRecorded ? recordChanges(session, log) : null;
  const edits = 40;
  const totalMs = medianCpuMs(7, (run) => {
    for (let edit = 1; edit <= edits; edit++) {
      session.run("Resize", resize, run * edits + edit);
      printDesignFile(session.store.getState().design);
      recorder?.flush();
      JSON.stringify(log.store.getState().recording.events.at(-1));
    }
  });
  recorder?.close();
  void Promise.all([log.close(), session.close()]);
  return totalMs / edits;
}

describe("interview overhead", () => {
  bench(
    "conditions, recorded edits, and replay seeks",
    measuredOnce(() => {
      const analysis = medianCpuMs(9, (run) => void analyzeAgainstSpec(sized(goodDesign, run), spec));
      const conditions = conditionsOf(recording.question, spec);
      const facts = analyzeAgainstSpec(sized(goodDesign, 20), spec);
      const outagesMs = medianCpuMs(1, () => void facts?.outages());
      const evaluationMs = medianCpuMs(
        9,
        () => void conditions.map((condition) => evaluateCondition(condition, facts)),
      );
      const rounds = [0, 1, 2].map(() => [editMs(false), editMs(true)] as const);
      const [plain, recorded] = [
        Math.min(...rounds.map(([one]) => one)),
        Math.min(...rounds.map(([, other]) => other)),
      ];
      const hour = appendSteps(
        { ...recording, start: goodDesign },
        ...Array.from({ length: 1000 }, (_, at) => sized(goodDesign, at + 1)),
      );
      const designAt = createReplay(hour);
      const meanMs = (work: () => unknown) => medianCpuMs(5, () => void Array.from({ length: 20 }, work)) / 20;
      printRows("Milliseconds (no limit)", [["all outages of the design, for failure conditions", outagesMs]]);
      assertRatios("Milliseconds", "reference", [
        ["all conditions vs. the analysis", evaluationMs, analysis, 0.5],
        // This ratio covers only the editing session's own work. Rendering and metrics take 100 times as long.
        ["a recorded edit vs. an unrecorded edit", recorded, plain, 1.8],
        [
          "the longest seek in 1,000 steps vs. a full replay",
          meanMs(() => designAt(999 * minuteMs)),
          meanMs(() => lastDesign(hour)),
          0.15,
        ],
      ]);
    }),
    once,
  );
});
