import { expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import { listedRisks } from "#src/analysis/risks/listed-risks.ts";
import { openRisks } from "#src/analysis/risks/open-risks.ts";
import { analysisWithEffects } from "#src/analysis/what-if/scenario-analysis.ts";
import { findingKey } from "#src/core/design/accepted-findings.ts";
import type { ScenarioEffect } from "#src/core/design/document.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { contextOf } from "#tests/support/io/report.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { diffFindings, type EvaluatedState, type FindingChange, summarizeFindingDiff } from "./finding-diff.ts";

/**
 * Evaluates two independent systems, A and B. Each gets 400 req/s, and its cache passes 80 req/s to a database with a
 * capacity of 100 req/s.
 */
function evaluate(
  settings: Readonly<Record<string, object>> = {},
  effects: readonly ScenarioEffect[] = [],
  links = ["client api", "api cache", "api db"],
): EvaluatedState {
  const kinds = { client: "client", api: "service", cache: "cache", db: "relational-database" };
  const baseSettings: Readonly<Record<string, object>> = { db: { capacityPerSecond: 100 } };
  const forBothSystems = <Item>(make: (system: string) => readonly Item[]) => ["A", "B"].flatMap(make);
  const file = {
    ...{ format: "plimsoll", version: 1 },
    journeys: forBothSystems((s) => [{ id: `j${s}`, source: `client${s}`, ratePerSecond: 400 }]),
    nodes: forBothSystems((s) =>
      Object.entries(kinds).map(([id, kind]) => ({
        id: id + s,
        kind,
        settings: { ...baseSettings[id], ...settings[id + s] },
      })),
    ),
    edges: forBothSystems((s) =>
      links.map((ends) => {
        const [source, target] = ends.split(" ").map((id) => id + s);
        return { id: `${source}-${target}`, source, target };
      }),
    ),
  };
  const read = readDesignFile(JSON.stringify(file), kindDirectory);
  const prepared = read.ok ? analysisWithEffects(read.value, catalog, effects) : read;
  if (!read.ok || !prepared.ok) throw new Error(JSON.stringify(prepared));
  return { design: read.value, whatIfEffects: effects, report: fullReportAt(prepared.value, catalog, 1) };
}

const baseline = evaluate();
const saturationReason = (changes: readonly FindingChange[] = [], id = "dbA") =>
  changes
    .find(({ risk }) => risk.rule === "structure.saturated" && risk.nodes[0] === id)
    ?.reason.replaceAll(/\s/g, " ");

test("explains a new or resolved risk with the edit and the metric that changed", () => {
  const worse = evaluate({ cacheA: { hitRatio: 0.5 } });
  expect(saturationReason(diffFindings(baseline, worse, catalog)?.came)).toBe(
    "cacheA: hit ratio 80% → 50%. Traffic to dbA changed from 80 req/s to 200 req/s.",
  );
  expect(saturationReason(diffFindings(worse, baseline, catalog)?.went)).toBe(
    "cacheA: hit ratio 50% → 80%. Traffic to dbA changed from 200 req/s to 80 req/s.",
  );
});

test("attributes each risk to the edit that affects it if there are several edits", () => {
  const diff = diffFindings(baseline, evaluate({ cacheA: { hitRatio: 0.5 }, dbB: { capacityPerSecond: 40 } }), catalog);
  expect(saturationReason(diff?.came)).toMatch(/^cacheA: [^;]*\. Traffic to dbA changed/);
  expect(saturationReason(diff?.came, "dbB")).toMatch(
    /^dbB: [^;]*\. The utilization of dbB changed from 80% to 200%\.$/,
  );
});

test("reports a risk that a scenario triggers as masked, not resolved", () => {
  const diff = diffFindings(baseline, evaluate({}, [{ type: "down", target: "cacheA" }]), catalog);
  expect(saturationReason(diff?.came)).toBe("cacheA is down. Traffic to dbA changed from 80 req/s to 400 req/s.");
  expect(diff?.went).toEqual([]);
  expect(diff?.masked.map(({ rule }) => rule)).toContain("cache.down");
});

test.each([
  ["an edit", evaluate({ dbA: { standbys: 1 }, apiA: { instances: 3 }, cacheA: { hitRatio: 0.5 } })],
  ["an outage", evaluate({}, [{ type: "down", target: "dbA" }])],
  ["a slow component", evaluate({}, [{ type: "slow", target: "apiA" }])],
])("%s in one system doesn't change or reorder the other system's risks", (_, after) => {
  const risksOfB = ({ report }: EvaluatedState) =>
    openRisks(report.risks)
      .filter(({ at }) => at.length > 0 && at.every((id) => id.endsWith("B")))
      .map((risk) => [findingKey(risk), risk.severity, risk.title]);
  expect(risksOfB(baseline).length).toBeGreaterThan(2);
  expect(risksOfB(after)).toEqual(risksOfB(baseline));
  const diff = diffFindings(baseline, after, catalog);
  const changedIds = [...(diff?.came ?? []), ...(diff?.went ?? [])].flatMap(({ risk }) => risk.at);
  expect(changedIds.filter((id) => id.endsWith("B"))).toEqual([]);
});

test("doesn't report a risk as new or resolved if only its share of the error budget changes", () => {
  const state = evaluate({ cacheA: { instances: 1 } }, [], ["client api", "api cache"]);
  const withShare = (budgetShare: number): EvaluatedState => {
    const risks = state.report.risks.map((risk) => (risk.rule === "cache.down" ? { ...risk, budgetShare } : risk));
    return { ...state, report: { ...state.report, risks } };
  };
  expect(diffFindings(withShare(0.013), withShare(0.003), catalog)?.went).toEqual([]);
  expect(diffFindings(withShare(0.003), withShare(0.013), catalog)?.came).toEqual([]);
});

test("reports no new or resolved risks if nothing changed", () => {
  const diff = diffFindings(baseline, evaluate(), catalog);
  expect(diff && summarizeFindingDiff(diff)).toMatch(/^No new or resolved risks; \d+ unchanged\.$/);
});

test("reports the same risk for a warm and a cold cache if it's the only path to the data", () => {
  const readThrough = { cacheA: { strategy: "read-through", instances: 1 }, dbA: { capacityPerSecond: 10_000 } };
  const links = ["client api", "api cache", "cache db"];
  const [warm, cold] = [
    evaluate(readThrough, [], links),
    evaluate(readThrough, [{ type: "cold", target: "cacheA" }], links),
  ];
  const cacheRiskTitles = ({ report }: EvaluatedState) =>
    report.risks.flatMap(({ rule, at, title }) => (rule === "cache.down" && at[0] === "cacheA" ? title : []));
  expect(cacheRiskTitles(warm)).toEqual(["cacheA outage takes down “jA”"]);
  expect(cacheRiskTitles(cold)).toEqual(cacheRiskTitles(warm));
  expect(diffFindings(warm, cold, catalog)).toMatchObject({ came: [], went: [], masked: [] });
});

test("reports a potential risk that an edit resolves", () => {
  const withHeadroom = evaluate({ dbA: { capacityPerSecond: 1000 } });
  const resolved = diffFindings(baseline, withHeadroom, catalog)?.went.map(({ risk }) => findingKey(risk));
  expect(resolved).toContain("database.slow-query dbA");
});

test.each([
  ["users reads 90/s -> cloudfront (hit ratio: VALUE) -> api x3", "95%", "0%", /cloudfront outage/i],
  ["users 90/s -> route 53 -> cloudfront -> api -> redis; api -> dynamodbVALUE", "", ": timeout 1s", /no timeout/],
])("doesn't report a risk that only moves to another rule in %s", (text, from, to, title) => {
  const stateWith = (value: string) => contextOf(sketchFrom(text.replace("VALUE", value)));
  const { came = [], went = [] } = diffFindings(stateWith(from), stateWith(to), catalog) ?? {};
  expect([...came, ...went].map(({ risk }) => risk.title).join()).not.toMatch(title);
});

test.each([0.003, 0.5])("resolves a single point of failure that used %d of the error budget", (budgetShare) => {
  const stateWith = (cache: string): EvaluatedState => {
    const state = contextOf(sketchFrom(`users reads 90/s -> api x3 -> redis ${cache}`));
    const risks = state.report.risks.map((risk) => (risk.rule === "cache.down" ? { ...risk, budgetShare } : risk));
    return { ...state, report: { ...state.report, risks } };
  };
  const [single, replicated] = [stateWith("x1"), stateWith("(1 replica)")];
  const [fixed, broken] = [diffFindings(single, replicated, catalog), diffFindings(replicated, single, catalog)];
  expect(fixed).toMatchObject({ came: [], went: [{ risk: { rule: "cache.down" } }] });
  expect(fixed?.went[0]?.reason).toMatch(/Remaining \w+ risk: .*no fallback/);
  expect(broken).toMatchObject({ came: [{ risk: { rule: "cache.down" } }], went: [] });
  expect(broken?.unchangedCount).toBe(listedRisks(single.report.risks).length - 1);
});

test("counts unchanged risks as the risk list does", () => {
  expect(diffFindings(baseline, baseline, catalog)?.unchangedCount).toBe(listedRisks(baseline.report.risks).length);
});
