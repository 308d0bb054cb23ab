import {
  describeKeyAssumption,
  type KeyAssumptionText,
  keyAssumptionsTitle,
} from "#src/core/assumptions/sensitivity/describe-key-assumption.ts";
import { type Blocks, strong, table, text } from "../document.ts";
import type { ReportContext } from "../report-context.ts";

function describeKeyAssumptions({ design, catalog, keyAssumptions = [] }: ReportContext): readonly KeyAssumptionText[] {
  return keyAssumptions.flatMap((found) => describeKeyAssumption(design, catalog, found) ?? []);
}

/** Lists the default values that most affect the report's conclusion, on one line below it. */
export function keyAssumptionLine(context: ReportContext): Blocks {
  const named = describeKeyAssumptions(context).map(({ title, value }) => `${title} (${value})`);
  return named.length === 0 ? [] : text(strong(`${keyAssumptionsTitle}:`), ` ${named.join(" · ")}.`);
}

/** Lists the key assumptions with the effect of changing each one. */
export function keyAssumptionTable(context: ReportContext): Blocks {
  return table(
    [keyAssumptionsTitle, "Assumed value", "If the value differs"],
    describeKeyAssumptions(context).map(({ title, value, outcome }) => [title, value, outcome]),
  );
}
