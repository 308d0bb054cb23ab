import { describe, expect, it } from "vitest";
import { analysisOf } from "#src/api/results.ts";
import { findHosting, hourlyPriceOf, machinesFor, upgradesOf } from "#src/core/component-api/deployment/hostings.ts";
import { familyNames, machinesOfFamily } from "#src/core/component-api/deployment/machine-families.ts";
import { findMachine } from "#src/core/component-api/deployment/machines.ts";
import { idsOf } from "#src/core/util/collections.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { client, present, reportOf } from "./design-reports.ts";
import { expectNear } from "./simulation-helpers.ts";

const machineOf = (id: string) => present(findMachine(id));
const gigabitsOf = (id: string) => (8 * machineOf(id).networkBytesPerSecond) / 1e9;

// docs/reference/machines.md lists the sources of these values.
describe("the machine table", () => {
  it.each([
    ["m4.16xlarge", 256, 25, 3.2],
    ["i7ie.large", 16, 2.083, 0.2599],
    ["m5.large", 8, 0.75, 0.096],
    ["c5.12xlarge", 96, 12, 2.04],
    ["r6g.xlarge", 32, 1.25, 0.2016],
    ["n2d-standard-2", 8, 10, 0.0845],
    ["n1-standard-1", 3.75, 2, 0.0475],
    ["c3-standard-88", 352, 62, 4.435],
    ["c4d-highcpu-2", 3, 10, 0.0767],
    ["n2-highmem-128", 864, 32, 7.707],
    ["Standard_D2as_v5", 8, 12.5, 0.086],
    ["Standard_E16s_v5", 128, 12.5, 1.008],
    ["Standard_E96s_v5", 672, 35, 6.048],
    ["Standard_E64s_v3", 432, 30, 3.629],
    ["Standard_A1_v2", 2, 0.25, 0.043],
    ["Standard_B8s_v2", 32, 6.25, 0.333],
    ["Standard_B16s_v2", 64, 6.25, 0.666],
    ["Standard_B2ats_v2", 1, 6.25, 0.0094],
    ["Standard_B4pls_v2", 8, 6.25, 0.119],
  ])("gives %s %d GiB and %d Gbps for $%d an hour", (id, gibibytes, gigabits, price) => {
    const { memoryBytes, hourlyPrice, note } = machineOf(id);
    expect([memoryBytes / 2 ** 30, gigabitsOf(id), note]).toEqual([gibibytes, gigabits, undefined]);
    expectNear(hourlyPrice, price, 0.01);
  });

  it.each([
    ["rds", "db.r8g.large", 0.239],
    ["rds", "db.m8g.xlarge", 0.336],
    ["rds", "db.r7i.large", 0.25],
    ["rds", "db.m7i.large", 0.178],
    ["aurora", "db.r7g.large", 0.276],
    ["aurora-io-optimized", "db.r8g.large", 1.3 * 0.276],
    ["elasticache", "cache.r6gd.xlarge", 0.781],
    ["elasticache", "cache.c7gn.large", 0.255],
    ["opensearch-service", "i4g.large.search", 0.247],
  ])("prices %s on %s", (hosting, id, price) => {
    expectNear(hourlyPriceOf(machineOf(id), findHosting(hosting)), price, 0.01);
  });

  it("has sizes for every family", () => {
    expect(familyNames.filter((family) => machinesOfFamily(family).length === 0)).toEqual([]);
  });

  it.each([
    ["n2-custom-6-8192", 12],
    ["Standard_D12s_v5", 12.5],
    ["m5.48xlarge", 25],
    ["Standard_M16s", 4],
  ])("derives the bandwidth of %s from the neighboring sizes", (id, gigabits) => {
    expect(gigabitsOf(id)).toBe(gigabits);
  });
});

describe("a sketch", () => {
  it("can fill the 12.5 Gbps of a small Azure machine", () => {
    const { nodes } = analysisOf(sketchFrom("users reads 200/s -> go api x1 (Standard_D2as_v5): 1 MB responses"));
    const network = nodes.flatMap(({ resources }) => resources ?? []).find(({ title }) => title === "Network");
    expectNear(present(network).utilization, (200 * 8e6) / 12.5e9, 0.01);
  });

  it.each([
    ["users 1/s -> api x1 (Standard_B2ats_v2)", 0.0094],
    ["users 10/s -> aurora (db.r8g.large)", 0.276],
    ["users 10/s -> redis (cache.r6g.large)", 0.206],
    ["users 10/s -> valkey (cache.r6g.large)", 0.1648],
  ])("bills %s without a warning", (text, hourly) => {
    const { cost, warnings } = analysisOf(sketchFrom(text));
    expect(cost.lines.map(({ price }) => price)).toContainEqual(expect.closeTo(hourly, 5));
    expect(warnings).toEqual([]);
  });
});

describe("a size that isn't sold", () => {
  it.each([
    ["Standard_F1as_v6", "service", "self-hosted"],
    ["Standard_F72as_v6", "service", "self-hosted"],
    ["Standard_M16s", "service", "self-hosted"],
    ["Standard_M32s", "service", "self-hosted"],
    ["cache.r5.8xlarge", "cache", "elasticache"],
    ["m6g.16xlarge.search", "search-index", "opensearch-service"],
  ])("isn't offered, but a saved %s is analyzed with a warning", (machine, kind, hosting) => {
    expect(idsOf(machinesFor(findHosting(hosting)))).not.toContain(machine);
    const { report } = reportOf({ nodes: [client, ["it", kind, { machine }]], edges: [["client", "it"]] });
    expect(report.warnings).toContainEqual(expect.stringContaining(machine));
    expect(report.cost.monthlyTotal).toBeGreaterThan(0);
  });

  it("isn't an upgrade", () => {
    const upgrades = upgradesOf(machineOf("cache.r5.4xlarge"), findHosting("elasticache"));
    expect(idsOf(upgrades)).toEqual(["cache.r5.12xlarge", "cache.r5.24xlarge"]);
  });
});
