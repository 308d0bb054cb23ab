import { expect, test } from "vitest";
import type { Design } from "#src/core/design/document.ts";
import { indexById } from "#src/core/util/collections.ts";
import { writeMarkdown } from "#src/io/report/write-markdown.ts";
import { appendFollowUps } from "#tests/support/interview/answer-interview.ts";
import { completeInterview, referenceDesignFor } from "#tests/support/interview/interview.ts";
import { appendSteps, startRecording } from "#tests/support/interview/recording.ts";
import { transcriptOf } from "../conversation/transcript.ts";
import { analyzeRecording, stableSnapshotTimes } from "../evaluation/analyze-recording.ts";
import { topics } from "../questions/question.ts";
import { readRecording } from "../reading/read-recording.ts";
import { printRecording, type Recording, removePrivateEvents } from "../recording/recording.ts";
import { buildInterviewReport } from "../report/interview-report.ts";
import { eventsOf, type InterviewEventData } from "../round/events.ts";
import { collectItems } from "./collect-items.ts";
import type { ReviewItem } from "./review-item.ts";
import { summarizeInterview } from "./summarize-interview.ts";

const [empty, repair, complete] = await Promise.all([
  startRecording(),
  startRecording("cold-cache"),
  completeInterview(),
]);
const reference = await referenceDesignFor(empty);
const completeAnalysis = analyzeRecording(complete);
const evidenceOf = (recording: Recording) => collectItems(recording, analyzeRecording(recording));
const withId = (evidence: readonly ReviewItem[], id: string) => evidence.find((one) => one.id === id);

function withNodes(
  design: Design,
  kinds: readonly string[],
  calls: readonly (readonly [string, string])[] = [],
): Design {
  return {
    ...design,
    nodes: indexById([...design.nodes.values(), ...kinds.map((kind, at) => ({ id: `${kind}${at}`, kind }))]),
    edges: indexById([
      ...design.edges.values(),
      ...calls.map(([source, target]) => ({ id: `to-${target}`, source, target })),
    ]),
  };
}

const threeBoxes = withNodes(
  empty.start,
  ["service", "relational-database"],
  [
    ["browsers", "service0"],
    ["service0", "relational-database1"],
  ],
);

const gibberish: readonly (InterviewEventData | Design)[] = [
  ...topics.map((topic) => ({ type: "topic", topic, taken: "asdf" }) as const),
  ...empty.question.numbers.map(({ id }) => ({ type: "number", number: id, value: null }) as const),
  withNodes(empty.start, ["cache", "worker", "shard"]),
  { type: "note", id: "closing-weak", text: "qwer", at: [], isPrivate: false },
];

test.each([
  ["an empty design", appendSteps(empty, { type: "end" })],
  ["gibberish in every field", appendSteps(empty, ...gibberish, { type: "end" })],
  ["an idle hour on a repair question", appendSteps(repair, ...Array(60).fill({ type: "resume" }))],
])("%s gets no positive evidence", (_, recording) => {
  const evidence = evidenceOf(recording);
  expect(evidence.filter(({ isMet }) => isMet === true)).toEqual([]);
});

test("a minimal design gets one next step for its overload, and one report row per cause", () => {
  const minimal = appendSteps(empty, threeBoxes);
  const { nextSteps } = summarizeInterview(minimal, analyzeRecording(minimal));
  expect(nextSteps.filter(({ items }) => items.some(({ cause }) => cause === "overload"))).toHaveLength(1);
  const report = buildInterviewReport({ recording: minimal, analysis: analyzeRecording(minimal), comparison: null });
  const failed = evidenceOf(minimal).filter(({ kind, isMet }) => kind === "condition" && isMet === false);
  const causes = new Set(failed.map(({ cause }) => cause));
  expect(failed.length).toBeGreaterThan(causes.size);
  expect(failed.filter(({ title }) => writeMarkdown(report).includes(`| ${title} `))).toHaveLength(causes.size);
});

test("evidence gives the minute from which each condition was met until the end", () => {
  const evidence = collectItems(complete, completeAnalysis);
  const minuteOfStep = (label: RegExp) =>
    (complete.events.find((event) => event.type === "design" && label.test(event.label))?.atMs ?? 0) / 60_000;
  expect(withId(evidence, "condition cached")?.when).toBe(`since minute ${minuteOfStep(/^Added Link cache/)}`);
  expect(withId(evidence, "condition counted-later")?.when).toBe(`since minute ${minuteOfStep(/^Added Click/)}`);
  expect(withId(evidenceOf(appendSteps(empty, threeBoxes)), "condition cache-fails")).toMatchObject({
    isMet: false,
    when: "optional",
  });
  expect(withId(evidence, "number disk")).toMatchObject({
    isMet: false,
    evidence: expect.stringMatching(/3× too low/),
  });
});

test("a topic counts only before the first database", () => {
  const question = { type: "topic", topic: "load" } as const;
  const [first, later] = [
    evidenceOf(appendSteps(empty, question, reference)),
    evidenceOf(appendSteps(empty, reference, question)),
  ];
  expect([first, later].map((evidence) => withId(evidence, "topic load")?.isMet)).toEqual([true, false]);
});

test("stableSnapshotTimes skips short-lived designs, except the last one", () => {
  const { events } = appendSteps(empty, threeBoxes, reference, threeBoxes, reference);
  const times = [1000, 2000, 9000, 9100];
  expect(stableSnapshotTimes(events.map((event, at) => ({ ...event, atMs: times[at] ?? 0 })))).toEqual([2000, 9100]);
});

test("the report has a diagram per drawn phase and curveball, the given and correct answers, and no private notes", () => {
  const report = buildInterviewReport({
    recording: removePrivateEvents(complete),
    analysis: completeAnalysis,
    comparison: null,
  });
  expect(report.blocks.filter(({ type }) => type === "pictures")).toHaveLength(3);
  const markdown = writeMarkdown(report);
  expect(markdown).toContain("You answered “They wait longer”. The answer: Nothing works any more");
  expect(markdown).toContain("The shards need the cache.");
  expect(markdown).not.toContain("Guessed");
});

test("the report has no image of a phase that ended before anything was connected", () => {
  const phases = (["ask", "draw", "deepen"] as const).map((phase) => ({ type: "phase", phase }) as const);
  const recording = appendSteps(empty, ...phases.toSpliced(2), threeBoxes, ...phases.slice(2), { type: "end" });
  const markdown = writeMarkdown(buildInterviewReport({ recording, analysis: completeAnalysis, comparison: null }));
  expect(markdown.match(/(?<=# )After \w+/g)).toEqual(["After Design"]);
});

test("a number is quoted in the unit that the candidate typed", () => {
  const [asked] = eventsOf(appendFollowUps(empty, 1).events, "asked");
  const answer = { type: "number", unit: "ms", value: 20_000, factor: 2 } as const;
  const recording = appendSteps(
    empty,
    { type: "asked", asked: { ...(asked?.asked ?? expect.unreachable()), id: "drain", answer } },
    { type: "answered", asked: "drain", value: 140_000, text: "140 s" },
  );
  const read = readRecording(printRecording(recording));
  expect(read.ok && transcriptOf(read.value).map(({ text }) => text)).toContain("140 s");
  expect(withId(evidenceOf(recording), "question drain")?.evidence).toContain("“140 s”");
});
