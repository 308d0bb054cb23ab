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
import { planAttempt } from "../conversation/script.ts";
import { deepDiveQuestion } from "../deep-dives/branches.ts";
import { deepDivesOf } from "../deep-dives/deep-dive-state.ts";
import { analyzeRecording, type RecordingAnalysis } from "../evaluation/analyze-recording.ts";
import type { CheckResult } from "../evaluation/evaluate-test.ts";
import { questionItemId } from "../follow-ups/assess-follow-ups.ts";
import { openSketch, promptQuestion } from "../questions/prompt-question.ts";
import { loadInitialDesign, loadReferenceDesign } from "../questions/question-designs.ts";
import type { Recording } from "../recording/recording.ts";
import { renderCompactDiagram } from "../report/compact-diagram.ts";
import { compareWithReference } from "../report/compare-with-reference.ts";
import { eventsOf, type InterviewEventData } from "../round/events.ts";
import { withPromptJourneys } from "../steps/own-journeys.ts";
import { formatScores } from "./areas.ts";
import { levelEvent } from "./given-level.ts";
import { summarizeInterview } from "./summarize-interview.ts";

const unscoped = await startWithModelAnswer();
const started = appendScope(unscoped);
const reference = await loadReferenceDesign(started.question);

const withDives = (recording: Recording, ...followUps: readonly Chooser[]): Recording =>
  followUps.reduce((current, choose) => appendDeepDive(current, right, choose), recording);
const withEvents = (recording: Recording, ...predictions: readonly Chooser[]): Recording =>
  predictions.reduce((current, choose) => appendFailure(current, choose), recording);

/** Evaluates the sketch once, because later steps don't change the diagram. */
function practice(variant: Parameters<typeof appendSketch>[1]) {
  const drawn = appendSketch(started, variant);
  const analysis = analyzeRecording(drawn);
  return {
    drawn,
    analysis,
    complete: withEvents(withDives(drawn, right, right), right, wrong, right),
    summarize: (recording: Recording) => summarizeInterview(recording, analysis),
    compare: () => compareWithReference({ recording: drawn, analysis, reference }),
  };
}

const [textbook, poor, sink] = [practice("textbook"), practice("poor"), practice("sink")];
const summarize = (recording: Recording) => summarizeInterview(recording, analyzeRecording(recording));

function withFailures(failures: Readonly<Record<string, Partial<CheckResult>>>): RecordingAnalysis {
  const conditions = textbook.analysis.conditions.map((one) => ({
    ...one,
    result: { found: "", at: [], holds: !(one.id in failures), ...failures[one.id] },
  }));
  return { ...textbook.analysis, conditions, risks: [] };
}

const survived = withEvents(textbook.drawn, right, right, right);
const explained = withDives(textbook.drawn, right, right, right);
const dives = deepDivesOf(started.question);

const perfect = withDives(survived, right, right, right);
const without = (recording: Recording, type: InterviewEventData["type"]): Recording => ({
  ...recording,
  events: recording.events.filter((event) => event.type !== type),
});

const scoresOf = (recording: Recording): string => formatScores(textbook.summarize(recording).areas);

describe("areas", () => {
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
    expect(summarizeInterview(rated, textbook.analysis).givenLevels).toMatchObject([{ by: "kim", level: "senior" }]);
    expect(summarizeInterview(rated, textbook.analysis, true).givenLevels).toEqual([]);
  });
});

describe("checks", () => {
  test("a kitchen sink's unneeded components are a next step", () => {
    const { nextSteps } = sink.summarize(sink.complete);
    expect(nextSteps.flatMap(({ items }) => items.map(({ id }) => id))).toContain("condition common needed");
  });

  test("a predicted failure that isn't repaired is a miss", () => {
    expect(scoresOf(appendFailure(appendFailure(explained, right, false), right))).toContain("Failures 1 of 2");
  });

  test("prose counts only if an interviewer rates it", () => {
    const written = appendDeepDive(appendDeepDive(survived));
    function rate(by: string, isMet: boolean): Recording {
      const items = dives.slice(0, 2).map((dive) => questionItemId(deepDiveQuestion(dive)));
      const ratings = items.map((item, seq) => ({ type: "checked", item, isMet, by, seq, atMs: 9e6 }) as const);
      return { ...written, events: [...written.events, ...ratings] };
    }
    const attempts = [written, rate("candidate", true), rate("kim", true), rate("kim", false)];
    const scores = attempts.map((attempt) => scoresOf(attempt).replace(/.*Follow-ups /, ""));
    expect(scores).toEqual(["0 of 1", "0 of 1", "2 of 3", "0 of 3"]);
    const hidden = summarizeInterview(rate("kim", false), textbook.analysis, true);
    expect(hidden.items.filter(({ source }) => source === "interviewer")).toEqual([]);
  });

  test("failed conditions with one cause count as one miss", () => {
    const countMisses = (cause: string): number => {
      const analysis = withFailures({ cached: { cause: "a" }, "counted-later": { cause } });
      const diagram = summarizeInterview(perfect, analysis).areas.find(({ id }) => id === "diagram");
      return diagram === undefined ? Number.NaN : diagram.total - diagram.met;
    };
    expect([countMisses("a"), countMisses("b")]).toEqual([1, 2]);
  });

  test("the review of a custom prompt says that its checks are general", async () => {
    const question = { ...promptQuestion("Links", "Design a link shortener."), ...openSketch };
    const start = withPromptJourneys(await loadInitialDesign(question));
    const drawn = confirmAllPaths(appendDrawing({ ...started, question, start }, "Users -> lb -> api -> cassandra"));
    expect(summarize(drawn).basis).toContain("only the general checks");
  });

  test.each([`deepen:${dives[0]?.id}`, "condition counted-later", "ball failure-1"])(
    "only the solution hint costs the credit for %s",
    (item) => {
      const resultAfter = (level: 2 | 3) => {
        const helped = appendSteps(perfect, { type: "hint", item, level, text: "" });
        return summarizeInterview(helped, withFailures({})).items.find(({ id }) => id === item)?.isMet;
      };
      expect([resultAfter(2), resultAfter(3)]).toEqual([true, false]);
    },
  );

  test("a repair question's follow-up that the candidate skipped is a miss", async () => {
    const opened = appendScope(await startCurrentRecording("cache-stampede"));
    expect(scoresOf(appendFollowUps(opened, null, null, 1, 1, 1))).toContain("Follow-ups 3 of 5");
  });

  test("a journey whose route isn't confirmed isn't assessed, and its evidence says why", () => {
    const { items } = summarize(appendDrawing(started, '"Browsers" -> load balancer -> api -> cassandra'));
    expect(items.find(({ id }) => id === "condition common answered-redirect")).toMatchObject({
      isMet: null,
      evidence: expect.stringContaining("wasn't confirmed"),
    });
  });

  test.each(["url-shortener", "cold-cache"])("%s ended at once has no failed check", async (id) => {
    const summary = summarize(appendSteps(await startCurrentRecording(id), { type: "end" }));
    expect(summary.items.filter(({ isMet }) => isMet !== null)).toEqual([]);
    expect(summary.nextSteps[0]?.items[0]?.cause).toBe("no design");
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
  const { nextSteps } = summarizeInterview(withDives(survived, right, right), withFailures({}));
  expect(nextSteps.map(({ where }) => where)).toEqual(dives.slice(2, 5).map(({ title }) => title));
});

test("ticks change no score", () => {
  const none = textbook.summarize(appendComparison(perfect));
  const all = textbook.summarize(appendComparison(perfect, 0, 1, 2));
  expect(none.missedPoints).toEqual([{ id: dives[2]?.id, title: dives[2]?.title, points: dives[2]?.checklist }]);
  expect(all.missedPoints).toEqual([]);
  for (const { areas } of [none, all]) expect(formatScores(areas)).toBe(scoresOf(perfect));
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
