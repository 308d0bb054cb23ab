import { expect, test } from "vitest";
import { contextOf } from "#tests/support/io/report.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { buildReportDiagram } from "./report-diagram.ts";

test("a diagram's alt text doesn't count shapes as components", () => {
  const design = sketchFrom("users 10/s -> api");
  const nodes = new Map(design.nodes).set("step", { id: "step", kind: "undecided", shape: "diamond" });
  expect(buildReportDiagram(contextOf({ ...design, nodes }), "diagram").alt).toContain(", 2 components.");
});
