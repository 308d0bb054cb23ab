import { requestRateOf } from "#src/core/component-api/rules/node-queries.ts";
import type { CallFacts, DesignFacts, NodeFacts } from "#src/core/component-api/rules/rule-facts.ts";
import { ratioOrZero } from "#src/core/util/numbers.ts";

/** Whether the caller waits for this call and fails if it fails. */
export function isRequiredCall({ mode, optional, condition }: CallFacts): boolean {
  return mode === "synchronous" && !optional && condition !== "fallback";
}

interface DependentTraffic {
  /** Fraction of each journey's requests, by journey ID. */
  readonly journeys: ReadonlyMap<string, number>;
  readonly perSecond: number;
  /** Fraction of all requests. */
  readonly share: number;
}

/** Returns the requests that wait for any of these components. A request counts at the first one that it reaches. */
export function dependentTraffic(design: DesignFacts, components: ReadonlySet<NodeFacts>): DependentTraffic {
  const journeys = new Map<string, number>();
  const reached = new Set(design.nodes.filter(({ role }) => role === "source"));
  for (const node of reached) {
    if (components.has(node)) {
      for (const { journey, share } of node.visits)
        journeys.set(journey.id, Math.min(1, (journeys.get(journey.id) ?? 0) + share));
    } else for (const call of node.callees) if (isRequiredCall(call)) reached.add(call.to);
  }
  const perSecond = requestRateOf(design, journeys);
  const total = requestRateOf(design);
  return { journeys, perSecond, share: ratioOrZero(perSecond, total) };
}
