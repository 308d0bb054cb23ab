import { describe, expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { checkSavedQuestion } from "#src/analysis/compile/check-saved-question.ts";
import { needsLayout } from "#src/core/design/queries.ts";
import type { AnswerMark } from "#src/core/results/what-if-answer.ts";
import { findById, idsOf, maxBy } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import { sampleOf } from "#tests/support/sample-size.ts";
import { buildLessonDesign } from "./build-lesson-design.ts";
import type { Lesson } from "./lesson.ts";
import { lessons } from "./lessons.ts";
import { type LessonRun, runLesson } from "./run-lesson.ts";

/** The fix that each lesson's explanations call right. Only the tests know it. */
const rightFixes: Readonly<Record<string, string>> = {
  "load-balancing": "Weight the servers 4:4:1",
  caching: "Give the cache 12 GB",
  "cache-stampedes": "Coalesce concurrent misses",
  replicas: "Read from the primary after a save",
  sharding: "Cache posts for 5 seconds",
  queues: "Use 16 partitions",
  "rate-limiting": "Limit the partner to 200 req/s",
  indexing: "Index (customer_id, created_at)",
  "connection-pooling": "Raise each pool to 20 connections",
  "circuit-breakers": "Add a circuit breaker",
  "consistent-hashing": "Use 200 virtual nodes each",
  quorums: "Use W = 2 and R = 2",
};

const rightIndexOf = ({ id, fixes }: Lesson): number => fixes.findIndex(({ title }) => title === rightFixes[id]);

test("every lesson keeps the ID in its route", () => {
  expect(idsOf(lessons)).toEqual(Object.keys(rightFixes));
});

describe.each(lessons)("$id", (lesson) => {
  test("the design fails, and only the right fix meets the goal", () => {
    expect(runLesson({ lesson, fix: null }).meetsGoal).toBe(false);
    const working = lesson.fixes.filter((fix) => runLesson({ lesson, fix }).meetsGoal);
    expect(working.map(({ title }) => title)).toEqual([rightFixes[lesson.id]]);
  });

  test("each fix changes the design, which is laid out and has a valid scenario", () => {
    const before = buildLessonDesign(lesson, null);
    expect(before.nodes.size).toBeGreaterThanOrEqual(3);
    expect(before.nodes.size).toBeLessThanOrEqual(7);
    for (const fix of lesson.fixes) {
      const after = buildLessonDesign(lesson, fix);
      expect({ ...after, name: "" }, fix.title).not.toEqual({ ...before, name: "" });
      expect(needsLayout(after)).toBe(false);
      const problems = [...after.scenarios.values()].map((scenario) => checkSavedQuestion(after, catalog, scenario));
      expect(problems).toEqual(lesson.event?.type === "scenario" ? [null] : []);
    }
  });
});

const simulated = lessons.filter(({ event }) => event?.type === "simulation");
const otherSeeds = sampleOf([2, 3, 4, 5, 6, 7, 8, 9, 10, 11], 3);

test.each(simulated)("$id misses or meets its limit by a wide margin with any seed", (lesson) => {
  const limit = lesson.metrics[0]?.atMost ?? Number.NaN;
  for (const seed of otherSeeds) {
    for (const fix of [null, ...lesson.fixes]) {
      const value = runLesson({ lesson, fix, seed }).metrics[0]?.value;
      if (fix?.title === rightFixes[lesson.id]) expect(value).toBeLessThan(limit / 1.5);
      else expect(value, `${fix?.title}, seed ${seed}`).toBeGreaterThan(limit * 2);
    }
  }
});

test("neither position nor length gives the right fix away", () => {
  const byPosition = Map.groupBy(lessons, rightIndexOf);
  expect([0, 1, 2].map((index) => byPosition.get(index)?.length)).toEqual([4, 4, 4]);
  const longestIsRight = lessons.filter(
    ({ id, fixes }) => maxBy(fixes, ({ title }) => title.length)?.title === rightFixes[id],
  );
  expect(longestIsRight.length).toBeLessThanOrEqual(lessons.length / 3);
});

test("a data store that serves stale reads is marked until a fix makes them current", () => {
  for (const lesson of lessons.filter(({ id }) => id === "replicas" || id === "quorums")) {
    const causes = [null, lesson.fixes[rightIndexOf(lesson)] ?? null].map((fix) =>
      runLesson({ lesson, fix }).marks.filter(({ label }) => label.includes("Stale")),
    );
    expect(causes.map(({ length }) => length)).toEqual([1, 0]);
  }
});

test("a full pool and a limiter that rejects requests are marked as such", () => {
  const labelsOf = (id: string, fixIndex: number): readonly string[] =>
    runOf(id, fixIndex).marks.flatMap(({ role, label }) => (role === null ? [] : label));
  expect(labelsOf("connection-pooling", 0)).toEqual(["Out of connections"]);
  expect(labelsOf("connection-pooling", 2)).toEqual([]);
  // It lets through 200 of the partner's 2,000 req/s.
  expect(labelsOf("rate-limiting", 2)).toEqual(["Rejects 90%"]);
});

function runOf(id: string, fixIndex?: number): LessonRun {
  const lesson = required(findById(lessons, id), id);
  return runLesson({ lesson, fix: fixIndex === undefined ? null : required(lesson.fixes[fixIndex], "fix") });
}

const markOf = ({ marks }: LessonRun, id: string): AnswerMark | undefined => marks.find(({ node }) => node === id);

test.each([undefined, 0, 2])("the worst moment of a stampede overloads the database, with fix %s", (fixIndex) => {
  const { metrics, worstMoment } = runOf("cache-stampedes", fixIndex);
  const database = worstMoment?.live.nodes.get("database");
  expect(database).toMatchObject({ state: "overloaded", arrivalsPerSecond: metrics[1]?.value });
});

test("a database behind a full pool shows only the queries that reach it", () => {
  const run = runOf("connection-pooling");
  const [failed = 0, , rate, utilization] = run.metrics.map(({ value }) => value);
  expect(rate).toBeCloseTo(1000 * (1 - failed));
  expect(markOf(run, "database")).toMatchObject({ ratePerSecond: rate, utilization });
});

test("marks show idle consumers, a slowdown, and a replica's reads", () => {
  expect(markOf(runOf("queues", 1), "consumer")?.label).toBe("4 overloaded, 12 idle");
  expect(markOf(runOf("circuit-breakers"), "recommendations")?.label).toBe("500× slower");
  expect(markOf(runOf("replicas"), "replicas")?.ratePerSecond).toBeCloseTo(6100);
});

test("the viral post gets half of the reads, and a cache leaves the shards only its computed misses", () => {
  const evenShare = 4500 / 3;
  expect(runOf("sharding").metrics[1]?.value).toBeCloseTo((4500 + evenShare) / 4000);
  const cached = runOf("sharding", 0);
  expect(cached.design.nodes.get("cache")?.settings).not.toHaveProperty("hitRatio");
  // At this skew, about 500 posts are read in any 5 seconds, so about 1% of the reads miss.
  expect(cached.metrics[1]?.value).toBeGreaterThan(0.005);
  expect(cached.metrics[1]?.value).toBeLessThan(0.03);
});

test("a setting that the text syntax can't read is an error", () => {
  const [lesson] = lessons;
  const fix = { title: "Retry", edit: "Balancer -> Server 1: retry a lot", why: "" };
  expect(() => lesson && buildLessonDesign(lesson, fix)).toThrow(/sets nothing/);
});
