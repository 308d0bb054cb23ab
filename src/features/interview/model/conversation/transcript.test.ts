import { expect, test } from "vitest";
import { appendSteps, startRecording } from "#tests/support/interview/recording.ts";
import { genericFailure } from "../curveballs/generic-failures.ts";
import { predictionId } from "../curveballs/throw-curveball.ts";
import { proseQuestion } from "../deep-dives/branches.ts";
import type { InterviewEventData } from "../round/events.ts";
import { transcriptOf, withoutAutomaticChecks } from "./transcript.ts";

const started = await startRecording();
const lastLine = (...events: readonly InterviewEventData[]) =>
  transcriptOf(appendSteps(started, ...events)).at(-1)?.text;

test("keeps the choice of an approach if it's withdrawn without an answer", () => {
  const question = proseQuestion("approach ids", "Which approach is closest to yours?");
  expect(lastLine({ type: "asked", asked: question }, { type: "put-away", asked: question.id })).toBe(question.text);
});

test("states a failure's requirement after the prediction, unless the design already meets it", () => {
  const effect = { type: "traffic", amount: 3 } as const;
  const curveball = { ...genericFailure("surge", effect, "Add headroom.", "Traffic triples."), journey: "redirect" };
  const answer = { type: "choice", options: ["It works", "It fails"], right: [1] } as const;
  const question = { ...proseQuestion(predictionId(curveball.id), "What happens?"), answer };
  const start: readonly InterviewEventData[] = [
    { type: "asked", asked: question },
    { type: "curve-ball", ball: curveball, effects: [effect] },
  ];
  const answered: InterviewEventData = { type: "answered", asked: question.id, value: [1] };
  const requirement = "From now on, “Follow a link” must survive this.";
  expect(lastLine(...start)).toBe(question.text);
  expect(lastLine(...start, answered)).toContain(requirement);
  expect(lastLine(...start, { type: "recovered", ball: curveball.id, sinceMs: 0 }, answered)).not.toContain(
    requirement,
  );
});

test.each([
  ["candidate", "interviewer"],
  ["host", "automatic check"],
])("attributes the feedback on a question from the %s's browser to the %s", (by, speaker) => {
  const answer = { type: "choice", options: ["It works", "It fails"], right: [1] } as const;
  const question = { ...proseQuestion("outage", "What happens?"), answer, worked: "600 req/s fail." };
  const recording = appendSteps(
    started,
    { type: "asked", asked: question },
    { type: "answered", asked: question.id, value: [1] },
  );
  const events = recording.events.map((event) => (event.type === "asked" ? { ...event, by } : event));
  const turns = transcriptOf({ ...recording, events });
  expect(turns.at(-1)).toMatchObject({ speaker, verdict: "right" });
  expect(withoutAutomaticChecks(turns).some(({ verdict }) => verdict)).toBe(by === "candidate");
});

test("an unmatched question is a missing fact in Scope, and is left for the AI review in the deep dives", () => {
  const question = { type: "assumption", text: "Why would virtual nodes not help here?" } as const;
  expect(lastLine(question)).toContain("I found no fact");
  expect(lastLine({ type: "phase", phase: "deepen" }, question)).toContain("Copy for AI review");
});
