import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Design } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { bySize, range } from "#tests/support/sample-size.ts";
import { openFiles } from "../open-file.ts";
import { writeTextSyntax } from "../text-syntax/write-text-syntax.ts";
import { parseSchedule } from "./parse-schedule.ts";

const runsPerYear = (text: string) => (parseSchedule(text) ?? Number.NaN) * 365.25 * 86_400;

test("matches a count over the calendar's 28-year cycle", async () => {
  const dates = range(28 * 365.25).map((day) => new Date(Date.UTC(2001, 0, 1 + day)));
  const field = (min: number, max: number) => {
    const value = fc.integer({ min, max });
    const spans = fc.array(fc.tuple(value, value, fc.integer({ min: 1, max: 9 })), { maxLength: 2 });
    return spans.map((list) => {
      const items = list.map(([a, b, step]) => [Math.min(a, b), Math.max(a, b), step] as const);
      return {
        text: items.map(([a, b, step]) => `${a}-${b}/${step}`).join() || "*",
        has: (n: number) =>
          items.length === 0 || items.some(([a, b, step]) => n >= a && n <= b && (n - a) % step === 0),
      };
    });
  };
  await fc.assert(
    fc.property(fc.tuple(field(0, 59), field(0, 23), field(1, 31), field(1, 12), field(0, 6)), (fields) => {
      const [minute, hour, day, month, weekday] = fields;
      const days = dates.filter((date) => {
        const [a, b] = [day.has(date.getUTCDate()), weekday.has(date.getUTCDay())];
        return month.has(date.getUTCMonth() + 1) && (day.text === "*" || weekday.text === "*" ? a && b : a || b);
      });
      const runs = days.length * range(60).filter(minute.has).length * range(24).filter(hour.has).length;
      expect(28 * runsPerYear(fields.map(({ text }) => text).join(" "))).toBeCloseTo(runs, 5);
    }),
    { seed: 54, numRuns: bySize({ small: 25, full: 100 }) },
  );
});

test.each([
  ["@daily", 365.25],
  ["@monthly", 12],
  ["rate(12 hours)", 730.5],
  ["*/45 0 1 JAN,jul *", 4],
  ["0 0 * * 0,7", 365.25 / 7],
  ["cron(0/15 8 ? * MON-FRI *)", (4 * 5 * 365.25) / 7],
  ["cron(0 8 ? * 6#3 *)", 12],
  ["cron(0 8 L * ? *)", 12],
  ["0 0 30 2 *", 0],
])("%s runs %d times a year", (text, runs) => expect(runsPerYear(text)).toBeCloseTo(runs, 8));

test.each([
  "",
  "@reboot",
  "rate(0 days)",
  "*/0 * * * *",
  "60 * * * *",
  "x * * * *",
  "* * * * * *",
  "cron(0 0 1 1 ? 2030)",
])("rejects '%s'", (text) => expect(parseSchedule(text)).toBeNull());

function open(schedule: string, options: { ratePerSecond?: number; current?: Design }): Design {
  const pod = (env: string) =>
    `template: {metadata: {labels: {app: ${env ? "job" : "api"}}}, spec: {containers: [{name: a, image: acme/a, env: [${env}]}]}}`;
  const text = [
    `apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: api}\nspec: {${pod("")}}`,
    "apiVersion: v1\nkind: Service\nmetadata: {name: api}\nspec: {type: LoadBalancer, selector: {app: api}, ports: [{port: 80}]}",
    `apiVersion: batch/v1\nkind: CronJob\nmetadata: {name: bill}\nspec: {schedule: ${schedule}, jobTemplate: {spec: {${pod('{name: API_URL, value: "http://api"}')}}}}`,
  ].join("\n---\n");
  const read = (path: string, content: string, extra = {}) => {
    const opened = openFiles([{ path, bytes: Buffer.from(content) }], extra);
    return opened.ok ? opened.value.design : expect.unreachable(JSON.stringify(opened));
  };
  return read("a.plimsoll.json", printDesignFile(read("app.yaml", text, options)));
}

test("a CronJob adds to the typed rate, and updates keep one journey and the user's edits", () => {
  const ratesOf = ({ journeys }: Design) =>
    ["users", "bill"].map((id) =>
      sumBy([...journeys.values()], (each) => (each.source === id && each.ratePerSecond) || 0),
    );
  expect(open('"@hourly"', {}).journeys.size).toBe(0);
  const current = open('"@hourly"', { ratePerSecond: 100 });
  expect(ratesOf(current)).toEqual([100, expect.closeTo(1 / 3600, 15)]);
  expect(open('"@hourly"', { current }).journeys).toEqual(current.journeys);
  expect(ratesOf(open('"* * * * *"', { current, ratePerSecond: 200 }))).toEqual([200, expect.closeTo(1 / 60, 15)]);
  expect(ratesOf(open('"@hourly", suspend: true', { current }))).toEqual([100, 0]);
  const journeys = new Map(current.journeys);
  journeys.set("bill-runs", { ...(journeys.get("bill-runs") ?? expect.unreachable()), ratePerSecond: 5 });
  expect(ratesOf(open('"@daily"', { current: { ...current, journeys } }))).toEqual([100, 5]);
  journeys.delete("bill-runs");
  expect(ratesOf(open('"@daily"', { current: { ...current, journeys } }))).toEqual([100, 0]);
});

test.each([
  ['"*/15 * * * *"', " 4/h"],
  ['"@daily"', " 1/day"],
  ['"0 9 * * 1-5"', " 5/week"],
])("the schedule %s reads as%s in the text syntax", (schedule, text) =>
  expect(writeTextSyntax(open(schedule, { ratePerSecond: 100 }))).toContain(text),
);
