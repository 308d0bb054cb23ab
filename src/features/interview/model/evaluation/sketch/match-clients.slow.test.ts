import { expect, test } from "vitest";
import { nodeNames } from "#src/core/design/names.ts";
import { openText } from "#src/io/text-syntax/open-text.ts";
import { questionOf } from "#tests/support/interview/questions.ts";
import { loadSpec } from "../../questions/question-designs.ts";
import { analyzeRequest } from "../analyze-request.ts";
import { readingOf } from "../analyzed-design.ts";
import { evaluateConditions } from "../conditions.ts";
import { adoptJourneys } from "./adopt-journeys.ts";

const question = await questionOf("metrics-alerting");
const spec = await loadSpec(question);
const collection = "Hosts (client) -> Collector -> Metrics DB (time series)";
const dashboards = "Dashboard viewers (client) -> Query API -> Metrics DB";
const rules = "Rule evaluator (scheduler) -> Query API, PagerDuty";

function judge(...lines: string[]) {
  const read = openText("sketch.line.txt", lines.join("\n"));
  if (read?.ok !== true) throw new Error(JSON.stringify(read));
  const design = adoptJourneys(read.value, spec);
  const analyzed = analyzeRequest({ design, question, spec });
  const starts = readingOf(analyzed).paths.map(({ journey, nodes }) => [journey, nodeNames(design, nodes.slice(0, 2))]);
  const results = evaluateConditions(analyzed, question, spec).map(({ id, result }) => [id, result.holds]);
  return { starts: Object.fromEntries(starts), results: Object.fromEntries(results) };
}

test.each([
  [collection, dashboards, rules],
  [rules, dashboards, collection],
])("matches a client by its journey's name, and starts a scheduled job from the timer (%#)", (...lines) => {
  expect(judge(...lines).starts).toEqual({
    scrape: ["Hosts", "Collector"],
    rules: ["Rule scheduler", "Rule evaluator"],
    dashboard: ["Dashboard viewers", "Query API"],
  });
});

test("a journey without a route leaves only its own conditions unassessed", () => {
  expect(judge(collection, dashboards).results).toMatchObject({
    "one-machine-store-fails": true,
    "answered-scrape": true,
    "answered-dashboard": true,
    "99-100-checks-take": null,
  });
});
