import type { LeadSentence } from "#src/analysis/metrics/text/lead-sentence.ts";
import { formatCapacity } from "#src/analysis/metrics/text/limit-text.ts";
import type { TableRow } from "./data-table.ts";

/** Returns the answer's table, which is empty unless several components are overloaded. */
export function overloadTableRows({ rows = [] }: LeadSentence): readonly TableRow[] {
  return rows.map(({ subject, demand, capacity }) => ({
    Overloaded: subject.capitalized,
    Demand: demand,
    Capacity: formatCapacity(capacity),
  }));
}
