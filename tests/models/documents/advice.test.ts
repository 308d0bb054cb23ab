import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { checklistOf } from "#src/analysis/what-if/drill/checklist.ts";
import { whatIf } from "#src/analysis/what-if/what-if.ts";
import { client, type DesignText, reportAfter, reportOf, serves } from "../design-reports.ts";
import { directDesign, replicatedDesign, sharded } from "../rules/structure-designs.ts";
import { findRisk } from "./helpers.ts";

it.each([
  ["structure.saturated", 1500, {}],
  ["node.rejects", 1500, { queueLimit: 50 }],
])(
  "%s recommends a larger machine or shards, not more instances, for a primary that's saturated by writes",
  (rule, ratePerSecond, more) => {
    const risk = findRisk(
      directDesign([["db", "relational-database", serves(8, 8, more)]], { operation: "write", ratePerSecond }),
      rule,
    );
    expect(risk?.prevention).toMatch(/^Move db to 32 vCPUs to keep utilization below 70%/);
    expect(risk?.response).not.toMatch(/instance/);
    expect(risk?.fix?.edit.nodeSettings?.["db"]).toMatchObject({ concurrency: 32, capacityPerSecond: 4000 });
  },
);

describe("reads through a cache", () => {
  const cached = (consistency: string, strategy: string, toCache: object = {}): DesignText => ({
    nodes: [client, ["api", "service"], ["cache", "cache", { strategy, ttlMs: 60_000 }], ["db", "relational-database"]],
    edges: [
      ["client", "api"],
      ["api", "cache", toCache],
      [strategy === "cache-aside" ? "api" : "cache", "db"],
    ],
    journeys: [
      { id: "r", source: "client", consistency, ratePerSecond: 100 },
      { id: "w", source: "client", operation: "write", ratePerSecond: 10 },
    ],
  });
  const offered = (text: DesignText) => reportOf(text).report.data.journeys[0]?.offered;

  it("aren't strongly consistent if writes only invalidate, and a single risk explains why", () => {
    const text = cached("strong", "cache-aside");
    expect(offered(text)).toBe("read-your-writes");
    expect(findRisk(text, "structure.consistency-mismatch")?.impact).toMatch(/1.min.*restore the old value/);
    expect(findRisk(text, "cache.stale")).toBeUndefined();
    expect(offered(cached("strong", "write-through"))).toBe("strong");
  });

  it("are stale for up to the TTL if writes bypass the cache", () => {
    const text = cached("read-your-writes", "cache-aside", { condition: "read" });
    expect(offered(text)).toBe("eventual");
    expect(findRisk(text, "cache.stale")?.evidence["stalenessMs"]).toBe(60_000);
    expect(findRisk(cached("read-your-writes", "cache-aside"), "cache.stale")).toBeUndefined();
  });

  it("are eventually consistent at a CDN, which forwards writes without invalidating", () => {
    expect(offered(directDesign([["cdn", "cdn"]]))).toBe("eventual");
  });
});

it("the replica lag risk omits the stale read probability if it's negligible", () => {
  const text = replicatedDesign("read-your-writes");
  const fast = { ...text, nodes: [...text.nodes.slice(0, -1), ["copy", "read-replica", serves(0.5, 8)] as const] };
  const impact = findRisk(fast, "database.replica-lag")?.impact;
  expect(impact).toMatch(/lag to seconds or minutes/);
  expect(impact).not.toMatch(/probability/);
});

it("a hung database exhausts 200 threads with a 30 s timeout, but not with the suggested timeout", () => {
  const text: DesignText = {
    nodes: [
      client,
      ["profile", "service", serves(5, 200, { holdsWorkerWhileWaiting: true })],
      ["db", "relational-database", serves(5, 50)],
    ],
    edges: [
      ["client", "profile"],
      ["profile", "db", { timeoutMs: 30_000 }],
    ],
    scenarios: [{ id: "hangs", effects: [{ type: "slow", target: "db", amount: 6000 }] }],
  };
  const risk = findRisk(text, "gateway.cascade");
  // One thread is already busy, and the other 199 block at 100 per second.
  expect(risk?.evidence["fullAfterMs"]).toBeCloseTo(1990, 3);
  expect(reportOf(text, { scenario: "hangs" }).node("profile").saturated).toBe(true);
  const edit = risk?.fix?.edit ?? {};
  expect(reportAfter(text, edit).risks.map(({ rule }) => rule)).not.toContain("gateway.cascade");
  const fixed: DesignText = {
    ...text,
    edges: [
      ["client", "profile"],
      ["profile", "db", edit.edgeSettings?.["profile-db"] ?? {}],
    ],
  };
  expect(reportOf(fixed, { scenario: "hangs" }).node("profile").utilization).toBeLessThan(0.1);
});

it("the failure drill for a two-phase commit coordinator warns that participants keep their locks", () => {
  const { analysis, report } = reportOf({
    nodes: [client, ["tx", "two-phase-commit"], ["orders", "relational-database"], ["stock", "relational-database"]],
    edges: [
      ["client", "tx"],
      ["tx", "orders"],
      ["tx", "stock"],
    ],
    operation: "write",
  });
  const context = { design: analysis.compiled.resolved.design, catalog, report };
  const checklist = JSON.stringify(checklistOf(context, whatIf(analysis, catalog, { load: 1 }), "tx"));
  expect(checklist).toContain(
    "Yes. Prepared transactions keep their locks in orders and stock until the coordinator recovers",
  );
  expect(checklist).toContain("its commit log");
  expect(checklist).not.toMatch(/doesn't overload other components|stateless/);
});

it("write-behind with default settings risks data loss", () => {
  const text = directDesign([["cache", "cache", { strategy: "write-behind" }]], { operation: "write" });
  const risk = findRisk(text, "structure.write-behind-loss");
  expect(risk?.evidence["unstoredWrites"]).toBe(100);
  expect(risk?.impact).toContain("is an assumption");
});

it("four idle shards with no disk size are flagged as premature, unless they store a lot of data", () => {
  expect(findRisk(sharded(1, 0.8), "structure.premature-sharding")?.waitsForReview).toBe(true);
  expect(findRisk(sharded(1, 0.8, {}, { storedBytes: 1e12 }), "structure.premature-sharding")).toBeUndefined();
});

it.each(["load-balancer", "api-gateway", "cdn"])(
  "a %s in front of one service at 50 req/s is flagged as premature, unless it has a reason",
  (kind) => {
    const before = (reason: string): DesignText => ({
      nodes: [client, ["door", kind, {}, "", reason], ["api", "service"]],
      edges: [
        ["client", "door"],
        ["door", "api"],
      ],
      ratePerSecond: 50,
    });
    expect(findRisk(before(""), "structure.early-entrance")?.waitsForReview).toBe(true);
    expect(findRisk(before("Has the certificate"), "structure.early-entrance")).toBeUndefined();
  },
);
