import { expect, test } from "vitest";
import { analyzeFile, clientApiStore } from "#tests/support/editor/report.ts";
import { locateProblem } from "./problem-list.tsx";

const { design } = analyzeFile(clientApiStore(400, 100));

test("locateProblem resolves a JSON path by index, and returns null if no record matches", () => {
  expect(locateProblem(design, "$.nodes[1].settings.instances")).toEqual({ table: "nodes", id: "api" });
  expect(locateProblem(design, "$.edges[0]")).toEqual({ table: "edges", id: "users-api" });
  expect(locateProblem(design, "$.journeys[0].source")).toEqual({ table: "journeys", id: "order" });
  expect(locateProblem(design, "$.nodes[9]")).toBeNull();
  expect(locateProblem(design, "$.requirements")).toBeNull();
});
