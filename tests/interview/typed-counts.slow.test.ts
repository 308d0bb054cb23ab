import { expect, test } from "vitest";
import { required } from "#src/core/util/required.ts";
import { prepareCurveballs } from "#src/features/interview/model/curveballs/prepare-curveballs.ts";
import { analyzeRequest } from "#src/features/interview/model/evaluation/analyze-request.ts";
import { evaluateConditions } from "#src/features/interview/model/evaluation/conditions.ts";
import { evaluationHeadline } from "#src/features/interview/model/evaluation/evaluate-design.ts";
import { loadSpec } from "#src/features/interview/model/questions/question-designs.ts";
import { questionOf } from "#tests/support/interview/questions.ts";
import { drawSketch } from "#tests/support/interview/sketches.ts";

const question = await questionOf("social-feed");
const spec = await loadSpec(question);

function analyze(posts: string) {
  const design = drawSketch(
    `Readers -> API gateway -> Feed service x12 -> Feed cache x3
    API gateway -> Post service x3 -> ${posts}
    Post service -> Post events kafka -> Fanout worker -> Feed cache
    Feed service -> Post cache x3
    Feed service -> Posts postgres
    Feed service -> Ranking service x1
    Feed service -> Profile service x10 -> Profile cache x3
    Profile service -> Profile postgres x1
    "Other services" -> Profile service`,
    spec,
  );
  const analyzed = required(analyzeRequest({ design, question, spec }), "analysis");
  const conditions = evaluateConditions(analyzed, question, spec, "senior");
  const resultOf = (id: string) => conditions.find((condition) => condition.id === id)?.result;
  return { analyzed, conditions, resultOf, failures: prepareCurveballs(analyzed, { design, question, spec }) };
}

const { analyzed, conditions, resultOf, failures } = analyze("Posts postgres with a standby");
const failureOf = (id: string) => failures.find(({ curveball }) => curveball.id === id);

test("a typed single database is a single point of failure, despite its cache and another database's standby", () => {
  expect(resultOf("any-one-profile")).toMatchObject({ holds: false, cause: "outage profile-postgres" });
});

test("the verdict on load names a typed single instance that's too small, and the count that it needs", () => {
  expect(evaluationHeadline(analyzed)).toContain("only with more capacity for Ranking service");
  expect(resultOf("in-time")?.found).toMatch(/Ranking service gets 4,000.req\/s.* 2,000.req\/s\. It needs 4 instances/);
  expect(resultOf("any-one-feed")?.advice).toContain("Run 4 instances of Ranking service");
});

test("the title of the condition on load says that it assumes a resize", () => {
  expect(conditions.find(({ id }) => id === "in-time")).toMatchObject({
    says: "After resizing Ranking service, no component is overloaded, and every latency SLO is met",
    result: { holds: true },
  });
});

test("the condition and the failure agree on the feeds that fail without the profile database", () => {
  expect(resultOf("store-profiles-lost-feeds")?.found).toContain("80% of “Open the feed” requests still succeed");
  expect(failureOf("profiles-down")?.prediction?.worked).toContain("20% of “Open the feed” requests fail");
});

test("a missing timeout points at the services that call each other", () => {
  expect(resultOf("slow-service-cut-off")?.at.toSorted()).toEqual([
    "feed-service",
    "profile-service",
    "ranking-service",
  ]);
});

test("a failure says whether the design already handles it", () => {
  expect([failureOf("fan-out-down")?.isHandled, failureOf("cache-down")?.isHandled]).toEqual([true, false]);
});

test("a database with only a count isn't credited with a standby, and its failure says that it's sharded", () => {
  const sharded = analyze("Posts postgres x3");
  expect(sharded.resultOf("any-one-post")).toMatchObject({ holds: null, at: ["posts-postgres"] });
  const texts = sharded.failures.map(({ prediction }) => prediction?.text);
  expect(texts.join("\n")).toContain("one instance of Posts Postgres goes down. Its instances are modeled as shards");
});
