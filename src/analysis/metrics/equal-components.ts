import { catalog } from "#library/catalog.ts";
import { equalMembers } from "#src/analysis/sets/equal-members.ts";
import { subjectOf } from "#src/analysis/sets/name-members.ts";
import type { Subject } from "#src/core/component-api/rules/rule-facts.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { isDerivedId, ownerId, replicaSetId } from "#src/core/design/replica-set-id.ts";
import type { HeadlineReport } from "#src/core/results/headline-report.ts";
import { itemById } from "#src/core/util/item-by-id.ts";

type Loads = Pick<HeadlineReport, "nodes">;

/** Shares of 33%, 33%, and 34% are meant to be equal. */
const tolerance = 0.035;

export function isNearlyEqual(first: number, second: number): boolean {
  return first === second || Math.abs(first - second) <= tolerance * Math.min(Math.abs(first), Math.abs(second));
}

/** Returns the members of a component's set that have its settings and its load, including the component. */
export function equallyLoaded(design: Design, { nodes }: Loads, id: string): readonly string[] {
  const own = itemById(nodes, id);
  const members = equalMembers(design, catalog, ownerId(id));
  if (own === undefined || members.length < 2) return [id];
  return (isDerivedId(id) ? members.map(replicaSetId) : members).filter((member) => {
    const other = itemById(nodes, member);
    if (other === undefined || !isNearlyEqual(own.demandPerSecond, other.demandPerSecond)) return false;
    return isNearlyEqual(own.demandUtilization, other.demandUtilization);
  });
}

/** Splits IDs into groups, in the order of each group's first ID. */
export function groupEquals(
  ids: readonly string[],
  equalsOf: (id: string) => readonly string[],
): readonly (readonly string[])[] {
  const ungrouped = new Set(ids);
  const groups: (readonly string[])[] = [];
  for (const id of ungrouped) {
    const equals = equalsOf(id).filter((other) => ungrouped.has(other));
    const group = equals.includes(id) ? equals : [id];
    for (const member of group) ungrouped.delete(member);
    groups.push(group);
  }
  return groups;
}

/** Names one component or several. The IDs can be those of databases' replicas. */
export function subjectOfAll(design: Design, ids: readonly string[]): Subject {
  const [first = ""] = ids;
  if (ids.length === 1) return { name: nodeName(design, first), capitalized: nodeName(design, first), count: 1 };
  const owners = subjectOf(design, catalog, ids.map(ownerId));
  if (!isDerivedId(first)) return owners;
  return { ...owners, name: `the replicas of ${owners.name}`, capitalized: `The replicas of ${owners.name}` };
}

/** Names a component together with its equally loaded members, because they reach a limit together. */
export function limitSubject(design: Design, report: Loads, id: string): Subject {
  return subjectOfAll(design, equallyLoaded(design, report, id));
}

/** Names a component together with the members of its set that have equal settings, and are `among` these IDs. */
export function equalsSubject(design: Design, id: string, among?: readonly string[]): Subject {
  const members = equalMembers(design, catalog, id).filter((member) => among?.includes(member) ?? true);
  return subjectOfAll(design, members);
}

/** Like `equalsSubject`, for the members that have the component's utilization in a scenario. */
export function subjectUnder(design: Design, id: string, utilizations: ReadonlyMap<string, number>): Subject {
  const own = utilizations.get(id) ?? 0;
  const equal = [...utilizations].flatMap(([other, utilization]) => (isNearlyEqual(own, utilization) ? other : []));
  return equalsSubject(design, id, [id, ...equal]);
}

/** Returns the components' names, with one name for the members of a set that have equal settings. */
export function namesBySet(design: Design, ids: readonly string[]): readonly string[] {
  const groups = groupEquals(ids, (id) => equalMembers(design, catalog, id));
  return groups.map((group) => subjectOfAll(design, group).name);
}

/** Example: "The three shards are", or "Orders is". */
export function startSentence({ capitalized, count }: Subject, singular: string, plural: string): string {
  return `${capitalized} ${count === 1 ? singular : plural}`;
}
