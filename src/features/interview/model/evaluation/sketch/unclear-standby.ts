import { catalog } from "#library/catalog.ts";
import { omit } from "#src/core/design/commands/command-result.ts";
import type { Design } from "#src/core/design/document.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import type { SketchFacts } from "../analyzed-design.ts";
import type { CheckResult } from "../evaluate-test.ts";
import { namesOf } from "../node-queries.ts";
import { hasReplica, isDistributedDatabase } from "../roles/shared-roles.ts";

/** Returns true if a database has only a typed count. The engine reads it as shards, but it could mean replicas. */
export function isShardedByCount(design: Design, id: string): boolean {
  const node = design.nodes.get(id);
  if (node === undefined || !(Number(userSettings(node)["instances"]) > 1)) return false;
  if (catalog.get(node.kind)?.resolve(node.settings ?? {})["multiPrimary"] !== false) return false;
  const uncounted = { ...node, settings: omit(node.settings ?? {}, "instances") };
  return !hasReplica(uncounted, design) && !isDistributedDatabase(node, design);
}

/** Returns true if the diagram neither shows a standby for a database nor rules one out. */
export function hasUnclearStandby({ drawn, singleIds }: SketchFacts, id: string): boolean {
  const node = drawn.nodes.get(id);
  if (node === undefined || userSettings(node)["standbys"] !== undefined) return false;
  if (!singleIds.has(id)) return isShardedByCount(drawn, id);
  if (userSettings(node)["instances"] !== undefined) return false;
  // A whiteboard often shows a standby only once for databases of one type.
  return [...drawn.nodes.values()].some(
    (other) => other.kind === node.kind && Number(userSettings(other)["standbys"]) > 0,
  );
}

export function unclearStandbyResult(design: Design, ids: readonly string[]): CheckResult {
  return { holds: null, at: ids, found: `The diagram doesn't show a standby for ${namesOf(design, ids)}` };
}
