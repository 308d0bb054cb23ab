import { readDesign } from "#src/api/api.ts";
import { formatMaxRateOf } from "#src/core/util/format-limit.ts";
import { required } from "#src/core/util/required.ts";
import {
  componentOf,
  formatCallRates,
  formatChanges,
  formatCost,
  runExample,
  type WorkedExamples,
} from "../example-tables.ts";
import { codeBlock } from "../pages.ts";
import { formatHostings, formatProducts, formatQuotas, formatRuleReasons, formatTraits } from "./traffic-tables.ts";

function formatStoredGuess(text: string): string {
  const { source, target, settings, guessed } = required(readDesign(text).edges?.at(-1), "a connection");
  return codeBlock("json", JSON.stringify({ source, target, settings, guessed }, null, 2));
}

export const trafficExamples: WorkedExamples = {
  "inference-rules": formatRuleReasons,
  traits: formatTraits,
  products: formatProducts,
  hostings: formatHostings,
  quotas: formatQuotas,
  "path-rates": (text) => formatCallRates({ Rate: runExample(text) }),
  "stored-guess": formatStoredGuess,
  capacities: (text) =>
    formatChanges(text, ["postgres (typical queries)", "postgres with 2 TB of data", "postgres (multi-AZ)"], {
      Capacity: (example) => formatMaxRateOf(componentOf(example, "postgresql").capacityPerSecond),
      Cost: ({ report }) => formatCost(report.cost.monthlyTotal),
    }),
};
