import type { Decision, Design, FindingRef } from "./document.ts";

/** Returns a key that identifies a finding regardless of its metrics and the order of its IDs. */
export function findingKey({ rule, at }: FindingRef): string {
  return [rule, ...new Set([...at].sort())].join(" ");
}

/** Returns the decisions that accept a finding, indexed by finding key. */
export function decisionsByFindingKey({ decisions }: Pick<Design, "decisions">): ReadonlyMap<string, Decision> {
  return new Map(
    [...decisions.values()].flatMap((decision) =>
      decision.accepts === undefined ? [] : [[findingKey(decision.accepts), decision]],
    ),
  );
}
