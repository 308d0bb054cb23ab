import { beforeAll, describe, expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { fitCaption, layoutName } from "#src/analysis/appearance/card-layout.ts";
import { nodeCaption } from "#src/analysis/appearance/node-appearance.ts";
import { prepareAnalysis, reportAt } from "#src/analysis/compile/analyze.ts";
import { journeyRatePerSecond } from "#src/analysis/compile/journey-rates.ts";
import { formatLoadLimit } from "#src/analysis/metrics/text/format-verdict.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { annotationTextHeight } from "#src/core/design/geometry/annotation-text.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import type { SolverReport } from "#src/core/results/solver-report.ts";
import { findLayoutErrors, smallLaptopZoom } from "#tests/support/io/layout-errors.ts";
import { reportOf, templateDesign } from "#tests/support/io/sample-designs.ts";
import { searchTemplates, templates } from "./templates.ts";

test("every template has a unique ID, a title, a summary, and tags", () => {
  expect(new Set(templates.map(({ id }) => id)).size).toBe(templates.length);
  for (const { title, summary, tags } of templates) {
    expect(title.length * summary.length * tags.length).toBeGreaterThan(0);
    // The summary must fit on two lines of a template tile.
    expect(summary.length, title).toBeLessThanOrEqual(85);
  }
});

test("searchTemplates ranks title matches first, then tags, group, and summary", () => {
  const search = (query: string) => searchTemplates(query).map(({ id }) => id);
  expect(search("")).toEqual(templates.map(({ id }) => id));
  expect(search("  Sharded ")[0]).toBe("photo-sharing");
  expect(search("cache")[0]).toBe("sharded-cache");
  expect(search("cache")).toContain("url-shortener");
  expect(search("lessons retries")).toEqual(["retry-storm"]);
  expect(search("zebra")).toEqual([]);
});

test("every journey of an application has a route with labeled calls", async () => {
  const applications = templates.filter(({ group }) => group === "Applications");
  expect(applications.length).toBeGreaterThan(0);
  for (const { id } of applications)
    for (const { route = [], name } of (await templateDesign(id)).journeys.values()) {
      const labels = route.flatMap(({ calls }) => calls.map(({ label }) => label));
      expect(labels, `${id}: ${name}`).not.toEqual([]);
      expect(labels, `${id}: ${name}`).not.toContain(undefined);
    }
});

/**
 * The number of unavoidable edge crossings, by template ID. Two callers that call the same two components force one.
 */
const crossingsNeeded: Readonly<Record<string, number>> = { "social-feed": 1 };

/** Journeys that fail on purpose to demonstrate a problem, by template ID. */
const missedOnPurpose: Readonly<Record<string, string>> = { "local-disks": "local-download" };
const collapsesOnPurpose: Readonly<Record<string, string>> = { "retry-storm": "plain-store" };

const singlePoint = "structure.single-point-of-failure";

/** The canvas text that explains each deliberate critical or high risk, by template ID and rule. */
const explainedRisks: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  "cache-stampede": { [singlePoint]: "each page server is a single point of failure" },
  "cold-cache": {
    [singlePoint]: "each API is a single point of failure",
    "cache.down": "a cache outage overloads its database",
  },
  "disaster-recovery": { "database.corruption": "loses up to 5 minutes, which misses the RPO" },
  "failover-lost-writes": {
    [singlePoint]: "each API is a single point of failure",
    "structure.failover-data-loss": "Path A loses 100 acknowledged writes",
  },
  "local-disks": {
    "structure.local-files": "Each file is on only one server",
    "target.availability-missed": "two of three downloads fail",
    "target.latency-missed": "Path A fails by design",
  },
  "news-cache": { "structure.insufficient-redundancy": "a cache failure overloads it" },
  "pool-exhaustion": { [singlePoint]: "each web server and app server is a single point of failure" },
  "retry-storm": {
    [singlePoint]: "each API is a single point of failure",
    "structure.retry-storm": "Path A never recovers",
  },
  "slow-backend": { "load-balancer.down": "each load balancer is a single point of failure" },
};

describe.each(templates.map(({ id }) => id))("the template %s", (id) => {
  let report: SolverReport;
  beforeAll(async () => {
    report = reportOf(await templateDesign(id));
  }, 60_000);

  test("shows every label in full and has no overlaps, whichever journey is selected", async () => {
    const design = await templateDesign(id);
    const analysis = prepareAnalysis(design, catalog);
    if (!analysis.ok) throw new Error(JSON.stringify(analysis.problem));
    const { journeys } = reportAt(analysis.value, 1, { withFlows: true, pathsOf: [], isBrief: true });
    expect(journeys.filter(({ flow }) => flow === undefined)).toEqual([]);
    // Test from the lowest zoom that shows full node details. Zoom affects overlap, because labels keep their on-screen
    // size.
    for (const zoom of [0.85, 0.92, 1]) {
      for (const journey of [undefined, ...journeys]) {
        const { errors, crossings } = findLayoutErrors(design, report, zoom, journey);
        expect(errors, `at ${zoom} with ${journey?.id ?? "no journey"}`).toEqual([]);
        expect(crossings).toHaveLength(crossingsNeeded[id] ?? 0);
      }
    }
    // At 1280 × 720, most templates have compact cards. A label can be shortened or left out there, but can't overlap.
    for (const journey of [undefined, ...journeys]) {
      const { errors } = findLayoutErrors(design, report, smallLaptopZoom(design), journey);
      const overlaps = errors.filter((error) => !/^label \S+ (doesn't fit|is abbreviated|is truncated)$/.test(error));
      expect(overlaps, `at 1280 × 720 with ${journey?.id ?? "no journey"}`).toEqual([]);
    }
  });

  test("fits next to the Analysis pane at 1440 × 900 without truncated names or machines", async () => {
    const design = await templateDesign(id);
    const { bounds, nodeBoxes } = sceneOf(design, (kind) => catalog.get(kind)?.isContainer === true);
    expect(bounds.width).toBeLessThanOrEqual(1090);
    expect(bounds.height).toBeLessThanOrEqual(832);
    const options = { level: "whole", isSketch: false } as const;
    for (const node of design.nodes.values()) {
      const { id: nodeId, name = nodeId } = node;
      if (!nodeBoxes.has(nodeId)) continue;
      const [layout, kind] = [layoutName(name, options), catalog.get(node.kind)];
      expect(layout.isShrunk, name).toBe(false);
      if (kind && node.settings?.["machine"]) expect(fitCaption(nodeCaption(node, kind), 13)).not.toContain("…");
    }
  });

  test("has a request rate, a latency SLO, and an availability SLO for each journey", async () => {
    const design = await templateDesign(id);
    expect(design.journeys.size).toBeGreaterThan(0);
    for (const journey of design.journeys.values()) {
      expect(journeyRatePerSecond(design, journey), journey.id).toBeGreaterThan(0);
      expect(journey.latencyTargets?.length, journey.id).toBeGreaterThan(0);
      expect(journey.availabilityTarget, journey.id).toBeGreaterThan(0.99);
    }
  });

  test("has a reason for each component and one or two short, pinned notes", async () => {
    const design = await templateDesign(id);
    for (const node of design.nodes.values()) {
      if (catalog.get(node.kind)?.isContainer === true) continue;
      expect(node.reason ?? "", node.id).not.toBe("");
    }
    const notes = [...design.annotations.values()].filter(({ type }) => type === "note");
    expect(notes.length).toBeGreaterThan(0);
    expect(notes.length).toBeLessThanOrEqual(2);
    for (const note of notes) {
      const { id: noteId, text = "", pinnedTo = "", size = { width: 0, height: 0 } } = note;
      expect(text.length, noteId).toBeGreaterThan(40);
      expect(text.length, noteId).toBeLessThanOrEqual(160);
      expect(design.nodes.has(pinnedTo), noteId).toBe(true);
      expect(annotationTextHeight(note, size.width), noteId).toBeLessThanOrEqual(size.height);
    }
  });

  test("suggests only scenarios that it has", async () => {
    const { annotations, scenarios } = await templateDesign(id);
    const names = [...scenarios.values()].map(({ name }) => name);
    for (const { text = "" } of annotations.values())
      for (const [, name] of text.matchAll(/(?:Try|Simulate) “(.*?)”/g)) expect(names).toContain(name);
  });

  test("bills named machines, and leaves only third-party fees unpriced", async () => {
    const { lines } = report.cost;
    expect(lines.filter(({ monthlyCost, resource }) => monthlyCost === null && resource !== "external-call")).toEqual(
      [],
    );
    for (const { id: nodeId, kind, settings, monthlyCost } of (await templateDesign(id)).nodes.values()) {
      const deployment = catalog.get(kind)?.deployment(settings);
      // A sidecar shares its service's machine.
      if (!deployment || monthlyCost === 0 || kind === "service-mesh-proxy") continue;
      const billed = lines.find((line) => line.id === nodeId)?.factors?.[0]?.name ?? "no machine";
      expect(billed, nodeId).toBe(settings?.["machine"]);
    }
  });

  test("has a position for every component", async () => {
    const design = await templateDesign(id);
    for (const node of design.nodes.values()) {
      expect(node.position, node.id).toBeDefined();
      if (catalog.get(node.kind)?.isContainer === true) expect(node.size, node.id).toBeDefined();
    }
  });

  test("stays below the utilization target and meets every SLO", () => {
    expect(report.journeys.map(({ id: journey, meetsTargets }) => [journey, meetsTargets])).toEqual(
      report.journeys.map(({ id: journey }) => [journey, journey !== missedOnPurpose[id]]),
    );
    for (const node of report.nodes) expect(node.offeredUtilization, node.id).toBeLessThanOrEqual(0.7);
    expect(report.maxLoad).toBeGreaterThan(1.3);
    // Every journey needs a bottleneck, because no real system has unlimited capacity.
    for (const journey of report.journeys) expect(journey.bottleneck, journey.id).not.toBeNull();
  });

  test("meets every latency SLO at its printed max throughput", async () => {
    const design = await templateDesign(id);
    const printed = /Max throughput: [^(]*\(([\d.]+)× peak/.exec(
      formatLoadLimit(design, report).replaceAll(",", ""),
    )?.[1];
    expect(report.verdict.collapse?.node).toBe(collapsesOnPurpose[id]);
    if (id in collapsesOnPurpose) return;
    expect(report.verdict.passed).toBe(!(id in missedOnPurpose));
    if (id in missedOnPurpose) {
      expect([printed, report.loadLimit?.journey]).toEqual([undefined, missedOnPurpose[id]]);
      return;
    }
    expect(Number(printed)).toBeGreaterThan(1);
    expect(Number(printed)).toBeLessThanOrEqual((report.maxLoad ?? 0) * (1 + 1e-9));
    // A limit that saturation sets prints as the capacity, where queues are unbounded, so solve just below it.
    const load = Math.min(
      Number(printed),
      report.loadLimit?.cause === "saturation" ? report.loadLimit.load : Number.POSITIVE_INFINITY,
    );
    const analysis = prepareAnalysis(design, catalog);
    if (!analysis.ok) throw new Error(JSON.stringify(analysis.problem));
    const { verdict } = reportAt(analysis.value, load, { mayBePending: true, pathsOf: [], isBrief: true });
    expect(verdict.slos.filter(({ type, met }) => type === "latency" && !met)).toEqual([]);
    expect(verdict.overloaded).toBe(false);
  });

  test("explains every critical or high risk on the canvas", async () => {
    const { annotations } = await templateDesign(id);
    const canvasText = [...annotations.values()].map(({ text }) => text ?? "").join(" ");
    const explanations = explainedRisks[id] ?? {};
    const severeRisks = report.risks.filter(({ severity }) => severity === "critical" || severity === "high");
    expect(new Set(severeRisks.map(({ rule }) => rule))).toEqual(new Set(Object.keys(explanations)));
    for (const explanation of Object.values(explanations)) expect(canvasText).toContain(explanation);
  });

  test("round-trips through the design file format", async () => {
    const template = templates.find((candidate) => candidate.id === id);
    const text = (await template?.load()) ?? "";
    expect(JSON.parse(printDesignFile(await templateDesign(id)))).toEqual(JSON.parse(text));
  });
});
