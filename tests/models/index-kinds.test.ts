import { it } from "vitest";
import { client, type DesignText, reportOf, serves } from "./design-reports.ts";
import { expectNear, simulated } from "./simulation-helpers.ts";

it.each([
  ["read", { rangeReadRatio: 0.2 }, 1],
  ["read", { rangeReadRatio: 0.2, indexKind: "hash" }, 3],
  ["read", { laterColumnReadRatio: 0.1, textReadRatio: 0.2, spatialReadRatio: 0.4, scanRatio: 0.1 }, 9],
  ["read", { laterColumnReadRatio: 0.1, textReadRatio: 0.2, fullTextIndex: true }, 2],
  ["read", { textReadRatio: 0.9, scanRatio: 0.9 }, 11],
  ["write", { indexes: 2, fullTextIndex: true, spatialIndex: true, laterColumnIndex: true }, 3],
] as const)("a %s with %j takes %d times the base work in both solvers", (operation, settings, work) => {
  const text: DesignText = {
    nodes: [client, ["db", "relational-database", serves(1, 50, { ...settings, scanWork: 11, variability: 0 })]],
    edges: [["client", "db"]],
    operation,
  };
  expectNear(reportOf(text).node("db").utilization, (0.1 * work) / 50);
  expectNear(simulated(text, 60).journey().latencyMs.mean.value, work, 0.08);
});
