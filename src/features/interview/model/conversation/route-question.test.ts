import { expect, test } from "vitest";
import { connectionName } from "#src/core/design/names.ts";
import { appendDrawing, confirmAllPaths, startCurrentRecording } from "#tests/support/interview/confirm.ts";
import { appendSteps } from "#tests/support/interview/recording.ts";
import { proseQuestion } from "../deep-dives/branches.ts";
import type { Recording } from "../recording/recording.ts";
import { lastDesign } from "../recording/replay.ts";
import { roundOf } from "../round/interview-round.ts";
import { findRouteQuestion } from "./route-question.ts";

const started = appendSteps(await startCurrentRecording("url-shortener"), { type: "phase", phase: "deepen" });
const confirmed = confirmAllPaths(appendDrawing(started, "Browsers -> API -> Postgres, Stripe"));
const grown = appendDrawing(confirmed, "API -> Redis");

function nextConnection(recording: Recording, dismissed: readonly string[] = []): string | undefined {
  const design = lastDesign(recording);
  const question = findRouteQuestion(design, recording, roundOf(recording.events), dismissed);
  return question && connectionName(design, question.edge);
}

test("asks about an unused connection until it's dismissed or a new subject starts", () => {
  const ask = (id: string) => appendSteps(grown, { type: "asked", asked: proseQuestion(id, "Why?") });
  expect(nextConnection(grown)).toMatch(/Redis$/);
  expect(nextConnection(grown, [...lastDesign(grown).edges.keys()])).toBeUndefined();
  expect(nextConnection(ask("approach codes"))).toMatch(/Redis$/);
  expect(nextConnection(ask("deep-dive codes"))).toBeUndefined();
});

test("doesn't ask about a standby or an accepted repair", () => {
  const among = [...lastDesign(confirmed).nodes.keys()];
  const effects = [{ type: "down", target: "stripe" }] as const;
  const curveball = {
    id: "outage",
    phase: "deepen",
    says: "Stripe goes down.",
    effects: [],
    expects: [],
    among,
  } as const;
  const failed = appendSteps(confirmed, { type: "curve-ball", ball: curveball, effects });
  expect(nextConnection(appendDrawing(confirmed, "API -> Adyen"))).toMatch(/Adyen$/);
  expect(nextConnection(appendDrawing(failed, "API -> Adyen"))).toBeUndefined();
  const cached = appendDrawing(failed, "API -> Redis");
  expect(nextConnection(cached)).toMatch(/Redis$/);
  expect(nextConnection(appendSteps(cached, { type: "recovered", ball: curveball.id, sinceMs: 0 }))).toBeUndefined();
});
