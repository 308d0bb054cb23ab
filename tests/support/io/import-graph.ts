import type { Design } from "#src/core/design/document.ts";
import { type BuiltImport, buildImport } from "#src/io/import/build-import.ts";
import type { ImportSource } from "#src/io/import/graph-reader.ts";
import type { ImportChoices } from "#src/io/import/import-preview.ts";
import type { ImportedComponent, ImportedConnection, ImportedGraph } from "#src/io/import/imported-graph.ts";

/**
 * Builds a graph whose keys are its names.
 * @param connections each as "source > target", or with more fields
 */
export function graphOf(
  components: Readonly<Record<string, Partial<ImportedComponent>>>,
  ...connections: readonly (string | readonly [string, Partial<ImportedConnection>])[]
): ImportedGraph {
  return {
    components: Object.entries(components).map(([key, fields]) => ({ key, name: key, ...fields })),
    connections: connections.map((connection) => {
      const [key, fields] = typeof connection === "string" ? [connection] : connection;
      const [source = "", target = ""] = key.split(" > ");
      return { key, source, target, ...fields };
    }),
    warnings: [],
  };
}

export function sourceOf(graph: ImportedGraph, path = "compose.yaml"): ImportSource {
  return { graph, formats: [], files: [{ path, text: "" }] };
}

export function importGraph(
  graph: ImportedGraph | ImportSource,
  choices: ImportChoices = {},
  current?: Design,
): BuiltImport {
  const built = buildImport("files" in graph ? graph : sourceOf(graph), choices, current);
  if (!built.ok) throw new Error(JSON.stringify(built.problem));
  return built.value;
}

export const listEdges = ({ edges }: Design): readonly string[] =>
  [...edges.values()].map(({ source, target }) => `${source} > ${target}`);
