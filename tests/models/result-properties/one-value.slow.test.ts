import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { headlineTiles } from "#src/analysis/metrics/headline-tiles.ts";
import { describeWorstShare, formatOutcome, formatWorstShare } from "#src/analysis/metrics/text/outcome-text.ts";
import { likelyRanges } from "#src/analysis/uncertainty/likely-ranges.ts";
import { analysisJson } from "#src/api/json/analysis-json.ts";
import { formatSummary } from "#src/cli/analysis-summary.ts";
import { journeyLabel } from "#src/core/design/names.ts";
import { sharesOf } from "#src/core/engine/model/journey-outcome.ts";
import { designOutcome } from "#src/core/results/design-outcome.ts";
import { findById, maxBy, sumBy } from "#src/core/util/collections.ts";
import { capitalize, formatAvailability, formatRate, formatRateOf, formatUtilization } from "#src/core/util/format.ts";
import { required } from "#src/core/util/required.ts";
import { buildReportDiagram } from "#src/io/report/report-diagram.ts";
import { sloSection } from "#src/io/report/sections/slos.ts";
import { verdictOf } from "#src/io/report/sections/verdict.ts";
import { writeText } from "#src/io/report/write-text.ts";
import { sketchFrom } from "../../support/sketches.ts";
import { solve } from "../../support/solved-state.ts";

const plain = (text: string): string => text.replace(/\s+/g, " ");

test.each([
  ["a backlog", "users 5000/s -> api x2"],
  ["exactly 100%", "users 4000/s -> api x2"],
  ["two overloads in a row", "users 9000/s -> api x2 -> backend x1"],
  ["a quota", "users writes 103/s -> api x9 -> stripe"],
  ["retries", "users 5000/s -> api x9\napi -> backend x2: timeout 1s, 2 retries"],
  ["two journeys", "cameras writes 2020/s -> scanner (service) x1\nsensors writes 4000/s -> ingest (service) x1"],
])("every view gives the JSON's values for %s", (_, text) => {
  const state = solve(sketchFrom(text));
  const { design, report } = state;
  const json = analysisJson(state, report, design);
  const context = { design, report, catalog };
  const tiles = headlineTiles(design, report, null);
  const cli = plain(formatSummary(state, report, likelyRanges(state), []).join(" "));
  const printed = plain([verdictOf(context), ...writeText(sloSection(context, false))].join(" "));
  const cards = plain(buildReportDiagram(context, "").svg.replace(/<[^>]*>/g, " "));

  const cause = required(findById(json.nodes, json.verdict.overloads?.[0]?.node), "cause");
  const incoming = json.edges.filter(({ id }) => design.edges.get(id)?.target === cause.id);
  expect(cause.state).toBe("overloaded");
  expect(sumBy(incoming, (edge) => edge.demandPerSecond)).toBeCloseTo(cause.demandPerSecond);
  expect(cards).toContain(plain(formatRateOf(cause.demandPerSecond)));
  expect(cards).toContain(formatUtilization(cause.demandUtilization));
  expect(cli).toContain(`${formatRate(cause.demandPerSecond)} ${formatUtilization(cause.demandUtilization)}`);

  const total = required(designOutcome(json.journeys), "outcome");
  for (const view of [plain(json.answer.text), cli, printed]) {
    expect(view).toContain(formatRate(cause.demandPerSecond));
    expect(view).toContain(capitalize(describeWorstShare(total)));
  }
  expect(tiles.availability.value).toBe(/^(\S+) fail/.exec(formatOutcome(total))?.[1] ?? "0%");
  const worst = required(
    maxBy(json.journeys, ({ outcome }) => sharesOf(required(outcome, "outcome")).failed),
    "journey",
  );
  expect(tiles.availability).toMatchObject({
    subject: journeyLabel(design, worst.id),
    detail: `, ${formatWorstShare(worst.outcome)}`,
  });
  for (const { outcome, availability } of json.journeys) {
    expect(cli).toContain(formatOutcome(outcome));
    expect(printed).toContain(`${formatAvailability(availability)} ${formatOutcome(outcome)}`);
  }

  const shownFraction = Number(tiles.throughput.value.replaceAll(",", "")) / Number(json.maxThroughputPerSecond);
  expect(shownFraction).toBeGreaterThan(0.95);
  expect(shownFraction).toBeLessThan(1 + 1e-6);
});
