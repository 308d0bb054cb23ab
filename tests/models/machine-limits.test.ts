import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { formatLoadLimit } from "#src/analysis/metrics/text/format-verdict.ts";
import { findMachine } from "#src/core/component-api/deployment/machines.ts";
import { withMachine } from "#src/core/component-api/deployment/with-machine.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { client, type DesignText, designOf, reportOf } from "./design-reports.ts";
import { expectNear, simulated } from "./simulation-helpers.ts";

const one = (kind: string, settings: object, edge = {}, more: Partial<DesignText> = {}): DesignText => ({
  nodes: [client, ["it", kind, settings]],
  edges: [["client", "it", edge]],
  ...more,
});
const nodeOf = (text: DesignText) => reportOf(text).node("it");
const maxRate = (text: DesignText) => (reportOf(text).report.maxLoad ?? 0) * (text.ratePerSecond ?? 100);
const usedOf = (text: DesignText, title: string) =>
  nodeOf(text).resources?.find((row) => row.title === title)?.used ?? null;

// The default service takes 8 ms per request, of which 2 ms is CPU time. Simulations complete over 10,000 requests, so
// their rates have a standard error of 1%.
describe("the CPU and worker limits", () => {
  it.each([0.1, 1, 8, 64])("give %s vCPUs 500 req/s each, and follow the utilization law", (cpus) => {
    const text = one("service", { cpusPerInstance: cpus }, {}, { ratePerSecond: 20 });
    expectNear(maxRate(text), 500 * cpus, 1e-3);
    expectNear(usedOf(text, "CPU"), 20 * 0.002);
    expect(nodeOf(text).limitingResource).toBe("CPU");
  });

  it.each([
    [10, 10 / 0.1, "Workers"],
    [400, 1000, "CPU"],
  ])("let %s blocking workers on 2 vCPUs serve %s req/s", (concurrency, rate, limit) => {
    const settings = { cpusPerInstance: 2, concurrency, latencyMs: 100, holdsWorkerWhileWaiting: true };
    const text = one("service", settings, {}, { ratePerSecond: 50 });
    expectNear(maxRate(text), rate, 1e-3);
    expectNear(usedOf(text, "CPU"), 50 * 0.002);
    expect(nodeOf(text).limitingResource).toBe(limit);
  });

  it("run a burstable machine at full speed, but sustain only its baseline", () => {
    // A t3.micro has 2 vCPUs with a baseline of 10%.
    const at = (ratePerSecond: number, more = {}) =>
      one("service", { machine: "t3.micro", ...more }, {}, { ratePerSecond });
    expectNear(maxRate(at(80)), 0.2 / 0.002, 1e-3);
    expectNear(reportOf(at(80)).journey().latencyMs.mean, 8, 1e-3);
    expectNear(simulated(at(80), 150).journey().latencyMs.mean.value, 8, 0.04);
    expectNear(simulated(at(200, { queueLimit: 100 }), 150).node("it").completedPerSecond, 100, 0.04);
  });

  it("give a single-threaded cache nothing for more vCPUs", () => {
    expectNear(maxRate(one("cache", { cpusPerInstance: 16 })), maxRate(one("cache", { cpusPerInstance: 1 })));
  });
});

describe("the disk and network limits", () => {
  // The working set is 20 GB, so three of four reads miss 5 GB of memory.
  const database = { workload: "light", storedBytes: 100e9, memoryBytes: 5e9, diskIops: 1500 };

  it("limit reads that miss memory to the disk's IOPS in both solvers", () => {
    const text = one("relational-database", database);
    expectNear(maxRate(text), 1500 / 0.75, 1e-3);
    expectNear(usedOf(text, "Disk IOPS"), 75);
    expectNear(usedOf(text, "CPU"), 100 / 4000);
    expect(formatLoadLimit(designOf(text), reportOf(text).report)).toContain("the disk IOPS of");
    const flooded = one("relational-database", { ...database, queueLimit: 100 }, {}, { ratePerSecond: 4000 });
    expectNear(simulated(flooded, 8).node("it").completedPerSecond, 2000, 0.04);
  });

  it.each([
    [{}, /^Provision .* IOPS/],
    [{ machine: "db.r6g.large" }, /^Move .* to db\.r6g\./],
  ])("have a fix that ends an overload of the disk: %o", (size, title) => {
    const withFix = (fix = {}) =>
      one(
        "relational-database",
        { workload: "light", storedBytes: 400e9, ...size, ...fix },
        {},
        { ratePerSecond: 6000 },
      );
    expect(nodeOf(withFix())).toMatchObject({ saturated: true, limitingResource: "Disk IOPS" });
    const { fix, prevention } =
      reportOf(withFix()).report.risks.find(({ rule }) => rule === "structure.saturated") ?? {};
    expect(fix?.title).toMatch(title);
    expect(prevention).toContain("disk");
    expect(nodeOf(withFix(fix?.edit.nodeSettings?.["it"])).utilization).toBeLessThanOrEqual(0.7);
  });

  it("count a write's log flush with group commit, and an update's page in a B-tree", () => {
    const iopsOf = (kind: string, settings: object, ratePerSecond = 100): number =>
      Number(
        usedOf(one(kind, { storedBytes: 2e12, ...settings }, {}, { operation: "write", ratePerSecond }), "Disk IOPS"),
      );
    // A busy instance commits 5,600 writes/s, so 1 + 5.6 × 0.6 of them share a flush.
    const flushes = 100 / 4.36;
    expectNear(iopsOf("relational-database", {}), flushes, 0.01);
    expectNear(iopsOf("relational-database", {}, 1000), 10 * flushes, 0.01);
    // Half of the 400 GB working set is cached, and 1.7% of the updates find their page already dirty.
    const updates = { newRecordRatio: 0, memoryBytes: 200e9 };
    expectNear(iopsOf("relational-database", updates), flushes + 50 + 98.3, 0.01);
    // Updates dirty all 2,441 hot pages in each checkpoint.
    expectNear(iopsOf("relational-database", { ...updates, storedBytes: 1e8 }), flushes + 2441 / 300 / 56, 0.01);
    expect(iopsOf("wide-column-store", updates)).toBe(iopsOf("wide-column-store", {}));
    const limited = one(
      "relational-database",
      { ...updates, storedBytes: 2e12, diskIops: 3000 },
      {},
      { operation: "write" },
    );
    expectNear(maxRate(limited), 3000 / 1.712, 0.01);
  });

  it("don't apply once shards fit the working set in memory", () => {
    expect(nodeOf(one("relational-database", { ...database, shards: 4 })).limitingResource).toBe("CPU");
  });

  it.each([false, true])("limit large responses to the machine's bandwidth (blocking: %s)", (isBlocking) => {
    const settings = { machine: "m5.xlarge", instances: 2, holdsWorkerWhileWaiting: isBlocking };
    const text = one("service", settings, { responseBytes: 1e6 });
    expectNear(maxRate(text), (2 * (findMachine("m5.xlarge")?.networkBytesPerSecond ?? 0)) / 1e6, 1e-3);
    expectNear(usedOf(text, "Network"), 400);
    expect(nodeOf(text).limitingResource).toBe("Network");
  });

  it("write each message on every broker that has a replica", () => {
    const settings = { machine: "m5.xlarge", instances: 3, messageCopies: 3 };
    const text = one("stream", settings, { requestBytes: 1e6 }, { operation: "write" });
    const { diskBytesPerSecond = 0, networkBytesPerSecond = 0 } = findMachine("m5.xlarge") ?? {};
    expectNear(maxRate(text), Math.min(diskBytesPerSecond, networkBytesPerSecond) / 1e6, 1e-3);
  });
});

it("takes a fixed time plus a time per record for a batch", () => {
  const timeOf = (batch: number) => batch / maxRate(one("search-index", {}, { batch }, { operation: "write" }));
  expect(timeOf(1001)).toBeGreaterThan(2 * timeOf(1));
  expect(timeOf(1001)).toBeLessThan(1001 * timeOf(1));
  expectNear(timeOf(2001) - timeOf(1001), timeOf(1001) - timeOf(1), 1e-2);
});

it("never changes a configured capacity, latency, or distribution for a machine, workload, or payload", async () => {
  const kinds = ["service", "relational-database", "cache", "stream", "load-balancer", "search-index"];
  const speeds = fc.oneof(
    fc.record({
      capacityPerSecond: fc.integer({ min: 1001, max: 99_999 }),
      latencyMs: fc.integer({ min: 21, max: 500 }),
    }),
    fc.constant({ concurrency: 7, serviceTimeDistribution: { percentiles: { 50: 4, 99: 20 } } }),
  );
  const machines = fc.constantFrom("t3.micro", "c7g.4xlarge", "n2-standard-8", "Standard_D64s_v5");
  await fc.assert(
    fc.property(
      fc.constantFrom(...kinds),
      speeds,
      machines,
      fc.constantFrom("light", "heavy"),
      (id, speed, machine, workload) => {
        const kind = catalog.get(id);
        if (kind === undefined) throw new Error(id);
        const before = nodeOf(one(id, speed));
        const after = nodeOf(one(id, withMachine({ ...speed, workload }, machine), { payloadBytes: 1e6 }));
        expect([after.capacityPerSecond, after.residenceMs]).toEqual([before.capacityPerSecond, before.residenceMs]);
      },
    ),
    { numRuns: bySize({ small: 10, full: 40 }) },
  );
});
