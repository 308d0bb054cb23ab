import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { realisticDesigns } from "#tests/support/realistic/realistic-designs.ts";
import { range, sampleOf } from "#tests/support/sample-size.ts";
import { type AnalyzeOptions, analyze } from "./analyze-command.ts";
import { escapeControlChars } from "./standard-streams.ts";

const folder = mkdtempSync(join(tmpdir(), "plimsoll-summary-"));
afterAll(() => rmSync(folder, { recursive: true }));

async function run(text: string, options: Partial<AnalyzeOptions> = {}, fileName = "a.line.txt"): Promise<string> {
  writeFileSync(join(folder, fileName), text);
  const printed: string[] = [];
  await analyze(join(folder, fileName), { load: 1, ...options }, (lines) => printed.push(lines));
  return escapeControlChars(printed.join("\n")).replaceAll("\u00a0", " ");
}

function expectOneScreen(output: string): void {
  const lines = output.replace(/\p{Script=Han}/gu, "..").split("\n");
  expect(lines.length).toBeLessThanOrEqual(40);
  expect(lines.filter(({ length }) => length > 120)).toEqual([]);
}

test.each(sampleOf(realisticDesigns, 9))("$id fits one screen, also if overloaded", async ({ text, fileName }) => {
  const overloaded = await run(text, { load: 50 }, fileName);
  expect(overloaded).toMatch(/^.* at 50× peak load\n\S+ of requests fail\.\n\nOverloaded +Demand +Capacity\n/);
  for (const output of [overloaded, await run(text, {}, fileName)]) {
    expectOneScreen(output);
    expect(output).toMatch(/\nJourney .*\n(.+\n)+\nBusiest components.*\n(.+\n){5}\nUse --all for /);
  }
});

test("the summary, --all, and --json give the same answer and fixes", async () => {
  const sketch = "users 60k/s -> lb -> api -> Orders DB";
  const { answer } = JSON.parse(await run(sketch, { json: true }));
  expect(answer.text).toMatch(/^64% of requests fail\. Orders DB is overloaded: it gets 60,000\/s/);
  expect(answer.fixes[0]).toMatch(/% utilization for .+, \+\$/);
  for (const all of [false, true]) {
    const output = (await run(sketch, { all })).replace(/\s+/g, " ");
    for (const text of [answer.text, ...answer.fixes]) expect(output).toContain(text);
  }
});

test.each(["x", "注", "\u001b"])("keeps the failure and counts what it omits if names repeat %j", async (char) => {
  const label = (id: string | number): string => `${id} ${char.repeat(190)}`;
  const file = JSON.stringify({
    format: "plimsoll",
    version: 1,
    name: label("Shop"),
    nodes: [
      { id: "web", kind: "client" },
      { id: "db", kind: "relational-database", name: label("DB") },
    ],
    edges: [{ id: "call", source: "web", target: "db" }],
    journeys: range(30).map((index) => ({
      id: `j${index}`,
      name: label(index),
      source: "web",
      ratePerSecond: 2500,
      quota: { requests: 10, windowMs: 1000, users: 100 },
    })),
  });
  const output = await run(file, {}, "a.json");
  expectOneScreen(output);
  expect(output).toMatch(/fail\. DB .*… is overloaded: it gets 75,000/);
  const shownWarnings = /\nWarnings\n(.+\n)+/.exec(output)?.[0].match(/^ {2}\S/gm) ?? [];
  const shownJourneys = output.match(/none set$/gm) ?? [];
  expect(Math.min(shownWarnings.length, shownJourneys.length)).toBeGreaterThan(0);
  expect(output).toContain(` ${30 - shownWarnings.length} more warnings`);
  expect(output).toContain(` ${30 - shownJourneys.length} more journeys`);
});
