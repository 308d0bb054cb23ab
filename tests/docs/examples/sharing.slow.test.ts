import { describe, expect, test } from "vitest";
import { required } from "#src/core/util/required.ts";
import { analyzeRequest } from "#src/features/interview/model/evaluation/analyze-request.ts";
import { evaluateConditions } from "#src/features/interview/model/evaluation/conditions.ts";
import { adoptJourneys } from "#src/features/interview/model/evaluation/sketch/adopt-journeys.ts";
import { loadSpec } from "#src/features/interview/model/questions/question-designs.ts";
import { eventsFor, outcomesOf, recoveryOf } from "#tests/support/interview/failures.ts";
import { questionOf } from "#tests/support/interview/questions.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { readCodeBlocks, readText } from "../pages.ts";

describe("the URL shortener answers", async () => {
  const question = await questionOf("url-shortener");
  const spec = await loadSpec(question);
  const requestFor = (text: string) => ({ question, spec, design: adoptJourneys(sketchFrom(text), spec) });

  test("miss the conditions that src/features/interview/README.md lists, and then none", () => {
    const [firstMisses, secondMisses] = readCodeBlocks("src/features/interview/README.md", "text").map((text) =>
      evaluateConditions(analyzeRequest(requestFor(text)), question, spec, "mid")
        .filter(({ result }) => result.holds !== true)
        .map(({ says }) => says),
    );
    const table =
      /^\| Condition \| Why.*\n.*\n((?:\|.*\n)+)/m.exec(readText("src/features/interview/README.md"))?.[1] ?? "";
    const listed = [...table.matchAll(/^\| (.*?) \|/gm)].map(([, condition]) => condition);
    expect([firstMisses, secondMisses]).toEqual([listed, []]);
  });

  test("survive the failure in docs/interviews.md only after its repair", () => {
    const page = readText("docs/interviews.md");
    const [text = ""] = readCodeBlocks("docs/interviews.md", "text");
    const [, repair] = /To repair it, type `(.*?)`/.exec(page) ?? [];
    const request = requestFor(text);
    const quoted = eventsFor(request).find(({ curveball }) => page.includes(`"${curveball.says}"`));
    const event = required(quoted, "the failure");
    expect(outcomesOf(event)).toContain("fails");
    expect(recoveryOf(request, event).holds).toBe(false);
    expect(recoveryOf(request, event, requestFor(`${text}\n${repair}`).design).holds).toBe(true);
  });
});
