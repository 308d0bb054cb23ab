import { fail, succeed } from "#src/core/util/result.ts";
import { WorkBudget } from "#src/core/util/work-budget.ts";
import type { GraphReader } from "../../import/graph-reader.ts";
import type { ImportedGraph } from "../../import/imported-graph.ts";
import { resolveKind } from "../../import/resolve-kind.ts";
import { maxSteps, tooDenseMessage } from "../drawing/drawing.ts";
import { drawingToGraph, warnOfOtherFiles } from "../drawing/drawing-to-graph.ts";
import { findCheapest } from "../drawing/geometry.ts";
import { type Page, parsePages } from "./parse-pages.ts";
import { readDrawing } from "./read-drawing.ts";

export const readGraph: GraphReader = ({ files, page }) => {
  const [{ path: file, text }] = files;
  const parsed = parsePages(text);
  if (!parsed.ok) return fail({ message: parsed.problem.message, at: { file, line: parsed.problem.line } });
  const pages = parsed.value;
  const requested = page === undefined ? undefined : pages[page];
  const best = new WorkBudget(maxSteps).run(() => {
    const candidates = (requested === undefined ? pages : [requested]).map((one) => readPage(one, file));
    return findCheapest(candidates, (candidate) => (candidates.length > 1 ? -scoreOf(candidate) : 0)) ?? null;
  });
  if (!best) return fail({ message: tooDenseMessage, at: { file, line: 1 } });
  const { graph, drawing } = best;
  const layerWarnings = drawing.hiddenLayers.map(({ name, line }) => ({
    message: `Skipped the hidden layer${name && ` “${name.slice(0, 80)}”`}. To import it, show it in draw.io and save the file.`,
    at: { file, line },
  }));
  return succeed({
    ...graph,
    warnings: [...graph.warnings, ...layerWarnings, ...warnOfOtherFiles(files)],
    ...(pages.length > 1 && { pages: { names: pages.map(({ name }) => name), selected: pages.indexOf(best.page) } }),
  });
};

interface ReadPage {
  readonly page: Page;
  readonly drawing: ReturnType<typeof readDrawing>;
  readonly graph: ImportedGraph;
}

function readPage(page: Page, file: string): ReadPage {
  const drawing = readDrawing(page);
  return { page, drawing, graph: drawingToGraph(drawing, file) };
}

/** A page shows the architecture if it connects many components of different known types. */
function scoreOf({ page: { name }, drawing, graph }: ReadPage): number {
  const connected = new Set(graph.connections.flatMap(({ source, target }) => [source, target]));
  const components = graph.components.filter(({ skipped, isGroup }) => skipped === undefined && isGroup !== true);
  const typed = components.map((one) => ({ ...one, ...resolveKind(one) })).filter(({ kind }) => kind !== "undecided");
  const score =
    2 * new Set(typed.map(({ kind }) => kind)).size +
    typed.filter(({ key }) => connected.has(key)).length +
    components.length / 10;
  const isDetail = drawing.c4Components > components.length / 4;
  if (isDetail || /class|sequence|legend|\b(?:old|draft|copy|erd?)\b/i.test(name)) return score / 3;
  return /architect|overview|container|infra|deploy/i.test(name) ? 1.5 * score : score;
}
