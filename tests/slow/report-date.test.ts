import { expect, test } from "vitest";
import { runCli } from "#tests/support/run-cli.ts";

/** These are 26 hours apart, so at any time, at least one of their dates isn't the UTC date. */
const timeZones = ["Pacific/Kiritimati", "Etc/GMT+12"];

function printReport(timeZone: string, sourceDateEpoch = ""): string {
  const env = { ...process.env, TZ: timeZone, SOURCE_DATE_EPOCH: sourceDateEpoch };
  return runCli(["report", "-", "--out", "-"], { env, input: "web 10/s -> api" }).stdout;
}

test.each(timeZones)("a report has the local date in %s", (timeZone) => {
  // Canadian English writes dates as YYYY-MM-DD.
  const today = (): string => new Date().toLocaleDateString("en-CA", { timeZone });
  const startDate = today();
  const [date] = /\d{4}-\d\d-\d\d/.exec(printReport(timeZone)) ?? [];
  expect([startDate, today()]).toContain(date);
});

test("SOURCE_DATE_EPOCH gives the UTC date in any time zone", () => {
  const seconds = Date.parse("2026-12-22T23:00:00Z") / 1000;
  expect(printReport("Pacific/Kiritimati", String(seconds))).toContain("2026-12-22");
});
