import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createElement, type ReactElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { afterAll, describe, expect, it } from "vitest";
import { createStore } from "zustand";
import { catalog } from "#library/catalog.ts";
import { prepareAnalysis } from "#src/analysis/compile/analyze.ts";
import { withCurrentProducts } from "#src/analysis/inference/current-products.ts";
import { headlineTiles } from "#src/analysis/metrics/headline-tiles.ts";
import { formatMissingLatency } from "#src/analysis/metrics/text/outcome-text.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import { refinedReport } from "#src/analysis/report/refined-report.ts";
import { analyze } from "#src/cli/analyze-command.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeyLabel, nodeName } from "#src/core/design/names.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { rowsAndSloTotals } from "#src/core/results/journey-rows.ts";
import { required } from "#src/core/util/required.ts";
import { MetricTiles } from "#src/editor/analysis-pane/overview/metric-tiles.tsx";
import { LimitsSection } from "#src/editor/analysis-pane/performance/limits-section.tsx";
import { UtilizationSection } from "#src/editor/analysis-pane/performance/utilization-section.tsx";
import { AvailabilitySection } from "#src/editor/analysis-pane/risks/availability-section.tsx";
import { EditorContext, type OpenEditor } from "#src/editor/ui-store/use-session.ts";
import { designWith, followSession } from "../support/editor/session.ts";
import { contextOf, reportMarkdown } from "../support/io/report.ts";
import { type DesignCase, generatedDesigns, realisticDesigns } from "../support/realistic/realistic-designs.ts";
import { bySize } from "../support/sample-size.ts";

const cases = bySize({
  small: realisticDesigns.filter(({ id }) => ["first-sketch", "food"].includes(id)),
  full: [...realisticDesigns, ...generatedDesigns(20)],
});

const folder = mkdtempSync(join(tmpdir(), "plimsoll-labels-"));
afterAll(() => rmSync(folder, { recursive: true }));

type Rows = readonly (readonly string[])[];

const normalize = (text: string): string => text.replace(/[\u00a0\u202f]/g, " ").replace(/[\\\u2066-\u2069]/g, "");
const numberIn = (text = ""): number => Number(text.replace(/[^\d.]/g, ""));
/** A view can write "over 99.999%" as "> 99.999%", and can name the blocking component in another cell. */
const shorten = (text = ""): string => text.replace(/^over /, "> ").replace(/^blocked by .*/, "Blocked");

/** Renders a section of the analysis pane, and returns the text of its header and of each list item or table row. */
function renderPane(design: Design, report: AnalysisReport, section: ReactElement): Rows {
  const { session, state } = followSession(designWith(), "design");
  const value = {
    session: {
      ...session,
      getDesign: () => design,
      store: createStore(() => ({ ...state(), design, report, headline: report })),
    },
  };
  const html = renderToStaticMarkup(createElement(EditorContext, { value: value as unknown as OpenEditor }, section));
  const entities: Readonly<Record<string, string>> = { "&lt;": "<", "&gt;": ">", "&amp;": "&", "&#x27;": "'" };
  return normalize(html)
    .split(/<(?:li|tr)\b[^>]*>/)
    .map((row) =>
      row.split(/<[^>]*>/).flatMap((text) => text.replace(/&[^;]+;/g, (code) => entities[code] ?? code).trim() || []),
    );
}

/** Returns the rows of the first table whose header matches, including that header. */
function tableIn(text: string, header: RegExp): Rows {
  expect(text).toMatch(header);
  const [table = ""] = text.slice(text.search(header)).split("\n\n");
  const lines = table.split("\n").filter((line) => !line.startsWith("|--"));
  return lines.map((line) =>
    (line.startsWith("|") ? line.split("|").slice(1, -1) : line.split(/ {2,}/)).map((cell) => cell.trim()),
  );
}

function cellOf([header = [], ...rows]: Rows, name: string | undefined, column: string): string | undefined {
  return rows.find(([first]) => first === name)?.[header.indexOf(column)];
}

async function viewsOf({ fileName, text, open }: DesignCase, timesSaturation: number) {
  // The editor and the CLI both do this when they open a design.
  const design = withCurrentProducts(open());
  const prepared = prepareAnalysis(design, catalog);
  if (!prepared.ok) throw new Error(JSON.stringify(prepared.problem));
  const analysis = prepared.value;
  const load = Number((timesSaturation * (analysis.breaksFirst[0]?.load ?? 1)).toPrecision(3));
  const report = refinedReport({
    catalog,
    analysis,
    report: fullReportAt(analysis, catalog, load),
  });
  const printed: string[] = [];
  writeFileSync(join(folder, fileName), text);
  await analyze(join(folder, fileName), { load, all: true }, (lines) => printed.push(lines));
  return {
    design,
    report,
    cli: normalize(printed.join("\n")),
    markdown: normalize(reportMarkdown(contextOf(design, { report }), { isFull: true })),
    pane: (section: ReactElement): Rows => renderPane(design, report, section),
  };
}

type Views = Awaited<ReturnType<typeof viewsOf>>;

function expectSameHeadlines({ design, report, cli, markdown, pane }: Views): void {
  const [, throughput = [], latency = [], availability = [], cost = []] = pane(createElement(MetricTiles));
  const [labels = [], values = [], details = []] = tableIn(
    markdown,
    /^\| (?:Max throughput|Max without scaling|Saturates at).*\| Monthly cost \|/m,
  );
  for (const [index, tile] of [throughput, latency, availability, cost].entries())
    expect.soft(tile.join(" "), "report tile").toContain(`${labels[index]} ${values[index]}`);

  const maxThroughput = /Max throughput: (?:at most |over )?([\d,.]+)/.exec(cli)?.[1] ?? "";
  if (/No load meets/.test(cli)) expect.soft(throughput.join(" ")).toMatch(/^Saturates at [1-9].*No load meets/);
  else expect.soft(throughput[1]?.replace(/^[≤>]\s/, ""), "max throughput").toBe(maxThroughput);
  const journey = required(report.journeys[0], "journey");
  const firstLimits = [
    pane(createElement(LimitsSection, { design, report, journey })),
    tableIn(cli, /^Limit {2}/m),
    tableIn(markdown, /^\| Limit \|/m),
  ].map((table) => table.find((row) => row.join().includes("First limit"))?.filter((cell) => cell.endsWith("req/s")));
  expect.soft(new Set(firstLimits.map(String)).size, firstLimits.join("\n")).toBe(1);
  expect.soft(cli, "cost").toContain(`${cost[1]}/month`);

  const journeys = tableIn(cli, /^Journey {2}/m);
  const slowest = rowsAndSloTotals(report).find(({ id }) =>
    latency.at(-1)?.startsWith(`${journeyLabel(design, id)}, `),
  );
  const p99 = cellOf(journeys, journeyLabel(design, slowest?.id ?? ""), "p99");
  const missing = normalize(formatMissingLatency(slowest?.outcome ?? null));
  // If an overload fails requests, the tile has the p99 of the others in its details.
  const latencyDetails = normalize(headlineTiles(design, report, null).latency.description ?? "");
  const ofOthers = /succeed have a p99 latency of ([\d,.]+ \S+)\./.exec(latencyDetails)?.[1];
  expect.soft(/^[\d,.]+ \S+/.exec(latency.slice(1).join(" "))?.[0] ?? ofOthers ?? missing, "p99").toBe(p99);
  const availabilities = journeys.slice(1).map(([name]) => shorten(cellOf(journeys, name, "Availability")));
  const section = pane(createElement(AvailabilitySection)).flat().join(" ");
  const inRisks = shorten(/(over )?[\d.]+%/.exec(section)?.[0]);
  expect.soft(availabilities, "availability").toContain(inRisks);
  if (availability[0] === "Failed requests") {
    const failed = /^(All|[<> \d.]+%)(?: of)? requests fail\./m.exec(cli)?.[1] ?? "0%";
    expect.soft(availability[1], "failed requests").toBe(failed.replace("All", "100%"));
  } else expect.soft(availability[1], "availability in Risks").toBe(inRisks);
  const [columns = [], ...reported] = tableIn(markdown, /^\| Journey \| Traffic \|/m);
  const hasSlos = columns.includes("Latency SLO");
  for (const [name, , ...cells] of reported) {
    const predicted = hasSlos ? (cells[1] ?? "") : `p99 ${cells[0]}`;
    const available = cells[hasSlos ? 3 : 1];
    if (cellOf(journeys, name, "p99") === undefined) continue;
    expect.soft(shorten(available), `availability of ${name}`).toBe(shorten(cellOf(journeys, name, "Availability")));
    if (/^p99 \d/.test(predicted)) expect.soft(predicted, `p99 of ${name}`).toContain(cellOf(journeys, name, "p99"));
  }

  const downtimes = [availability, details, pane(createElement(AvailabilitySection)).flat()].flatMap(
    (texts) => /\bdown (?:at most )?([\d,.]+ \w+)(?:\/| a )year/i.exec(texts.join(" "))?.[1] ?? [],
  );
  expect.soft(new Set(downtimes).size, `downtime: ${downtimes.join(", ")}`).toBe(1);
}

function expectSameUtilization({ design, report, cli, markdown, pane }: Views): void {
  const components = tableIn(cli, /^Component {2}/m);
  const utilizationOf = (name = "") =>
    cellOf(
      components,
      name.replace(/\. (First limit|Waits for).*/, "").replace(/: (?!(connections|link) to )[^:]+$/, ""),
      "Utilization",
    );
  const tables = {
    Performance: pane(createElement(UtilizationSection, { design, report, aside: null })),
    report: tableIn(markdown, /^\| Limit \| Size \| Utilization/m),
  };
  for (const [view, table] of Object.entries(tables)) {
    const rows = table.filter(([name]) => utilizationOf(name) !== undefined);
    expect.soft(rows.length, `rows in ${view}`).toBeGreaterThan(0);
    for (const [name, ...cells] of rows) {
      const shown = cells.find((cell) => /^([<>\d,. ]+%|Blocked)$/.test(cell));
      expect.soft(shown, `utilization of ${name} in ${view}`).toBe(shorten(utilizationOf(name)));
    }
  }
  for (const [, name, demand, capacity] of cli.matchAll(
    /^\w+: (.+?) gets ([\d,.]+) req\/s; .*? (?:handles?|is) ([\d,.]*\d)/gm,
  )) {
    // Each of the three numbers is rounded to three digits.
    const ratio = numberIn(utilizationOf(name)) / ((100 * numberIn(demand)) / numberIn(capacity));
    expect
      .soft(Math.abs(ratio - 1), `${name} shows ${utilizationOf(name)} for ${demand} / ${capacity}`)
      .toBeLessThan(0.015);
  }
}

function expectOverloadAtCause({ design, report, cli }: Views): void {
  const components = tableIn(cli, /^Component {2}/m);
  for (const { id, saturatedBy, waitsFor } of report.nodes) {
    if (saturatedBy?.resource !== "servers" || waitsFor === null) continue;
    expect
      .soft(cellOf(components, nodeName(design, id), "Utilization"))
      .toBe(`blocked by ${nodeName(design, waitsFor)}`);
  }
  expect.soft(cli.match(/.*(req\/s of|%) headroom.*/)?.[0], "headroom claim").toBeUndefined();
}

describe.each(cases)("$id", (designCase) => {
  it.each([
    ["at normal load", 0.6],
    ["if overloaded", 1.5],
    ["if several components are overloaded", 7],
  ])("shows each labeled number alike in the pane, CLI, and report %s", async (_, timesSaturation) => {
    const views = await viewsOf(designCase, timesSaturation);
    expectSameHeadlines(views);
    expectSameUtilization(views);
    if (timesSaturation > 1) expectOverloadAtCause(views);
  });
});
