import { catalog } from "#library/catalog.ts";
import { nameMembers } from "#src/analysis/sets/name-members.ts";
import type { NodeSet } from "#src/analysis/sets/node-set.ts";
import { primariesOfReplicas } from "#src/analysis/sets/primaries-of-replicas.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { kindOfNode } from "#src/core/design/queries.ts";
import { excluding } from "#src/core/util/collections.ts";

export interface SetText {
  readonly label: "shards" | "traffic split" | "replicas" | "copies";
  /** Such as "Shard 1 to 3 are shards". */
  readonly statement: string;
  /** The result of one member's outage. It has no number, because only a what-if answer computes that. */
  readonly effect: string;
}

/** Uses the members' own names. With a catalog, the sentence could be "the three shards are shards". */
export function nameSet(design: Design, ids: readonly string[]): string {
  return nameMembers(design, new Map(), ids);
}

export function describeSet(design: Design, set: NodeSet): SetText {
  const names = nameSet(design, set.members);
  const [first = ""] = set.members;
  switch (set.sort) {
    case "copies":
      return { label: "copies", statement: `${names} are copies`, effect: describeFailover(design, set) };
    case "caches":
      return {
        label: "shards",
        statement: `${names} are shards of one cache`,
        effect: "If one is down, its keys move to the others, where they miss",
      };
    case "replicas": {
      const primary = primariesOfReplicas(design, catalog).get(first);
      const owner = primary === undefined ? "" : ` of ${nodeName(design, primary.id)}`;
      return {
        label: "replicas",
        statement: `${names} are replicas${owner}`,
        effect: "If one is down, the others serve its reads",
      };
    }
    case "shards": {
      const effect = "If one is down, its share of requests fails";
      return kindOfNode(design, catalog, first)?.role === "store"
        ? { label: "shards", statement: `${names} are shards`, effect }
        : { label: "traffic split", statement: `${names} each get their own share, with no failover`, effect };
    }
  }
}

function describeFailover(design: Design, { members, standbys }: NodeSet): string {
  if (standbys.length === 0) return "If one is down, the others get its traffic";
  const active = excluding(members, standbys);
  const outage = `${nameSet(design, active)} ${active.length === 1 ? "is" : "are"} down`;
  return `If ${outage}, ${nameSet(design, standbys)} ${standbys.length === 1 ? "takes" : "take"} over`;
}
