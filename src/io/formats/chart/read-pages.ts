import { fail, succeed, valueOrNull } from "#src/core/util/result.ts";
import type { GraphResult, ReadInput } from "../../import/graph-reader.ts";
import { firstLineOf } from "../../import/graph-reader.ts";
import type { ImportWarning, SourceLocation } from "../../import/imported-graph.ts";
import { catchReadError, ReadError } from "../../import/read-error.ts";
import { type GraphPage, selectPage } from "../drawing/select-page.ts";
import type { Chart } from "./chart.ts";
import { toGraph } from "./to-graph.ts";

/** One diagram of a file that can have several. */
export interface Page {
  readonly at: SourceLocation;
  /** The name to use if the diagram has no title, such as the heading above it. */
  readonly name?: string | undefined;
  /** Scales the page's score when the default page is chosen. Defaults to 1. */
  readonly weight?: number;
  readonly read: () => Chart;
}

/** Later pages aren't read. */
export const maxPages = 100;

/** Reads the requested page, or else the one that shows the most architecture. A broken page becomes a warning. */
export function readPages(input: ReadInput, findPages: () => readonly Page[]): GraphResult {
  const problems: ImportWarning[] = [];
  const attempt = <Value>(task: () => readonly Value[]): readonly Value[] => {
    const result = catchReadError(task);
    if (!result.ok) problems.push(result.problem);
    return valueOrNull(result) ?? [];
  };
  const found = attempt(findPages);
  const pages = found.slice(0, maxPages).flatMap((page, index) => attempt(() => [readPage(page, index)]));
  const unread = found[maxPages];
  if (unread !== undefined) problems.push({ message: `Only the first ${maxPages} diagrams were read.`, at: unread.at });
  if (pages.length === 0)
    return fail(problems[0] ?? { message: "The file has no diagram.", at: firstLineOf(input.files[0]) });
  return succeed(selectPage(pages, input.page, problems));
}

function readPage({ at, name, weight = 1, read }: Page, index: number): GraphPage {
  const graph = toGraph(read());
  if (graph.components.length === 0) {
    const [cause] = graph.warnings;
    throw new ReadError(cause?.message ?? "The diagram has no components.", cause?.at ?? at);
  }

  return { name: name ?? graph.title ?? `Diagram ${index + 1}`, graph, weight };
}
