import { hash } from "node:crypto";
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import {
  appendComparison,
  appendDeepDive,
  appendFailure,
  appendFollowUps,
  appendScope,
  appendSketch,
  type Chooser,
  right,
  startWithModelAnswer,
  unlisted,
  wrong,
} from "#tests/support/interview/answer-interview.ts";
import { appendDrawing, confirmAllPaths, startCurrentRecording } from "#tests/support/interview/confirm.ts";
import { appendSteps } from "#tests/support/interview/recording.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { expectMeanWithin } from "#tests/support/sampling-error.ts";
import { planAttempt } from "../conversation/script.ts";
import { deepDiveQuestion } from "../deep-dives/branches.ts";
import { deepDivesOf } from "../deep-dives/deep-dive-state.ts";
import { analyzeRecording, type RecordingAnalysis } from "../evaluation/analyze-recording.ts";
import type { CheckResult } from "../evaluation/evaluate-test.ts";
import { questionItemId } from "../follow-ups/assess-follow-ups.ts";
import { openSketch, promptQuestion } from "../questions/prompt-question.ts";
import { loadInitialDesign, loadReferenceDesign } from "../questions/question-designs.ts";
import { readRecording } from "../recording/read-recording.ts";
import type { Recording } from "../recording/recording.ts";
import { renderCompactDiagram } from "../report/compact-diagram.ts";
import { compareWithReference } from "../report/compare-with-reference.ts";
import { eventsOf, type InterviewEventData } from "../round/events.ts";
import { withPromptJourneys } from "../steps/own-journeys.ts";
import { formatScores } from "./areas.ts";
import { evaluateCriteria, explainLevel, findLevel } from "./criteria.ts";
import { levelEvent } from "./given-level.ts";
import { summarizeInterview } from "./summarize-interview.ts";

const unscoped = await startWithModelAnswer();
const started = appendScope(unscoped);
const reference = await loadReferenceDesign(started.question);

const withDives = (recording: Recording, ...followUps: readonly Chooser[]): Recording =>
  followUps.reduce((current, choose) => appendDeepDive(current, right, choose), recording);
const withEvents = (recording: Recording, ...predictions: readonly Chooser[]): Recording =>
  predictions.reduce((current, choose) => appendFailure(current, choose), recording);

/** Adds the level of the JSON output to a summary. */
function judge(recording: Recording, analysis: RecordingAnalysis, hidesRatings = false) {
  const summary = summarizeInterview(recording, analysis, hidesRatings);
  const criteria = evaluateCriteria(summary, recording);
  const result = findLevel(criteria);
  return { ...summary, ...result, criteria, explanation: explainLevel(result) };
}

/** Evaluates the sketch once, because later steps don't change the diagram. */
function practice(variant: Parameters<typeof appendSketch>[1]) {
  const drawn = appendSketch(started, variant);
  const analysis = analyzeRecording(drawn);
  return {
    drawn,
    analysis,
    complete: withEvents(withDives(drawn, right, right), right, wrong, right),
    summarize: (recording: Recording) => judge(recording, analysis),
    compare: () => compareWithReference({ recording: drawn, analysis, reference }),
  };
}

const [textbook, poor, sink] = [practice("textbook"), practice("poor"), practice("sink")];
const summarize = (recording: Recording) => judge(recording, analyzeRecording(recording));
const resultOf = ({ criteria }: ReturnType<typeof judge>, id: string) => criteria.find((one) => one.id === id)?.isMet;

function withFailures(failures: Readonly<Record<string, Partial<CheckResult>>>): RecordingAnalysis {
  const conditions = textbook.analysis.conditions.map((one) => ({
    ...one,
    result: { found: "", at: [], holds: !(one.id in failures), ...failures[one.id] },
  }));
  return { ...textbook.analysis, conditions, risks: [] };
}

/** Returns the level if the diagram meets every condition. */
const labelOf = (recording: Recording, ...events: readonly InterviewEventData[]): string =>
  judge(appendSteps(recording, ...events), withFailures({})).label;
const survived = withEvents(textbook.drawn, right, right, right);
const explained = withDives(textbook.drawn, right, right, right);
const dives = deepDivesOf(started.question);

const perfect = withDives(survived, right, right, right);
const without = (recording: Recording, type: InterviewEventData["type"]): Recording => ({
  ...recording,
  events: recording.events.filter((event) => event.type !== type),
});

describe("areas", () => {
  const scoresOf = (recording: Recording): string => formatScores(textbook.summarize(recording).areas);

  test("a perfect attempt passes every check, and the review says that explanations weren't scored", () => {
    expect(scoresOf(perfect)).toMatch(
      /^Scope (\d) of \1 · Estimates (\d) of \2 · Diagram (\d+) of \3 · Failures 3 of 3 · Follow-ups 3 of 3$/,
    );
    expect(textbook.summarize(perfect).basis).toContain("Explanations weren't scored");
  });

  test("an attempt with only a diagram skips the other areas, and each has a next step", () => {
    const { areas, nextSteps } = textbook.summarize(without(without(textbook.drawn, "topic"), "number"));
    expect(formatScores(areas)).toMatch(
      /^Scope skipped · Estimates skipped · .* Failures skipped · Follow-ups skipped$/,
    );
    const named = ["Scope", "Estimates", "Failures", dives[0]?.title];
    expect(nextSteps.map(({ where }) => where)).toEqual(expect.arrayContaining(named));
  });

  test("an area that a live interviewer left out isn't assessed, rather than skipped", () => {
    const led = appendSteps(without(without(textbook.drawn, "topic"), "number"), { type: "lead", isLed: true });
    expect(scoresOf(led).match(/not assessed/g)).toHaveLength(4);
  });

  test("failures aren't skipped if the script had none to ask", () => {
    expect(scoresOf({ ...explained, ...planAttempt([]) })).toContain("Failures not assessed");
    expect(scoresOf({ ...withDives(textbook.drawn, right), ...planAttempt([]) })).toContain("Failures skipped");
  });

  test("blank estimates and unreached topics stay in the total", () => {
    const { numbers } = started.question;
    const one = { type: "number", number: numbers[0]?.id ?? "", value: numbers[0]?.value ?? 0 } as const;
    const partial = appendSteps(without(withDives(textbook.drawn, right), "number"), one);
    expect(scoresOf(partial)).toContain(`Estimates 1 of ${numbers.length}`);
    expect(scoresOf(partial)).toContain("Follow-ups 1 of 3");
  });

  test("an unlisted approach scores no better than an admitted flaw, and is a next step", () => {
    const [hidden, admitted] = [unlisted, wrong].map((approach) =>
      withDives(appendDeepDive(survived, approach, right), right, right),
    );
    for (const attempt of [hidden, admitted]) expect(attempt && scoresOf(attempt)).toContain("Follow-ups 2 of 3");
    const { areas, nextSteps } = textbook.summarize(appendDeepDive(survived, unlisted, right));
    expect(areas.at(-1)).toMatchObject({ met: 0, total: 3, unassessed: 0 });
    expect(areas.at(-1)?.uncredited).toEqual(areas.at(-1)?.items);
    expect(nextSteps.find(({ why }) => why.includes("Something else"))?.where).toBe(dives[0]?.title);
  });

  test.each([
    ["I do not know.", 0],
    ["Sorry, I don’t know", 0],
    ["no idea", 0],
    ["I don't know the load, so I'd hand out ranges of a counter.", 1],
    ["Pass a range of IDs to each server.", 1],
  ])("right choices after “%s” pass %d topics", (prose, count) => {
    const answered = withDives(survived, right);
    const events = answered.events.map((event) =>
      event.type === "answered" && typeof event.value === "string" ? { ...event, value: prose } : event,
    );
    expect(scoresOf({ ...answered, events })).toContain(`Follow-ups ${count} of 3`);
  });

  test("only an interviewer's latest choice gives a level, and it's hidden with the ratings", () => {
    const choices = [
      ["candidate", "staff"],
      ["kim", "mid"],
      ["kim", "senior"],
      ["lee", "junior"],
      ["lee", null],
    ] as const;
    const events = choices.map(([by, level], seq) => ({ ...levelEvent(level), by, seq, atMs: 9e6 }));
    const rated = { ...perfect, events: [...perfect.events, ...events] };
    expect(judge(rated, textbook.analysis).givenLevels).toMatchObject([{ by: "kim", level: "senior" }]);
    expect(judge(rated, textbook.analysis, true).givenLevels).toEqual([]);
  });
});

describe("level in JSON", () => {
  test("a textbook answer reaches senior only with scope and estimates", () => {
    const attempts = [textbook.complete, without(textbook.complete, "topic"), without(textbook.complete, "number")];
    expect(attempts.map((one) => textbook.summarize(one).label)).toEqual(["Senior", "Mid", "Mid"]);
  });

  test("a kitchen sink doesn't reach senior, even if every other step is perfect", () => {
    const summary = sink.summarize(sink.complete);
    expect([null, "junior", "mid"]).toContain(summary.level);
    expect(resultOf(summary, "lean")).toBe(false);
    expect(summary.nextSteps.flatMap(({ items }) => items.map(({ id }) => id))).toContain("condition common needed");
  });

  test.each([
    ["At least mid", []],
    ["At least mid", [right, wrong]],
    ["Mid", [wrong, wrong]],
    ["Mid", [wrong, right, wrong, right, right]],
    ["Senior", [right, wrong, right, wrong, wrong]],
    ["At least senior", [right, right]],
    ["Staff", [right, right, right]],
  ])("only the first three deep dives and failures count toward senior: %s (case %#)", (label, choosers) => {
    expect(labelOf(withDives(survived, ...choosers))).toBe(label);
    expect(labelOf(withEvents(explained, ...choosers))).toBe(label);
  });

  test("a new attempt reaches staff with its two failures, or with one if the design has no other", () => {
    const attempt = { ...explained, ...planAttempt([]) };
    const attempts = [[right, right], [right], [right, wrong], []].map((all) => withEvents(attempt, ...all));
    expect(attempts.map((one) => labelOf(one))).toEqual(["Staff", "Staff", "At least mid", "At least mid"]);
  });

  test("a predicted failure that isn't repaired is a miss", () => {
    expect(labelOf(appendFailure(appendFailure(explained, right, false), right, false))).toBe("Mid");
  });

  test("neither an unlisted approach nor a flawed one earns credit", () => {
    const answerAll = (approach: Chooser) => dives.reduce((one) => appendDeepDive(one, approach, right), survived);
    expect([labelOf(answerAll(unlisted)), labelOf(answerAll(wrong))]).toEqual(["Mid", "Mid"]);
  });

  test("generated follow-ups don't replace branching topics", () => {
    expect(labelOf(appendFollowUps(survived, 1, 1, 1))).toBe("At least mid");
  });

  test("prose counts only if an interviewer rates it", () => {
    const written = appendDeepDive(appendDeepDive(survived));
    function rate(by: string, isMet: boolean): Recording {
      const items = dives.slice(0, 2).map((dive) => questionItemId(deepDiveQuestion(dive)));
      const ratings = items.map((item, seq) => ({ type: "checked", item, isMet, by, seq, atMs: 9e6 }) as const);
      return { ...written, events: [...written.events, ...ratings] };
    }
    const attempts = [written, rate("candidate", true), rate("kim", true), rate("kim", false)];
    expect(attempts.map((one) => labelOf(one))).toEqual(["At least mid", "At least mid", "At least senior", "Mid"]);
    const hidden = judge(rate("kim", false), textbook.analysis, true);
    expect(hidden.items.filter(({ source }) => source === "interviewer")).toEqual([]);
  });

  test("under 8% of guessers reach senior, even with a flawless diagram and extra questions", () => {
    const sizes = { small: 150, full: 500 };
    const labels = Array.from({ length: bySize(sizes) }, (_, seed) => {
      let turn = 0;
      const guess: Chooser = ({ options }) =>
        hash("sha256", `${seed} ${turn++}`, "buffer").readUInt32BE() % options.length;
      const answered = dives.reduce((one) => appendDeepDive(one, guess, guess), textbook.drawn);
      return labelOf(withEvents(answered, guess, guess, guess, guess, guess, guess));
    });
    const passes = labels.map((label) => Number(label !== "Mid"));
    expectMeanWithin(passes, 0.08, passes.length / sizes.full);
  });

  test.each([
    ["senior", { "common needed": {} }],
    ["junior", { "common needed": { capsLevel: true } }],
    ["mid", { cached: { cause: "a" }, "counted-later": { cause: "a" } }],
    ["junior", { cached: { cause: "a" }, "counted-later": { cause: "b" } }],
  ] as const)("the level is %s if these conditions fail: %j", (level, failures) => {
    expect(judge(textbook.complete, withFailures(failures)).level).toBe(level);
  });

  test("a requirement that waits on an unconfirmed role leaves senior undecided", () => {
    const analysis = withFailures({ cached: { holds: null, at: ["browsers"], found: "Which is the cache" } });
    const { label, explanation } = judge(textbook.complete, analysis);
    expect([label, explanation]).toEqual(["At least mid", expect.stringContaining("Which is the cache")]);
  });

  test("a question with only general checks gives a lower bound, and says why", () => {
    const { complete, summarize } = textbook;
    const { label, explanation } = summarize({
      ...complete,
      question: { ...complete.question, expects: [], entities: [] },
    });
    expect([label, explanation]).toEqual(["At least mid", expect.stringContaining("doesn't have the checks")]);
  });

  test("a custom prompt can reach staff, and the review says that its checks are general", async () => {
    const question = { ...promptQuestion("Links", "Design a link shortener."), ...openSketch };
    const start = withPromptJourneys(await loadInitialDesign(question));
    const drawn = confirmAllPaths(appendDrawing({ ...started, question, start }, "Users -> lb -> api -> cassandra"));
    const failed = withEvents({ ...drawn, question: started.question }, right, right, right);
    const { label, basis } = summarize({ ...appendFollowUps(failed, 1, 1, 1), question });
    expect([label, basis]).toEqual(["Staff", expect.stringContaining("only the general checks")]);
  });

  test("a question with only general checks still names a miss", () => {
    const missed = withEvents(explained, wrong, wrong);
    const { explanation } = textbook.summarize({
      ...missed,
      question: { ...missed.question, expects: [], entities: [] },
    });
    expect(explanation).toBe("To reach senior, predict and survive most failures.");
  });

  test("any help rules out staff, and only a solution hint costs a lower level", () => {
    expect(labelOf(perfect, { type: "figures", shown: true })).toBe("Senior");
    const passing = withEvents(withDives(textbook.drawn, right, right, wrong), right, right, wrong);
    for (const item of [`deepen:${dives[0]?.id}`, "condition counted-later", "ball failure-1"]) {
      const hint = (level: 2 | 3) => ({ type: "hint", item, level, text: "" }) as const;
      const labels = [labelOf(perfect, hint(2)), labelOf(passing, hint(2)), labelOf(passing, hint(3))];
      expect(labels).toEqual(["Senior", "Senior", "Mid"]);
    }
  });

  test("a repair reaches senior with follow-up answers, but stays below mid if the incident isn't fixed", async () => {
    const opened = appendScope(await startCurrentRecording("cache-stampede"));
    const repaired = appendSteps(opened, await loadReferenceDesign(opened.question));
    const fixed = withEvents(appendFollowUps(repaired, 1, 1), right, right);
    expect(resultOf(textbook.summarize(appendFollowUps(repaired, null, null, 1, 1, 1)), "depth")).toBe(false);
    const analysis = analyzeRecording(fixed);
    const levelIfMissing = (missed: number) => {
      const conditions = analysis.conditions.map((one, index) => ({
        ...one,
        result: { ...one.result, holds: index !== missed },
      }));
      return judge(fixed, { ...analysis, conditions }).level;
    };
    expect([levelIfMissing(-1), levelIfMissing(0)]).toEqual(["senior", "junior"]);
  });

  test("a design whose paths aren't confirmed isn't assessed, and the explanation says why", () => {
    const summary = summarize(appendDrawing(started, '"Browsers" -> load balancer -> api -> cassandra'));
    expect(summary.label).toBe("Not assessed");
    expect(summary.explanation).toContain("wasn't confirmed");
  });

  test.each(["url-shortener", "cold-cache"])("%s ended at once has no level and no failed check", async (id) => {
    const summary = summarize(appendSteps(await startCurrentRecording(id), { type: "end" }));
    expect(summary.label).toBe("Not assessed");
    expect(summary.items.filter(({ isMet }) => isMet !== null)).toEqual([]);
    expect(summary.nextSteps[0]?.items[0]?.cause).toBe("no design");
  });

  test("a version 1 recording is assessed without the steps that it didn't have", () => {
    const file = new URL("../../../../../tests/stored-designs/v1-short-links.plimsoll-interview.json", import.meta.url);
    const read = readRecording(readFileSync(file, "utf8"));
    if (!read.ok) throw new Error("The stored recording doesn't open");
    const summary = summarize(read.value);
    expect(summary.level).toBe("mid");
    expect(resultOf(summary, "depth")).toBeNull();
  });
});

test("a weak chat attempt's next steps name both wrong deep dives, despite its many design flaws", async () => {
  const drawn = appendSketch(await startWithModelAnswer("chat"), "poor");
  const weak = appendFailure(appendDeepDive(appendDeepDive(drawn, wrong, wrong), right, wrong), right, false);
  const { nextSteps } = summarize(weak);
  const titles = deepDivesOf(weak.question).map(({ title }) => title);
  expect(nextSteps.map(({ where }) => where)).toEqual(expect.arrayContaining(titles.slice(0, 2)));
  const ideas = [eventsOf(weak.events, "asked")[5]?.asked.idea, weak.question.curveBalls[0]?.repair?.idea];
  expect(nextSteps.map(({ change }) => change)).toEqual(expect.arrayContaining(ideas));
});

test("without a miss, the next steps are the topics that weren't reached", () => {
  const { nextSteps } = judge(withDives(survived, right, right), withFailures({}));
  expect(nextSteps.map(({ where }) => where)).toEqual(dives.slice(2, 5).map(({ title }) => title));
});

test("ticks change no score or level", () => {
  const none = textbook.summarize(appendComparison(perfect));
  const all = textbook.summarize(appendComparison(perfect, 0, 1, 2));
  const { areas, label } = textbook.summarize(perfect);
  expect(none.missedPoints).toEqual([{ id: dives[2]?.id, title: dives[2]?.title, points: dives[2]?.checklist }]);
  expect(all.missedPoints).toEqual([]);
  for (const summary of [none, all])
    expect([formatScores(summary?.areas ?? []), summary?.label]).toEqual([formatScores(areas), label]);
});

test("a poor answer gets next steps with different causes, and the first points to its components", () => {
  const { nextSteps } = poor.summarize(poor.complete);
  expect(new Set(nextSteps.map(({ change }) => change)).size).toBe(nextSteps.length);
  const causes = nextSteps.flatMap(({ items }) => [...new Set(items.flatMap(({ cause }) => cause ?? []))]);
  expect(causes).toEqual([...new Set(causes)]);
  expect(nextSteps[0]?.where).toMatch(/MySQL|Web server/);
});

describe("comparison with the reference", () => {
  const withStatus = ({ roles }: ReturnType<typeof poor.compare>, status: string) =>
    roles.filter((role) => role.status === status);

  test("matches different technologies by role", () => {
    const comparison = textbook.compare();
    const kinds = (side: "own" | "reference") =>
      comparison.roles.map((role) => role[side].map((id) => comparison[side].nodes.get(id)?.kind).join());
    expect(kinds("own")[kinds("reference").findIndex((kind) => kind.includes("relational"))]).toContain("wide-column");
    expect([...withStatus(comparison, "missing"), ...withStatus(comparison, "unneeded")]).toEqual([]);
  });

  test("marks the required roles that a poor answer lacks, and a kitchen sink's unneeded components", () => {
    expect(withStatus(poor.compare(), "missing").map(({ name }) => name)).toContain("Cache");
    expect(withStatus(sink.compare(), "unneeded").map(({ name }) => name)).toContain("Search index");
  });

  test("rearranges a wide diagram so that it's legible and no components overlap", () => {
    const { view, boxes } = renderCompactDiagram({ design: sink.compare().own, theme: "light" });
    expect(Math.max(view.width, view.height)).toBeLessThan(1100);
    const all = [...boxes.values()];
    for (const a of all)
      expect(all.filter((b) => Math.abs(a.x - b.x) < a.width && Math.abs(a.y - b.y) < a.height)).toEqual([a]);
  });
});
