import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Design } from "#src/core/design/document.ts";
import { indexById } from "#src/core/util/collections.ts";
import { minuteMs } from "#src/core/util/time-units.ts";
import { completeInterview } from "#tests/support/interview/interview.ts";
import { appendSteps, startRecording } from "#tests/support/interview/recording.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { openInterviewFile } from "../reading/open-interview-file.ts";
import { readRecording } from "../reading/read-recording.ts";
import { buildTimelineEntries, effectsAt } from "../report/timeline-entries.ts";
import { maxInterviewEvents } from "../round/event-schema.ts";
import { roundOf } from "../round/interview-round.ts";
import { canMergeRecordings, mergeEventLogs, printRecording, removePrivateEvents } from "./recording.ts";
import { createReplay } from "./replay.ts";

const [empty, complete] = await Promise.all([startRecording(), completeInterview()]);
const text = printRecording(complete);

const designSequences = fc
  .array(
    fc.shuffledSubarray(["a", "b", "c", "d"]).chain((ids) => fc.tuple(fc.constant(ids), fc.string())),
    {
      maxLength: 130,
      size: "max",
    },
  )
  .map((all) =>
    all.map(
      ([ids, name]): Design => ({
        ...empty.start,
        nodes: indexById([...empty.start.nodes.values(), ...ids.map((id) => ({ id, kind: "service", name }))]),
      }),
    ),
  );

test("a recording round-trips byte for byte, and replays the design at every point in time", async () => {
  await fc.assert(
    fc.property(designSequences, (designs) => {
      const printed = printRecording(appendSteps(empty, ...designs));
      const read = readRecording(printed);
      if (!read.ok) throw new Error(JSON.stringify(read.problem));
      expect(printRecording(read.value)).toBe(printed);
      const designAt = createReplay(read.value);
      for (const [at, design] of [empty.start, ...designs].entries())
        expect([...designAt(at * minuteMs).nodes]).toEqual([...design.nodes]);
    }),
    { numRuns: 8, seed: 5 },
  );
});

test("mergeEventLogs ignores the order of events and duplicates", async () => {
  await fc.assert(
    fc.property(fc.shuffledSubarray([...complete.events], { minLength: complete.events.length }), (shuffled) => {
      expect(mergeEventLogs(shuffled, shuffled.toReversed())).toEqual(complete.events);
    }),
    { numRuns: bySize({ small: 4, full: 10 }), seed: 5 },
  );
  expect(canMergeRecordings(complete, removePrivateEvents(complete))).toBe(true);
  expect(canMergeRecordings(complete, appendSteps(empty, { type: "end" }))).toBe(false);
});

test("removePrivateEvents strips private data and leaves a valid recording", () => {
  const publicText = printRecording(removePrivateEvents(complete));
  expect([text, publicText].map((one) => one.includes("Guessed at the cache"))).toEqual([true, false]);
  expect(publicText).not.toContain('"sam"');
  expect(readRecording(publicText).ok).toBe(true);
});

test("a recording parses with a BOM, CRLF, and reordered keys", () => {
  const { format, ...rest } = JSON.parse(text);
  const withBom = `\ufeff${JSON.stringify({ ...rest, format }, null, 2).replaceAll("\n", "\r\n")}`;
  const read = openInterviewFile(new TextEncoder().encode(withBom));
  expect(read.ok && "recording" in read.value && printRecording(read.value.recording)).toBe(text);
});

const designEventIndex = complete.events.findIndex((event) => event.type === "design" && event.cause === undefined);

test.each<[string, (file: ReturnType<typeof JSON.parse>) => unknown, RegExp]>([
  [
    "a missing design change",
    (file) => file.events.splice(designEventIndex, 1),
    /^Event \d+ (conflicts with the design|makes the design invalid)/,
  ],
  ["events out of order", (file) => file.events.reverse(), /^Event 2 is earlier/],
  [
    "a duplicate event",
    (file) => file.events.unshift(file.events[0]),
    /^Event 2 has an out-of-order sequence number: 1/,
  ],
  ["an unknown type", (file) => Object.assign(file.events[0], { type: "toString" }), /"type" is the string/],
  ["an unknown kind", (file) => Object.assign(file.question.board.nodes[0], { kind: "ufo" }), /ufo/],
  ["a newer version", (file) => Object.assign(file, { version: 3 }), /"version" is the number 3/],
  [
    "too many events",
    (file) =>
      Object.assign(file, { events: Array(maxInterviewEvents + 1).fill({ type: "end", atMs: 0, by: "a", seq: 1 }) }),
    /20001 entries/,
  ],
])("a recording with %s is rejected with the error's location", (_, corrupt, message) => {
  const file = JSON.parse(text);
  corrupt(file);
  const read = readRecording(JSON.stringify(file));
  expect(read.ok ? null : read.problem[0]).toMatchObject({ message: expect.stringMatching(message), line: 1 });
});

test("a recording with any one value replaced is either rejected or can be replayed", async () => {
  const values = [...text.matchAll(/(?<=:)(?:"[^"]*"|[\d.]+|true|false)(?=[,}])/g)];
  const other = fc.constantFrom("null", "-1", "0", '""', '"__proto__"', "[]", "{}", "1e308");
  await fc.assert(
    fc.property(fc.constantFrom(...values), other, ({ index, 0: old }, value) => {
      const read = readRecording(text.slice(0, index) + value + text.slice(index + old.length));
      expect(read.ok ? buildTimelineEntries(read.value).length : read.problem.length).toBeGreaterThan(0);
    }),
    { numRuns: bySize({ small: 10, full: 40 }), seed: 5 },
  );
});

test("the timeline shows a note at the time it refers to, and a curveball's effects last only while it's active", () => {
  const entries = buildTimelineEntries(complete);
  expect(entries.find(({ text }) => text.includes("Guessed"))?.atMs).toBe(19 * minuteMs);
  const atMs = entries.find(({ kind }) => kind === "curve ball")?.atMs ?? 0;
  const round = roundOf(complete.events);
  expect([atMs - 1, atMs, atMs + minuteMs].map((when) => effectsAt(round, when).length)).toEqual([0, 1, 0]);
});
