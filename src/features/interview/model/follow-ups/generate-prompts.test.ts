import { expect, test } from "vitest";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { buildMinimalDesign, questionOf } from "#tests/support/interview/questions.ts";
import { appendSteps, startRecording } from "#tests/support/interview/recording.ts";
import { prepareCurveballs } from "../curveballs/prepare-curveballs.ts";
import { throwCurveballEvents } from "../curveballs/throw-curveball.ts";
import { analyzeRequest } from "../evaluation/analyze-request.ts";
import { type AnalyzedDesign, analyzeForEvaluation } from "../evaluation/analyzed-design.ts";
import { applySpec } from "../evaluation/apply-spec.ts";
import { loadReferenceDesign, loadSpec } from "../questions/question-designs.ts";
import { readRecording } from "../recording/read-recording.ts";
import { printRecording } from "../recording/recording.ts";
import type { InterviewEventData } from "../round/events.ts";
import { type FollowUpQuestion, formatCorrectAnswer, isCorrectAnswer } from "../round/follow-up-question.ts";
import { roundOf } from "../round/interview-round.ts";
import { generatePrompts, probes } from "./generate-prompts.ts";
import { nextQuestions } from "./next-question.ts";
import { runProbe } from "./probe.ts";
import { instanceCountProbe } from "./probes/instance-count-probe.ts";

const question = await questionOf("url-shortener");
const spec = await loadSpec(question);
const storm = await loadSpec(await questionOf("retry-storm"));

function factsOf(design: Design, specDesign = spec): AnalyzedDesign {
  const facts = analyzeForEvaluation(applySpec(design, specDesign), [...specDesign.journeys.keys()]);
  if (facts === null) throw new Error("The design can't be analyzed");
  return facts;
}

const reference = factsOf(await loadReferenceDesign(question));
const sketch = analyzeRequest({ design: reference.design, question, spec });
// The reference's standbys are synchronous, so its failovers lose no writes.
const asyncNodes = [...reference.design.nodes].map(
  ([id, node]) =>
    [id, id === "links" ? { ...node, settings: { ...node.settings, replication: "asynchronous" } } : node] as const,
);
const withAsyncStandbys = factsOf({ ...reference.design, nodes: new Map(asyncNodes) });
const followUps = [
  ...[reference, factsOf(storm, storm)].flatMap((analyzed) => probes.flatMap((probe) => runProbe(probe, analyzed))),
  ...probes.flatMap((probe) => (probe.id === "lost-writes" ? runProbe(probe, withAsyncStandbys) : [])),
  ...(sketch === null ? [] : runProbe(instanceCountProbe, sketch)),
];
const shortLinks = await startRecording();

function followUpById(id: string): FollowUpQuestion {
  const found = followUps.find((followUp) => followUp.id === id);
  if (found === undefined) throw new Error(`No probe generated the question ${id}`);
  return found;
}

test.each(probes)("the $id probe generates well-formed questions, and none for a design with only clients", (probe) => {
  const probeQuestions = followUps.filter(({ id }) => id.split(" ")[0] === probe.id);
  expect(probeQuestions.length).toBeGreaterThan(0);
  for (const { text, worked } of probeQuestions)
    expect(`${text} ${worked}`).not.toMatch(/undefined|NaN|null|–|Infinity|!/);
  expect(runProbe(probe, factsOf(spec))).toEqual([]);
});

test("skips outage questions if the design is overloaded", () => {
  const { roles: _roles, ...asDrawn } = question;
  const { questions } = generatePrompts({ design: buildMinimalDesign(spec), question: asDrawn, spec });
  expect(questions.map(({ followUp: { id } }) => id)).toEqual([
    "fills-first",
    "rate-at service",
    "rate-at relational-database",
    "just-written redirect",
    "worst-minutes",
    "follow-up 1",
    "follow-up 2",
  ]);
});

test("correct answers match the analysis", () => {
  const { report, design } = reference;
  const nodeReport = (id: string) => report.nodes.find((node) => node.id === id);
  expect(followUpById("rate-at links").answer).toMatchObject({ value: nodeReport("links")?.demandPerSecond });
  expect(followUpById("double-cost").answer).toMatchObject({ value: report.cost.doubledMonthlyTotal });
  expect(followUpById("stopped-workers click-counter").answer).toMatchObject({
    value: nodeReport("click-counter")?.backlog?.outageMinute.drainMs,
  });
  expect(formatCorrectAnswer(followUpById("fills-first"))).toBe(nodeName(design, report.breaksFirst[0] ?? ""));
  expect(formatCorrectAnswer(followUpById("one-more-shard links"))).toMatch(/^20%$/);
});

test("the lowest hit ratio and the lost writes follow from the numbers in their questions", () => {
  const numbersIn = ({ text }: FollowUpQuestion) =>
    text
      .replaceAll(",", "")
      .match(/\d+(\.\d+)?/g)
      ?.map(Number) ?? [];
  const [ratio, lost] = [followUpById("hit-ratio link-cache"), followUpById("lost-writes links")];
  const [hits = 0, busy = 0, fromMisses = 0] = numbersIn(ratio);
  const lowest = hits - ((100 - hits) * (100 - busy)) / ((busy * fromMisses) / 100);
  expect(ratio.answer, ratio.text).toMatchObject({ value: expect.closeTo(lowest, -0.5) });
  const [writes = 0, lagMs = 0] = numbersIn(lost);
  expect(lost.answer, lost.text).toMatchObject({ value: expect.closeTo((writes * lagMs) / 1000, -0.5) });
});

test("an estimate is correct within its tolerance, and a multi-select answer needs every correct option", () => {
  const estimate = { answer: { type: "number", value: 100, unit: "count", factor: 1.5 } } as const;
  expect([67, 150, 151, 0, null].map((given) => isCorrectAnswer(estimate, given))).toEqual([
    true,
    true,
    false,
    false,
    false,
  ]);
  const choice = { type: "choice", options: ["a", "b", "c"], right: [0, 2] } as const;
  const given = [[0], [2], [1], [0, 2], [0, 1, 2], []];
  expect(given.map((value) => isCorrectAnswer({ answer: choice }, value))).toEqual([
    true,
    true,
    false,
    false,
    false,
    false,
  ]);
  expect(given.filter((value) => isCorrectAnswer({ answer: { ...choice, many: true } }, value))).toEqual([[0, 2]]);
  expect(isCorrectAnswer({ answer: { type: "words" } }, "fine")).toBeNull();
});

test("nextQuestions orders by severity, and skips answered and higher-level questions", () => {
  const questions = probes.flatMap((probe) => runProbe(probe, reference).map((followUp) => ({ ...probe, followUp })));
  const next = (level: "junior" | "staff", ...steps: readonly InterviewEventData[]) =>
    nextQuestions({ questions }, roundOf(appendSteps(shortLinks, ...steps).events), level).map(({ id }) => id);
  const deepen = { type: "phase", phase: "deepen" } as const;
  const first = followUpById("hit-ratio link-cache");
  const promptEvents = [deepen, { type: "asked", asked: first }] as const;
  const weights = next("staff", deepen).map((id) => followUpById(id).weight);
  expect(weights[0]).toBe(Math.max(...weights));
  expect(next("staff", ...promptEvents, { type: "answered", asked: first.id, value: null })).not.toContain(first.id);
  expect(next("staff", deepen)).toContain("hit-ratio link-cache");
  expect(next("junior", deepen)).not.toContain("hit-ratio link-cache");
});

const curveballs = prepareCurveballs(reference, question);

test("every question and curveball round-trips through a recording", () => {
  const curveballEvents = curveballs.flatMap((curveball) => throwCurveballEvents(curveball, roundOf([])));
  const recording = appendSteps(
    shortLinks,
    ...followUps.map((followUp) => ({ type: "asked", asked: followUp }) as const),
    ...curveballEvents,
  );
  expect(readRecording(printRecording(recording))).toMatchObject({ value: { events: recording.events } });
});
