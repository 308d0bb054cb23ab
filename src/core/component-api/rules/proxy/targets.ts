import { sumBy } from "#src/core/util/collections.ts";
import { instancesOf } from "../node-queries.ts";
import type { CallFacts, NodeFacts } from "../rule-facts.ts";

/** Returns the outgoing calls that currently carry traffic, excluding replication. */
export function targetsOf(node: NodeFacts): readonly CallFacts[] {
  return node.callees.filter(({ callsPerSecond, mode }) => mode !== "replication" && callsPerSecond > 0);
}

/** Counts the instances of all targets, or of one target and its copies. */
export function countTargetInstances(node: NodeFacts, copy?: CallFacts): number {
  return sumBy(
    targetsOf(node).filter((call) => copy === undefined || areCopies(call, copy)),
    ({ to }) => instancesOf(to),
  );
}

/** Returns the caller's calls to copies of this call's target, including the call itself. */
export function copiesOf(call: CallFacts): readonly CallFacts[] {
  return call.from.callees.filter((other) => areCopies(call, other));
}

/** Targets that serve different journeys don't share requests, even in one group. An idle target is a standby. */
function areCopies(a: CallFacts, b: CallFacts): boolean {
  if (a.copyGroup !== b.copyGroup) return false;
  if (a.to.visits.length === 0 || b.to.visits.length === 0) return true;
  return a.to.visits.some(({ journey }) => b.to.visits.some((visit) => visit.journey.id === journey.id));
}
