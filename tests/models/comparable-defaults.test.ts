import { describe, expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { rowToJourney } from "#src/analysis/editing/rates/row-to-journey.ts";
import { leadSentence } from "#src/analysis/metrics/text/lead-sentence.ts";
import { splitByService } from "#src/analysis/paths/split-by-service.ts";
import { evaluateVariant } from "#src/analysis/what-if/variant.ts";
import type { Design, Settings } from "#src/core/design/document.ts";
import type { AnalysisReport, NodeReport } from "#src/core/results/analysis-report.ts";
import { required } from "#src/core/util/required.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

function reportOf(source: string | Design): AnalysisReport {
  const design = typeof source === "string" ? sketchFrom(source) : source;
  return required(evaluateVariant({ design, catalog }), "variant").report();
}

const lastNode = (source: string | Design): NodeReport => required(reportOf(source).nodes.at(-1), "node");

/** Returns a sketch whose last component has these settings, as if the user chose them. */
function withLastSettings(text: string, settings: Settings): Design {
  const design = sketchFrom(text);
  const last = required([...design.nodes.values()].at(-1), "node");
  return { ...design, nodes: new Map(design.nodes).set(last.id, { ...last, settings, guessed: {} }) };
}

describe("the capacity of a managed product", () => {
  test.each(["alb", "cdn", "s3", "r2", "sqs", "azure front door", "google pub/sub", "cloudflare waf"])(
    "is unlimited for %s",
    (name) => {
      const report = reportOf(`users 2M/s -> ${name}`);
      expect(report.maxLoad).toBeNull();
      expect(report.nodes.at(-1)).toMatchObject({ capacityPerSecond: null, instancesNeeded: null });
    },
  );

  test("is the documented quota, if there is one", () => {
    expect(reportOf("users 200k/s -> cloudfront -> s3").maxLoad).toBeCloseTo(1.25);
  });

  test("is the one that the user set", () => {
    const design = withLastSettings("users reads 1k/s -> cdn", { capacityPerSecond: 100_000 });
    expect(lastNode(design).capacityPerSecond).toBeCloseTo(100_000);
  });
});

describe("expected availability", () => {
  const availabilityOf = (text: string): number => reportOf(text).outages.requestAvailability;

  test("is higher for managed services than for one machine", () => {
    expect(availabilityOf("users 5k/s -> cdn -> s3")).toBeGreaterThan(availabilityOf("users 5k/s -> postgres"));
    for (const name of ["queue", "rabbitmq"])
      expect(lastNode("users 5/s -> sqs").availability).toBeGreaterThan(lastNode(`users 5/s -> ${name}`).availability);
  });

  test("beats a product's SLA, whether a name or the palette chose the product", () => {
    const preset = catalog.get("queue")?.presets.find(({ id }) => id === "queue/amazon-sqs");
    const chosen = withLastSettings("users 5/s -> queue", required(preset, "preset").settings as Settings);
    for (const node of [lastNode("users 5/s -> sqs"), lastNode(chosen)]) {
      expect(node.availability).toBeCloseTo(0.9999, 9);
      expect(node.slaAvailability).toBe(0.999);
    }
  });

  test.each([
    ["sqs 99.9% SLA", 0.9999],
    ["cdn 99.9% SLA", 0.9999],
    ["sqs 99.5% SLA", 0.995],
    ["redis 99.9% SLA", 0.999],
    ["partner (external)", 0.999],
  ])("of %s is %d", (name, availability) => {
    expect(lastNode(`users 5/s -> ${name}`).availability).toBeCloseTo(availability, 9);
  });
});

test("db and postgres have the same capacity and price", () => {
  const generic = lastNode("users 1k/s -> api -> db");
  const named = lastNode("users 1k/s -> api -> postgres");
  expect(generic.capacityPerSecond).toBeCloseTo(Number(named.capacityPerSecond));
  expect(generic.monthlyCost).toBe(named.monthlyCost);
});

test("guesses the same machines beside an unrelated busy service", () => {
  const small = "users 5/s -> api -> postgres";
  const costsOf = (text: string) => reportOf(text).nodes.map(({ monthlyCost }) => monthlyCost);
  expect(costsOf(`${small}\npartners 2000/s -> search service`).slice(0, 3)).toEqual(costsOf(small));
});

test("keeps the machines and the cost if a row becomes a journey", () => {
  const design = sketchFrom(`users 1500/s -> gateway -> cart service, order service
cart service -> cart db
order service -> orders db, payment service`);
  const machinesOf = ({ nodes }: AnalysisReport) => nodes.map(({ assumedMachine }) => assumedMachine);
  const before = reportOf(design);
  const rowIds = [...splitByService(design).journeys.keys()];
  expect(rowIds).toHaveLength(4);
  for (const id of rowIds) {
    const after = reportOf(required(valueOrNull(rowToJourney(design, { id })), "design"));
    expect(machinesOf(after)).toEqual(machinesOf(before));
    expect(after.cost.monthlyTotal).toBeCloseTo(Number(before.cost.monthlyTotal));
  }
});

test("leads with the backlog if the SLO is met but a default quota fails the verdict", () => {
  const design = sketchFrom("users writes 200/s, p99 < 800ms -> api -> sqs -> worker -> stripe");
  expect(leadSentence(design, reportOf(design)).title).toMatch(/^The backlog grows by /);
});
