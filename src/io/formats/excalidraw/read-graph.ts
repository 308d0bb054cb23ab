import type { GraphReader } from "../../import/graph-reader.ts";
import { drawingToGraph } from "../drawing/drawing-to-graph.ts";
import { readDrawingFile } from "../drawing/read-drawing-file.ts";
import { parseElements } from "./parse-elements.ts";
import { readDrawing } from "./read-drawing.ts";

export const readGraph: GraphReader = (input) =>
  readDrawingFile(input, parseElements, (scene, file) => {
    const drawing = readDrawing(scene);
    const graph = drawingToGraph(drawing, file);
    const lossWarnings = (drawing.warnings ?? []).map((message) => ({ message }));
    return [{ name: "Whole canvas", graph: { ...graph, warnings: [...graph.warnings, ...lossWarnings] } }];
  });
