// Property 8 of "The result" in docs/architecture.md, for the rows of the journey table.
import { describe, expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { previewFix } from "#src/analysis/advice/fix-preview.ts";
import { answerTimed } from "#src/analysis/advice/what-if/answer-timed.ts";
import { curveOf } from "#src/analysis/metrics/correct-curve.ts";
import { routedEdgeOf } from "#src/analysis/metrics/edge-uses.ts";
import { headlineTiles } from "#src/analysis/metrics/headline-tiles.ts";
import { formatWorstShare } from "#src/analysis/metrics/text/outcome-text.ts";
import { mostFailingRow, selectedOrWorstRow } from "#src/analysis/metrics/worst-journey.ts";
import { loadCurveWithRows, reportWithRows } from "#src/analysis/paths/service-reports.ts";
import { trafficTableOf } from "#src/analysis/paths/traffic-table.ts";
import { withCheckedRisks } from "#src/analysis/report/full-report.ts";
import { listMetricChanges } from "#src/analysis/risks/metric-changes.ts";
import type { SolvedState } from "#src/analysis/what-if/solved-state.ts";
import { createKindDirectory } from "#src/core/component-api/kind-directory.ts";
import { applyEdit } from "#src/core/design/commands/apply-edit.ts";
import type { ScenarioEffect } from "#src/core/design/document.ts";
import { journeyLabel } from "#src/core/design/names.ts";
import { sharesOf } from "#src/core/engine/model/journey-outcome.ts";
import { findRow, rowsOf } from "#src/core/results/journey-rows.ts";
import type { WhatIfAnswer } from "#src/core/results/what-if-answer.ts";
import { findById, maxBy, runToEnd, sumBy } from "#src/core/util/collections.ts";
import { capitalize, formatAvailability } from "#src/core/util/format.ts";
import { once } from "#src/core/util/once.ts";
import { formatLatency } from "#src/core/util/precision.ts";
import { required } from "#src/core/util/required.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { p99Of, worstCellOf } from "#src/editor/analysis-pane/journeys/p99-cell.tsx";
import { journeyCostTable } from "#src/io/report/tables/cost-tables.ts";
import { downtimeTables } from "#src/io/report/tables/downtime-tables.ts";
import { markdownOf } from "../../support/io/report.ts";
import { sketchFrom } from "../../support/sketches.ts";
import { solve } from "../../support/solved-state.ts";

/** Has only what a user can draw with a mouse: names, types, connections, and one rate. */
const lendingSketch = `Patrons 300/s -> LB (load balancer) -> Catalog (service), Loans (service), Downloads (service)
Catalog -> Catalog cache (cache), DB (postgres)
Loans -> DB, Loan jobs (queue)
Loan jobs -> License worker (worker) -> DRM vendor (external)
Downloads -> Book files (s3)`;

/** The writes go to one service, so they stay a whole journey in that service's line. */
const oneWriterSketch = `users 300/s -> LB (load balancer) -> Orders (service), Downloads (service)
Orders -> DB (postgres)
Downloads -> Book files (s3)`;

const dbOutage: ScenarioEffect = { type: "down", target: "db", forMs: 600_000 };

/** Solves a sketch with its counts sized for a rate, as if the user had typed it. */
function solveAt(text: string, perSecond: number): SolvedState {
  const totals = solve(sketchFrom(text.replace("300/s", `${perSecond}/s`)));
  return { ...totals, report: reportWithRows(totals) };
}

function answerOutage(state: SolvedState, effect: ScenarioEffect): WhatIfAnswer {
  const answer = runToEnd(answerTimed(state, { type: "failure", effects: [effect] }, false));
  return required(valueOrNull(answer), "answer");
}

describe.each([
  { name: "a lending library", text: lendingSketch, down: "writes to Catalog and Loans requests" },
  { name: "a design with one writer", text: oneWriterSketch, down: "Orders requests" },
])("the rows of $name", ({ text, down }) => {
  const light = once(() => solveAt(text, 300));
  const overloaded = once(() => solveAt(text, 90_000));

  test("show the largest failure rate of each line, and the tile shows the largest of all", () => {
    const { design, report } = overloaded();
    const failedShareOf = (id: string): number =>
      sharesOf(required(findRow(report.journeys, id)?.outcome, "outcome")).failed;
    const shown = trafficTableOf(design)
      .flatMap(({ lines }) => lines)
      .map((line) => {
        const ids = Object.values(line.cells).flatMap(({ id }) => id ?? []);
        const worstId = required(worstCellOf(report, line), "cell");
        expect(failedShareOf(worstId)).toBeCloseTo(Math.max(...ids.map(failedShareOf)), 5);
        return worstId;
      });
    const worstText = p99Of(report, maxBy(shown, failedShareOf) ?? null).text;
    expect(worstText).toBe(formatWorstShare(required(mostFailingRow(report), "row").outcome));
    expect(headlineTiles(design, report, null).availability.detail).toBe(`, ${worstText}`);
  });

  test("give the lowest availability, also in an overload", () => {
    for (const { report } of [light(), overloaded()]) {
      const lowest = Math.min(...rowsOf(report.journeys).map(({ availability }) => availability));
      expect(selectedOrWorstRow(report, null, "availability")?.availability).toBe(lowest);
    }
  });

  test("are all in the availability and cost tables, and their costs add up", () => {
    for (const { design, report } of [light(), overloaded()]) {
      const rows = rowsOf(report.journeys);
      for (const table of [downtimeTables, journeyCostTable]) {
        const markdown = markdownOf(table({ design, report }));
        for (const { id } of rows) expect(markdown).toContain(`| ${journeyLabel(design, id)} |`);
      }
      const allocated = sumBy(rows, ({ monthlyCost }) => monthlyCost ?? 0);
      expect(allocated + (report.cost.idleMonthlyCost ?? 0)).toBeCloseTo(Number(report.cost.monthlyTotal), 2);
    }
  });

  test("have the same names in a risk and in an outage", () => {
    for (const state of [light(), overloaded()]) {
      const { risks } = withCheckedRisks(state.analysis, catalog, state.report);
      expect(risks.map(({ title }) => title).join()).toContain(`DB outage takes down ${down}`);
      expect(answerOutage(state, dbOutage).result).toContain(`${capitalize(down)} are down`);
    }
  });

  test("have those names in a failover, whose latency row has no mean failure rate", () => {
    const state = solveAt(text.replace("(postgres)", "(postgres, with a standby)"), 300);
    const { result, rows } = answerOutage(state, { ...dbOutage, amount: 1 });
    expect(result).toContain(`, ${down} are down`);
    expect(rows[0]?.whatIf.text).toMatch(/^\d+\sms \(excludes errors\)$/);
    expect(rows[0]?.whatIf.change).toBeUndefined();
  });
});

describe("a slow row with little traffic", () => {
  const parkingSketch = `Drivers 300/s -> LB (load balancer) -> Sessions (service), Payments (service)
Sessions -> DB (postgres)
Payments -> DB, Card processor (external)`;
  const parking = once(() => solveAt(parkingSketch, 300));
  const tileRow = (metric: "latency" | "availability") =>
    required(selectedOrWorstRow(parking().report, null, metric), "row");

  test("is the baseline of a fix's preview, which promises the tile's next value", () => {
    const { design, analysis, report } = parking();
    const { risks } = withCheckedRisks(analysis, catalog, report);
    const risk = required(
      risks.find(({ title }) => title.startsWith("DB outage")),
      "risk",
    );
    const { edit } = required(risk.fix, "fix");
    const effect = required(
      valueOrNull(runToEnd(previewFix(design, catalog, { edit, load: 1, whatIfEffects: [] }))),
      "effect",
    );
    const fixed = required(valueOrNull(applyEdit(design, { edit, kinds: createKindDirectory(catalog) })), "design");
    const row = tileRow("availability");
    expect(design.journeys.has(row.id)).toBe(false);
    expect(listMetricChanges(design, risk, effect).find(({ name }) => name.startsWith("Availability"))).toMatchObject({
      name: `Availability, ${journeyLabel(design, row.id)}`,
      before: formatAvailability(row.availability),
      after: formatAvailability(required(findRow(reportWithRows(solve(fixed)).journeys, row.id), "row").availability),
    });
  });

  test("is down in its vendor's outage, and its failures add up to the total", () => {
    const { design } = parking();
    const row = tileRow("latency");
    const { rows, lists } = answerOutage(solve(design), { ...dbOutage, target: "card-processor" });
    const subject = journeyLabel(design, row.id);
    expect(rows[0]).toMatchObject({
      subject,
      now: { text: formatLatency(row.latencyMs.p99) },
      whatIf: { text: "Down" },
    });
    expect(lists.find(({ title }) => title === "Failed requests")?.items).toEqual([
      { text: `${subject}: ${rows[1]?.whatIf.text}` },
    ]);
  });

  test("stands for all rows that an outage takes down", () => {
    const { design } = parking();
    expect(answerOutage(solve(design), dbOutage).rows[0]?.subject).toBe(journeyLabel(design, tileRow("latency").id));
  });

  test("adds no journey names to the router's connections if it has its own route", () => {
    const { design } = parking();
    const edges = [...design.edges.values()].filter(({ source }) => source === "lb");
    const { id: edge } = required(
      edges.find(({ target }) => target === "payments"),
      "connection",
    );
    const own = { id: "own", source: "drivers", ratePerSecond: 20, route: [{ caller: "lb", calls: [{ edge }] }] };
    const routed = { ...design, journeys: new Map(design.journeys).set(own.id, own) };
    expect(edges.map((each) => routedEdgeOf(routed, each).edge.settings?.["calls"])).toEqual([undefined, undefined]);
  });

  test("has its own load curve", () => {
    const { id, latencyMs } = tileRow("latency");
    const curve = curveOf(runToEnd(loadCurveWithRows(parking().analysis, catalog)), id);
    const nearPeak = maxBy(curve, ({ load }) => -Math.abs(load - 1));
    expect(Number(findById(nearPeak?.journeys, id)?.p50) / Number(latencyMs.p50)).toBeCloseTo(1, 1);
  });
});
