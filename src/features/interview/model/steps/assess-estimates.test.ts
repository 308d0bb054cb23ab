import { expect, test } from "vitest";
import { startCurrentRecording } from "#tests/support/interview/confirm.ts";
import { appendSteps } from "#tests/support/interview/recording.ts";
import type { Recording } from "../recording/recording.ts";
import { roundOf } from "../round/interview-round.ts";
import { assessEstimates, describeEstimate } from "./assess-estimates.ts";

const led = appendSteps(await startCurrentRecording("ticket-booking"), { type: "lead", isLed: true });
const firstEstimate = (recording: Recording) => assessEstimates(recording, roundOf(recording.events), true)[0];

test("doesn't deny an estimate that an interviewer could have read or heard", () => {
  expect(firstEstimate(led)).toMatchObject({ isMet: null, evidence: expect.stringContaining("in chat or aloud") });
});

test.each([
  [500, "2× too low, close enough"],
  [300, "3.3× too low"],
  [100, "10× too low"],
])("an estimate of %d for 1,000 is “%s”", (estimate, verdict) => {
  const expected = { id: "a", asks: "Seats", unit: "count", value: 1000, from: "10 × 100" } as const;
  expect(describeEstimate(estimate, expected)).toContain(`(${verdict})`);
});

test.each([
  ["interviewer", true],
  ["candidate", null],
])("an estimate that the %s rates as good has the result %s", (by, isMet) => {
  const rating = { type: "checked", item: "number views", isMet: true, by, seq: 2, atMs: 90_000 } as const;
  expect(firstEstimate({ ...led, events: [...led.events, rating] })?.isMet).toBe(isMet);
});
