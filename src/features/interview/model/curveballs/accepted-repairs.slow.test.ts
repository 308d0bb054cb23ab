import { expect, test } from "vitest";
import { writeMarkdown } from "#src/io/report/write-markdown.ts";
import { appendDrawing, confirmAllPaths, drawOn, startCurrentRecording } from "#tests/support/interview/confirm.ts";
import { eventsFor, hintOf, recoveryOf } from "#tests/support/interview/failures.ts";
import { appendSteps } from "#tests/support/interview/recording.ts";
import { drawSketch } from "#tests/support/interview/sketches.ts";
import { analyzeRecording } from "../evaluation/analyze-recording.ts";
import { analyzeRequest } from "../evaluation/analyze-request.ts";
import { confirmationsOf, repairsOf } from "../evaluation/confirmations.ts";
import { type Recording, specOf } from "../recording/recording.ts";
import { lastDesign } from "../recording/replay.ts";
import { buildInterviewReport } from "../report/interview-report.ts";
import { roundOf } from "../round/interview-round.ts";
import { throwCurveballEvents } from "./throw-curveball.ts";

const text = `Customers -> lb -> api gateway -> auth service x6
api gateway -> menu service -> menu cache, menu db
api gateway -> order service -> orders db, payment service
payment service -> stripe
Couriers -> courier lb -> location service x30 -> location redis
location service -> location kafka -> tracking worker -> websocket gateway x20
lb -> websocket gateway`;
const started = await startCurrentRecording("food-delivery");
const recording = confirmAllPaths(appendSteps(started, drawSketch(text, started.start)));
const design = lastDesign(recording);
const confirmations = confirmationsOf(recording, design);
const request = { design, question: recording.question, spec: specOf(recording), confirmations };
const events = eventsFor(request);
const eventOf = (id: string) => events.find(({ curveball }) => curveball.id === id) ?? expect.unreachable();
const after = (id: string, edit: string) => recoveryOf(request, eventOf(id), drawOn(design, edit));

test.each([
  ["tracking worker -> backup websocket gateway", false, "can't take over, because it has no route from Customers"],
  ["lb -> backup websocket gateway", false, "can't take over, because it gets no requests from Tracking worker"],
  ["lb, tracking worker -> backup websocket gateway", true, "keeps working"],
  ["api gateway -> polling service -> location redis", true, "Customers can poll Polling service"],
  ["polling service -> location redis", false, "Polling service can't take over"],
  ["api gateway -> polling service -> menu db", false, "Polling service can't take over"],
])("a gateway outage is repaired by `%s`: %s", (edit, holds, reason) => {
  expect(after("tracking-down", edit)).toMatchObject({ holds, found: expect.stringContaining(reason) });
});

test("the hint continues a repair that's half drawn", () => {
  const hint = hintOf(request, eventOf("tracking-down"), drawOn(design, "lb -> backup websocket gateway"));
  expect(hint).toBe("Draw a fallback for WebSocket gateway. Connect Tracking worker to Backup WebSocket gateway.");
});

test("a surge overloads no stateless component, even one with a typed count", () => {
  const { marks = [], found } = recoveryOf(request, eventOf("final"));
  const overloaded = marks.filter(({ role }) => role === "cause").map(({ node }) => design.nodes.get(node)?.kind);
  expect(overloaded).not.toContain("service");
  expect(marks.findLast(({ node }) => node === "auth-service")?.label).toMatch(/^Scales to ×\d/);
  expect(`${eventOf("final").prediction?.text} ${found}`).not.toMatch(/\d instances|Auth service/);
});

const outageId = "payments-down";
const thrown = appendSteps(recording, ...throwCurveballEvents(eventOf(outageId), roundOf([])));
const drawn = appendDrawing(thrown, "payment service -> adyen");
const accepted = appendSteps(
  drawn,
  { type: "recovered", ball: outageId, sinceMs: 0 },
  { type: "over", ball: outageId },
);
const outage = "Stripe outage takes down “Place an order”";

function analyzeFinal(one: Recording) {
  const final = lastDesign(one);
  return analyzeRequest({ ...request, design: final, repairs: repairsOf(one, final) }) ?? expect.unreachable();
}

test("only an accepted repair becomes a fallback, and a later addition doesn't", () => {
  const { risks } = analyzeFinal(appendSteps(drawn, { type: "over", ball: outageId })).report;
  expect(risks.map(({ title }) => title)).toContain(outage);
  const { edges } = analyzeFinal(appendDrawing(accepted, "payment service -> twilio")).design;
  const fallbacks = [...edges.values()].filter(({ settings }) => settings?.["condition"] === "fallback");
  expect(fallbacks.map(({ target }) => target)).toEqual(["adyen"]);
});

test("the report keeps an accepted fallback, and says which counts it raised", () => {
  const analysis = analyzeRecording(accepted);
  const report = writeMarkdown(buildInterviewReport({ recording: accepted, analysis, comparison: null }));
  expect(report).not.toContain(outage);
  expect(report).toContain("Location service from 30 to 58");
});
