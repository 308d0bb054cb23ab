import { kindDirectory } from "#library/catalog.ts";
import { headlineTiles } from "#src/analysis/metrics/headline-tiles.ts";
import { readDesign } from "#src/api/api.ts";
import { unwrapOrThrow } from "#src/api/design-error.ts";
import { readDesignValue } from "#src/core/design/file/read-design-file.ts";
import { nodeName, nodeNames } from "#src/core/design/names.ts";
import { edgesTo } from "#src/core/design/queries.ts";
import { formatRate } from "#src/core/util/format.ts";
import { anchorOf } from "#src/editor/manual/load-manual-page.ts";
import { readableFormats } from "#src/io/formats/formats.ts";
import { solve } from "#tests/support/solved-state.ts";
import { formatCallRates, runExample, type WorkedExamples } from "../example-tables.ts";
import { formatTable, inlineCode, readCodeBlocks } from "../pages.ts";

function formatImport(text: string): string {
  const design = unwrapOrThrow(readDesignValue(readDesign(text, { rate: 1000 }), kindDirectory));
  const rows = solve(design).report.nodes.flatMap(({ id, instances, demandPerSecond }) => {
    const callerIds = edgesTo(design, id).map(({ source }) => source);
    if (callerIds.length === 0) return [];
    const type = inlineCode(design.nodes.get(id)?.kind);
    return [
      [nodeName(design, id), type, instances, nodeNames(design, callerIds).join(", "), formatRate(demandPerSecond)],
    ];
  });
  return formatTable(["Component", "Type", "Instances", "Called by", "Traffic"], rows);
}

function formatTiles(_: string, page: string): string {
  const { design, report } = runExample(readCodeBlocks(page, "text").join("\n"));
  const tiles = Object.values(headlineTiles(design, report, null));
  const rows = tiles.map(({ label, value, unit }) => [label, `${value} ${unit}`.trim()]);
  return formatTable(["Tile", "Value"], rows);
}

/** The registry lists a shared extension only once. */
const sharedExtensions: Readonly<Record<string, readonly string[]>> = {
  kubernetes: [".yaml", ".yml", ".json"],
  terraform: [".json"],
  traces: [".json"],
  structurizr: [".json"],
  drawio: [".svg", ".png", ".html"],
  excalidraw: [".svg", ".png"],
};

function formatImportFormats(): string {
  const byTitle = [...readableFormats].sort((a, b) => a.title.localeCompare(b.title, "en"));
  const rows = byTitle.map(({ title, folder, fileTypes }) => {
    const extensions = [...fileTypes, ...(sharedExtensions[folder] ?? [])];
    return [`[${title}](import-sources.md#${anchorOf(title)})`, extensions.map(inlineCode).join(", ")];
  });
  return formatTable(["Format", "Extensions"], rows);
}

const formatRates = (text: string): string => formatCallRates({ Rate: runExample(text) });

export const sketchingExamples: WorkedExamples = {
  "route-rates": formatRates,
  "compose-import": formatImport,
  "first-answer": formatTiles,
  "import-formats": formatImportFormats,
};
