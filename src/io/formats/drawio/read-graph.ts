import type { GraphReader } from "../../import/graph-reader.ts";
import { drawingToGraph } from "../drawing/drawing-to-graph.ts";
import { readDrawingFile } from "../drawing/read-drawing-file.ts";
import type { GraphPage } from "../drawing/select-page.ts";
import { type Page, parsePages } from "./parse-pages.ts";
import { readDrawing } from "./read-drawing.ts";

export const readGraph: GraphReader = (input) =>
  readDrawingFile(input, parsePages, (pages, file) => pages.map((page) => readPage(page, file)));

function readPage(page: Page, file: string): GraphPage {
  const drawing = readDrawing(page);
  const graph = drawingToGraph(drawing, file);
  const layerWarnings = drawing.hiddenLayers.map(({ name, line }) => ({
    message: `Skipped the hidden layer${name && ` “${name.slice(0, 80)}”`}. To import it, show it in draw.io and save the file.`,
    at: { file, line },
  }));
  const lossWarnings = (drawing.warnings ?? []).map((message) => ({ message }));
  const { name } = page;
  const isDetail =
    drawing.c4Components > graph.components.length / 4 ||
    /class|sequence|legend|\b(?:old|draft|copy|erd?)\b/i.test(name);
  const weight = isDetail ? 1 / 3 : /architect|overview|container|infra|deploy/i.test(name) ? 1.5 : 1;
  return { name, weight, graph: { ...graph, warnings: [...graph.warnings, ...lossWarnings, ...layerWarnings] } };
}
