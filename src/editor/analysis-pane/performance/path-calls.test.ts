import { expect, test } from "vitest";
import { analyzeFile } from "#tests/support/editor/report.ts";
import { chainCalls, findPathCalls, splitSharedCalls } from "./path-calls.ts";

const { design } = analyzeFile({
  nodes: [
    { id: "users", kind: "client" },
    { id: "api", kind: "service" },
    { id: "cache", kind: "cache" },
    { id: "db", kind: "relational-database" },
    { id: "queue", kind: "queue" },
  ],
  edges: [
    { id: "users-api", source: "users", target: "api" },
    { id: "api-cache", source: "api", target: "cache" },
    { id: "api-db", source: "api", target: "db" },
    { id: "api-queue", source: "api", target: "queue" },
  ],
});

const hit = ["users", "api", "cache", "queue"];
const miss = ["users", "api", "cache", "db", "queue"];

test("attributes a call to the node that has the connection, not to the node visited before", () => {
  const [calls = []] = findPathCalls(design, [hit]);
  expect(calls.map(({ edge }) => edge)).toEqual(["users-api", "api-cache", "api-queue"]);
  expect(chainCalls(calls)).toEqual([
    ["users", "api", "cache"],
    ["api", "queue"],
  ]);
});

test("lists a repeated call once, and a call to replicas on the database's connection", () => {
  const [calls] = findPathCalls(design, [["users", "api", "db/replicas", "db/replicas"]]);
  expect(calls?.slice(1)).toEqual([{ caller: "api", callee: "db/replicas", edge: "api-db" }]);
});

test("separates the calls that every path makes from those of each path", () => {
  const { shared, own } = splitSharedCalls(findPathCalls(design, [hit, miss]));
  expect(shared.map(({ edge }) => edge)).toEqual(["users-api", "api-cache", "api-queue"]);
  expect(own.map(chainCalls)).toEqual([[], [["api", "db"]]]);
});

test("shares no calls if there is only one path", () => {
  expect(splitSharedCalls(findPathCalls(design, [hit]))).toMatchObject({ shared: [], own: [{ length: 3 }] });
});
