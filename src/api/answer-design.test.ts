import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { solve } from "#tests/support/solved-state.ts";
import { analyze, readDesign, simulate, whatIf } from "./api.ts";
import { unwrapOrThrow } from "./design-error.ts";
import { parseQuestion } from "./parse-question.ts";
import type { WhatIfOptions } from "./types.ts";

const shopFile = readFileSync("tests/stored-designs/v1-with-questions.plimsoll.json", "utf8");
const shop = readDesign(shopFile);

test("a spike adds its totals and an answer to the unchanged outage list", () => {
  const { spike, answer, ...outages } = whatIf(shop, { spike: 4, for: "1h 30m", load: 0.5 });
  expect(outages).toEqual(whatIf(shop, { load: 0.5 }));
  expect(spike?.requests).toBeCloseTo(500 * 0.5 * 4 * 5400, 0);
  expect(answer).toMatchObject({ title: "Traffic spikes 4× for 90\u00a0min", impact: spike });
  const scenarios = outages.consequences.filter(({ loss }) => loss.scope === "scenario");
  expect(scenarios.map(({ loss }) => loss.target)).toEqual(["sale", "outage"]);
});

test("a saved scenario has the same answer as its options", () => {
  const saved = whatIf(shop, { question: "OUTAGE", first: 1 });
  expect(saved).toEqual(whatIf(shop, { down: "orders db", for: "10m", first: 1 }));
  expect(saved.answer?.impact?.failedRequests).toBeCloseTo(500 * 600, 0);
  expect(saved).not.toHaveProperty("spike");
});

test("a spike combines with failures", () => {
  const options = { spike: 2, down: ["API=2", "e2"], slow: "db=3x", for: "90s", first: 1 };
  const question = parseQuestion(solve(unwrapOrThrow(readDesignFile(shopFile, kindDirectory))), options);
  const effects = [
    { type: "traffic", amount: 2 },
    { type: "down", target: "api", amount: 2 },
    { type: "partition", target: "e2" },
    { type: "slow", target: "db", amount: 3 },
  ];
  expect(question).toMatchObject({ type: "failure", effects });
  expect(whatIf(shop, options).spike?.durationMs).toBe(90_000);
});

test("a swap accepts names in any letter case", () => {
  const { answer } = whatIf(shop, { swap: "ORDERS DB=mysql", first: 1 });
  expect(answer).toMatchObject({ title: "Swap Orders DB to MySQL", question: { type: "swap" } });
});

test.each<[WhatIfOptions, string]>([
  [{ spike: 0 }, "spike: is 0"],
  [{ spike: 2, for: "30" }, "with a unit"],
  [{ spike: 2, for: "-1h" }, 'for: is "-1h"'],
  [{ for: "1h" }, "applies only to a spike or a failure"],
  [{ spike: 2, swap: "db=MySQL" }, 'swap: can\'t be combined with "spike"'],
  [{ combinations: true, question: "sale" }, "one what-if scenario at a time"],
  [{ swap: "db" }, "COMPONENT=PRODUCT"],
  [{ swap: "orders=MySQL" }, 'such as "Orders DB"'],
  [{ down: "users" }, '"users" isn\'t a valid target'],
  [{ down: "api=4" }, "an instance count from 1 to 3"],
  [{ down: "e1=1" }, "no instance count"],
  [{ down: ["api", "Shop API=1"] }, "repeats a target"],
  [{ slow: "api=0.5" }, "a factor above 1"],
  [{ question: "flash" }, 'such as "Flash sale"'],
  [{ question: "Flash sale", scenario: "sale" }, "would apply twice"],
])("rejects %j", (options, message) => {
  expect(() => whatIf(shop, options)).toThrow(message);
});

test("a question without effects can't be applied as a scenario", async () => {
  expect(() => analyze(shop, { scenario: "mysql" })).toThrow("what-if --question mysql");
  await expect(simulate(shop, { scenario: "pairs" })).rejects.toThrow("what-if --question pairs");
});
