import type { Catalog } from "#src/core/component-api/kind.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { idsOf, lookUpAll } from "#src/core/util/collections.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { findSets } from "./find-sets.ts";
import { primariesOfReplicas } from "./primaries-of-replicas.ts";

/** Returns a component's set in file order, or only the component. A shard's replica has those of the other shards. */
export function peersOf(design: Design, catalog: Catalog, id: string): readonly string[] {
  const sets = findSets(design, catalog);
  const primaries = primariesOfReplicas(design, catalog);
  const owners = sets.get(primaries.get(id)?.id ?? "")?.members;
  if (owners === undefined) return sets.get(id)?.members ?? [id];
  return [...primaries.keys()].filter((replica) => owners.includes(primaries.get(replica)?.id ?? ""));
}

/** Returns the peers that have the component's type and the same settings from the user, including the component. */
export function equalMembers(design: Design, catalog: Catalog, id: string): readonly string[] {
  const node = design.nodes.get(id);
  if (node === undefined) return [id];
  const isEqual = (other: DesignNode): boolean =>
    other.kind === node.kind && sameJson(userSettings(other), userSettings(node));
  return idsOf(lookUpAll(design.nodes, peersOf(design, catalog, id)).filter(isEqual));
}
