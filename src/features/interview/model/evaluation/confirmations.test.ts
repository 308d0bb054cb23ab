import { expect, test } from "vitest";
import type { Design } from "#src/core/design/document.ts";
import { findById } from "#src/core/util/collections.ts";
import { appendDrawing, confirmAllPaths, startCurrentRecording } from "#tests/support/interview/confirm.ts";
import { withSettings } from "#tests/support/interview/interview.ts";
import { appendSteps } from "#tests/support/interview/recording.ts";
import { readRecording } from "../reading/read-recording.ts";
import { printRecording, type Recording, specOf } from "../recording/recording.ts";
import { createReplay, lastDesign } from "../recording/replay.ts";
import { endTimeOf, roundOf } from "../round/interview-round.ts";
import { joinRoute, leaveRoute } from "../routes/correct-route.ts";
import { findOffRoute } from "../routes/off-route.ts";
import { analyzeRecording } from "./analyze-recording.ts";
import { analyzeRequest } from "./analyze-request.ts";
import { readingOf } from "./analyzed-design.ts";
import { applySpec } from "./apply-spec.ts";
import { confirmationsOf, confirmPathEvent, describeCorrections, listPaths } from "./confirmations.ts";
import { adoptJourneys } from "./sketch/adopt-journeys.ts";

const started = await startCurrentRecording();
const linkStore = { id: "link-store", name: "link store", types: ["database"] } as const;
const empty = { ...started, question: { ...started.question, roles: [linkStore] } };
const drawn = appendDrawing(
  empty,
  "Browsers -> gateway -> redirect service, shorten service\nredirect service -> redis, postgres\nshorten service -> postgres",
);
const confirmed = confirmAllPaths(drawn);
/** Confirms a route without storing it. */
const unstored = appendSteps(
  drawn,
  ...["redirect", "shorten"].map((journey) => {
    const { route: _route, ...event } = confirmPathEvent(lastDesign(drawn), journey);
    return event;
  }),
);

const pathsOf = (recording: Recording, design: Design = lastDesign(recording)) =>
  listPaths(recording, design, roundOf(recording.events));
const statusesOf = (recording: Recording, design?: Design) =>
  Object.fromEntries(pathsOf(recording, design).map(({ journey, status }) => [journey, status]));
const confirmationsFor = (recording: Recording) => confirmationsOf(recording, lastDesign(recording));

test("a journey has no path until it gets past the routers, and a path isn't confirmed by being drawn", () => {
  expect(statusesOf(appendDrawing(empty, "Browsers -> lb"))).toEqual({ redirect: "missing", shorten: "missing" });
  expect(statusesOf(drawn)).toEqual({ redirect: "unconfirmed", shorten: "unconfirmed" });
  expect(confirmationsFor(drawn)?.journeys).toEqual([]);
  expect(confirmationsFor(confirmed)?.journeys).toEqual(["redirect", "shorten"]);
});

test("a journey without a path is evaluated, so that it fails", () => {
  expect(confirmationsFor(empty)?.journeys).toEqual(["redirect", "shorten"]);
});

test("without stored routes, an edit asks again only for those that it changes, and undoing it restores them", () => {
  const edited = appendDrawing(unstored, "redirect service ~> clicks kafka");
  expect(statusesOf(edited)).toEqual({ redirect: "changed", shorten: "confirmed" });
  expect(statusesOf(edited, lastDesign(confirmed))).toEqual(statusesOf(confirmed));
  expect(statusesOf(confirmed, withSettings(lastDesign(confirmed), "redirect-service", { instances: 1 }))).toEqual({
    redirect: "confirmed",
    shorten: "confirmed",
  });
});

test("shard and replica settings don't change a path", () => {
  const settings = { shards: 16, replicasPerShard: 2, readFrom: "replicas" };
  const replicated = withSettings(lastDesign(confirmed), "postgresql", settings);
  expect(statusesOf(confirmed, replicated)).toEqual({ redirect: "confirmed", shorten: "confirmed" });
});

test("no path is confirmed while the diagram has an error", () => {
  const broken = withSettings(lastDesign(confirmed), "redirect-service", { instances: -1 });
  expect(statusesOf(confirmed, broken)).toEqual({ redirect: "invalid", shorten: "invalid" });
  expect(confirmationsOf(confirmed, broken)?.journeys).toEqual([]);
});

test("a repair question starts with its paths confirmed", async () => {
  const statuses = Object.values(statusesOf(await startCurrentRecording("retry-storm")));
  expect(new Set(statuses)).toEqual(new Set(["confirmed"]));
});

test("every guess counts as confirmed if the recording assumes its routes", () => {
  const assumed = { ...drawn, assumesRoutes: true };
  expect(confirmationsFor(assumed)).toBeUndefined();
  expect(statusesOf(assumed)).toEqual({ redirect: "confirmed", shorten: "confirmed" });
});

test("routes need no confirmation once a person has led the interview, and answers still apply", () => {
  const led = appendSteps(drawn, { type: "lead", isLed: true }, { type: "lead", isLed: false });
  expect(statusesOf(led)).toEqual({ redirect: "confirmed", shorten: "confirmed" });
  const rate = { type: "rate", edge: "call", fraction: 0.1 } as const;
  expect(confirmationsFor(appendSteps(led, rate))).toMatchObject({ journeys: ["redirect", "shorten"], rates: [rate] });
});

test("a role needs confirmation again if its component is deleted, or if another that could fill it is drawn", () => {
  const among = [...lastDesign(confirmed).nodes.keys()];
  const answer = (nodes: readonly string[]) =>
    appendSteps(confirmed, { type: "role", role: "link-store", nodes, among });
  expect(confirmationsFor(answer(["postgresql"]))?.roles).toEqual({ "link-store": ["postgresql"] });
  expect(confirmationsOf(answer(["postgresql"]), empty.start)?.roles).toEqual({});
  expect(confirmationsFor(answer([]))?.roles).toEqual({ "link-store": [] });
  expect(confirmationsFor(appendDrawing(answer([]), "shorten service -> stripe"))?.roles).toEqual({ "link-store": [] });
  expect(confirmationsFor(appendDrawing(answer([]), "shorten service -> dynamodb"))?.roles).toEqual({});
});

const stepsOf = (recording: Recording, design: Design, journey: string) =>
  pathsOf(recording, design)
    .find((state) => state.journey === journey)
    ?.path?.steps.map(({ nodeId }) => nodeId)
    .join(" ");

function edit(command: typeof joinRoute, design: Design, journeyId: string, edgeId = ""): Design {
  const edited = command(design, { journeyId, edgeId });
  if (!edited.ok) throw new Error(edited.problem.message);
  return edited.value;
}

test("a confirmed hold keeps its service if a waiting room is drawn, and then can visit both", async () => {
  const text =
    "Fans -> api gateway -> event service -> redis cache, postgres\napi gateway -> booking service -> postgres, stripe";
  const before = confirmAllPaths(appendDrawing(await startCurrentRecording("ticket-booking"), text));
  const after = appendDrawing(before, "api gateway -> waiting room service -> waiting queue redis");
  const [design, spec] = [lastDesign(after), specOf(after)];
  for (const version of [design, applySpec(design, spec), adoptJourneys(design, spec)])
    expect(new Set(Object.values(statusesOf(after, version)))).toEqual(new Set(["confirmed"]));
  const { nodeIds, connections } = findOffRoute(design);
  expect(nodeIds).toHaveLength(2);
  const joined = edit(joinRoute, design, "hold", connections[0]?.edge.id);
  expect(stepsOf(after, joined, "hold")).toMatch(/waiting-room.* booking-service postgresql/);
  expect(joined.journeys.get("hold")?.route?.[0]?.calls).toHaveLength(2);
  expect(
    edit(leaveRoute, joined, "hold", connections[0]?.edge.id).journeys.get("hold")?.route?.[0]?.calls,
  ).toHaveLength(1);
});

test.each([
  ["api -> redis", "load-balancer api redis postgresql"],
  ["Browsers -> cdn -> lb", "cdn load-balancer api postgresql"],
  ["lb -> api 2 -> postgres", "load-balancer api api-2 postgresql"],
])("the first offer for %s puts it on the read route", (text, expected) => {
  const grown = appendDrawing(confirmAllPaths(appendDrawing(empty, "Browsers -> lb -> api -> postgres")), text);
  const [unused] = findOffRoute(lastDesign(grown)).connections;
  expect(unused?.choices[0]).toContain("redirect");
  const joined = edit(joinRoute, lastDesign(grown), "redirect", unused?.edge.id);
  expect(stepsOf(grown, joined, "redirect")).toBe(expected);
  expect(findOffRoute(joined)).toEqual({ nodeIds: [], connections: [] });
});

test("a route that's corrected after the end is saved, listed, and scored", () => {
  const plain = confirmAllPaths(appendDrawing(started, "Browsers -> lb -> api -> dynamodb"));
  const ended = appendSteps(appendDrawing(plain, "api -> redis: long URL"), { type: "end" });
  const design = edit(
    joinRoute,
    lastDesign(ended),
    "redirect",
    findOffRoute(lastDesign(ended)).connections[0]?.edge.id,
  );
  const read = readRecording(
    printRecording(appendSteps(ended, { ...confirmPathEvent(design, "redirect"), isCorrection: true })),
  );
  if (!read.ok) throw new Error(read.problem[0]?.message);
  const isCached = (recording: Recording) =>
    analyzeRecording(recording).conditions.find(({ says }) => says.includes("from a cache"))?.result.holds;
  expect([isCached(ended), isCached(read.value)]).toEqual([false, true]);
  expect(stepsOf(ended, createReplay(read.value)(endTimeOf(ended.events)), "redirect")).toContain("redis");
  expect(describeCorrections(read.value)).toEqual([
    expect.stringMatching(/^The candidate corrected the route of “Follow a link”: .*Redis/),
  ]);
});

test("a correction can't use a connection that wasn't drawn", () => {
  const event = confirmPathEvent(lastDesign(appendDrawing(drawn, "redirect service ~> clicks kafka")), "redirect");
  expect(lastDesign(appendSteps(confirmed, event))).toEqual(lastDesign(confirmed));
  expect(statusesOf(appendSteps(confirmed, event))["redirect"]).toBe("changed");
});

test.each([
  ["falcon", true],
  ["analytics-worker", false],
  ["events-queue", false],
])("an answer makes %s the waiting room only if requests enter there: %s", async (id, holds) => {
  const text = `Fans -> lb -> Falcon (service) -> booking service -> postgres
    booking service -> events queue -> analytics worker`;
  const sale = appendDrawing(await startCurrentRecording("ticket-booking"), text);
  const design = lastDesign(sale);
  expect(design.nodes.has(id)).toBe(true);
  const confirmations = { journeys: [], roles: { "waiting-room": [id] } };
  const analyzed = analyzeRequest({ design, question: sale.question, spec: specOf(sale), confirmations });
  expect(findById(readingOf(analyzed).roles, "waiting-room")?.nodes).toEqual(holds ? [id] : []);
});
