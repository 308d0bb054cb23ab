// Property 8 of "The result" in docs/architecture.md, for the rows of the journey table.
import { describe, expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { answerTimed } from "#src/analysis/advice/questions/answer-timed.ts";
import { headlineTiles } from "#src/analysis/metrics/headline-tiles.ts";
import { formatWorstShare } from "#src/analysis/metrics/text/outcome-text.ts";
import { mostFailingRow, selectedOrWorstRow } from "#src/analysis/metrics/worst-journey.ts";
import { solveRows, withServices } from "#src/analysis/paths/service-reports.ts";
import { trafficTableOf } from "#src/analysis/paths/traffic-table.ts";
import { withCheckedRisks } from "#src/analysis/report/full-report.ts";
import type { SolvedState } from "#src/analysis/what-if/affected-subgraph.ts";
import type { ScenarioEffect } from "#src/core/design/document.ts";
import { journeyName } from "#src/core/design/names.ts";
import { sharesOf } from "#src/core/engine/model/journey-outcome.ts";
import { findRow, rowsOf } from "#src/core/results/journey-rows.ts";
import type { WhatIfAnswer } from "#src/core/results/what-if-answer.ts";
import { maxBy, runToEnd, sumBy } from "#src/core/util/collections.ts";
import { once } from "#src/core/util/once.ts";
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
  return { ...totals, report: withServices(totals.report, required(solveRows(totals), "rows").report) };
}

function answerOutage(state: SolvedState, effect: ScenarioEffect): WhatIfAnswer {
  const answer = runToEnd(answerTimed(state, { type: "failure", effects: [effect] }, false));
  return required(valueOrNull(answer), "answer");
}

describe.each([
  { name: "a lending library", text: lendingSketch, down: "Catalog: writes and Loans requests" },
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
        for (const { id } of rows) expect(markdown).toContain(`| ${journeyName(design, id)} |`);
      }
      const allocated = sumBy(rows, ({ monthlyCost }) => monthlyCost ?? 0);
      expect(allocated + (report.cost.idleMonthlyCost ?? 0)).toBeCloseTo(Number(report.cost.monthlyTotal), 2);
    }
  });

  test("have the same names in a risk and in an outage", () => {
    for (const state of [light(), overloaded()]) {
      const { risks } = withCheckedRisks(state.analysis, catalog, state.report);
      expect(risks.map(({ title }) => title).join()).toContain(`DB outage takes down ${down}`);
      expect(answerOutage(state, dbOutage).result).toContain(`${down} are down`);
    }
  });

  test("have those names in a failover, whose latency row has no mean failure rate", () => {
    const state = solveAt(text.replace("(postgres)", "(postgres, with a standby)"), 300);
    const { result, rows } = answerOutage(state, { ...dbOutage, amount: 1 });
    expect(result).toContain(`, ${down} are down`);
    expect(rows[0]?.whatIf.text).toMatch(/^\d+\sms \(excludes errors\)$/);
  });
});
