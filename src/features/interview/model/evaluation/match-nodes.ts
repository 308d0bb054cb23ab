import { catalog } from "#library/catalog.ts";
import { replicasPerShardOf } from "#src/analysis/compile/resolve/replica-sets.ts";
import { shardsIn } from "#src/core/component-api/sharding.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { edgesTo } from "#src/core/design/queries.ts";
import { replicaSetId } from "#src/core/design/replica-set-id.ts";
import { unique } from "#src/core/util/collections.ts";
import { inSentence } from "#src/core/util/format.ts";
import type { AnalyzedDesign } from "./analyzed-design.ts";
import { fillsAny, isSharedRole, sharedRoles } from "./roles/shared-roles.ts";
import type { JourneyPath, RoleMatch } from "./sketch-reading.ts";

/** A component that matches a pattern, or the shards or replicas that its settings define. */
interface MatchedNode extends DesignNode {
  /** The number of components that it would take to draw the match. */
  readonly count: number;
  /** True if the match is each shard of a database, not the database as a whole. */
  readonly isPerShard?: true;
}

type Subject = Pick<AnalyzedDesign, "design" | "sketch">;

/** Returns a journey's path if the design is a sketch. */
export const pathOf = ({ sketch }: Subject, journey: string | undefined): JourneyPath | undefined =>
  sketch?.reading.paths.find((path) => path.journey === journey);

export const isRolePattern = (pattern: string): boolean => pattern.startsWith("@");

/** Returns the question's own roles among the patterns. They take precedence over shared roles with the same ID. */
export function declaredRolesIn({ sketch }: Subject, patterns: readonly string[]): readonly RoleMatch[] {
  return sketch?.reading.roles.filter(({ id }) => patterns.includes(`@${id}`)) ?? [];
}

function fillsRole(subject: Subject, id: string, pattern: string): boolean {
  const [declared] = declaredRolesIn(subject, [pattern]);
  if (declared !== undefined) return declared.nodes.includes(id);
  const [roleId, design] = [pattern.slice(1), subject.sketch?.drawn ?? subject.design];
  const node = design.nodes.get(id);
  const isUnneeded = subject.sketch?.reading.unneeded.some((unneeded) => unneeded.node === id) === true;
  return node !== undefined && !isUnneeded && isSharedRole(roleId) && fillsAny(design, node, [roleId]);
}

/** A database that another replicates to is a replica, even if its name made it a primary's type. */
const isReplicationTarget = ({ design }: Subject, node: DesignNode): boolean =>
  fillsAny(design, node, ["database"]) &&
  edgesTo(design, node.id).some(({ settings }) => settings?.["mode"] === "replication");

/**
 * Returns the nodes that match a role (`@cache`), a component type (`cache`), a category (`*store`), `any`, which
 * excludes clients and groups, or `own`, which also excludes third parties. A database's shard and replica settings
 * count the same as drawn shards, their router, and drawn replicas.
 */
export function matchNodes(subject: Subject, patterns: readonly string[]): readonly MatchedNode[] {
  return [...subject.design.nodes.values()].flatMap((node): readonly MatchedNode[] => {
    const kind = catalog.get(node.kind);
    if (kind === undefined) return [];
    const isComponent = kind.role !== "source" && !kind.isContainer;
    const isMatch = (pattern: string): boolean =>
      isRolePattern(pattern)
        ? fillsRole(subject, node.id, pattern)
        : pattern === kind.id ||
          (pattern === "read-replica" && subject.sketch !== null && isReplicationTarget(subject, node)) ||
          pattern === `*${kind.role}` ||
          (isComponent && (pattern === "any" || (pattern === "own" && kind.role !== "external")));
    const shards = Number(node.settings?.["shards"] ?? 1);
    const matching = patterns.filter(isMatch);
    if (matching.some((pattern) => pattern !== "@partitioned-database")) return [{ ...node, count: 1 }];
    if (matching.length > 0 || (shards > 1 && patterns.includes("shard")))
      return [{ ...node, count: shards, isPerShard: true }];
    if (shards > 1 && patterns.includes("shard-router")) return [{ ...node, count: 1 }];
    const replicas = shardsIn(node.kind, node.settings) * replicasPerShardOf(node.settings);
    return replicas > 0 && patterns.includes("read-replica")
      ? [{ id: replicaSetId(node.id), kind: "read-replica", count: replicas }]
      : [];
  });
}

const patternLabels: ReadonlyMap<string, string> = new Map([
  ["any", "component"],
  ["own", "component"],
  ["*broker", "queue or stream"],
  ["*external", "third-party service"],
  ["pub-sub", "topic"],
]);

/** Names what the patterns select, such as "cache or search index". */
export function formatPatterns(subject: Subject, patterns: readonly string[]): string {
  const labelOf = (pattern: string): string => {
    const id = pattern.replace(/^[@*]/, "");
    const [declared] = declaredRolesIn(subject, [pattern]);
    if (isRolePattern(pattern)) return declared?.name ?? (isSharedRole(id) ? sharedRoles[id].name : id);
    return patternLabels.get(pattern) ?? inSentence(catalog.get(pattern)?.title ?? id);
  };
  const labels = unique(patterns.map(labelOf));
  return labels.length <= 2 ? labels.join(" or ") : `${labels.slice(0, -1).join(", ")}, or ${labels.at(-1)}`;
}
