import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { edgesFrom, edgesTo } from "#src/core/design/queries.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { analyzeRequest } from "#src/features/interview/model/evaluation/analyze-request.ts";
import { matchNodes } from "#src/features/interview/model/evaluation/match-nodes.ts";
import type { Question } from "#src/features/interview/model/questions/question.ts";
import { questionEntries } from "#src/features/interview/model/questions/question-catalog.ts";
import { loadReferenceDesign, loadSpec } from "#src/features/interview/model/questions/question-designs.ts";
import { questionOf } from "#tests/support/interview/questions.ts";
import { drawSketch, sketchText } from "#tests/support/interview/sketches.ts";
import { sampleOf } from "#tests/support/sample-size.ts";

const valuesOf = ({ facts }: Question) =>
  Object.values(facts).flatMap(({ says, sets = [] }) => sets.map((values) => ({ says, ...values })));
const questions = await Promise.all(questionEntries.map(({ id }) => questionOf(id)));
const withValues = questions.filter((question) => valuesOf(question).length > 0);

const unitFactors: Record<string, number> = { " s": 1000, " minutes": 60_000, " per minute": 1 / 60, "%": 0.01 };

/** Analyzes a sketch, by default the textbook one. */
async function analyze(question: Question, text?: string) {
  const spec = await loadSpec(question);
  const design = drawSketch(text ?? sketchText(question.id, "textbook", spec), spec);
  return analyzeRequest({ design, question, spec }) ?? expect.unreachable();
}

test.each(withValues)("the facts of $id state every value that they set", (question) => {
  for (const { says, settings = {}, networkMs = [], share, fanOut } of valuesOf(question)) {
    const given = [...says.matchAll(/(\d[\d,]*(?:\.\d+)?)( s\b| minutes| per minute|%)?/g)].map(
      ([, digits = "", unit = ""]) => Number(digits.replaceAll(",", "")) * (unitFactors[unit] ?? 1),
    );
    for (const value of [Object.values(settings), networkMs, share?.fraction ?? [], fanOut?.writes ?? []].flat())
      expect(given, says).toContainEqual(expect.closeTo(Number(value), 3));
  }
});

test.each(sampleOf(withValues, 7))("the reference and the textbook sketch of $id use its facts", async (question) => {
  const [design, spec] = [await loadReferenceDesign(question), await loadSpec(question)];
  const reference = { design, sketch: analyzeRequest({ design, question, spec })?.sketch ?? null };
  const textbook = await analyze(question);
  for (const { parts, settings = {}, networkMs } of valuesOf(question)) {
    expect.soft(matchNodes(textbook, parts), parts.join()).not.toEqual([]);
    for (const subject of [reference, textbook]) {
      const nodes = matchNodes(subject, parts);
      for (const node of nodes) {
        const resolved = catalog.get(node.kind)?.resolve(node.settings) ?? {};
        for (const [key, value] of Object.entries(settings).filter(([name]) => name in resolved))
          expect.soft(resolved[key], `${node.id} ${key}`).toBe(value);
      }
      // A CDN splits the distance between two connections.
      const distancesFrom = (id: string): number[] =>
        edgesFrom(subject.design, id).flatMap(({ target, settings: call }) => {
          const rest = subject.design.nodes.get(target)?.kind === "cdn" ? distancesFrom(target) : [0];
          return rest.map((ms) => ms + Number(call?.["networkMs"] ?? 0));
        });
      if (networkMs) expect.soft(nodes.flatMap(({ id }) => distancesFrom(id))).toContain(networkMs);
    }
  }
  expect.soft(textbook.report.journeys.flatMap(({ targets }) => targets.filter(({ met }) => !met))).toEqual([]);
  expect(textbook.report.nodes.filter(({ demandUtilization }) => demandUtilization > 1).map(({ id }) => id)).toEqual(
    [],
  );
});

test("gives the other channels the notifications that don't use SMS", async () => {
  const { report } = await analyze(await questionOf("notifications"));
  const shareOf = (id: string) => (itemById(report.nodes, id)?.demandPerSecond ?? 0) / ((3 * 1e8) / 86_400);
  expect(["throttled-sms-worker", "push-worker", "email-worker"].map(shareOf)).toEqual(
    [0.1, 0.45, 0.45].map((share) => expect.closeTo(share, 2)),
  );
});

test("sends the given share of traffic to a provider if the sketch doesn't divide it", async () => {
  const analyzed = await analyze(await questionOf("notifications"));
  const [provider] = matchNodes(analyzed, ["@sms-provider"]);
  expect(itemById(analyzed.report.nodes, provider?.id)?.demandPerSecond).toBeCloseTo((0.1 * 3 * 1e8) / 86_400, -1);
});

test("adds shards instead of exceeding the given capacity of a server", async () => {
  const text = '"Users" -> load balancer -> app -> postgres (2 shards)';
  const [database] = matchNodes(await analyze(await questionOf("sharded-database"), text), ["@database"]);
  // Writes keep 2 servers busy and reads 0.8, which takes 4 at 70%.
  expect(database?.settings).toMatchObject({ capacityPerSecond: 15_000, shards: 4 });
});

test.each([
  ["fanout worker -> feed redis", 40_000],
  // Background writes to a single primary go in batches of 100.
  ["fanout worker -> feed postgres", 400],
  ["fanout worker -> feed redis: x50", 10_000],
  ["fanout worker ~> jobs queue -> timeline writer -> feed redis", 40_000],
  ["fanout worker ~> jobs queue: x200\njobs queue -> timeline writer -> feed redis", 40_000],
])("fans a post out to the given followers once, unless the sketch gives a count: %j", async (fanOut, expected) => {
  const store = fanOut.includes("feed redis") ? "feed redis" : "feed postgres";
  const text = `"Readers" -> API gateway -> feed service, post service
    feed service -> ${store}
    "Other services" -> profile service -> profiles postgres
    post service -> posts cassandra
    post service ~> post events kafka -> fanout worker -> followers cassandra
    ${fanOut}`;
  const { design, report } = await analyze(await questionOf("social-feed"), text);
  const ratesTo = (id: string) => edgesTo(design, id).map((edge) => itemById(report.edges, edge.id)?.demandPerSecond);
  expect(ratesTo(store.replace(" ", "-"))).toEqual([expect.closeTo(4000), expect.closeTo(expected)]);
  expect(ratesTo("followers-cassandra")).toEqual([expect.closeTo(200)]);
});
