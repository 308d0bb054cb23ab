import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { topActions } from "#src/analysis/advice/top-actions.ts";
import { prepareAnalysis } from "#src/analysis/compile/analyze.ts";
import { limitRows } from "#src/analysis/metrics/limit-rows.ts";
import { formatLead } from "#src/analysis/metrics/text/lead-sentence.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import { listedRisks, membersOf, type RiskEntry, singlePointsIn } from "#src/analysis/risks/listed-risks.ts";
import { acceptRisk } from "#src/analysis/risks/merge-sets.ts";
import { summarizeRisk } from "#src/analysis/risks/risk-summary.ts";
import { formatWhatIfHeadline } from "#src/analysis/what-if/format-what-if.ts";
import type { SolvedState } from "#src/analysis/what-if/solved-state.ts";
import { whatIf } from "#src/analysis/what-if/what-if.ts";
import { findingKey } from "#src/core/design/accepted-findings.ts";
import type { Design } from "#src/core/design/document.ts";
import { required } from "#src/core/util/required.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

const app = "users 10k/s -> api";
const shards = "shard 1, shard 2, shard 3";
const replicas = "replica 1, replica 2";
const shardIds = ["shard-1", "shard-2", "shard-3"];
const drawnShards = `${app} -> ${shards}`;
const onlyShardsLimit = `${app} x80 -> ${shards}`;
const labeledShards = `${app} -> postgres -> ${shards}`;
const countedShards = `${app} -> postgres (3 shards)`;
const hotShard = `${app}; api -> shard 1: 60%; api -> shard 2: 20%; api -> shard 3: 20%`;
const countedReplicas = `${app} -> postgres with 2 read replicas`;

function solve(source: string | Design, load = 1): SolvedState {
  const design = typeof source === "string" ? sketchFrom(source) : source;
  const analysis = required(valueOrNull(prepareAnalysis(design, catalog)), "analysis");
  return { design, catalog, analysis, whatIfEffects: [], report: fullReportAt(analysis, catalog, load) };
}

const entriesOf = (source: string | Design, load = 1): readonly RiskEntry[] =>
  listedRisks(solve(source, load).report.risks);
const rowsOf = (source: string | Design, load = 1): readonly RiskEntry[] =>
  entriesOf(source, load).flatMap((entry) => entry.members ?? entry);
const firstRisk = (source: string | Design): RiskEntry => required(entriesOf(source)[0], "risk");

describe("the risks of a drawn set", () => {
  it.each([
    ["shards", drawnShards, countedShards],
    ["shards behind a database", labeledShards, countedShards],
    ["shards with an SLO", `${drawnShards}; users 99.99% availability`, `${countedShards}; users 99.99% availability`],
    ["caches", `${app} -> cache 1, cache 2, cache 3, postgres`, `${app} -> cache x3, postgres`],
    ["servers", "users 3k/s -> lb -> server 1 x1, server 2 x1, server 3 x1", "users 3k/s -> lb -> server x3"],
    [
      "a passive balancer",
      "users 10k/s -> active lb x1, passive lb x1; active lb -> api; passive lb -> api",
      "users 10k/s -> lb x2 -> api",
    ],
    ["backward replication", `${app} -> postgres, ${replicas}; ${replicas} -> postgres`, countedReplicas],
    ["balanced replicas", `${app} -> postgres, lb; lb -> ${replicas}; postgres -> ${replicas}`, countedReplicas],
  ])("match the counted form's rules and severities for %s", (_, drawn, counted) => {
    const summarize = (text: string): string[] => rowsOf(text).map(({ severity, rule }) => `${severity} ${rule}`);
    expect(summarize(drawn)).toEqual(summarize(counted));
  });

  it("are one entry with the set's downtime, and keep each member's ID", () => {
    const entry = firstRisk(drawnShards);
    expect(entry.title).toBe("The three shards have no failover replica");
    expect(entry.impact).toMatch(/At least one is down for 6\sh per year/);
    expect(summarizeRisk(entry)).toMatch(/^Each outage fails 33% of .*, 6\sh a year in total$/);
    expect(entry.budgetShare).toBeCloseTo(firstRisk(countedShards).budgetShare, 2);
    expect(membersOf(entry).map(findingKey)).toEqual(shardIds.map((id) => `database.primary-down ${id}`));
  });

  it("give an overload the set's total demand", () => {
    const overload = rowsOf(onlyShardsLimit, 10).find(({ title }) => title === "The three shards are overloaded");
    expect(overload?.impact).toMatch(/^Their total demand is 100,000\sreq\/s, or 153% .* Their capacity is/);
    expect(overload?.assumption).toBe("the default capacity of the three shards");
  });

  it("make the whole set the next limit if its caller holds back traffic", () => {
    const nextLimits = rowsOf(drawnShards, 10).filter(({ isNextLimit }) => isNextLimit);
    expect(nextLimits).toMatchObject([{ title: "The three shards are the next limit", severity: "high" }]);
  });

  it("list the other members if the rule has no text for a set", () => {
    const poison = rowsOf("users writes 100/s -> api -> queue 1, queue 2 -> worker").find(
      ({ rule }) => rule === "queue.poison",
    );
    expect(poison?.title).toBe("Queue 1 endlessly redelivers poison messages (same for Queue 2)");
    expect(poison?.fix?.edit.nodeSettings).toEqual({ "queue-1": { maxReceives: 5 }, "queue-2": { maxReceives: 5 } });
  });

  it("keep a hot shard separate, but give every shard the standby", () => {
    const outages = rowsOf(hotShard).filter(({ category }) => category === "failure");
    expect(outages.map(({ title }) => title).sort()).toEqual([
      "Shard 1 outage fails 60% of requests",
      "Shard 2 and Shard 3 have no failover replica",
    ]);
    for (const { fix } of outages) expect(Object.keys(fix?.edit.nodeSettings ?? {})).toEqual(shardIds);
  });

  it("are accepted together", () => {
    const design = sketchFrom(drawnShards);
    const accepted = required(valueOrNull(acceptRisk(design, { risk: firstRisk(design), reason: "OK" })), "design");
    expect([...accepted.decisions.values()].flatMap(({ accepts }) => accepts?.at)).toEqual(shardIds);
    expect(firstRisk(accepted).severity).toBe("low");
  });

  it("stay open for the other members if only one is accepted", () => {
    const design = sketchFrom(drawnShards);
    const risk = required(membersOf(firstRisk(design))[0], "risk");
    const accepted = required(valueOrNull(acceptRisk(design, { risk, reason: "OK" })), "design");
    expect(firstRisk(accepted)).toMatchObject({
      title: "Shard 2 outage fails 33% of requests",
      similar: [{ title: "Shard 3 outage fails 33% of requests" }],
    });
  });

  it("lead to one action for all members", () => {
    const text = `${app} -> shard 1, shard 2; shard 1 -> replica 1; shard 2 -> replica 2`;
    const [action] = topActions(solve(text));
    expect(action?.title).toBe("Add a synchronous standby to each of the two shards");
    expect(action?.outcome).toContain("Failovers of the two shards");
    expect(Object.keys(action?.edit.nodeSettings ?? {})).toEqual(["shard-1", "shard-2"]);
  });

  it.each([
    [labeledShards, 1, "1 single point of failure"],
    [hotShard, 2, "2 single points of failure"],
  ])("have the outage table's count of single points in %s", (text, count, headline) => {
    const { analysis, report } = solve(text);
    expect(singlePointsIn(report.risks)).toHaveLength(count);
    expect(formatWhatIfHeadline(whatIf(analysis, catalog, { load: 1 }))).toBe(headline);
  });
});

describe("a label", () => {
  it.each([1, 10])("has no risk or outage at %d× load", (load) => {
    const { analysis, report } = solve(labeledShards, load);
    const risks = report.risks.filter(({ category }) => category !== "note");
    expect(risks.map(({ nodes }) => nodes[0])).not.toContain("postgresql");
    expect(whatIf(analysis, catalog, { load }).consequences.map(({ loss }) => loss.target)).not.toContain("postgresql");
  });
});

describe("the limit of a drawn set", () => {
  it.each([
    [drawnShards, 1, "The three shards are the first limit, at 6.5× this load. Each gets 3,330/s"],
    [`${app} x40 -> ${shards}`, 10, "the three shards, 100,000/s against a capacity of 65,300"],
    ["users 3k/s -> lb -> server 1, server 2, server 3", 10, "Server 1 to 3 are overloaded: each gets 10,000"],
    [hotShard, 1, "Shard 1 is the first limit"],
  ])("is named once in %s at %d× load", (text, load, expected) => {
    const { design, report } = solve(text, load);
    expect(formatLead(design, report)).toContain(expected);
  });

  it.each([
    [drawnShards, ["The three shards"]],
    [hotShard, ["Shard 1", "Shard 2 and Shard 3"]],
  ])("has one row for equally loaded members in %s", (text, names) => {
    const { design, report } = solve(text);
    expect(
      limitRows(design, report)
        .filter(({ scaled }) => scaled !== "scales")
        .map(({ name }) => name),
    ).toEqual(names);
  });
});
