import { catalog } from "#library/catalog.ts";
import { siblingShards } from "#src/analysis/compile/resolve/holder-nodes.ts";
import { replicasOf } from "#src/analysis/compile/resolve/replica-reads.ts";
import type { ResolvedNode } from "#src/analysis/compile/resolve/resolved-design.ts";
import { isNearlyEqual } from "#src/analysis/metrics/equal-components.ts";
import { equalMembers } from "#src/analysis/sets/equal-members.ts";
import { nameMembers } from "#src/analysis/sets/name-members.ts";
import type { Design, Settings } from "#src/core/design/document.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { lookUpAll, maxBy } from "#src/core/util/collections.ts";
import { memoize } from "#src/core/util/memoize.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { entryOf } from "./data-access.ts";
import { growNode } from "./graph-edits.ts";
import type { Remedy, TitleFor, TitleSubject } from "./remedy.ts";
import { isRead, isWrite, type RemedyContext, recordsPerSecond } from "./remedy-context.ts";

export function nodeIdsOf(nodes: readonly ResolvedNode[]): readonly string[] {
  return nodes.map(({ node }) => node.id);
}

interface Traffic {
  readonly reads: number;
  readonly writes: number;
  readonly work: number;
}

const knownTraffic = memoize((_: RemedyContext) => new Map<ResolvedNode, Traffic>());

function trafficOf(context: RemedyContext, node: ResolvedNode): Traffic {
  return knownTraffic(context).getOrInsertComputed(node, () => {
    const flows = context.flowsAt(node);
    const work = context.workAt(node);
    return {
      reads: recordsPerSecond(flows.filter(isRead)),
      writes: recordsPerSecond(flows.filter(isWrite)),
      work: work.reads + work.writes,
    };
  });
}

/** Whether two components have one type, equal settings, and equal traffic. They don't have to be in a set. */
export function areAlike(context: RemedyContext, first: ResolvedNode, second: ResolvedNode): boolean {
  if (first.kind.id !== second.kind.id || !sameJson(userSettings(first.node), userSettings(second.node))) return false;
  const { resolved } = context.compiled;
  if (replicasOf(resolved, first).length !== replicasOf(resolved, second).length) return false;
  const own = trafficOf(context, first);
  const other = trafficOf(context, second);
  return (["reads", "writes", "work"] as const).every((measure) => isNearlyEqual(own[measure], other[measure]));
}

/** Returns the members of a node's set that a fix changes with it, in file order. It includes the node. */
export function changedWith(context: RemedyContext, node: ResolvedNode): readonly ResolvedNode[] {
  const { nodeById, sets } = context.compiled.resolved;
  const members = lookUpAll(nodeById, equalMembers(context.design, catalog, node.node.id));
  if (members.length < 2) return [node];
  const standbys = sets.get(node.node.id)?.standbys ?? [];
  // A standby must be able to replace the busiest member.
  const busiest = maxBy(members, (member) => trafficOf(context, member).work) ?? node;
  const activeFor = (member: ResolvedNode): ResolvedNode => (standbys.includes(member.node.id) ? busiest : member);
  return members.filter((member) => areAlike(context, activeFor(node), activeFor(member)));
}

/** Returns how much busier than a node the busiest member that changes with it is, as a factor. */
export function busiestPeerFactor(context: RemedyContext, node: ResolvedNode): number {
  const members = changedWith(context, node);
  const own = members.length > 1 ? trafficOf(context, node).work : 0;
  return own > 0 ? Math.max(...members.map((member) => trafficOf(context, member).work)) / own : 1;
}

export function titleSubjectOf(design: Design, ids: readonly string[]): TitleSubject {
  const name = nameMembers(design, catalog, ids);
  const isPlural = ids.length > 1;
  return { name, each: isPlural ? `each of ${name}` : name, isPlural };
}

/** Returns the fields of a remedy that say which components it changes. */
export function titled(
  context: RemedyContext,
  nodes: readonly ResolvedNode[],
  titleFor: TitleFor,
): Pick<Remedy, "title" | "titleFor" | "members"> {
  const members = nodeIdsOf(nodes);
  return { title: titleFor(titleSubjectOf(context.design, members)), titleFor, ...(members.length > 1 && { members }) };
}

/** Returns the components that stand for a whole database: the router before its drawn shards, or else all of them. */
export function entriesOf(context: RemedyContext, database: ResolvedNode): readonly ResolvedNode[] {
  const entry = entryOf(context, database);
  return entry === database ? siblingShards(context.compiled.resolved, database) : [entry];
}

/** Like `titled`, for one change that serves all of a database's drawn shards. */
export function titledForShards(
  context: RemedyContext,
  database: ResolvedNode,
  titleFor: TitleFor,
): Pick<Remedy, "title" | "titleFor" | "members"> {
  const { title } = titled(context, entriesOf(context, database), titleFor);
  const members = nodeIdsOf(siblingShards(context.compiled.resolved, database));
  return members.length > 1 ? { title, members } : { title, titleFor };
}

/**
 * Returns a remedy that changes the settings of a node, and of the equal members of its set.
 * @param factor How much that multiplies their machines, and so their capacity and any cost that the user entered.
 */
export function changeMembers(
  context: RemedyContext,
  node: ResolvedNode,
  text: Pick<Remedy, "type"> & { readonly titleFor: TitleFor } & Partial<Remedy>,
  settings: Settings,
  factor = 1,
): Remedy {
  const members = changedWith(context, node);
  const change = (design: Design, id: string): Design => growNode(design, id, settings, factor);
  return {
    ...context.setting(node, { ...text, ...titled(context, members, text.titleFor) }, settings, factor),
    apply: (design) => nodeIdsOf(members).reduce(change, design),
  };
}
