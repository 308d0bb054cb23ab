import { expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { prepareAnalysis, reportAt } from "#src/analysis/compile/analyze.ts";
import { readDesignValue } from "#src/core/design/file/read-design-file.ts";
import { groupSimilarRows, summarizeNames } from "#src/core/util/group-similar-rows.ts";
import { type DataHeadline, dataHeadline } from "./data-headline.ts";

const backups = { backupEveryHours: 24 };

/** Builds a database with a read replica, one write journey, and one read journey per consistency level. */
function headline(databaseSettings: object, journeys: readonly string[], overrides: object = {}): DataHeadline {
  const design = readDesignValue(
    {
      format: "plimsoll",
      version: 1,
      nodes: [
        { id: "users", kind: "client" },
        { id: "api", kind: "service" },
        { id: "db", kind: "relational-database", name: "Orders", settings: databaseSettings },
        { id: "copy", kind: "read-replica" },
      ],
      edges: [
        { id: "a", source: "users", target: "api" },
        { id: "b", source: "api", target: "db", settings: { condition: "write" } },
        { id: "c", source: "api", target: "copy", settings: { condition: "read" } },
        { id: "d", source: "db", target: "copy" },
      ],
      journeys: [
        { id: "put", source: "users", operation: "write", ratePerSecond: 30 },
        ...journeys.map((consistency, index) => ({
          id: `get-${index}`,
          source: "users",
          ratePerSecond: 10,
          consistency,
        })),
      ],
      ...overrides,
    },
    kindDirectory,
  );
  if (!design.ok) throw new Error(JSON.stringify(design.problem));
  const prepared = prepareAnalysis(design.value, catalog);
  if (!prepared.ok) throw new Error(JSON.stringify(prepared.problem));
  return dataHeadline(design.value, reportAt(prepared.value, 1).data);
}

test("reports consistency violations first, then disk exhaustion, then failure impact", () => {
  const result = headline({ ...backups, diskBytes: 1e9, fencing: "none" }, ["strong", "read-your-writes", "eventual"], {
    requirements: { recordBytes: 1000, peakFactor: 1, recoveryTimeObjectiveMs: 1000 },
  });
  expect(result.summary).toBe("Two journeys need stronger consistency than their data stores provide");
  const text = result.details.join(" ").replaceAll(/[\u00a0\u202f]/g, " ");
  // 30 writes/s of 1,000 bytes add 2.592 GB/day.
  expect(text).toContain("Orders runs out of disk in 9.26 h.");
  expect(text).toContain("Orders can accept conflicting writes (split brain).");
  expect(text).toContain("An outage of the only region misses the RTO.");
  expect(text).toContain("If one replica fails, Orders is down for 1 min, which misses the RTO.");
  expect(result.isWarning).toBe(true);
});

test("doesn't warn if consistency requirements are met, and mentions a missing backup", () => {
  expect(headline(backups, ["eventual"])).toEqual({
    summary: "Every journey allows eventual consistency",
    details: [],
    isWarning: false,
  });
  expect(headline({}, ["eventual"]).details).toEqual(["No backup is set for Orders."]);
});

test("groups components whose metrics match to four digits", () => {
  const rows = [
    { node: "a", share: 0.25 },
    { node: "b", share: 0.250001 },
    { node: "c", share: 0.26 },
  ];
  expect(groupSimilarRows(rows, ["node"]).map(({ all }) => all.map(({ node }) => node))).toEqual([["a", "b"], ["c"]]);
  expect(["A", "B", "C"].map((_, index, names) => summarizeNames(names.slice(0, index + 1)))).toEqual([
    "A",
    "A and B",
    "A and 2 others",
  ]);
});
