import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { evaluateVariant } from "#src/analysis/what-if/variant.ts";
import type { JourneyReport } from "#src/core/results/analysis-report.ts";
import { sketchFrom } from "../support/sketches.ts";
import { client, present, reportOf } from "./design-reports.ts";

function writesTo(store: string): JourneyReport {
  const design = sketchFrom(`users writes 100/s -> api x2 -> ${store}`);
  return present(evaluateVariant({ design, catalog })?.report().journeys[0]);
}

const downtimeOf = (store: string): number => writesTo(store).downtimeMinutesPerYear;

describe("a managed service on machines", () => {
  it.each([
    ["rds postgres", "postgres"],
    ["aurora", "postgres"],
    ["cloud sql", "mysql"],
    ["azure postgres", "postgres"],
    ["elasticache", "redis"],
    ["documentdb", "mongodb (standbys: 0)"],
  ])("has less downtime as multi-AZ %s than as single-AZ or as %s", (managed, plain) => {
    const others = Math.min(downtimeOf(`${managed} (single-AZ)`), downtimeOf(plain));
    expect(downtimeOf(`${managed} (multi-AZ)`)).toBeLessThan(others);
  });

  it.each(["aurora", "rds postgres"])("keeps the cluster-wide failures of %s with any number of replicas", (store) => {
    // 10% of two one-hour failures per year affect every machine.
    expect(downtimeOf(`${store} (multi-AZ) with 5 read replicas`)).toBeGreaterThan(12);
  });

  it("doesn't slow or fail writes because of an async read replica", () => {
    const [alone, replicated] = [writesTo("rds (multi-AZ)"), writesTo("rds (multi-AZ) with 1 read replica")];
    expect(replicated.latencyMs.p50).toBeCloseTo(present(alone.latencyMs.p50), 6);
    expect(replicated.downtimeMinutesPerYear).toBeLessThanOrEqual(alone.downtimeMinutesPerYear);
  });

  it("uses an SLA only if it's set or the machines are hidden", () => {
    const basisOf = (settings: object) =>
      reportOf({ nodes: [client, ["a", "queue", settings]], edges: [["client", "a"]] }).node("a").availabilityFrom;
    expect(basisOf({ hosting: "amazon-mq" })).toBe("failures-and-repairs");
    expect(basisOf({ hosting: "amazon-mq", promisedAvailability: 0.999 })).toBe("service-level");
    expect(basisOf({ billing: "requests" })).toBe("service-level");
  });
});
