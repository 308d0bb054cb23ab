import { kindDirectory } from "#library/catalog.ts";
import { drawDesign } from "#src/api/draw-design.ts";
import { namedItems } from "#src/api/find-by-name.ts";
import { printDesign } from "#src/api/print-design.ts";
import { analysisOf } from "#src/api/results.ts";
import type { Design } from "#src/core/design/document.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import { connectionName } from "#src/core/design/names.ts";
import { verdictOf } from "#src/io/report/sections/verdict.ts";
import { checkWritable, type McpEnvironment, pathWithin, readRegularFile, writeDesignFile } from "./file-access.ts";
import { loadDesignArgument } from "./load-design.ts";
import type { ToolArguments, ToolResponse } from "./tool.ts";

/** Saves the design in `design` or `source` as `file`. With neither, lays out `file` itself. */
export async function saveDesign(args: ToolArguments, environment: McpEnvironment): Promise<ToolResponse> {
  const { file = "", source, replaces, ...options } = args;
  const target = pathWithin(environment.folder, "file", file);
  const { exists } = checkWritable(target, replaces);
  const previous = exists ? readDesignFile(String(readRegularFile(target)), kindDirectory) : null;
  const loaded =
    source === undefined
      ? loadDesignArgument(args.design === undefined ? args : options, environment.folder)
      : loadDesignArgument({ ...options, file: source }, environment.folder, "source");
  const { design } = sceneOf(loaded.design, kindDirectory.isContainer);
  const report = analysisOf(design);
  const png = await environment.rasterize(drawDesign(design, options));
  const { lines, ...saved } = writeDesignFile(target, printDesign(design), replaces, environment);
  const removed = previous?.ok ? listRemoved(previous.value, design) : [];
  const advice = 'This replaced the whole design. To undo it, save the backup as "source", and then use edit_design.';
  const removals = removed.length === 0 ? [] : [advice, "Removed:", ...removed.map((item) => `  ${item}`)];
  return {
    lines: [...lines, verdictOf({ design, report }), ...loaded.messages, ...removals],
    data: { file, ...saved, removed, passed: report.verdict.passed, isPartial: report.verdict.coverage.isPartial },
    png,
  };
}

/** Matches by name, because a design that's typed again can get different IDs. */
function listRemoved(before: Design, after: Design): readonly string[] {
  const listItems = ({ nodes, edges, journeys, scenarios, views, annotations, decisions }: Design): string[] => [
    ...Object.entries({ Component: nodes, Journey: journeys, Scenario: scenarios, View: views }).flatMap(
      ([noun, table]) => namedItems(table, noun).map(({ name }) => `${noun} ${name}`),
    ),
    ...[...edges.values()].map((edge) => `Connection ${connectionName({ nodes }, edge)}`),
    ...[...journeys.values()].flatMap(({ id, name = id, route }) => (route ? `Route of ${name}` : [])),
    ...[...annotations.keys()].map((id) => `Annotation ${id}`),
    ...[...decisions.keys()].map((id) => `Decision ${id}`),
  ];
  const removed = listItems(before);
  for (const item of listItems(after)) if (removed.includes(item)) removed.splice(removed.indexOf(item), 1);
  return removed;
}
