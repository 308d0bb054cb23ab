import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { limits } from "#src/core/design/limits.ts";
import { findById } from "#src/core/util/collections.ts";
import { transcriptOf } from "../conversation/transcript.ts";
import { listNotes } from "../recording/list-notes.ts";
import {
  canMergeRecordings,
  eventKey,
  printRecording,
  questionChecksum,
  type Recording,
  removePrivateEvents,
} from "../recording/recording.ts";
import { lastDesign } from "../recording/replay.ts";
import { readMessage } from "../room/messages.ts";
import { roundOf } from "../round/interview-round.ts";
import { assessDeepDive } from "../rubric/assess-deep-dives.ts";
import { assessScope } from "../steps/assess-scope.ts";
import { readQuestion } from "./read-question.ts";
import { readRecording } from "./read-recording.ts";

const storedFolder = new URL("../../../../../tests/stored-designs/", import.meta.url);
const readStored = (name: string) => JSON.parse(readFileSync(new URL(name, storedFolder), "utf8"));
const shortLinks = readStored("v1-short-links.plimsoll-interview.json");
const pastebin = readStored("v2-pastebin.plimsoll-interview.json");

function read(file: object): Recording {
  const result = readRecording(JSON.stringify(file));
  return result.ok ? result.value : expect.unreachable(JSON.stringify(result.problem));
}

const numbered = (by: string, events: readonly object[]): readonly object[] =>
  events.map((event, index) => ({ atMs: index, by, seq: index + 1, ...event }));

const entry = (step: string, id: string, text: string) => ({ type: "entry", step, id, text });
const conversationOf = (recording: Recording): readonly string[] => transcriptOf(recording).map(({ text }) => text);

test.each([shortLinks, pastebin])("recording $id keeps every event's key, and converts only once", (file) => {
  const recording = read(file);
  expect(recording.events.map(eventKey)).toEqual(file.events.map(eventKey));
  expect(read(JSON.parse(printRecording(recording)))).toEqual(recording);
  expect(canMergeRecordings(recording, read({ ...file, events: file.events.slice(0, 9) }))).toBe(true);
});

test("a recording keeps the rules and the script of the release that made it", () => {
  const steps = ["ask", "draw", "deepen"].map((phase) => ({ phase, minutes: 15 }));
  const rulesOf = (file: object) => {
    const { assumesRoutes, scoresVisibleEstimates, requiresEstimates, addsNotes, plan } = read(file);
    return { assumesRoutes, scoresVisibleEstimates, requiresEstimates, addsNotes, turns: [plan.topics, plan.failures] };
  };
  expect([shortLinks, pastebin, { ...pastebin, steps, seenQuestions: [] }].map(rulesOf)).toEqual([
    { assumesRoutes: true, scoresVisibleEstimates: true, requiresEstimates: true, turns: [3, 3] },
    { requiresEstimates: true, addsNotes: true, turns: [3, 3] },
    { turns: [2, 3] },
  ]);
});

test("form fields appear in the conversation, and a topic that was answered in one isn't skipped", () => {
  const recording = read(pastebin);
  const typed = [
    "Feature 1: Read a paste",
    "Read latency: 200 ms",
    "How do you serve a popular paste?",
    "Choice: A cache",
  ];
  expect(conversationOf(recording)).toEqual(expect.arrayContaining(typed));
  const round = roundOf(recording.events);
  expect(round.phaseSpans.map(({ phase }) => phase)).toEqual(["ask", "draw", "deepen"]);
  const dive = findById(recording.question.answer?.deepDives ?? [], "hot") ?? expect.unreachable();
  expect(assessDeepDive(recording, round, dive).isSkipped).toBeUndefined();
});

test("a form's last estimate and its linked feature are scored", () => {
  const [{ id, value }] = pastebin.question.numbers;
  const events = numbered("candidate", [
    entry("numbers", id, "1"),
    entry("numbers", id, `${value}`),
    entry("requirements", "feature-1", "Something"),
    ...pastebin.start.journeys.map(({ id }: { id: string }, index: number) =>
      entry("requirements:links", `feature-${index + 1}`, id),
    ),
  ]);
  const recording = read({ ...pastebin, events });
  const checks = assessScope(recording, roundOf(recording.events), true);
  expect([`number ${id}`, "features"].map((item) => findById(checks, item)?.isMet)).toEqual([true, true]);
});

test("the latest scores and the recommendation become notes that stay private", () => {
  const mark = { type: "mark", dimension: "data", proposed: null, isPrivate: true };
  const longest = "x".repeat(limits.textFieldLength);
  const events = numbered("kim", [
    { ...mark, step: 4, words: longest },
    { ...mark, step: 3, words: "Good keys" },
    { ...mark, dimension: "scale", step: null, words: "" },
    { type: "hand-in", name: "Kim", recommendation: "Hire", isPrivate: true },
  ]);
  const saved = read(JSON.parse(printRecording(read({ ...pastebin, events }))));
  expect(listNotes(saved).map(({ author, text }) => `${author}: ${text}`)).toEqual([
    "Kim: Data: 3 of 4. Good keys",
    "Kim: Scalability: not observed.",
    "Kim: Recommendation: Hire",
  ]);
  expect(printRecording(saved)).toContain(longest);
  expect(printRecording(removePrivateEvents(saved))).not.toMatch(/Kim|Good keys/);
});

test("a wrap-up answer keeps its question", () => {
  expect(listNotes(read(shortLinks)).map(({ text }) => text)).toContain(
    "What are the design's remaining weaknesses? The shards need the cache.",
  );
});

test("edits are upgraded with the design that they apply to", () => {
  const queue = {
    id: "jobs",
    kind: "queue",
    settings: { visibilityTimeoutMs: 30_000 },
    guessed: { visibilityTimeoutMs: "product" },
  };
  const edit = (record: object) => ({ type: "design", label: "Drew", change: { nodes: { records: [record] } } });
  const events = numbered("candidate", [
    edit({ id: "jobs", after: queue }),
    edit({ id: "jobs", before: queue, after: { ...queue, name: "Jobs" } }),
  ]);
  const replayed = lastDesign(read({ ...pastebin, events }));
  const start = { ...pastebin.start, nodes: [...pastebin.start.nodes, { ...queue, name: "Jobs" }] };
  expect(replayed.nodes).toEqual(read({ ...pastebin, start, events: [] }).start.nodes);
  expect(replayed.nodes.get("jobs")?.settings?.["visibilityTimeoutMs"]).toBeUndefined();
});

const flow = { id: "paste", name: "pastes", producedBy: [], neededBy: [pastebin.start.journeys[0].id] };
const withData = { ...pastebin.question, data: [flow, { ...flow, isTransient: true }] };

test("a question's `data` becomes its entities, and a take-home copy's checksum still identifies it", () => {
  const result = readQuestion(JSON.stringify(withData));
  const question = result.ok ? result.value : expect.unreachable();
  expect(question).not.toHaveProperty("data");
  expect(question.entities).toMatchObject([
    { id: "paste", plural: "pastes", readBy: flow.neededBy, stores: expect.not.arrayContaining(["cache"]) },
    { stores: expect.arrayContaining(["cache"]) },
  ]);
  expect(question.knownAs).toBe(questionChecksum(withData));
  expect(readQuestion(JSON.stringify(question))).toEqual(result);
  expect(read({ ...pastebin, question: withData }).question).toEqual(question);
});

test("a room's message is converted like a file", () => {
  const events = numbered("candidate", [{ type: "inquiry", text: "How many users?" }]);
  expect(readMessage({ type: "news", nowMs: 0, events, told: { question: withData, isWhole: true } })).toMatchObject({
    events: [{ type: "message", text: "How many users?", seq: 1 }],
    told: { question: { entities: [{ id: "paste" }, {}] } },
  });
});
