import { fail, succeed } from "#src/core/util/result.ts";
import { WorkBudget } from "#src/core/util/work-budget.ts";
import type { GraphReader } from "../../import/graph-reader.ts";
import { maxSteps, tooDenseMessage } from "../drawing/drawing.ts";
import { drawingToGraph, warnOfOtherFiles } from "../drawing/drawing-to-graph.ts";
import { type GraphPage, selectPage } from "../drawing/select-page.ts";
import { type Page, parsePages } from "./parse-pages.ts";
import { readDrawing } from "./read-drawing.ts";

export const readGraph: GraphReader = ({ files, page }) => {
  const [{ path: file, text }] = files;
  const parsed = parsePages(text);
  if (!parsed.ok) return fail({ message: parsed.problem.message, at: { file, line: parsed.problem.line } });
  const pages = new WorkBudget(maxSteps).run(() => parsed.value.map((one) => readPage(one, file)));
  if (pages === undefined) return fail({ message: tooDenseMessage, at: { file, line: 1 } });
  const graph = selectPage(pages, page);
  return succeed({ ...graph, warnings: [...graph.warnings, ...warnOfOtherFiles(files)] });
};

function readPage(page: Page, file: string): GraphPage {
  const drawing = readDrawing(page);
  const graph = drawingToGraph(drawing, file);
  const layerWarnings = drawing.hiddenLayers.map(({ name, line }) => ({
    message: `Skipped the hidden layer${name && ` “${name.slice(0, 80)}”`}. To import it, show it in draw.io and save the file.`,
    at: { file, line },
  }));
  const { name } = page;
  const isDetail =
    drawing.c4Components > graph.components.length / 4 ||
    /class|sequence|legend|\b(?:old|draft|copy|erd?)\b/i.test(name);
  const weight = isDetail ? 1 / 3 : /architect|overview|container|infra|deploy/i.test(name) ? 1.5 : 1;
  return { name, weight, graph: { ...graph, warnings: [...graph.warnings, ...layerWarnings] } };
}
