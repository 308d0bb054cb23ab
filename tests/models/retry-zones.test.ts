import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { prepareAnalysis } from "#src/analysis/compile/analyze.ts";
import { formatLead } from "#src/analysis/metrics/text/lead-sentence.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import type { Design } from "#src/core/design/document.ts";
import {
  client,
  type DesignText,
  designOf,
  type EdgeText,
  type NodeText,
  present,
  reportAfter,
  reportOf,
  serves,
} from "./design-reports.ts";

const noTime = serves(1e-6);

/** A single-server service that takes 10 ms on average, called with a 100 ms timeout and three retries. */
const retried: DesignText = {
  nodes: [client, ["s", "service", noTime], ["a", "service", serves(10)]],
  edges: [
    ["client", "s"],
    ["s", "a", { timeoutMs: 100, retries: 3 }],
  ],
  ratePerSecond: 10,
};

describe("retries", () => {
  it.each([
    [2, "safe"],
    [3, "vulnerable"],
    [6.8, "vulnerable"],
    [7.1, "unstable"],
    [11, "unstable"],
  ] as const)("at %s × 10 req/s leave a 100 req/s callee %s", (load, retryZone) => {
    const { node, report } = reportOf(retried, { load });
    expect(node("a").retryZone).toBe(retryZone);
    expect(node("a").retrySafeUpToLoad).toBeCloseTo(2.5, 6);
    expect(Math.abs(present(node("a").retryStableUpToLoad) - 6.937)).toBeLessThan(0.005);
    expect(node("s").retryZone).toBeNull();
    expect(report.retrySafeUpToLoad).toBeCloseTo(2.5, 6);
    expect(report.retryStableUpToLoad).toBe(node("a").retryStableUpToLoad);
    // Even without queueing, a fraction e^−10 of the attempts time out and are retried.
    expect(report.maxLoad).toBeCloseTo(10 * (1 - Math.exp(-10)), 9);
    const rules = report.risks.map(({ rule }) => rule);
    // With four attempts per call, it's still vulnerable once the overload is fixed.
    const storm = report.risks.find(({ rule }) => rule === "structure.retry-storm");
    expect(storm !== undefined).toBe(retryZone !== "safe");
    expect(/assumes that the overload of .* is fixed/.test(storm?.impact ?? "")).toBe(retryZone === "unstable");
    expect(rules.includes("retries.unstable")).toBe(load === 7.1);
  });

  it.each([
    ["don't cause a storm if calls are canceled on timeout", { cancelOnTimeout: true }, 3, false],
    ["don't cause a storm if a 10% retry budget fits in the headroom", { retryBudget: 0.1 }, 3, false],
    ["can cause a storm if a 300% retry budget exceeds the headroom", { retryBudget: 3 }, 3, true],
  ])("%s", (_, guard, load, canStorm) => {
    const { report } = reportOf(
      {
        ...retried,
        edges: [
          ["client", "s"],
          ["s", "a", { timeoutMs: 100, retries: 3, ...guard }],
        ],
      },
      { load },
    );
    expect(report.risks.some(({ rule }) => rule === "structure.retry-storm")).toBe(canStorm);
  });

  it.each([
    ["don't cause a storm behind a rate limit below capacity", 60, false],
    ["can cause a storm behind a rate limit above capacity", 200, true],
  ])("%s", (_, rateLimitPerSecond, canStorm) => {
    const provider: NodeText = [
      "a",
      "notification-provider",
      { latencyMs: 10, concurrency: 1, capacityPerSecond: 100, rateLimitPerSecond, burst: 5 },
    ];
    const { report } = reportOf({ ...retried, nodes: [client, ["s", "service", noTime], provider] }, { load: 3 });
    expect(report.risks.some(({ rule }) => rule === "structure.retry-storm")).toBe(canStorm);
  });

  it.each([
    [26, "structure.retry-storm", { edgeSettings: { "s-a": { circuitBreaker: true } } }],
    [71, "retries.unstable", { nodeSettings: { a: { instances: 4 } } }],
  ])("stop being a risk at %s req/s with the suggested fix", (ratePerSecond, rule, edit) => {
    const text = { ...retried, ratePerSecond };
    const found = reportOf(text).report.risks.find((risk) => risk.rule === rule);
    expect(found?.fix?.edit).toEqual(edit);
    const after = reportAfter(text, found?.fix?.edit ?? {});
    expect(after.risks.filter((risk) => risk.rule === rule)).toEqual([]);
  });

  it("rank the risk by the time to collapse, and fail the verdict if it's under a day", () => {
    const at = (timeoutMs: number) => {
      const text: DesignText = {
        ...retried,
        edges: [
          ["client", "s"],
          ["s", "a", { timeoutMs, retries: 3 }],
        ],
        ratePerSecond: 50,
      };
      const { report } = reportOf(text);
      const risk = report.risks.find(({ rule }) => rule === "structure.retry-storm");
      return { risk, headline: formatLead(designOf(text), report), report };
    };
    const soon = at(150);
    expect(soon.risk?.severity).toBe("critical");
    expect(soon.risk?.impact).toMatch(/collapses after about \d+\smin/);
    expect(soon.headline).toMatch(
      /^Retries make this design unstable\. a collapses in a retry storm after about \d+\smin/,
    );
    expect(soon.report.loadLimit?.load).toBeLessThan(1);
    const rare = at(600);
    expect(rare.risk?.severity).toBe("high");
    expect(rare.risk?.impact).toMatch(/years/);
    expect(rare.headline).toMatch(/^Handles/);
  });

  it("are as severe if the capacity is only a default, and the risk says so", () => {
    const design = designOf({
      nodes: [client, ["a", "service"]],
      edges: [["client", "a", { timeoutMs: 20, retries: 3 }]],
      journeys: [{ id: "j", source: "client", ratePerSecond: 1, availabilityTarget: 0.99 }],
    });
    const riskOf = (variant: Design) => {
      const analysis = prepareAnalysis(variant, catalog);
      if (!analysis.ok) throw new Error("The design is invalid");
      const load = 0.98 * present(analysis.value.retryStability()?.load);
      return fullReportAt(analysis.value, catalog, load).risks.find(({ rule }) => rule === "structure.retry-storm");
    };
    const sketch = {
      ...design,
      nodes: new Map(design.nodes).set("a", {
        ...present(design.nodes.get("a")),
        settings: { instances: 1 },
        guessed: {},
      }),
    };
    expect(riskOf(design)?.severity).toBe("critical");
    expect(riskOf(design)).not.toHaveProperty("assumption");
    expect(riskOf(sketch)).toMatchObject({ severity: "critical", assumption: "the default capacity of a" });
  });

  it("multiply across layers: three layers of four attempts amplify one request to 64", () => {
    const names = ["s1", "s2", "s3", "s4"];
    const nodes: NodeText[] = names.map((id) => [id, "service", noTime]);
    const edges: EdgeText[] = [["client", "s1"]];
    for (let layer = 1; layer < names.length; layer++) {
      edges.push([names[layer - 1] ?? "", names[layer] ?? "", { retries: 3 }]);
    }
    const { journey } = reportOf({ nodes: [client, ...nodes], edges });
    expect(journey().retryAmplification).toBeCloseTo(64, 9);
    expect(reportOf({ ...retried, edges: [["client", "s"]] }).journey().retryAmplification).toBe(1);
  });

  it("have no stability zone without a timeout", () => {
    const { node, report } = reportOf({
      ...retried,
      edges: [
        ["client", "s"],
        ["s", "a", { retries: 3 }],
      ],
    });
    expect(node("a")).toMatchObject({ retryZone: null, retrySafeUpToLoad: null, retryStableUpToLoad: null });
    expect(report).toMatchObject({ retrySafeUpToLoad: null, retryStableUpToLoad: null });
  });
});
