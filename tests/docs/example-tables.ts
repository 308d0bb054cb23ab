import { editDesign } from "#src/api/edit-design.ts";
import { connectionName } from "#src/core/design/names.ts";
import { formatMoney, formatRate } from "#src/core/util/format.ts";
import { required } from "#src/core/util/required.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { solve } from "#tests/support/solved-state.ts";
import { formatTable, inlineCode } from "./pages.ts";

export type Example = ReturnType<typeof solve>;

/** Solves an example, optionally after the reader types `change` in quick add. */
export function runExample(text: string, change?: string): Example {
  const design = sketchFrom(text);
  return solve(change === undefined ? design : editDesign(design, { text: change }).design);
}

export function componentOf({ report }: Example, id: string): Example["report"]["nodes"][number] {
  const component = report.nodes.find((node) => node.id === id);
  return required(component, `the component ${id}`);
}

export function ratesByConnection({ design, report }: Example): Readonly<Record<string, number>> {
  return Object.fromEntries(
    report.edges.map(({ id, demandPerSecond }) => {
      const edge = required(design.edges.get(id), `the connection ${id}`);
      return [connectionName(design, edge), demandPerSecond];
    }),
  );
}

/** Formats a row per connection, with a column of rates for each version of an example. */
export function formatCallRates(versions: Readonly<Record<string, Example>>): string {
  const columns = Object.values(versions).map(ratesByConnection);
  const connections = new Set(columns.flatMap((rates) => Object.keys(rates)));
  return formatTable(
    ["Connection", ...Object.keys(versions)],
    [...connections].map((name) => [name, ...columns.map((rates) => formatRate(rates[name]))]),
  );
}

/** Formats a row for the example as it is, and one for each change. The changes don't accumulate. */
export function formatChanges(
  text: string,
  changes: readonly string[],
  columns: Readonly<Record<string, (example: Example) => string>>,
): string {
  const cellsOf = (example: Example): readonly string[] => Object.values(columns).map((format) => format(example));
  return formatTable(
    ["Change", ...Object.keys(columns)],
    [
      ["None", ...cellsOf(runExample(text))],
      ...changes.map((change) => [inlineCode(change), ...cellsOf(runExample(text, change))]),
    ],
  );
}

/** By the name of a generated section, formats Plimsoll's answer to `text`, the last code block above the section. */
export type WorkedExamples = Readonly<Record<string, (text: string, page: string) => string>>;

export const formatCost = (dollars: number | null): string => `${formatMoney(dollars, { digits: 2 })}/month`;
