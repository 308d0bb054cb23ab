import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { answerQuestion } from "#src/analysis/advice/what-if/answer-question.ts";
import { prepareAnalysis } from "#src/analysis/compile/analyze.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import { predictedImpactChain } from "#src/analysis/risks/impact-chain.ts";
import { type MergedRisk, mergeSets } from "#src/analysis/risks/merge-sets.ts";
import { failureEffects, failureOf } from "#src/analysis/risks/risk-failure.ts";
import { runToEnd } from "#src/core/util/collections.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { solve } from "#tests/support/solved-state.ts";
import { present } from "../design-reports.ts";
import { app } from "./set-diagrams.ts";

const drawn = (settings = ""): string => [1, 2, 3].map((number) => `cache ${number} ${settings}`).join(", ");

function risksOf(caches: string, rule: string, load: number): readonly MergedRisk[] {
  const design = sketchFrom(`${app} -> ${caches}, postgres`);
  const analysis = present(valueOrNull(prepareAnalysis(design, catalog)));
  return mergeSets(present(fullReportAt(analysis, catalog, load).risks)).filter((risk) => risk.rule === rule);
}

function numbersOf({ severity, budgetShare, evidence }: MergedRisk): readonly string[] {
  const numbers = [budgetShare, ...Object.values(evidence)];
  return [severity, ...numbers.map((number) => Number(number).toPrecision(4))];
}

it.each([
  ["cache.down", "", 10, /^Losing all of the three caches overloads PostgreSQL$/],
  ["cache.miss-storm", "", 10, /^A miss storm in the three caches overloads PostgreSQL$/],
  ["structure.cold-origin", "(95% hit rate)", 1, /^If the three caches are empty, PostgreSQL gets/],
  ["cache.thundering-herd", "(80% hit rate, keys: 1000, ttlMs: 60000, recomputeMs: 200)", 1, /^The three caches have/],
])("gives drawn caches one %s risk with the counted form's numbers", (rule, settings, load, title) => {
  const risks = risksOf(drawn(settings), rule, load);
  expect(risks).toMatchObject([{ title: expect.stringMatching(title) }]);
  expect(risks.map(numbersOf)).toEqual(risksOf(`cache x3 ${settings}`, rule, load).map(numbersOf));
});

it("fails every cache in the risk's what-if scenario", () => {
  const risk = present(risksOf(drawn(), "cache.down", 10)[0]);
  const effects = failureEffects(risk, present(failureOf(risk)));
  expect(effects).toEqual(["cache-1", "cache-2", "cache-3"].map((target) => ({ type: "down", target })));
});

describe("a cache in front of drawn shards", () => {
  const design = sketchFrom(`users 110k/s 9% writes -> api -> cache x3 (replication factor: 3)
    api -> shard 1, shard 2, shard 3`);
  const state = solve(design);
  const report = fullReportAt(state.analysis, catalog, 1);
  const riskOf = (rule: string) => present(report.risks.find((risk) => risk.rule === rule));

  it("has risks that name the set", () => {
    expect(riskOf("cache.down").title).toBe("Losing all of Cache overloads the three shards");
    expect(riskOf("cache.down").prevention).toContain("size each of the three shards for");
    expect(riskOf("cache.miss-storm").title).toBe("A miss storm in Cache overloads the three shards");
  });

  it("shows the capacity that gives the utilization in an outage", () => {
    const [, step] = predictedImpactChain(design, report, riskOf("cache.down"));
    const { text, value } = present(step);
    expect(text).toMatch(/^Each of the three shards gets 36,700\sreq\/s and handles [\d,]+ of this mix$/);
    const capacity = Number(/handles (\d+)/.exec(text.replaceAll(",", ""))?.[1]);
    expect(Number.parseFloat(value) / 100).toBeCloseTo(36_700 / capacity, 1);
  });

  it("has an outage answer that names the set", () => {
    const effects = [{ type: "down", target: "cache", forMs: 600_000 }] as const;
    const answer = present(valueOrNull(runToEnd(answerQuestion(state, { type: "failure", effects }))));
    expect(answer.reason).toContain("which overloads the three shards.");
  });
});
