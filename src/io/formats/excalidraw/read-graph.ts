import { fail, succeed } from "#src/core/util/result.ts";
import { WorkBudget } from "#src/core/util/work-budget.ts";
import type { GraphReader } from "../../import/graph-reader.ts";
import { maxSteps, tooDenseMessage } from "../drawing/drawing.ts";
import { drawingToGraph, warnOfOtherFiles } from "../drawing/drawing-to-graph.ts";
import { selectPage } from "../drawing/select-page.ts";
import { parseElements } from "./parse-elements.ts";
import { readDrawing } from "./read-drawing.ts";

export const readGraph: GraphReader = ({ files, page }) => {
  const [{ path: file, text }] = files;
  const parsed = parseElements(text);
  if (!parsed.ok) return fail({ message: parsed.problem.message, at: { file, line: parsed.problem.line } });
  const whole = new WorkBudget(maxSteps).run(() => drawingToGraph(readDrawing(parsed.value), file));
  if (whole === undefined) return fail({ message: tooDenseMessage, at: { file, line: 1 } });
  const graph = selectPage([{ name: "Whole canvas", graph: whole }], page);
  return succeed({ ...graph, warnings: [...graph.warnings, ...warnOfOtherFiles(files)] });
};
