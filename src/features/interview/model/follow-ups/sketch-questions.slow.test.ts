import { expect, test } from "vitest";
import { appendDrawing, confirmAllPaths, startCurrentRecording } from "#tests/support/interview/confirm.ts";
import { withSettings } from "#tests/support/interview/interview.ts";
import { confirmationsOf } from "../evaluation/confirmations.ts";
import { type Recording, specOf } from "../recording/recording.ts";
import { lastDesign } from "../recording/replay.ts";
import { type FollowUpQuestion, preparedProbeId, probeIdOf } from "../round/follow-up-question.ts";
import { roundOf } from "../round/interview-round.ts";
import { generatePrompts, type InterviewPrompts } from "./generate-prompts.ts";
import { sizesToEstimate } from "./instance-counts.ts";
import { nextQuestions } from "./next-question.ts";

const drawn = appendDrawing(
  await startCurrentRecording("chat"),
  `"Mobile and desktop apps" -> load balancer -> chat server, history service
chat server -> redis pub/sub, messages cassandra, presence redis
redis pub/sub -> chat server
chat server ~> push queue -> notification worker -> APNs / FCM
history service -> messages cassandra`,
);
const confirmed = confirmAllPaths(drawn);

function promptsFor(recording: Recording, design = lastDesign(recording)): InterviewPrompts {
  const confirmations = confirmationsOf(recording, design);
  return generatePrompts({ design, question: recording.question, spec: specOf(recording), confirmations });
}

const prompts = promptsFor(confirmed);
const followUps = prompts.questions.map(({ followUp }) => followUp);
const preparedIds = followUps.filter((question) => probeIdOf(question) === preparedProbeId).map(({ id }) => id);

function followUpById(id: string): FollowUpQuestion {
  const found = followUps.find((followUp) => followUp.id === id);
  if (found === undefined) throw new Error(`No question ${id} among ${followUps.map((one) => one.id).join(", ")}`);
  return found;
}

test("offers only prepared questions, and says why, if a path is unconfirmed or the diagram has an error", () => {
  const broken = withSettings(lastDesign(confirmed), "chat-server", { instances: -1 });
  for (const [{ questions, curveballs, blocker }, reason] of [
    [promptsFor(drawn), /^Confirm the routes of "/],
    [promptsFor(confirmed, broken), /^Fix the error in the diagram first\. \S/],
  ] as const) {
    expect([questions.map(({ followUp }) => followUp.id), curveballs]).toEqual([preparedIds, []]);
    expect(blocker).toMatch(reason);
  }
  expect([preparedIds.length > 0, prompts.curveballs.length > 0, prompts.blocker]).toEqual([true, true, undefined]);
});

test("asks nothing about a sketch that depends on sizes that the candidate didn't choose", () => {
  const probeIds = followUps.map(probeIdOf);
  for (const id of ["fills-first", "double-cost", "worst-minutes", "one-more-shard"])
    expect(probeIds).not.toContain(id);
});

test("doesn't take a presence store for a read cache", () => {
  expect(followUps.filter(({ text }) => /hit ratio/.test(text) && /presence/i.test(text))).toEqual([]);
});

test("an instance count gives the capacity, and is computed from the journeys that use the component", () => {
  const { text, worked, answer } = followUpById("instances history-service");
  expect(text.replace(/\s/gu, " ")).toBe(
    "One instance of History service handles 2,000 req/s. How many instances do you need at peak load to stay below 70% utilization and survive one failure?",
  );
  expect(worked).toMatch(/^History service receives 4,630\sreq\/s from "[^"]+"\.\n.* = 2\.3\d /u);
  expect(answer).toEqual({ type: "number", value: 4, unit: "count", factor: 2 });
});

/** Draws a link shortener, which gets 34,722 reads and 3,472 writes per second. */
async function promptsWithStore(store: string) {
  const started = await startCurrentRecording("url-shortener");
  const text = `"${lastDesign(started).nodes.get("browsers")?.name}" -> lb -> api service -> redis\napi service -> ${store}`;
  const { questions } = promptsFor(confirmAllPaths(appendDrawing(started, text)));
  return new Map(questions.map(({ followUp }) => [followUp.id, followUp]));
}

test("a database's rate includes its replicas' reads", async () => {
  const byId = await promptsWithStore("postgres with 2 read replicas");
  expect(byId.get("rate-at postgresql")).toMatchObject({
    text: expect.stringMatching(/hit ratio of 80%.* PostgreSQL and its replicas/),
    answer: { value: expect.closeTo(0.2 * 34_722 + 3472) },
  });
});

test("gives the rates that depend on background work, instead of asking for them", async () => {
  const queued = "postgres\napi service ~> kafka ->";
  const byId = await promptsWithStore(`${queued} click worker -> postgres`);
  expect(byId.get("instances click-worker")?.text).toMatch(/^Click worker receives 34,700/);
  const small = await promptsWithStore(`${queued} click worker\nclick worker -> postgres: batch=1000`);
  expect(["instances click-worker", "rate-at postgresql"].map((id) => small.has(id))).toEqual([true, false]);
});

test("estimates only the largest components, one per count", () => {
  const size = (node: string, ratePerSecond: number, instances: number) => ({
    node,
    ratePerSecond,
    instances,
    capacityPerInstance: 1000,
  });
  const sizes = [size("small", 100, 2), size("a", 7000, 11), size("b", 14_000, 21)];
  expect(sizesToEstimate(sizes).map(({ node }) => node)).toEqual(["b", "a"]);
  expect(sizesToEstimate([...sizes, size("c", 3500, 6), size("d", 2100, 4)])).toHaveLength(3);
});

test("asks questions with a computed answer before prepared ones", () => {
  const order = nextQuestions(prompts, roundOf(confirmed.events), "senior").map(({ id }) => id);
  expect(order.slice(1).slice(-preparedIds.length)).toEqual(preparedIds);
});
