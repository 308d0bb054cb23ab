import type { DesignNode, JsonValue } from "#src/core/design/document.ts";
import { lookUpAll } from "#src/core/util/collections.ts";
import { maskOf } from "./mask-import-history.ts";

/** The list must outlive the deletion of a few components, but a copy on each would grow quadratically. */
const copyCount = 3;

/**
 * Records the keys of everything in a source, so that an update can tell a deleted component from a new one. They're
 * checksums, because a key can be a deleted name.
 * @param importedIds the components whose import history this import wrote
 */
export function storeListing(
  nodes: Map<string, DesignNode>,
  importedIds: readonly string[],
  keys: readonly string[],
): void {
  const listing = keys.map(maskOf);
  const stride = Math.ceil(importedIds.length / copyCount);
  const holderIds = importedIds.filter((_, index) => index % stride === 0);
  for (const node of lookUpAll(nodes, holderIds)) {
    nodes.set(node.id, { ...node, imported: { ...node.imported, listing } });
  }
}

/** Returns the checksums that `storeListing` gave a component. */
export function listedKeysOf({ imported }: DesignNode): readonly JsonValue[] {
  const listing = imported?.["listing"];
  return Array.isArray(listing) ? listing : [];
}
