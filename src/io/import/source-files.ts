import type { DesignNode, Provenance } from "#src/core/design/document.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import type { Layer } from "./build-nodes.ts";
import { isInside } from "./paths.ts";
import { formatOrigin, linkedKeysOf, parseOrigin } from "./provenance.ts";

/** Returns true if a record came from an earlier version of the source that's being imported. */
export type IsOwn = (record: Provenance) => boolean;

const fileOf = (record: Provenance): string | undefined => parseOrigin(record)?.file;

/** The source's files are those that it has now, and those that it renamed or deleted. */
export function createOwnerCheck(layer: Layer): IsOwn {
  const { graph, matches, mainFile } = layer;
  const origins = [...graph.components, ...graph.connections].map(({ key, at }) => ({
    from: formatOrigin(key, at, mainFile),
  }));
  const renamed = [...matches].flatMap(([key, node]) => (parseOrigin(node)?.key === key ? [node] : []));
  const files = new Set([...origins, ...renamed, ...findUnlisted(layer)].map(fileOf));
  return (record) => record.imported !== undefined && files.has(fileOf(record) ?? "");
}

/** Returns the components that were imported with this source's, and that its list of files no longer leads to. */
function findUnlisted({ graph: { components, listing }, matches, current, mainFile }: Layer): readonly DesignNode[] {
  if (listing === undefined) return [];
  const origins = new Set(components.map(({ key, at }) => formatOrigin(key, at, mainFile)));
  const matched = new Set(matches.values());
  const kept = [...matched].filter(({ from = "" }) => origins.has(from));
  const byKey = Map.groupBy([...current.nodes.values()], (node) => parseOrigin(node)?.key);
  const linked = reachableFrom(kept, (node) => linkedKeysOf(node).flatMap((key) => byKey.get(String(key)) ?? []));
  const isUnlisted = (file = ""): boolean =>
    !listing.missing.includes(file) && listing.folders.some((folder) => isInside(file, folder));
  const unlisted = [...linked].filter((node) => !matched.has(node) && isUnlisted(fileOf(node)));
  // Another project can have the same folders and share a few components, such as an ingress.
  return unlisted.length < kept.length ? unlisted : [];
}

/** Returns the components whose file a folder lacks. The file was deleted, or else the folder is incomplete. */
export function findAbsent({ isFolder, matches, current }: Layer, isOwn: IsOwn): readonly DesignNode[] {
  const extensionOf = (node: DesignNode) => fileOf(node)?.split(".").at(-1);
  const matched = new Set(matches.values());
  const extensions = new Set(isFolder ? [...matched].filter(isOwn).map(extensionOf) : []);
  return [...current.nodes.values()].filter(
    (node) => node.imported !== undefined && !isOwn(node) && !matched.has(node) && extensions.has(extensionOf(node)),
  );
}
