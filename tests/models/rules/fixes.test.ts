import { expect, it } from "vitest";
import { client, type DesignText, reportAfter, reportOf, serves } from "../design-reports.ts";
import { twoNines } from "./structure-designs.ts";

function service(settings: object, ratePerSecond: number): DesignText {
  return { nodes: [client, ["a", "service", settings]], edges: [["client", "a"]], ratePerSecond };
}

const cases: readonly (readonly [rule: string, design: DesignText, edit: object])[] = [
  ["structure.saturated", service(serves(10), 120), { a: { instances: 3 } }],
  ["node.above-safe-line", service(serves(10), 75), { a: { instances: 2 } }],
  ["node.rejects", service(serves(10, 1, { queueLimit: 40 }), 120), { a: { instances: 3 } }],
  ["structure.single-point-of-failure", service(serves(10, 1, twoNines), 1), { a: { instances: 2 } }],
];

it.each(cases)("the suggested fix resolves %s", (rule, design, nodeSettings) => {
  const found = reportOf(design).report.risks.find((risk) => risk.rule === rule);
  expect(found?.fix?.edit).toEqual({ nodeSettings });
  expect(reportAfter(design, found?.fix?.edit ?? {}).risks.filter((risk) => risk.rule === rule)).toEqual([]);
});

it("suggests no instance count if a short queue rejects requests at any count", () => {
  const design = service(serves(10, 1, { queueLimit: 5 }), 95);
  expect(reportOf(design).report.risks.find(({ rule }) => rule === "node.rejects")?.fix).toBeNull();
});
