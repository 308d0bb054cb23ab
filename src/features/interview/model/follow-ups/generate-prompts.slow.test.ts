import { expect, test } from "vitest";
import { appendDrawing, confirmAllPaths, startCurrentRecording } from "#tests/support/interview/confirm.ts";
import { withSettings } from "#tests/support/interview/interview.ts";
import { appendSteps } from "#tests/support/interview/recording.ts";
import { throwCurveballEvents } from "../curveballs/throw-curveball.ts";
import { confirmationsOf } from "../evaluation/confirmations.ts";
import { readRecording } from "../reading/read-recording.ts";
import { printRecording, type Recording, specOf } from "../recording/recording.ts";
import { lastDesign } from "../recording/replay.ts";
import { roundOf } from "../round/interview-round.ts";
import { generatePrompts, type InterviewPrompts } from "./generate-prompts.ts";

const drawn = appendDrawing(
  await startCurrentRecording("chat"),
  `"Mobile and desktop apps" -> load balancer -> chat server, history service
chat server -> redis pub/sub, messages cassandra, presence redis
redis pub/sub -> chat server
chat server ~> push queue -> notification worker -> APNs / FCM
history service -> messages cassandra`,
);
const confirmed = confirmAllPaths(drawn);

function promptsFor(recording: Recording, design = lastDesign(recording)): InterviewPrompts {
  const confirmations = confirmationsOf(recording, design);
  return generatePrompts({ design, question: recording.question, spec: specOf(recording), confirmations });
}

const prompts = promptsFor(confirmed);

test("offers no curveball, and says why, if a path is unconfirmed or the diagram has an error", () => {
  const broken = withSettings(lastDesign(confirmed), "chat-server", { instances: -1 });
  expect(promptsFor(drawn)).toEqual({ curveballs: [], blocker: expect.stringMatching(/^Confirm the routes of “/) });
  expect(promptsFor(confirmed, broken)).toEqual({
    curveballs: [],
    blocker: expect.stringMatching(/^Fix the error in the diagram first\. \S/),
  });
  expect([prompts.curveballs.length > 0, prompts.blocker]).toEqual([true, undefined]);
});

test("every curveball round-trips through a recording", () => {
  const events = prompts.curveballs.flatMap((curveball) => throwCurveballEvents(curveball, roundOf([])));
  const recording = appendSteps(confirmed, ...events);
  expect(readRecording(printRecording(recording))).toMatchObject({ value: { events: recording.events } });
});
