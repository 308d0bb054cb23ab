import { refinedReport } from "#src/analysis/report/refined-report.ts";
import { readDesign } from "#src/api/api.ts";
import { journeyName } from "#src/core/design/names.ts";
import { formatRate } from "#src/core/util/format.ts";
import { formatMaxRateOf } from "#src/core/util/format-limit.ts";
import { required } from "#src/core/util/required.ts";
import {
  componentOf,
  type Example,
  formatCallRates,
  formatChanges,
  formatCost,
  runExample,
  type WorkedExamples,
} from "../example-tables.ts";
import { codeBlock, formatTable } from "../pages.ts";

function formatJourneyRows(text: string): string {
  const rowsOf = (example: Example) => refinedReport(example).journeys.flatMap(({ services = [] }) => services);
  const guessed = runExample(text);
  const edited = rowsOf(runExample(text, "shoppers writes 40/s to order service"));
  return formatTable(
    ["Row", "Guessed", "After you type 40"],
    rowsOf(guessed).map(({ id, offeredPerSecond }) => [
      journeyName(guessed.design, id),
      formatRate(offeredPerSecond),
      formatRate(edited.find((row) => row.id === id)?.offeredPerSecond),
    ]),
  );
}

function formatStoredGuess(text: string): string {
  const { source, target, settings, guessed } = required(readDesign(text).edges?.at(-1), "a connection");
  return codeBlock("json", JSON.stringify({ source, target, settings, guessed }, null, 2));
}

const formatRates = (text: string): string => formatCallRates({ Rate: runExample(text) });

export const trafficExamples: WorkedExamples = {
  "guessed-rates": (text) =>
    formatCallRates({
      Guessed: runExample(text),
      "After `api -> stripe: 2%`": runExample(text, "api -> stripe: 2%"),
    }),
  "path-rates": formatRates,
  "keyword-rates": (text) =>
    formatCallRates({
      "Without keywords": runExample(text.replace(/, keywords: .*/g, "")),
      "With keywords": runExample(text),
    }),
  "stored-guess": formatStoredGuess,
  "journey-rows": formatJourneyRows,
  "shard-queries": (text) =>
    formatChanges(text, ["orders db holds Order by email"], {
      "Queries to Orders DB": (example) => formatRate(componentOf(example, "orders-db").demandPerSecond),
      "Queries to Catalog DB": (example) => formatRate(componentOf(example, "catalog-db").demandPerSecond),
    }),
  capacities: (text) =>
    formatChanges(text, ["postgres (typical queries)", "postgres with 2 TB of data", "postgres (multi-AZ)"], {
      Capacity: (example) => formatMaxRateOf(componentOf(example, "postgresql").capacityPerSecond),
      Cost: ({ report }) => formatCost(report.cost.monthlyTotal),
    }),
};
