import type { GraphReader } from "#src/io/import/graph-reader.ts";
import { firstLineOf } from "#src/io/import/graph-reader.ts";
import type { KeyMove } from "#src/io/import/imported-graph.ts";
import { asRecord, asRecords, parseJsonDocuments } from "#src/io/import/json-source.ts";
import { catchReadError, ReadError } from "#src/io/import/read-error.ts";
import { buildGraph } from "./build-graph.ts";
import { addValueReferences } from "./find-references.ts";
import { readConfiguration } from "./read-configuration.ts";
import { readResources } from "./read-resources.ts";
import type { Resource } from "./resource.ts";

/** Reads all files as one system, so that a state can refer to the IDs in another. The first file has priority. */
export const readGraph: GraphReader = ({ files }) =>
  catchReadError(() => {
    const byAddress = new Map<string, Resource>();
    const moves: KeyMove[] = [];
    const roots = files.map((file) => {
      const documents = parseJsonDocuments(file);
      if (!documents.ok) throw new ReadError(documents.problem.message, documents.problem.at);
      const root = asRecord(documents.value[0]);
      for (const resource of readResources(file, root)) byAddress.getOrInsertComputed(resource.address, () => resource);
      for (const { previous_address: from, address: to } of asRecords(root["resource_changes"]))
        if (typeof from === "string" && typeof to === "string") moves.push({ from, to });
      return root;
    });
    const resources = [...byAddress.values()];
    addValueReferences(resources);
    for (const root of roots) readConfiguration(root, resources);
    const graph = buildGraph(resources);
    if (graph.components.length > 0) return { ...graph, moves };
    throw new ReadError(
      resources.length === 0
        ? "The file has no resources, so run “terraform show -json” on a plan or state that has some."
        : "The file has no servers, data stores, or other resources that serve requests.",
      firstLineOf(files[0]),
    );
  });
