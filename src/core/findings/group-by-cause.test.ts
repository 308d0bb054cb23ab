import { expect, test } from "vitest";
import type { Risk } from "#src/core/results/analysis-report.ts";
import { groupByCause } from "./group-by-cause.ts";

function risk(rule: string, nodes: readonly string[], at: readonly string[] = nodes): Risk {
  return {
    rule,
    at,
    nodes,
    edges: [],
    severity: "medium",
    waitsForReview: false,
    budgetShare: 0.1,
    budget: "errors",
    title: `${rule} at ${nodes.join(", ")}`,
    evidence: {},
    impact: "",
    detection: "",
    response: "",
    prevention: "",
    source: "",
    missing: [],
    fix: null,
  };
}

const grouped = (risks: readonly Risk[]) =>
  groupByCause(risks).map(({ common, findings }) => [common, findings.map(({ title }) => title)]);

test("groups risks that share a rule or a component", () => {
  const risks = [
    risk("slow", ["web", "a"]),
    risk("full", ["db"]),
    risk("slow", ["app", "b"]),
    risk("down", ["db"]),
    risk("old", ["cache"]),
  ];
  expect(grouped(risks)).toEqual([
    [{ type: "rule", rule: "slow" }, ["slow at web, a", "slow at app, b"]],
    [{ type: "part", id: "db" }, ["full at db", "down at db"]],
    [null, ["old at cache"]],
  ]);
});

test("assigns each risk to only its largest group", () => {
  const risks = [risk("full", ["db"]), risk("full", ["api"]), risk("down", ["db"]), risk("old", ["db"])];
  expect(grouped(risks)).toEqual([
    [{ type: "part", id: "db" }, ["full at db", "down at db", "old at db"]],
    [null, ["full at api"]],
  ]);
});

test("doesn't group design, journey, or connection risks under their first component", () => {
  const risks = [
    risk("full", ["api"]),
    risk("structure.no-rate-limit", ["api"]),
    risk("late", ["api"], ["checkout"]),
    risk("busy", ["api"], ["api-db"]),
  ];
  expect(groupByCause(risks).map(({ common }) => common)).toEqual([null, null, null, null]);
});
