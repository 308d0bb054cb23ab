import { sumBy } from "#src/core/util/collections.ts";
import type { CallFacts, NodeFacts } from "../rule-facts.ts";

/** Returns the outgoing calls that currently carry traffic, excluding replication. */
export function targetsOf(node: NodeFacts): readonly CallFacts[] {
  return node.callees.filter(({ callsPerSecond, mode }) => mode !== "replication" && callsPerSecond > 0);
}

/** Counts the instances of all targets, or of one group of copies. */
export function countTargetInstances(node: NodeFacts, copyGroup?: number): number {
  return sumBy(
    targetsOf(node).filter((call) => copyGroup === undefined || call.copyGroup === copyGroup),
    ({ to }) => to.metrics.instances ?? 1,
  );
}

/** Returns the caller's calls to copies of this call's target, including the call itself. */
export function copiesOf({ from, copyGroup }: CallFacts): readonly CallFacts[] {
  return from.callees.filter((call) => call.copyGroup === copyGroup);
}
