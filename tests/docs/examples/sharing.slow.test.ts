import { describe, expect, test } from "vitest";
import { analyze, compare, readDesign } from "#src/api/api.ts";
import { required } from "#src/core/util/required.ts";
import { adoptJourneys } from "#src/features/interview/model/evaluation/sketch/adopt-journeys.ts";
import { loadSpec } from "#src/features/interview/model/questions/question-designs.ts";
import { eventsFor, outcomesOf, recoveryOf } from "#tests/support/interview/failures.ts";
import { questionOf } from "#tests/support/interview/questions.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { readCodeBlocks, readText } from "../pages.ts";

test("the design in docs/interviews.md survives the quoted failure only after its repair", async () => {
  const guide = "docs/interviews.md";
  const question = await questionOf("url-shortener");
  const spec = await loadSpec(question);
  const designOf = (lines: readonly string[]) => adoptJourneys(sketchFrom(lines.join("\n")), spec);
  const blocks = readCodeBlocks(guide, "text");
  const request = { question, spec, design: designOf(blocks.slice(0, -1)) };
  const quoted = eventsFor(request).find(({ curveball }) => readText(guide).includes(`"${curveball.says}"`));
  const event = required(quoted, "the failure");
  expect(outcomesOf(event)).toContain("fails");
  expect(recoveryOf(request, event).holds).toBe(false);
  expect(recoveryOf(request, event, designOf(blocks)).holds).toBe(true);
});

test("the risk that docs/sharing.md quotes is new with the cache, at three times the peak load", () => {
  const guide = "docs/sharing.md";
  const [shop = ""] = readCodeBlocks(guide, "text");
  const [, risk] = /table, such as "(.*?)"/.exec(readText(guide)) ?? [];
  const { markdown } = compare(readDesign(shop), readDesign(`${shop}\nshop api -> redis`), { load: 3 });
  expect(markdown).toMatch(new RegExp(`New risk.* ${risk}`));
});

describe("the shop in docs/automation.md", () => {
  const guide = "docs/automation.md";
  const [shop = ""] = readCodeBlocks(guide, "text");
  const [answer, comparison] = readCodeBlocks(guide, "console");
  const withPlainSpaces = (text: string): string => text.replace(/\s/g, " ");

  test("gets the quoted answer", () => {
    expect(withPlainSpaces(JSON.stringify(analyze(readDesign(shop)).answer))).toContain(answer);
  });

  test("regresses with one instance", () => {
    const { isRegression, markdown } = compare(readDesign(shop), readDesign(shop.replace("x6", "x1")));
    expect(isRegression).toBe(true);
    expect(withPlainSpaces(markdown)).toContain(comparison);
  });
});
