import { expect, test } from "vitest";
import type { Design } from "#src/core/design/document.ts";
import { appendDrawing, confirmAllPaths, startCurrentRecording } from "#tests/support/interview/confirm.ts";
import { withSettings } from "#tests/support/interview/interview.ts";
import { appendSteps } from "#tests/support/interview/recording.ts";
import type { Recording } from "../recording/recording.ts";
import { lastDesign } from "../recording/replay.ts";
import { describePath } from "../round/describe-path.ts";
import { roundOf } from "../round/interview-round.ts";
import { confirmationsOf, listPaths } from "./confirmations.ts";

const started = await startCurrentRecording();
const linkStore = { id: "link-store", name: "link store", types: ["database"] } as const;
const empty = { ...started, question: { ...started.question, roles: [linkStore] } };
const drawn = appendDrawing(
  empty,
  "Browsers -> gateway -> redirect service, shorten service\nredirect service -> redis, postgres\nshorten service -> postgres",
);
const confirmed = confirmAllPaths(drawn);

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

test("an edit asks again only for the paths that it changes, and undoing it restores them", () => {
  const edited = appendDrawing(confirmed, "redirect service ~> clicks kafka");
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

test("a new connection between components of a path changes the path", () => {
  expect(statusesOf(appendDrawing(confirmed, "Browsers -> shorten service: write"))["shorten"]).toBe("changed");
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

test("every guess counts as confirmed in a version 1 recording", () => {
  const { steps: _steps, ...old } = drawn;
  expect(confirmationsFor(old)).toBeUndefined();
  expect(statusesOf(old)).toEqual({ redirect: "confirmed", shorten: "confirmed" });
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

test("a path lists sync steps before async work, and says which calls happen only on a cache miss", () => {
  const recording = appendDrawing(drawn, "redirect service ~> clicks kafka -> click worker");
  const [redirect, shorten] = pathsOf(recording).map(({ journey, path }) =>
    (path ? describePath(lastDesign(recording), journey, path) : []).map(({ label, node, note }) =>
      `${label ?? "async"} ${node} ${note}`.trim(),
    ),
  );
  expect(redirect).toEqual([
    "1 gateway",
    "2 redirect-service",
    "3 redis",
    "4 postgresql on cache miss",
    "5 clicks-kafka",
    "async click-worker",
  ]);
  expect(shorten).toEqual(["1 gateway", "2 shorten-service", "3 postgresql"]);
});
