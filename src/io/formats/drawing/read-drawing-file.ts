import { fail, succeed } from "#src/core/util/result.ts";
import { WorkBudget } from "#src/core/util/work-budget.ts";
import type { GraphResult, ReadInput } from "../../import/graph-reader.ts";
import { catchReadError } from "../../import/read-error.ts";
import { maxSteps, tooDenseMessage } from "./drawing.ts";
import { type GraphPage, selectPage } from "./select-page.ts";

/** Reads one page of the first file. Drawings share no coordinates, so any other file only gets a warning. */
export function readDrawingFile<Parsed>(
  { files: [{ path: file, text }, ...others], page }: ReadInput,
  parse: (text: string) => Parsed,
  toPages: (parsed: Parsed, file: string) => readonly GraphPage[],
): GraphResult {
  const parsed = catchReadError(() => parse(text));
  if (!parsed.ok) return fail({ message: parsed.problem.message, at: { file, line: parsed.problem.at?.line ?? 1 } });
  const pages = new WorkBudget(maxSteps).run(() => toPages(parsed.value, file));
  if (pages === undefined) return fail({ message: tooDenseMessage, at: { file, line: 1 } });
  const warnings = others.map(({ path }) => ({
    message: `Only ${file} was imported. Import ${path} separately.`,
    at: { file: path, line: 1 },
  }));
  return succeed(selectPage(pages, page, warnings));
}
