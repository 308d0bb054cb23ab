import { expect, test } from "vitest";
import { buildMinimalDesign } from "#tests/support/interview/questions.ts";
import { appendSteps, startRecording } from "#tests/support/interview/recording.ts";
import type { EvaluatedCondition } from "../evaluation/conditions.ts";
import { evaluateDesign } from "../evaluation/evaluate-design.ts";
import type { CheckResult } from "../evaluation/evaluate-test.ts";
import type { Level, Test } from "../questions/question.ts";
import { specOf } from "../recording/recording.ts";
import type { InterviewEventData } from "../round/events.ts";
import { roundOf } from "../round/interview-round.ts";
import { findDesignHints } from "./design-hints.ts";
import { degradationGuidance, dimensionGuidance, roleGuidance } from "./hint-texts.ts";
import { conditionItem, type HintSet, hintEvent, hintLevels, isForfeited, nextHintLevel } from "./hints.ts";

const start = await startRecording("url-shortener", "senior");
const role = { id: "code-store", name: "code store", types: ["coordinator"] } as const;
const recording = { ...start, question: { ...start.question, roles: [role] } };
const hasCache: Test = { type: "has", parts: ["@cache"], journey: "redirect" };

function unmet(id: string, from: Level, result: Partial<CheckResult> = {}, test: Test = hasCache): EvaluatedCondition {
  const failure = { holds: false, at: ["api"], found: "The design has no cache", advice: "Add a cache.", ...result };
  return { id, from, dimension: "data", says: "Most redirects skip the database", test, result: failure };
}

const roundAfter = (events: readonly InterviewEventData[]) => roundOf(appendSteps(start, ...events).events);

function hintsFor(conditions: readonly EvaluatedCondition[], ...events: readonly InterviewEventData[]): HintSet | null {
  return findDesignHints({ recording, evaluation: { conditions }, paths: [] }, roundAfter(events));
}

const takeAll = (hints: HintSet | null) => hintLevels.map((level) => hintEvent(hints as HintSet, level));

test("hints go from a question to the concept to the advice, and the question outlines nothing", () => {
  const item = conditionItem("cached");
  expect(takeAll(hintsFor([unmet("cached", "mid")]))).toEqual([
    { type: "hint", item, level: 1, text: `Think about “Follow a link”. ${roleGuidance.cache.question}` },
    { type: "hint", item, level: 2, text: expect.stringContaining(roleGuidance.cache.concept), at: ["api"] },
    { type: "hint", item, level: 3, text: "The design has no cache. Add a cache.", at: ["api"] },
  ]);
});

test("only the third hint forfeits its item, even if two interviewers give the same hint", () => {
  const events = takeAll(hintsFor([unmet("cached", "mid")]));
  const repeated = roundAfter([...events.slice(0, 2), ...events.slice(0, 2)]);
  expect(nextHintLevel(repeated, conditionItem("cached"))).toBe(3);
  expect(isForfeited(repeated, conditionItem("cached"))).toBe(false);
  expect(isForfeited(roundAfter(events), conditionItem("cached"))).toBe(true);
  expect(isForfeited(roundAfter(events), conditionItem("other"))).toBe(false);
});

test("the lowest level comes first, and undecided or higher-level conditions get no hints", () => {
  expect(hintsFor([unmet("hard", "senior"), unmet("easy", "junior")])?.item).toBe(conditionItem("easy"));
  expect(hintsFor([unmet("beyond", "staff"), unmet("undecided", "junior", { holds: null })])).toBeNull();
});

test("a journey without a route comes before any condition", () => {
  const evaluation = { conditions: [unmet("cached", "junior")] };
  const paths = [{ journey: "shorten", status: "missing" }] as const;
  const hints = findDesignHints({ recording, evaluation, paths }, roundAfter([]));
  expect(hints).toMatchObject({ item: conditionItem("common answered-shorten"), at: ["browsers"] });
});

test("hints stay on one problem until its solution, and then skip problems with the same cause", () => {
  const first = unmet("first", "senior", { cause: "cache" });
  const events = takeAll(hintsFor([first]));
  const conditions = [unmet("same", "junior", { cause: "cache" }), unmet("other", "mid"), first];
  expect(hintsFor(conditions, ...events.slice(0, 1))?.item).toBe(conditionItem("first"));
  expect(hintsFor(conditions, ...events)?.item).toBe(conditionItem("other"));
});

test("a failure check hints at a role if it's missing, and otherwise at the failure", () => {
  const spec = specOf(recording);
  const questionFor = (selector: string) => {
    const test: Test = { type: "loss", extent: "whole", parts: [selector], journey: "shorten", atWorst: "fine" };
    const question = { ...recording.question, expects: [unmet("outage", "senior", {}, test)] };
    const design = buildMinimalDesign({ ...spec, journeys: new Map([...spec.journeys].slice(1)) });
    const request = { design, question, spec: { ...spec, journeys: design.journeys }, skipsCommonConditions: true };
    return hintsFor(evaluateDesign(request).conditions)?.texts[1];
  };
  expect(questionFor("@code-store")).toContain(roleGuidance.coordinator.question);
  expect(questionFor("@database")).toContain(degradationGuidance.question);
});

test("a condition with several different checks gets a general hint, because any of them could have failed", () => {
  const both: Test = { type: "all", of: [hasCache, { type: "has", parts: ["@queue"] }] };
  expect(hintsFor([unmet("both", "mid", {}, both)])?.texts[1]).toContain(dimensionGuidance.data.question);
});
