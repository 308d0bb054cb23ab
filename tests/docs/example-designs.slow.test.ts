import { describe, expect, test } from "vitest";
import { analyze, readDesign } from "#src/api/api.ts";
import { required } from "#src/core/util/required.ts";
import { analyzeRequest } from "#src/features/interview/model/evaluation/analyze-request.ts";
import { evaluateConditions } from "#src/features/interview/model/evaluation/conditions.ts";
import { adoptJourneys } from "#src/features/interview/model/evaluation/sketch/adopt-journeys.ts";
import { loadSpec } from "#src/features/interview/model/questions/question-designs.ts";
import { openText } from "#src/io/text-syntax/open-text.ts";
import { eventsFor, outcomesOf, recoveryOf } from "#tests/support/interview/failures.ts";
import { questionOf } from "#tests/support/interview/questions.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { ratesByConnection, runExample } from "./example-tables.ts";
import { readCodeBlocks, readText } from "./pages.ts";

const sketchesOf = (page: string): readonly string[] => readCodeBlocks(`docs/${page}.md`, "text");

const pagesWithSketches = [
  "analysis",
  "data",
  "inference",
  "interview-review",
  "interviews",
  "journeys",
  "load-balancers",
  "machines",
  "proposals",
  "risks",
  "scaling",
  "shards-and-replicas",
  "text-syntax",
  "what-if",
];

test.each([
  ...pagesWithSketches.map((page) => [page, sketchesOf(page)] as const),
  // Each of the tutorial's blocks adds to the previous ones.
  ["getting-started", [sketchesOf("getting-started").join("\n")]] as const,
])("every sketch in docs/%s.md opens without a warning", (_, sketches) => {
  expect(sketches).not.toEqual([]);
  for (const text of sketches) expect.soft(openText("example.line.txt", text), text).toMatchObject({ notes: [] });
});

test("the frontend in docs/inference.md sends each request to one of its services", () => {
  const text = sketchesOf("inference").find((sketch) => sketch.includes("web app"));
  expect(ratesByConnection(runExample(required(text, "the example")))).toMatchObject({
    "Web app → Cart service": expect.closeTo(300),
    "Web app → Order service": expect.closeTo(300),
    "Web app → Menu service": expect.closeTo(300),
  });
});

test("an exact route skips a router that an ordinary block passes through", () => {
  const gatewayRateOf = (header: string) => {
    const example = runExample(`app -> gateway -> api\njourney Buy: ${header} { app -> api }`);
    return ratesByConnection(example)["Gateway → API"];
  };
  expect([gatewayRateOf("writes 60/s"), gatewayRateOf("from app, writes, 60/s")]).toEqual([60, 0]);
});

test("auto-sizing gives the two limits that docs/analysis.md describes", () => {
  const text = /In `(users .*?)`, Plimsoll chooses/.exec(readText("docs/analysis.md"))?.[1];
  const { loadLimit, withScaling } = analyze(readDesign(required(text, "the example")));
  expect([withScaling?.loadLimit?.node, loadLimit?.node]).toEqual(["postgresql", "api"]);
});

describe("the URL shortener answers", async () => {
  const question = await questionOf("url-shortener");
  const spec = await loadSpec(question);
  const requestFor = (text: string) => ({ question, spec, design: adoptJourneys(sketchFrom(text), spec) });

  test("miss the conditions that docs/interview-review.md lists, and then none", () => {
    const [firstMisses, secondMisses] = sketchesOf("interview-review").map((text) =>
      evaluateConditions(analyzeRequest(requestFor(text)), question, spec, "mid")
        .filter(({ result }) => result.holds !== true)
        .map(({ says }) => says),
    );
    const table = /^\| Condition \| Why.*\n.*\n((?:\|.*\n)+)/m.exec(readText("docs/interview-review.md"))?.[1] ?? "";
    const listed = [...table.matchAll(/^\| (.*?) \|/gm)].map(([, condition]) => condition);
    expect([firstMisses, secondMisses]).toEqual([listed, []]);
  });

  test("survive the failure in docs/interviews.md only after its repair", () => {
    const page = readText("docs/interviews.md");
    const [text = ""] = sketchesOf("interviews");
    const [, repair] = /To repair it, type `(.*?)`/.exec(page) ?? [];
    const request = requestFor(text);
    const quoted = eventsFor(request).find(({ curveball }) => page.includes(`"${curveball.says}"`));
    const event = required(quoted, "the failure");
    expect(outcomesOf(event)).toContain("fails");
    expect(recoveryOf(request, event).holds).toBe(false);
    expect(recoveryOf(request, event, requestFor(`${text}\n${repair}`).design).holds).toBe(true);
  });
});
